import { expect } from "chai";
import { ConfigError, hasSeat, isGateMember, parseConfig, requireSeat } from "../../../committee/config.ts";
import { rawConfig } from "../../fixtures/committee/aConfig.ts";

const ADDRESS = `0x${"1".repeat(40)}`;
const GATE = {
  name: "member",
  member: 0,
  chain: { chainId: 1, rpcUrls: ["http://hardhat"], committee: ADDRESS },
  keys: { report: "file://report.key", gas: "file://gas.key", transport: "file://transport.pem" },
  transport: { listen: "127.0.0.1:0", peers: [] },
  http: { listen: "127.0.0.1:0" },
  store: "node.sqlite",
  proposals: { oracle: ADDRESS, governors: [{ governor: ADDRESS, name: "Harbour" }] },
};

const parse = (sections: object) => parseConfig({ ...GATE, ...sections }, "/etc/breakwater/node.json");

describe("node.json of a member that scores only proposals", () => {
  it("needs no model, feed or RiskOracle, and its paths are relative to its folder", () => {
    const config = parse({});

    expect([isGateMember(config), hasSeat(config)]).to.deep.equal([true, false]);
    expect(config.store).to.equal("/etc/breakwater/node.sqlite");
    expect(config.keys).to.include({ report: "file:///etc/breakwater/report.key" });
  });

  it("is not what a file for markets becomes when it lacks one of their keys", () => {
    expect(isGateMember(parseConfig(rawConfig(), "node.json"))).to.equal(false);
    expect(() => parseConfig(rawConfig({ model: undefined }), "node.json")).to.throw(
      ConfigError,
      'add "model"',
    );
  });

  it("is refused with a section that it would ignore, or with itself as a peer", () => {
    const peers = [{ member: 0, address: "127.0.0.1:1", publicKey: `0x${"1".repeat(64)}` }];

    expect(() => parse({ hooks: { steward: ADDRESS } })).to.throw(
      ConfigError,
      /hooks.*scores only proposals/,
    );
    expect(() => parse({ transport: { ...GATE.transport, peers } })).to.throw(
      ConfigError,
      "this node itself",
    );
  });

  it("signs no emergency order", () => {
    expect(() => requireSeat(parse({}), "sign-pause")).to.throw(ConfigError, "guards a lending pool");
  });
});
