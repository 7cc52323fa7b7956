import { expect } from "chai";
import { Contract, Interface } from "ethers";
import { listReopened, readStops } from "../../committee/page/propose/reopened.ts";
import { chooseReopening, isCap, writeTerm } from "../../committee/proposing/lines.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { SuggestedProposal } from "../../committee/page/timeline/types.ts";
import type { Term } from "../../committee/pool/changes.ts";
import { PROTOCOLS, PROTOCOL_NAMES } from "../../committee/pool/protocols.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import { aPoolConfig, aTimelineReader } from "../committee/page/timeline/aTimelineReader.ts";
import { simulated } from "../committee/proposals/chain/aSimulatedMarket.ts";
import { VAULT_TIMELOCK } from "../fixtures/adapters/deployMetaMorpho.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { aReviewer } from "../scripts/proposals/aReviewer.ts";
import { enact, openReader, pinHead, plan, readAlertsLifting, sendLines } from "./owner.ts";
import type { PoolWithALoan } from "../fixtures/adapters/compoundV2World.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const SUBMIT = new Interface(["function submit(bytes data)"]);

/** Resolves with what gives the proposal behind the button "Propose to reopen" of a collateral; undefined without one. */
async function followTimeline(guarded: GuardedPool) {
  const { connection, pool, markets, guardian } = guarded;
  const { protocol, address } = await openReader(guarded);
  const [config] = aPoolConfig(
    pool.address,
    PROTOCOL_NAMES.find((name) => PROTOCOLS[name] === protocol),
  );
  const assets = Object.fromEntries(markets.map(({ subject }) => [subject, { depthUsd: 0, soldIn: [] }]));
  const timeline = await aTimelineReader(
    connection,
    { pools: [{ ...config!, assets }], hooks: { guardian: lowerHex(await guardian.getAddress()) } },
    { listMarkets: () => markets },
  );

  return async (place: number): Promise<SuggestedProposal | undefined> =>
    chooseReopening((await timeline.read()).restrictions!, address, markets[place]!.subject);
}

/** Does what the warning leaves to others once the vault's timelock has passed. */
async function finishRaise(
  guarded: GuardedPool,
  actions: readonly ProposalAction[],
  ofAlert: readonly string[],
): Promise<void> {
  await guarded.connection.networkHelpers.time.increase(VAULT_TIMELOCK);

  for (const { target, calldata } of actions) {
    const [submitted] = (SUBMIT.parseTransaction({ data: calldata! })?.args ?? []) as string[];
    if (submitted !== undefined) await guarded.pool.owner.sendTransaction({ to: target, data: submitted });
  }
  await sendLines(
    guarded,
    0,
    ofAlert.filter((line) => !line.startsWith("submitCap") && !line.includes("collateralToken")),
  );
}

async function listStops(guarded: GuardedPool) {
  const assets = Object.fromEntries(
    guarded.markets.map(({ subject }) => [subject, { depthUsd: 0, soldIn: [] }]),
  );
  const pools = aPoolConfig(guarded.pool.address).map((config) => ({ ...config, assets, gasUsd: 0 }));

  return readStops({ config: { chain: { chainId: 1, multicall: "0x" }, pools } }, await pinHead(guarded));
}

async function pauseComet({ pool }: GuardedPool, ...flags: readonly boolean[]): Promise<void> {
  const market = new Contract(pool.address, ["function pause(bool, bool, bool, bool, bool)"], pool.owner);

  await market.getFunction("pause")(...flags);
}

/** The transactions that halve the first collateral's price, which are then taken back. */
async function recordHalving({ connection, pool }: GuardedPool) {
  const { provider } = connection.ethers;
  const [collateral] = pool.collaterals;
  const snapshot = await connection.networkHelpers.takeSnapshot();
  const start = await provider.getBlockNumber();

  await collateral.setPrice(collateral.usd / 2);

  const transactions = [];
  for (let block = await provider.getBlockNumber(); block > start; --block)
    transactions.unshift(...(await provider.getBlock(block, true))!.prefetchedTransactions);

  await snapshot.restore();
  return transactions;
}

