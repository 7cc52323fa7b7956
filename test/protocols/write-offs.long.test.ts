import { expect } from "chai";
import { lowerHex } from "../../committee/lib/hex.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import { openDashboard } from "../../committee/page/dashboard/routes.ts";
import { createPoolReaders } from "../../committee/pool/pools.ts";
import { PROTOCOLS, findPool } from "../../committee/pool/protocols.ts";
import { flagWriteOffs } from "../../scripts/assess/chain/write-offs.ts";
import { aPoolConfig, aTimelineReader } from "../committee/page/timeline/aTimelineReader.ts";
import { NEVER, aBorrowerStore } from "../committee/pool/aLendingPool.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { aConfig } from "../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../fixtures/committee/hardhatEndpoint.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";
import { HELD_USD, LEFT_USD, OWED_USD, WRITE_OFFS } from "./write-offs.ts";
import type { Way } from "./write-offs.ts";

const NOTHING = { inLoans: 0, uncovered: 0, settled: 0 };

const addUp = (sums: readonly { readonly usd: number }[]): number =>
  sums.reduce((all, { usd }) => all + usd, 0);

/** The bad debt that the protocol's reader shows, in dollars, and what `assess` says of it. */
async function readBadDebt({ connection, pool: { address }, multicall }: GuardedPool, from = 1n) {
  // A vault's share of a market is the median of recent blocks.
  await connection.networkHelpers.mine(5);
  const pool = lowerHex(address);
  const rpc = hardhatRpc(connection.provider);
  const to = await rpc.head(NEVER);
  const at = { reader: rpc, multicall, blockHash: to.hash, signal: NEVER };
  const found = (await findPool(pool, at))!;

  // The schema of node.json does not know the tutorial's reader.
  const parsed = aConfig({ chain: { multicall }, pools: [{ pool, assets: {} }] });
  const config = { ...parsed, pools: parsed.pools.map((one) => ({ ...one, protocol: found.protocol })) };
  const [reader] = createPoolReaders({ config, rpc, store: aBorrowerStore(), log: silentLogger });
  const { loans } = (await reader!.read(to, NEVER)).book!;
  const shortfalls = loans.map(({ debt, collateral, share = 1 }) => ({
    usd: share * Math.max(0, addUp(debt) - addUp(collateral)),
  }));

  const flags = await flagWriteOffs({ pool, found, known: [], chain: { rpc } }, to, at);
  return {
    inLoans: addUp(shortfalls),
    uncovered: addUp(found.writeOffs ?? []),
    settled: (await PROTOCOLS[found.protocol].readSettledLoss?.(pool, { from, to, rpc }, at)) ?? 0,
    isFlagged: /(wrote off|written off|has lost) \$?\d/.test([...flags, ...(found.warnings ?? [])].join()),
  };
}

async function expectBadDebt(guarded: GuardedPool, figures: Partial<typeof NOTHING>): Promise<void> {
  const expected = { ...NOTHING, ...figures };
  const shown = await readBadDebt(guarded);

  for (const key of ["inLoans", "uncovered", "settled"] as const)
    expect(Math.round(shown[key]), key).to.be.closeTo(Math.round(expected[key]), 1);
  expect(shown.isFlagged, "assess flags it").to.equal(expected.uncovered + expected.settled > 0);
}

/** What the page shows: the timeline's sums and entries, and what the tab Markets calls unpaid. Null for a reader without them. */
async function readPage({ connection, pool: { address }, multicall }: GuardedPool) {
  const pool = lowerHex(address);
  const rpc = hardhatRpc(connection.provider);
  const at = { reader: rpc, multicall, blockHash: (await rpc.head(NEVER)).hash, signal: NEVER };
  const { protocol } = (await findPool(pool, at))!;
  if (PROTOCOLS[protocol].losses === undefined) return null;

  const pools = aPoolConfig(pool, protocol);
  const timeline = await aTimelineReader(connection, { pools });
  const { losses, entries } = await timeline.read("limit=200");
  await timeline.close();

  const config = aConfig({ chain: { multicall }, pools });
  const dashboard = openDashboard({
    config,
    rpc,
    store: aBorrowerStore(),
    log: silentLogger,
    clock: { now: () => 0 },
  });
  const readTotals = async () => (await dashboard.routes["/api/dashboard"]()).pools[0]!.totals.last;
  await eventually("the totals are read", async () => (await readTotals()) !== null);
  const { writtenOffUsd } = (await readTotals())!;
  await dashboard.close();

  return { ...losses![0]!, writtenOffUsd, kinds: entries.map(({ kind }) => kind) };
}

describeRows("Written-off debt is seen", (open, name) => {
  async function openLoan() {
    const guarded = await open();
    const [collateral] = guarded.pool.collaterals;
    const borrower = await guarded.connection.ethers.provider.getSigner(10);

    await collateral.supply(borrower, HELD_USD);
    await collateral.borrow(borrower, OWED_USD);
    return {
      guarded,
      collateral,
      borrower,
      fallTo: (usd: number) => collateral.setPrice((collateral.usd * usd) / HELD_USD),
    };
  }

  it("shows none after a liquidation that the collateral has paid for", async () => {
    const { guarded, collateral, borrower, fallTo } = await openLoan();
    await fallTo(1.15 * OWED_USD);
    await collateral.liquidate(borrower);

    await expectBadDebt(guarded, {});

    const page = await readPage(guarded);
    if (page === null) return;

    const { count, unvalued, amount, cost } = page.liquidations;
    expect([count, unvalued, page.writeOffs.count, page.writtenOffUsd]).to.deep.equal([1, 0, 0, 0]);
    expect(amount).to.be.within(1_000, 1.15 * OWED_USD);
    expect(cost / amount, "the liquidator's bonus").to.be.within(0.02, 0.16);
    expect(page.kinds).to.include("liquidation").and.not.include("write-off");
  });

  for (const [way, writeOff] of Object.entries<Way<never>>(WRITE_OFFS[name]))
    it(`shows the protocol's own figure after ${way}`, async () => {
      const { guarded, collateral, borrower, fallTo } = await openLoan();
      await fallTo(LEFT_USD);
      await expectBadDebt(guarded, { inLoans: OWED_USD - LEFT_USD });

      const figures = await writeOff(guarded.pool.world as never, { ...guarded, collateral, borrower });
      expect(Math.round(Math.max(...Object.values(figures)))).to.be.above(OWED_USD - LEFT_USD - 1);
      await expectBadDebt(guarded, figures);

      const later = BigInt(await guarded.connection.ethers.provider.getBlockNumber());
      expect((await readBadDebt(guarded, later)).settled, "in later blocks").to.equal(0);

      const page = await readPage(guarded);
      if (page === null) return;

      const { uncovered = 0, settled = uncovered } = figures;
      expect(page.writtenOffUsd, "unpaid on Markets").to.be.closeTo(Math.round(uncovered), 1);
      expect(Math.round(page.writeOffs.amount), "in the timeline").to.be.closeTo(Math.round(settled), 1);
      expect(page.kinds.includes("write-off")).to.equal(settled > 0);
    });
});
