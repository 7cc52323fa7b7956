import { expect } from "chai";
import { network } from "hardhat";
import { diagnoseFeeds } from "../../../../committee/commands/doctor/feeds.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { MARKET_KIND } from "../../../../committee/chain/roster.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import { deployCommitteeChain, memberConfig, startMember } from "../../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../../../fixtures/committee/aCommittee.ts";
import { aModel } from "../../../fixtures/committee/aModel.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aMarket, memberKey, modelHashOf } from "../../../fixtures/deployOracle.ts";

describe("The doctor of feeds", function () {
  this.timeout(120_000);
  let chain: CommitteeChain;

  before(async () => {
    chain = await deployCommitteeChain(await network.create());
  });

  const examine = async (overrides: Record<string, unknown> = {}) => {
    const { lines, check } = aCheck();
    const rpc = hardhatRpc(chain.connection.provider);
    const [config, model] = [memberConfig(chain, 0, overrides), aModel(modelHashOf(0), 0.02)];
    const signer = lowerHex(memberKey(0).address);
    await diagnoseFeeds({ config, rpc, model, signer, check }, new AbortController().signal);
    return lines;
  };

  it("reads every feed's history and scores every market", async () => {
    expect(await examine()).to.deep.equal(["ok feeds: 2 feeds, 2 markets"]);
  });

  it("names the sequencer's uptime feed on a rollup that has one", async () => {
    const home = { ...chain.addresses, chainId: 10, rpcUrls: ["http://hardhat"] };
    const [line] = await examine({ chain: home });
    expect(line).to.include(
      `; name the sequencer's uptime feed 0x371ead81c9102c9bf4874a9075ffff170f2ee389 in`,
    );
  });

  it("refuses a feed that the node would refuse, in the same words", async () => {
    const [BTC] = chain.feedAddresses;
    const feeds = { panel: { BTC, ETH: chain.addresses.committee }, historyHours: 1_000 };
    let refusal = "It started.";
    try {
      await startMember(chain, 0, { hub: createMemoryHub(), config: { feeds } });
    } catch (error) {
      refusal = (error as Error).message;
    }
    expect(refusal).to.include("does not answer decimals() like an AggregatorV3 feed");
    expect(await examine({ feeds })).to.deep.equal([`FAIL feeds: ${refusal}`]);
  });

  it("fails on an adapter that keeps no rounds, as the feed of a market or of a pool's asset", async () => {
    const adapter = await chain.connection.ethers.deployContract("CoreFixedAdapter", ["Fixed", 1]);
    const feed = lowerHex(await adapter.getAddress());
    await chain.oracle.configureMarkets([aMarket(0, { referenceFeed: feed })]);
    const [ofMarket] = await examine();
    expect(ofMarket).to.match(new RegExp(`^FAIL feeds: ${feed} gives no round.*gets no score`));

    const market = aMarket(0, { referenceFeed: feed, kind: MARKET_KIND.Pool });
    await chain.oracle.configureMarkets([market]);
    const [ofPool] = await examine({
      pools: [{ pool: market.target, assets: { [feed]: { feed, depthUsd: 0 } } }],
    });
    expect(ofPool).to.contain(`FAIL feeds: ${feed} gives no round`);
  });

  it("refuses a market whose event no module scores", async () => {
    const referenceFeed = chain.feedAddresses[0]!;
    await chain.oracle.configureMarkets([
      aMarket(0, { referenceFeed }),
      aMarket(1, { referenceFeed, kind: 3 }),
    ]);
    const [, proposal] = await chain.oracle.marketIds();
    expect(await examine()).to.deep.equal([
      `FAIL feeds: market ${proposal!} will never have a score, since nodes score markets of the kinds Collateral, Pool, Peg, Liquidity, not Proposal: ask the DAO to list another event`,
    ]);
  });

  it("refuses a peg where the member's model carries no forecasters", async () => {
    const referenceFeed = chain.feedAddresses[0]!;
    await chain.oracle.configureMarkets([aMarket(1, { referenceFeed, kind: 1, threshold: 1_00 })]);
    const [line] = await examine();
    expect(line).to.match(
      /^FAIL feeds: market \w+ will get no score from this node, since .*"withForecasters"/,
    );
  });
});
