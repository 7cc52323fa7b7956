import { expect } from "chai";
import { SigningKey, id, sha256, toUtf8Bytes } from "ethers";
import { network } from "hardhat";
import { parseConfig, redactConfig } from "../../../committee/config.ts";
import type { RunningNode } from "../../../committee/node/node.ts";
import { deployCommitteeChain, startMember } from "../../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../../fixtures/committee/memoryHub.ts";

const ADDRESS = `0x${"0a".repeat(20)}`;
const RELEASED_FILE = {
  name: "member",
  member: 0,
  chain: {
    chainId: 1,
    rpcUrls: ["https://rpc.example/key"],
    oracle: ADDRESS,
    committee: ADDRESS,
    multicall: ADDRESS,
  },
  feeds: { panel: { BTC: ADDRESS, ETH: `0x${"0b".repeat(20)}` } },
  model: "/model",
  keys: { report: "file://report", gas: "file://gas", transport: "file://transport" },
  transport: { listen: "127.0.0.1:7101", peers: [] },
  http: { listen: "127.0.0.1:7201" },
  store: "/store",
  pools: [{ pool: ADDRESS, assets: {} }],
  tripwires: {},
};

describe("What a member's node has shown since its release", function () {
  this.timeout(180_000);
  let node: RunningNode;

  before(async () => {
    const chain = await deployCommitteeChain(await network.create());
    const config = {
      pools: [],
      tripwires: { rules: {}, assets: {} },
      hooks: { steward: ADDRESS },
      deleverager: { address: ADDRESS, keeper: "file://keeper.key" },
      proposals: { oracle: ADDRESS, governors: [{ governor: ADDRESS, name: "DAO" }] },
    };
    const parts = { keeperKey: new SigningKey(id("keeper")) };
    node = await startMember(chain, 0, { hub: createMemoryHub(), config, parts });
  });
  after(() => node.close());

  it("has the keys of /status", () => {
    const released =
      "name member uptimeMs rssBytes model signer configHash config configDigest peers head lastRound keeping " +
      "gasAccounts hooks proposals tripwires deleverager timings";
    expect(node.status()).to.have.all.keys([...released.split(" "), "committee", "network"]);
  });

  it("has the checks of /readyz, in their order", () => {
    // This node's guardian is no contract, so the check "vaults" joins the others at some moment.
    const names = node.checks().flatMap(({ name }) => (name === "vaults" ? [] : name));

    expect(names.join(" ")).to.equal(
      "started membership endpoints head store sending peers peer-keys gas quorum round prices bond keeping ledger mirrors " +
        "hooks proposals tripwires deleverager",
    );
  });

  it("has the same configHash for the same file", () => {
    const { config, configHash } = node.status() as { config: object; configHash: string };
    expect(configHash).to.equal(sha256(toUtf8Bytes(JSON.stringify(config))));

    const shown = redactConfig(parseConfig(RELEASED_FILE, "node.json"));
    expect(sha256(toUtf8Bytes(JSON.stringify(shown)))).to.equal(
      "0xa709fa2edfb4a0a5c21d1c2301d71e6a6e6edd372f960f85415de926289b4a26",
    );
  });
});
