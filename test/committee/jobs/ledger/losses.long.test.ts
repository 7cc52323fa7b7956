import { expect } from "chai";
import { ZeroHash } from "ethers";
import { keepLedger } from "../../../../committee/jobs/ledger/cycle.ts";
import { readLedgerState } from "../../../../committee/jobs/ledger/ledger.ts";
import { readMissed } from "../../../../committee/jobs/ledger/missed.ts";
import { pinnedAt } from "../../../../committee/chain/chain-reader.ts";
import type { KeepingDeps } from "../../../../committee/jobs/ledger/types.ts";
import { aKeepingOn } from "../../../fixtures/committee/aKeeping.ts";
import { aReport, mineNextRound } from "../../../fixtures/aReport.ts";
import { aMarket } from "../../../fixtures/deployOracle.ts";
import { DAY, GAP_LIMIT, OUTCOME, deployLedger, writeHours } from "../../../fixtures/deployLedger.ts";
import { aLendingPool } from "../../pool/aLendingPool.ts";

const NEVER = new AbortController().signal;
const ALL = 2n ** 256n - 1n;
const KIND_POOL = 4;

describe("The losses of a lending pool", function () {
  this.timeout(180_000);

  /** A pool, and the feed that counts its losses. The keeper reads every protocol's feed alike. */
  const onAave = async () => {
    const { connection, aave, liquidator, borrowers, setPrice } = await aLendingPool([
      { supplies: { WETH: 100 }, borrows: { USDC: 15_500 } },
      { supplies: { WBTC: 3 }, borrows: { USDC: 15_000 } },
    ]);
    const { ethers } = connection;
    const pool = await aave.pool.getAddress();

    return {
      connection,
      pool,
      feed: await ethers.deployContract("PoolLossFeed", [pool]),
      /** A quarter of what is owed is written off. */
      lose: async () => {
        await setPrice("WETH", 100);
        const [weth, usdc] = [aave.tokens["WETH"]!, aave.tokens["USDC"]!];
        await aave.pool.connect(liquidator).liquidationCall(weth, usdc, borrowers[0]!, ALL, false);
      },
      /** Nobody can say what a loss is worth. */
      losePrices: async () => {
        const provider = await ethers.getContractAt(
          "IAavePoolAddressesProvider",
          await aave.pool.ADDRESSES_PROVIDER(),
        );
        await ethers.provider.send("hardhat_setCode", [await provider.getPriceOracle(), "0xfe"]);
      },
    };
  };

  /** A ledger that judges a price, a pool by its losses, and a pool by a feed that is a price. */
  const aChain = async (overrides: Partial<KeepingDeps> = {}) => {
    const lending = await onAave();
    const { connection, pool, feed } = lending;
    const { ethers } = connection;
    const suite = await deployLedger(ethers, { markets: 3 });
    const price = await suite.feed.getAddress();
    const ofPool = { kind: KIND_POOL, subject: ZeroHash };
    await suite.oracle.configureMarkets([
      aMarket(0, { referenceFeed: price }),
      aMarket(1, { ...ofPool, target: pool, referenceFeed: await feed.getAddress() }),
      aMarket(2, { ...ofPool, referenceFeed: price }),
    ]);
    const deps = await aKeepingOn(connection, suite, overrides);
    const marketIds = [...(await suite.oracle.marketIds())];
    const marketsDigest = await suite.oracle.marketsDigest();

    const turns = async (rounds: number) => {
      for (let round = 0; round < rounds; round++) {
        await mineNextRound(ethers, suite);
        await keepLedger(deps);
      }
    };
    return {
      ...lending,
      deps,
      turns,
      sent: () => ethers.provider.getTransactionCount(deps.wallet.address),
      roundsOfFeed: async () => (await feed.latestRoundData())[0],
      /** A round that all members observed and reported; the price has its day. */
      observe: async () => {
        await mineNextRound(ethers, suite);
        const report = await aReport(ethers, suite, { members: [0, 1, 2, 3, 4, 5, 6] });
        await suite.oracle.submit(report);
        await writeHours(suite, report.observedAt);
        const head = await deps.rpc.head(NEVER);
        await readMissed(
          await readLedgerState(deps.contracts, pinnedAt(deps, head)),
          BigInt(DAY),
          head,
          deps,
        );
        return async () => {
          const all = marketIds.map((id) => suite.ledger.outcomeOf(marketsDigest, id, report.observedAt));
          return (await Promise.all(all)).map(({ outcome }) => outcome);
        };
      },
    };
  };

  it("R12 are recorded often enough for a day without one to be judged, and no oftener", async () => {
    const { feed, deps, turns, observe, roundsOfFeed } = await aChain();
    const outcomes = await observe();
    await turns(40);
    expect(await outcomes()).to.deep.equal([OUTCOME.No, OUTCOME.No, OUTCOME.No]);
    expect(await roundsOfFeed(), "the first, and one each half of the gap limit").to.equal(4n);
    const times = await Promise.all([1, 2, 3, 4].map(async (id) => Number((await feed.getRoundData(id))[3])));
    for (const [i, time] of times.slice(1).entries()) expect(time - times[i]!).to.be.below(GAP_LIMIT * 0.6);
    expect(await deps.metrics.text()).to.not.match(/job="record-losses",outcome="(refused|early)"/);
  });

  it("R12 are recorded in the turn after them, once, and settle the day as one with a loss", async () => {
    const { feed, turns, observe, lose, roundsOfFeed, sent } = await aChain();
    const outcomes = await observe();
    const before = await sent();
    await turns(2);
    expect(await sent(), "nothing is due").to.equal(before);
    await lose();
    await turns(1);
    expect(await feed.queryFilter(feed.filters.LossRecorded())).to.have.length(1);
    await turns(2);
    expect([await roundsOfFeed(), await sent()]).to.deep.equal([2n, before + 1]);
    await turns(22);
    expect((await outcomes())[1]).to.equal(OUTCOME.Yes);
  });

  it("are left to others in a dry run, which says when nobody records them", async () => {
    const { connection, deps, turns, lose, roundsOfFeed, sent } = await aChain({ dryRun: true });
    await lose();
    await turns(12);
    expect((await keepLedger(deps)).unrecorded).to.equal(0);
    await connection.networkHelpers.time.increase(3 * 3_600);
    expect((await keepLedger(deps)).unrecorded).to.equal(1);
    expect([await roundsOfFeed(), await sent()]).to.deep.equal([1n, 0]);
  });

  it("hold up nothing else where they cannot be recorded", async () => {
    // So little gas a transaction that the recording has one to itself.
    const { deps, turns, observe, lose, losePrices } = await aChain({ maxGas: 500_000n });
    const outcomes = await observe();
    await lose();
    await losePrices();
    await turns(26);
    expect((await outcomes())[0]).to.equal(OUTCOME.No);
    expect((await keepLedger(deps)).unrecorded).to.equal(1);
  });
});
