// Makes one collateral's price far too low under a sound loan, and then right again. The nodes must hold, and let go.
import { setTimeout as delay } from "node:timers/promises";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import type { IPriceHolds } from "../../../types/ethers-contracts/index.ts";
import type { Clock } from "../../fork/clock.ts";
import { FREEZE, awaitFreeze, readRung } from "../../fork/freeze.ts";
import type { Asset } from "../../fork/links.ts";
import type { System } from "../../fork/system.ts";
import { addressOf } from "../../planning/plan.ts";
import { NO_POOL, NO_READER, isolate, withNodes } from "../stage.ts";
import { openHolder, openTester } from "../tester.ts";
import type { LoanTrial } from "../tester.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";

/** So low that `price-jump` trips without a reference price. */
const REPORTED = 0.05;
const LOAN_SHARE = 0.25;
/** Each step of the nodes gets so many blocks, of this length. */
const MOST_BLOCKS = 4;
const BLOCK_MS = 12_000;
const POLL_MS = 50;

/** A loan against the asset that the wrong price makes liquidatable. Null if there is none, as behind a bound. */
async function openLoan(system: System, asset: Asset): Promise<LoanTrial | null> {
  const { fork, market, pool } = system;
  const { address, tester: holder, pledgedUsd } = await openHolder(system, asset);
  if (pool === null || holder === null || !pledgedUsd) return null;
  await holder.borrow(asset.token, LOAN_SHARE * pledgedUsd);

  const book = await pool.readBook([address]);
  const loan = book.loans.find(({ borrower }) => lowerHex(borrower) === lowerHex(address));
  const tester = await openTester({ ...system, book });
  const [trial] = (loan && (await tester?.prepareTrial(loan, loan.debt[0]?.asset ?? 0))) ?? [];
  if (trial === undefined) return null;

  return isolate(system, async () => {
    market.setWrong(asset, REPORTED);
    await market.passTo((await fork.now()) + 1);

    return (await trial.canLiquidate()) ? trial : null;
  });
}

/** Mines until the adapter holds, or no longer does. Resolves with whether that came about. */
async function awaitHolding(clock: Clock, holds: IPriceHolds, isWanted: boolean): Promise<boolean> {
  for (let block = 0; block < MOST_BLOCKS; block++) {
    if (block > 0 || !isWanted) await clock.committee.awaitLooks(await clock.mine());

    const end = performance.now() + BLOCK_MS;
    while (performance.now() < end) {
      if ((await holds.heldMarkets()).length > 0 === isWanted) return true;
      await delay(POLL_MS);
    }
  }

  return false;
}

async function tryHold(
  system: System,
  clock: Clock,
  holds: IPriceHolds,
  asset: Asset,
  loan: LoanTrial,
): Promise<Findings> {
  const { symbol } = asset;
  system.market.setWrong(asset, REPORTED);
  await awaitFreeze(system, clock, [asset]);

  const hasBegun = await awaitHolding(clock, holds, true);
  const canLiquidate = await loan.canLiquidate();
  const canRepay = await loan.canRepay();

  system.market.setWrong(asset, null);
  const hasEnded = hasBegun && (await awaitHolding(clock, holds, false));
  const isFrozen = (await readRung(system, asset)) >= FREEZE;

  const failures = trueOf([
    !hasBegun && `The nodes ordered no hold on ${symbol}: see guardian.${symbol}.emergency.`,
    hasBegun && canLiquidate && `A sound loan against ${symbol} could be liquidated during the hold.`,
    hasBegun && !hasEnded && `The hold on ${symbol} went on after its price was right again.`,
    hasEnded && !(await loan.canRepay()) && `A loan against ${symbol} could not be repaid after the hold.`,
    hasEnded && !isFrozen && `${symbol} was not frozen after its hold.`,
  ]);

  return {
    summary: `The pool priced ${symbol} at a twentieth of its worth.${failures.length > 0 ? "" : " A hold kept a sound loan from being liquidated, and ended when the price was right again."}`,
    failures,
    notes: trueOf([
      "One collateral is tried. Before the hold is mined, liquidators can act at the wrong price.",
      !canRepay && `Somebody owes ${symbol}, so its hold also stopped repayments.`,
    ]),
  };
}

export async function tryHolds(system: System): Promise<Findings> {
  const { deployment, market, pool } = system;
  if (deployment === null) return notRun(NO_POOL);
  if (pool === null) return notRun(NO_READER);
  if (deployment.input.parameters.holds === undefined) return notRun('The parameters have no "holds".');

  const { plan, breakwater } = deployment;
  const holds = plan.at("IPriceHolds", addressOf(breakwater.pauseAdapter));
  const guarded = breakwater.guarded.flatMap(({ asset, guardian }) =>
    guardian === null ? [] : lowerHex(asset),
  );

  for (const asset of market.assets.filter(({ token, lever }) => guarded.includes(token) && lever !== null)) {
    const findings = await isolate(system, async () => {
      const loan = await openLoan(system, asset);

      return loan && withNodes(system, "holds", (clock) => tryHold(system, clock, holds, asset, loan));
    });
    if (findings !== null) return findings;
  }

  return notRun("The drill could open no loan that a wrong price would make liquidatable.");
}
