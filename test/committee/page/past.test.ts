import { expect } from "chai";
import { network } from "hardhat";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { readRoster } from "../../../committee/chain/roster.ts";
import { createHistoryReader, createPastReader } from "../../../committee/page/past.ts";
import type { NodeDeps } from "../../../committee/node/parts.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { aReport, mineNextRound } from "../../fixtures/aReport.ts";
import { eventually } from "../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";
import { deployOracle } from "../../fixtures/deployOracle.ts";

const NEVER = new AbortController().signal;
const HOUR = 3_600;
const MONTH = 31 * 24 * HOUR;
const hourOf = (time: number) => time - (time % HOUR);

interface StartOptions {
  /** Of a node that ran before. */
  readonly store?: NodeDeps["store"];
  /** Whether the endpoint answers calls on old blocks too. */
  readonly isArchive?: boolean;
}

/** An old oracle with two markets and two rounds an hour, and nodes that read its past; a price is known in two of three hours. */
async function anOracle() {
  const { ethers, provider, networkHelpers } = await network.create();
  const suite = await deployOracle(ethers, { markets: 2, roundLength: HOUR / 2 });
  const { oracle } = suite;
  const multicall = await ethers.deployContract("Multicall3");
  const addresses = await Promise.all([oracle, suite.committee, multicall].map((one) => one.getAddress()));
  const [oracleAt, committee, multicallAt] = addresses.map(lowerHex);
  await networkHelpers.time.increase(MONTH);
  const chain = {
    chainId: 31_337,
    confirmations: 0,
    oracle: oracleAt!,
    committee: committee!,
    multicall: multicallAt!,
  };
  return {
    mine: networkHelpers.mine.bind(networkHelpers),
    ...suite,
    /** Gives both markets a score in the next round; says when. */
    score: async (scoreBps: number): Promise<number> => {
      await mineNextRound(ethers, suite);
      const report = await aReport(ethers, suite, { entry: () => ({ scoreBps }) });
      await oracle.submit(report);
      return Number(report.observedAt);
    },
    start: async ({ store = openSqliteStore(":memory:"), isArchive = true }: StartOptions = {}) => {
      const asked: string[] = [];
      const { hash: newest, timestamp } = (await ethers.provider.getBlock("latest"))!;
      const endpoint = hardhatEndpoint(provider, "http://hardhat", (method, params) => {
        asked.push(method);
        const { blockHash = newest } = (params[1] ?? {}) as { readonly blockHash?: string };
        if (method === "eth_call" && !isArchive && blockHash !== newest)
          throw new ChainError("RPC_REFUSED", "missing trie node");
      });
      const deps = { clock: systemClock, log: silentLogger, onFailure: () => undefined };
      const rpc = createRpc({ ...deps, endpoints: [endpoint], chainId: chain.chainId });
      const { hash: blockHash } = await rpc.head(NEVER);
      const at = { reader: rpc, multicall: chain.multicall, blockHash, signal: NEVER };
      const roster = await readRoster(chain.oracle, chain.committee, at);
      const feed = lowerHex(suite.markets[0]!.referenceFeed);
      const feeds = [{ feed, decimals: 2, latest: null, closes: [100n, null, 300n] }];
      const contexts = { current: { roster, taker: { last: { hour: BigInt(hourOf(timestamp)), feeds } } } };
      const config = { chain, feeds: { markets: {} } };
      const read = createHistoryReader(
        createPastReader({ ...deps, config, contexts, rpc, store } as unknown as NodeDeps),
      );
      asked.length = 0;
      const pastOf = (market: number) => read(new URLSearchParams({ market: suite.marketIds[market]! }));
      await eventually("the past is read", async () => (await pastOf(0)) !== null);
      return { store, asked: [...asked], pastOf };
    },
  };
}

describe("A market's past", function () {
  this.timeout(120_000);

  it("has the first score of each hour beside its price, from the first one on", async () => {
    const { score, start, marketIds } = await anOracle();
    const first = new Map<number, number>();
    for (const scoreBps of [1_500, 9_000, 2_000]) {
      const hour = hourOf(await score(scoreBps));
      if (!first.has(hour)) first.set(hour, scoreBps);
    }
    expect(await (await start()).pastOf(0)).to.deep.equal({
      marketId: marketIds[0],
      times: [...first.keys()],
      scoresBps: [...first.values()],
      pricesUsd: [null, 3],
    });
  });

  const scoresIn = async ({ pastOf }: Awaited<ReturnType<Awaited<ReturnType<typeof anOracle>>["start"]>>) =>
    Promise.all(
      [0, 1].map(async (market) => (await pastOf(market))!.scoresBps.filter((score) => score !== null)),
    );

  it("is kept where a change of the oracle's markets leaves the event of this one as it was", async () => {
    const { score, start, oracle, markets } = await anOracle();
    const [one, other] = markets;
    const scoreNextHour = async (scoreBps: number) => {
      const time = await score(scoreBps);
      if (time % HOUR === 0) await score(scoreBps);
    };
    await scoreNextHour(1_000);
    const before = await start({ isArchive: false });
    await oracle.configureMarkets([one!, { ...other!, threshold: 6_00 }]);
    await scoreNextHour(2_000);
    const changed = [[1_000, 2_000], [2_000]];
    expect(await scoresIn(await start()), "by the state before the change").to.deep.equal(changed);
    expect(await scoresIn(await start({ isArchive: false })), "without it").to.deep.equal([[2_000], [2_000]]);
    const after = await start({ store: before.store, isArchive: false });
    expect(await scoresIn(after), "by what the node knew").to.deep.equal(changed);
    await oracle.configureMarkets([one!, other!]);
    await scoreNextHour(3_000);
    const back = [
      [1_000, 2_000, 3_000],
      [1_000, 3_000],
    ];
    expect(await scoresIn(await start({ store: after.store, isArchive: false }))).to.deep.equal(back);
  });

  it("is read once: a node that is started again asks for the unsettled blocks alone", async () => {
    const { score, start, mine } = await anOracle();
    await score(1_000);
    await mine(64);
    const before = await start();
    const again = await start({ store: before.store });
    expect(await scoresIn(again)).to.deep.equal([[1_000], [1_000]]);
    expect(before.asked.length).to.be.at.least(10);
    expect([...new Set(again.asked)]).to.deep.equal(["eth_getBlockByNumber", "eth_getLogs"]);
    expect(again.asked.length).to.be.below(before.asked.length);
  });
});
