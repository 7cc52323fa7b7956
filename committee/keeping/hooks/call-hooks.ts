import { revertIn } from "../../chain/oracle.ts";
import type { ReceiptLog } from "../../chain/receipts.ts";
import { quantity } from "../../chain/rpc.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { actionOf } from "./actions.ts";
import type { HookAction } from "./actions.ts";
import { ACTS, actsDue, callOf, capActsDue, cappedAssets, contractOf } from "./due.ts";
import type { Act, DueAct, HookDeps } from "./due.ts";

/** An act that stays undone, and why. */
export interface UndoneAct extends DueAct {
  readonly refusal: string;
}

/** So many markets are looked at side by side. Each takes its own requests, and endpoints limit their rate. */
const MARKETS_AT_ONCE = 4;

/**
 * Makes every call that is due, in the order of the acts, and none that would do nothing: a market is looked at again
 * behind each transaction about it. What is queued, announced or counted is the contracts' to know, never this node's.
 * Resolves with what was sent, and what stays due behind it.
 */
export async function callHooks(listed: readonly Hex[], round: bigint, deps: HookDeps) {
  const capped = await cappedAssets(deps);
  const marketIds = [...new Set([...listed, ...capped])];
  const dueOf = new Map<Hex, readonly DueAct[]>();
  const lookAtOne = async (id: Hex): Promise<void> => {
    const ofScores = listed.includes(id) ? await actsDue(id, deps) : [];
    dueOf.set(id, [...ofScores, ...(capped.includes(id) ? await capActsDue(id, deps) : [])]);
  };
  const lookAt = async (ids: readonly Hex[]): Promise<void> => {
    for (let next = 0; next < ids.length; next += MARKETS_AT_ONCE)
      await Promise.all(ids.slice(next, next + MARKETS_AT_ONCE).map(lookAtOne));
  };
  await lookAt(marketIds);
  const sent: SentBatch[] = [];
  for (const act of deps.dryRun ? [] : ACTS) {
    const isDue = (one: DueAct): boolean => one.act === act && one.refusal === null;
    let left = marketIds.filter((id) => dueOf.get(id)?.some(isDue));
    while (left.length > 0 && sent.at(-1)?.outcome !== "stopped") {
      const batch = await sendBatch(act, left, round, deps);
      sent.push(batch);
      left = left.slice(batch.marketIds.length);
      if (batch.outcome !== "stopped") await lookAt(batch.marketIds);
    }
  }
  const undone: readonly UndoneAct[] = marketIds
    .flatMap((id) => dueOf.get(id) ?? [])
    .map((due) => ({ ...due, refusal: due.refusal ?? whyNot(due, sent) }));
  return { sent, undone };
}

/** Why an act that the contracts would take was not made. */
function whyNot({ act, marketId }: DueAct, sent: readonly SentBatch[]): string {
  const hindered = sent.filter(({ outcome }) => outcome !== "mined");
  const own = hindered.find((batch) => batch.act === act && batch.marketIds.includes(marketId));
  const last = own ?? hindered.find(({ outcome }) => outcome === "stopped");
  return last?.reason ?? "nobody has called for it";
}

/** One transaction, or why there was none. */
export interface SentBatch {
  readonly act: Act;
  readonly marketIds: readonly Hex[];
  /** `refused` concerns these markets alone; what has `stopped` this transaction would stop the next one too. */
  readonly outcome: "mined" | "refused" | "stopped";
  readonly actions: readonly HookAction[];
  readonly txHash?: Hex;
  readonly reason?: string;
}

/** Calls an act for as many of the markets, from the first on, as one transaction may hold. */
async function sendBatch(act: Act, all: readonly Hex[], round: bigint, deps: HookDeps): Promise<SentBatch> {
  const { marketIds, data, gas, refusal } = await fit(act, all, deps);
  const batch = { act, marketIds, actions: [] };
  if (refusal !== null) return { ...batch, outcome: "refused", reason: refusal };
  try {
    const to = contractOf(act, deps.contracts).target;
    const sent = await deps.send({ round, to, data, gas }, deps.signal);
    if (sent.outcome === "busy") return { ...batch, outcome: "stopped", reason: BUSY };

    const { txHash } = sent;
    if (sent.outcome === "pending") return { ...batch, outcome: "stopped", txHash, reason: NOT_MINED };
    if (sent.outcome === "reverted")
      return { ...batch, outcome: "refused", txHash, reason: "the transaction failed" };
    return { ...batch, outcome: "mined", txHash, actions: listActions(act, sent.logs, deps) };
  } catch (error) {
    deps.signal.throwIfAborted();
    return { ...batch, outcome: "stopped", reason: messageOf(error) };
  }
}

const BUSY = "another transaction of the gas account waits to be mined";
const NOT_MINED = "its transaction is not mined yet";

/** PauseGuardian.MAX_BATCH, the smallest of the contracts'. */
const MOST_MARKETS = 16;
/** What the contracts want left when they begin with a market, and what an ordinary market takes of it at most. */
const GUARD_GAS = 8_300_000n;
const MARKET_GAS = 1_000_000n;
/**
 * Under Amsterdam's rules a limit above this pays for new state, also within the contracts' bounds for one market. No
 * simulation shows that it is needed, since a market that runs out of gas reverts nothing. So such a limit is always given.
 */
const MOST_EXECUTION_GAS = 1n << 24n;

/** Halves the batch until the call goes through; `refusal` says why the contract takes it not even for one market. */
async function fit(act: Act, all: readonly Hex[], { rpc, address, maxGas, contracts, signal }: HookDeps) {
  for (let count = Math.min(all.length, MOST_MARKETS); ; count = Math.ceil(count / 2)) {
    const marketIds = all.slice(0, count);
    const { target, data } = callOf(act, marketIds, contracts);
    const usual = GUARD_GAS + MARKET_GAS * BigInt(count);
    let refusal = "";
    for (const gas of usual < maxGas && maxGas <= MOST_EXECUTION_GAS ? [usual, maxGas] : [maxGas]) {
      try {
        const executed = quantity(gas < MOST_EXECUTION_GAS ? gas : MOST_EXECUTION_GAS);
        await rpc.callPending({ from: address, to: target, data, gas: executed }, signal);
        return { marketIds, data, gas, refusal: null };
      } catch (error) {
        const revert = revertIn(error);
        if (revert === null) throw error;
        refusal = `the contract refuses the call: ${revert}`;
      }
    }
    if (count === 1) return { marketIds, data, gas: maxGas, refusal };
  }
}

function listActions(
  act: Act,
  logs: readonly ReceiptLog[],
  { contracts, subjectOf }: HookDeps,
): readonly HookAction[] {
  const { by, target } = contractOf(act, contracts);
  return logs
    .filter(({ address }) => address === target)
    .flatMap((log) => actionOf(log, by, subjectOf) ?? []);
}
