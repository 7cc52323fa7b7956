import { expect } from "chai";
import { MULTICALL } from "../../../committee/chain/multicall.ts";
import { ConfigError, hasSeat, parseConfig, requireSeat } from "../../../committee/config.ts";
import { rawConfig } from "../../fixtures/committee/aConfig.ts";

const ADDRESS = `0x${"22".repeat(20)}`;
const CHAIN = { chainId: 31_337, rpcUrls: ["http://127.0.0.1:8545"] };
const BASE = { name: "alone", chain: CHAIN, http: { listen: "127.0.0.1:7201" }, store: "alone.sqlite" };
const KEEPER = { deleverager: { address: ADDRESS, keeper: "keystore://keeper.json" } };
const ALERTS = { pools: [{ pool: ADDRESS }], tripwires: {} };

const GOVERNOR = { governor: ADDRESS, name: "Harbour" };

const parse = (sections: object) => parseConfig({ ...BASE, ...sections }, "/etc/breakwater/node.json");

describe("node.json without a seat", () => {
  it("describes a keeper, with its paths resolved", () => {
    const config = parse({ ...KEEPER, keys: { passwordFile: "password.txt" } });

    expect(hasSeat(config)).to.equal(false);
    expect(config.chain.multicall).to.equal(MULTICALL);
    expect(config.store).to.equal("/etc/breakwater/alone.sqlite");
    expect(config.keys.passwordFile).to.equal("/etc/breakwater/password.txt");
    expect(config.deleverager!.keeper).to.equal("keystore:///etc/breakwater/keeper.json");
  });

  it("describes alerts by a pool's address alone", () => {
    expect(parse(ALERTS).pools[0]).to.deep.include({ pool: ADDRESS, assets: {} });
  });

  it("describes a watch of a governor, with its voting page", () => {
    const config = parse({ proposals: { governors: [GOVERNOR] }, page: { listen: "0.0.0.0:7301" } });

    expect(hasSeat(config)).to.equal(false);
    expect(config.proposals?.governors[0]).to.include({ ...GOVERNOR, fromBlock: 0 });
  });

  it("is refused where a seat is needed, and a member's is not", () => {
    expect(() => requireSeat(parse(ALERTS), "sign-pause")).to.throw(ConfigError, "sign-pause needs a seat");
    expect(requireSeat(parseConfig(rawConfig(), "node.json"), "sign-pause").member).to.equal(0);
  });

  const faults: readonly (readonly [what: string, sections: object, words: string | RegExp])[] = [
    ["nothing to do", { deleverager: { address: ADDRESS } }, "nothing to do"],
    ["a governor twice", { proposals: { governors: [GOVERNOR, GOVERNOR] } }, "list every governor once"],
    [
      "an oracle for proposals",
      { proposals: { oracle: ADDRESS, governors: [GOVERNOR] } },
      'remove "proposals.oracle"',
    ],
    [
      "markup in the app's URL",
      { proposals: { governors: [GOVERNOR], appUrl: "https://a.example/>" } },
      "appUrl",
    ],
    ["tripwires without a pool", { tripwires: {} }, '"pools" must name the lending pool for "tripwires"'],
    ["a page without a pool", { page: { listen: "127.0.0.1:7301" } }, 'the lending pool for "page"'],
    [
      "a rule that acts",
      { ...ALERTS, tripwires: { rules: { "price-gap": "act" } } },
      "only a committee can freeze",
    ],
    [
      "a rule that acts on one asset",
      { ...ALERTS, tripwires: { assets: { [ADDRESS]: { rules: { "price-gap": "act" } } } } },
      "only a committee can freeze",
    ],
    [
      "a remote key without its signer",
      { deleverager: { address: ADDRESS, keeper: `signer://${ADDRESS}` } },
      '"keys.signer"',
    ],
    [
      "half a seat",
      { ...KEEPER, member: 0, chain: { ...CHAIN, oracle: ADDRESS } },
      /only part of a seat in a committee: add "model", .*, or remove "member", "chain.oracle" to run without a seat/,
    ],
    [
      "a member's section",
      { ...KEEPER, hooks: { steward: ADDRESS } },
      'remove "hooks" to run without a seat',
    ],
  ];
  for (const [what, sections, words] of faults) {
    it(`is refused with ${what}`, () => {
      expect(() => parse(sections)).to.throw(ConfigError, words);
    });
  }
});