describeRows("A proposal's lines work on every protocol", (openRow, name) => {
  // It has no settings that a line could know.
  if (name === "basic") return;
  const isVault = name === "metaMorpho" || name === "vaultV2";

  it("changes every term that the form offers, and no other", async () => {
    const guarded = await openRow();
    const { protocol, address } = await openReader(guarded);
    const place = { pool: address, asset: guarded.markets[1]!.subject };
    const read = async () => protocol.changes!.readTerms(place, await pinHead(guarded));

    let terms = await read();
    expect(Object.keys(terms)).to.not.deep.equal([]);

    for (const [term, now] of Object.entries(terms) as [Term, number][]) {
      const value = isCap(term)
        ? Math.floor(Math.min(now || Infinity, 20_000) / 2)
        : now === 0
          ? 1_00
          : now - 1_00;
      await enact(guarded, [writeTerm(place.asset, term, String(isCap(term) ? value : value / 100))]);

      terms = { ...terms, [term]: value };
      expect(await read(), term).to.deep.equal(terms);
    }
  });

  // A vault's DAO cannot change the ratios of Morpho's markets.
  if (!isVault)
    it("warns of a cut that makes a loan liquidatable, and not of a raise", async () => {
      const guarded = await openRow();
      const { connection, pool, markets } = guarded;
      const { protocol, address } = await openReader(guarded);
      const place = { pool: address, asset: markets[0]!.subject };
      const { threshold, ltv } = await protocol.changes!.readTerms(place, await pinHead(guarded));

      const borrower = await connection.ethers.provider.getSigner(10);
      await pool.collaterals[0].supply(borrower, 100_000);
      await pool.collaterals[0].borrow(borrower, 60_000);
      const reviewer = await aReviewer(connection, lowerHex(await pool.owner.getAddress()));

      // Where a protocol has one ratio only, its LTV is also its threshold.
      const terms: readonly Term[] = threshold === undefined ? ["ltv"] : ["ltv", "threshold"];
      const readCautions = async (lines: readonly string[]): Promise<string> => {
        const { actions } = await plan(guarded, lines);
        const calls = actions.map(({ target, calldata }) => ({ target, data: calldata! }));
        const { reverts, cautions } = await reviewer.reviewNewProposal(calls, "Change a ratio");

        expect(reverts).to.equal(false);
        return cautions.join();
      };

      const cut = terms.map((term, index) => writeTerm(place.asset, term, String(40 + 5 * index)));
      expect(await readCautions(cut)).to.match(
        /(a loan with USD\s60|2 loans with USD\s70),0\d\d of debt liquidatable at once/,
      );

      const raise = writeTerm(place.asset, terms.at(-1)!, String((threshold ?? ltv!) / 100 + 1));
      expect(await readCautions([raise])).to.equal("");
    });

  it("is Strict if it halves a price by a call to a feed alone, once node.json lists the pool", async () => {
    const guarded = await openRow();
    const transactions = await recordHalving(guarded);
    const calls = transactions.map(({ to, data }) => [to!, data] as const);

    const setting = { executor: transactions[0]!.from, pools: [guarded.pool.address] };
    const told = await simulated(guarded.connection, calls, setting);

    expect(told.class).to.equal("Strict");
    expect(told.does.join()).to.contain("is valued anew");
  });

  it('gets every setting back with "Propose to reopen"', async () => {
    const guarded = await openRow();
    const suggest = await followTimeline(guarded);
    const before = await guarded.pool.readSettings();
    const others = await readAlertsLifting(guarded, 0);

    await guarded.order(RUNG.freeze);
    const { lines } = (await suggest(0))!;
    const { warnings, actions } = await enact(guarded, lines);

    if (isVault) {
      expect(warnings.join()).to.contain("waits in the vault's own timelock");
      await finishRaise(guarded, actions, others);
    }
    expect(await guarded.pool.readSettings(), lines.join("; ")).to.deep.equal(before);
  });

  it("knows by its calls that each line of a reopening concerns the frozen asset", async () => {
    const guarded = await openRow();
    const suggest = await followTimeline(guarded);
    const { address } = await openReader(guarded);
    await guarded.order(RUNG.freeze);
    const { lines } = (await suggest(0))!;

    const stops = await listStops(guarded);
    expect(listReopened(stops, { calls: [{ target: address, data: "0x12345678" }] })).to.deep.equal([]);

    // On Aave, the other lines need the first.
    for (const line of name === "aave" ? lines.slice(0, 1) : lines) {
      const calls = (await plan(guarded, [line])).actions.map(({ target, calldata }) => ({
        target,
        data: calldata,
      }));
      const reopened = listReopened(stops, { calls }).map(({ asset }) => asset);

      expect(reopened, line).to.include.oneOf([guarded.markets[0]!.subject, address]);
    }
  });

  if (name === "compoundV2")
    it("knows the reopening of an asset's second market", async () => {
      const guarded = await openRow();
      const { pool, wbtc } = guarded.pool.world as PoolWithALoan;
      const second = await pool.listMarket({
        symbol: "WBTC",
        decimals: 8,
        usd: 0,
        factor: 0.3,
        token: wbtc.token!,
        feed: wbtc.feed,
      });
      await guarded.order(RUNG.freeze);

      const data = pool.comptroller.interface.encodeFunctionData("_setMintPaused", [second.address, false]);
      const calls = [{ target: lowerHex(guarded.pool.address), data: lowerHex(data) }];
      expect(listReopened(await listStops(guarded), { calls })).to.have.length(1);
    });

  if (name === "cometNext")
    it("names a stop of the whole pool that the reopening of one asset leaves", async () => {
      const guarded = await openRow();
      const suggest = await followTimeline(guarded);
      await guarded.order(RUNG.freeze);
      await pauseComet(guarded, true, true, true, true, true);

      expect((await suggest(0))!.notes!.join()).to.contain('add the line "unfreeze the pool"');
    });

  // It writes all of its pauses in one call.
  if (name === "comet")
    for (const [line, left] of [
      ["unfreeze the pool", ["liquidation-off"]],
      ["allow liquidations of the pool", ["frozen"]],
    ] as const)
      it(`leaves every other stop with the line "${line}"`, async () => {
        const guarded = await openRow();
        const { protocol, address } = await openReader(guarded);
        await pauseComet(guarded, false, false, false, true, true);
        await guarded.order(RUNG.freeze);

        const { lacksCondition } = await enact(guarded, [line]);

        const switches = await protocol.controls!.readSwitches(address, await pinHead(guarded), []);
        expect(switches.map(({ setting }) => setting)).to.deep.equal(left);
        expect(lacksCondition).to.equal(true);
      });

  // On today's Compound v3, all collaterals share one switch, which the proposal names as the pool's.
  if (!isVault && name !== "comet")
    it("leaves the freeze of another asset whole, and lifts the rest with that one", async () => {
      const guarded = await openRow();
      const suggest = await followTimeline(guarded);
      const before = await guarded.pool.readSettings();
      await guarded.order(RUNG.freeze, 0);
      await guarded.order(RUNG.freeze, 1);

      await enact(guarded, (await suggest(0))!.lines);
      expect(await guarded.readRung(0)).to.be.below(RUNG.freeze);
      expect(await guarded.readRung(1)).to.equal(RUNG.freeze);

      await enact(guarded, (await suggest(1))!.lines);
      expect(await guarded.pool.readSettings()).to.deep.equal(before);
    });
});
