// What all drills do with the forked system: leave it as it was, run its nodes, and act in the names of Breakwater's contracts.
import { vaultAdapterAbi } from "../../committee/lib/abi.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { addressOf, callOf } from "../planning/plan.ts";
import type { Call } from "../planning/plan.ts";
import type { OpenDeployment } from "../deploy/targets/pool/open.ts";
import { RUNG_NAMES } from "../planning/schemas/policies.ts";
import type { Transaction } from "../protocols/drills.ts";
import { startNodes } from "../fork/clock.ts";
import type { Clock } from "../fork/clock.ts";
import { listMissedPrices, readPrices } from "../fork/pool-prices.ts";
import type { System } from "../fork/system.ts";

export const NO_POOL = "No lending pool is guarded.";
export const NO_READER = "Breakwater has no reader of this pool's loans.";

/** By their places in the guardian's ladder. */
export const RUNG_WORDS = ["no restriction", "borrowing off", "LTV 0", "freeze", "pause"] as const;

export const toTransaction = ({ to, data }: Call): Transaction => ({ target: to, data });

/** Takes back all that the action does to the chain and to the prices, also if it rejects. */
export async function isolate<Result>(
  { fork, market }: System,
  action: () => Promise<Result>,
): Promise<Result> {
  const restorePrices = market.save();
  const [settled] = await fork.undone(() => Promise.allSettled([action()]));
  restorePrices();

  if (settled.status === "rejected") throw settled.reason;
  return settled.value;
}

/** The pool has not taken a price that the fork gave it. */
export class MissedPrice extends Error {
  /** What the drill had found before. That stands. */
  failures: readonly string[] = [];
}

/** Runs the action. If a price is missed, the failures up to then go with the error. */
export async function keepFailures<Result>(
  action: () => Promise<Result>,
  listFailures: () => readonly string[] | Promise<readonly string[]>,
): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof MissedPrice) error.failures = await listFailures();
    throw error;
  }
}

/** Rejects with `MissedPrice` unless the pool prices each of these assets that is guarded as the fork intends. No feed may be wrong on purpose. */
export async function requireIntendedPrices(
  { fork, pool, market, deployment }: System,
  assets = market.assets,
): Promise<void> {
  if (pool === null) return;

  const guarded = new Set(deployment?.breakwater.guarded.map(({ asset }) => lowerHex(asset)));
  const missed = listMissedPrices(
    market,
    assets.filter(({ token }) => guarded.has(token)),
    await readPrices(pool, (await fork.reader.pin()).at),
  );
  if (missed.length > 0) throw new MissedPrice(missed.join(" "));
}

/** Nodes remember what they have signed, so each drill gets new ones. Their logs are kept under `name`. */
export async function withNodes<Result>(
  system: System,
  name: string,
  action: (clock: Clock) => Promise<Result>,
) {
  const clock = await startNodes(system);

  try {
    return await action(clock);
  } finally {
    await clock.committee.stop(name);
  }
}

/** An asset that the guardian may restrict. */
export interface Ladder {
  readonly symbol: string;
  readonly token: Hex;
  /** Those that a score or an emergency order can bring, the lowest first. */
  readonly rungs: readonly number[];
}

export async function listLadders({ plan, breakwater, input }: OpenDeployment): Promise<readonly Ladder[]> {
  const adapter = plan.at("IPauseAdapter", addressOf(breakwater.pauseAdapter));
  const ladders: Ladder[] = [];

  for (const { symbol, asset, guardian } of breakwater.guarded) {
    if (guardian === null) continue;

    const supported = Number(await adapter.supportedRungs(input.protocol.target, asset));
    const isUsed = (rung: number): boolean =>
      rung <= Number(guardian.emergency.ceiling) || Number(guardian.rungs[rung - 1]?.enter) > 0;
    const rungs = [...RUNG_NAMES.keys()].filter((rung) => (supported >> rung) % 2 === 1 && isUsed(rung));
    ladders.push({ symbol, token: lowerHex(asset), rungs });
  }

  return ladders;
}

/** Calls the pause adapter as the guardian does, and withdraws from a frozen vault as nodes do. Rejects if the protocol refuses. */
export async function raise(
  { fork }: System,
  { plan, breakwater, input }: OpenDeployment,
  token: Hex,
  rung: number,
) {
  const adapter = plan.at("IPauseAdapter", addressOf(breakwater.pauseAdapter));
  if ((await adapter.rungOf(input.protocol.target, token)) >= rung) return;

  await fork.sendAs(
    addressOf(breakwater.guardian),
    toTransaction(callOf(adapter, "raise", [input.protocol.target, token, rung])),
  );
  await withdrawIdle({ fork }, { breakwater, input }, token);
}

/** Sends at once what nodes send in their turn after a vault's freeze. Does nothing on other pools. */
export async function withdrawIdle(
  { fork }: Pick<System, "fork">,
  { breakwater, input }: Pick<OpenDeployment, "breakwater" | "input">,
  token: Hex,
): Promise<void> {
  const vaultAdapter = vaultAdapterAbi.at(addressOf(breakwater.pauseAdapter));
  if ((await fork.tryView(vaultAdapter.isLendingStopped(input.protocol.target, token))) !== true) return;

  await fork.sendAs(addressOf(breakwater.guardian), vaultAdapter.withdrawIdle(input.protocol.target, token));
}

/** The ratios and caps that the steward's adapter reads of an asset. */
export async function readTerms({ plan, breakwater, input }: OpenDeployment, token: string) {
  const adapter = plan.at("ICollateralAdapter", addressOf(breakwater.collateralAdapter));
  const { parameters } = await adapter.collateralState(input.protocol.target, token);
  const { ltvBps, liquidationThresholdBps, supplyCap, borrowCap } = parameters;

  return { ltvBps, liquidationThresholdBps, supplyCap, borrowCap };
}

export type Terms = Awaited<ReturnType<typeof readTerms>>;
