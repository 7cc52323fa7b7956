import { ChainError } from "../../../chain/errors.ts";
import { sendAndWait } from "../../../chain/send.ts";
import { turnOf } from "../../../consensus/transmit.ts";
import type { Config } from "../../../config.ts";
import { createPulse, sleepUnlessAborted, withDeadline } from "../../../lib/clock.ts";
import { messageOf } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { HealthCheck } from "../../../lib/http-server.ts";
import type { Block } from "../../../chain/chain-reader.ts";
import type { Roster } from "../../../chain/roster.ts";
import { roundAt } from "../../../chain/rounds.ts";
import type { NodeDeps } from "../../../node/parts.ts";
import {
  isFrozen,
  isLendingStopped,
  listOverdueRaises,
  listUnprotected,
  readGuarded,
  revocationsDue,
  withdrawalDue,
} from "./due.ts";
import type { Due, Guarded, VaultCall } from "./due.ts";

type Shared = "rpc" | "wallet" | "clock" | "heads" | "pollMs" | "stageMs" | "log" | "metrics" | "dryRun";

export interface VaultJobDeps extends Pick<NodeDeps, Shared> {
  readonly member: number;
  readonly guardian: Hex;
  readonly multicall: Hex;
  /** The member of rank k waits k of these before it pays. */
  readonly turnMs: number;
  readonly roster: () => Roster | undefined;
}

/** Policies, and raises that the steward's lowerings have made revocable, are looked for so often. */
const SURVEY_SECONDS = 300n;
/** A small withdrawal waits so long, and so does a call whose transaction failed. */
const [SMALL_WAIT_MS, FAILED_WAIT_MS] = [3_600_000, 300_000];
/** Between two looks on a fast chain, and on one without new blocks. */
const [LEAST_PAUSE_MS, LONGEST_PAUSE_MS] = [1_000, 60_000];

/** A refusal of one call for its size, which says nothing of a smaller one. */
const isTooDear = (error: unknown): error is ChainError =>
  error instanceof ChainError && (error.code === "OVER_FEE_CAP" || error.code === "NO_GAS_MONEY");

const newIn = <T>(now: readonly T[], before: readonly T[]): readonly T[] =>
  [...new Set(now)].filter((one) => !before.includes(one));

const keyOf = ({ adapter, data, isSmall }: VaultCall): string => `${adapter} ${data} ${String(isSmall)}`;

/**
 * Follows up the freeze of a Morpho vault at every block: withdraws what is idle or repaid, and revokes earlier raises.
 *
 * Guarantees
 * - M5 A raise that was submitted before a lowering is revoked; one that was submitted after it is not.
 * - M6 Members take turns, and pay only for what their simulation shows to be still undone. What cannot be done is said,
 *   and a call that is too dear holds up no other.
 */
export class VaultJob {
  readonly #deps: VaultJobDeps;
  readonly #stop = new AbortController();
  readonly #pulse = createPulse<Block>();
  #running: Promise<void> | null = null;
  #head: Block | null = null;
  #survey: { readonly at: bigint; readonly guarded: readonly Guarded[] } | null = null;
  /** The survey and the freezes with which no raise was left to revoke. */
  #revokedFor = "";
  /** When this member's turn for each due call comes, on its clock. */
  #turns = new Map<string, number>();
  #problems: readonly string[] = [];
  /** As they were when raises were last searched. */
  #overdue: readonly string[] = [];

  constructor(deps: VaultJobDeps) {
    this.#deps = deps;
  }

  /** None where the guardian has no vault. It fails while the guardian cannot be asked whether it has one. */
  get check(): readonly HealthCheck[] {
    if ((this.#survey?.guarded.length ?? this.#problems.length) === 0) return [];
    const advice = this.#problems.join(" ");
    return [{ name: "vaults", ok: advice === "", ...(advice !== "" && { advice }) }];
  }

  /** Returns at once. */
  onHead(head: Block): void {
    this.#head = head;
    this.#pulse.fire(head);
    this.#running ??= this.#run();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  /** One look at a block. Resolves with the milliseconds until this member's next turn; never rejects. */
  async look(head: Block): Promise<number> {
    const { clock, roster: current } = this.#deps;
    const roster = current();
    if (roster === undefined) return Infinity;
    try {
      await this.#keep(head, roster);
    } catch (error) {
      if (!this.#stop.signal.aborted) this.#say([`Frozen vaults are not seen to. ${messageOf(error)}`]);
    }
    return Math.min(...this.#turns.values()) - clock.now();
  }

  async #run(): Promise<void> {
    const [{ clock }, { signal }] = [this.#deps, this.#stop];
    for (let head = this.#head; head !== null && !signal.aborted; head = this.#head) {
      const waitMs = Math.min(await this.look(head), LONGEST_PAUSE_MS) - LEAST_PAUSE_MS;
      await sleepUnlessAborted(clock, LEAST_PAUSE_MS, signal);
      if (head === this.#head && waitMs > 0)
        await withDeadline(clock, waitMs, signal, (until) => this.#pulse.next(until));
    }
  }

  async #keep(head: Block, roster: Roster): Promise<void> {
    const { rpc, multicall, guardian } = this.#deps;
    const at = { reader: rpc, multicall, blockHash: head.hash, signal: this.#stop.signal };
    if (this.#survey === null || head.timestamp >= this.#survey.at + SURVEY_SECONDS) {
      const ids = roster.markets.map(({ id }) => id);
      this.#survey = { at: head.timestamp, guarded: await readGuarded(guardian, ids, at) };
    }
    const { at: surveyedAt, guarded } = this.#survey;
    const [states, stops] = await Promise.all([
      Promise.all(guarded.map((one) => isFrozen(one, at))),
      Promise.all(guarded.map((one) => isLendingStopped(one, at))),
    ]);
    // One that may be frozen is tried too, and its refusal is said.
    const frozen = guarded.filter((_, i) => states[i] !== false || stops[i]);
    const withdrawals = await Promise.all(frozen.map((one) => withdrawalDue(one, at)));
    const turns = new Map<string, number>();
    // Before the search of events, which may take seconds.
    const refusals = await this.#make(withdrawals, turns, head, roster);
    const reason = [surveyedAt, ...states].join();
    const vaults = new Map(guarded.filter(({ hasRaises }) => hasRaises).map((one) => [one.adapter, one]));
    const open = reason === this.#revokedFor ? [] : [...vaults.values()];
    const revocations = await Promise.all(open.map((one) => revocationsDue(one, at)));
    if (revocations.every(({ calls, problems }) => calls.length + problems.length === 0))
      this.#revokedFor = reason;
    refusals.push(...(await this.#make(revocations, turns, head, roster)));
    this.#turns = turns;

    if (open.length > 0 || vaults.size === 0)
      this.#overdue = (
        await Promise.all(open.map((one) => listOverdueRaises(one, head.timestamp, at)))
      ).flat();
    const problems = [...withdrawals, ...revocations].flatMap((due) => due.problems);
    const withFreeze = [...vaults.values()].filter((one) => frozen.some(({ vault }) => vault === one.vault));
    const unprotected = await Promise.all(withFreeze.map((one) => listUnprotected(one, at)));
    this.#say([...new Set(refusals), ...problems, ...unprotected.flat(), ...this.#overdue]);
  }

  /** Makes the calls whose turn has come, and notes in `turns` when that of the others comes. Resolves with the refusals. */
  async #make(
    due: readonly Due[],
    turns: Map<string, number>,
    head: Block,
    roster: Roster,
  ): Promise<string[]> {
    const { clock, member, turnMs, dryRun } = this.#deps;
    const round = roundAt(head.timestamp, roster.roundLength);
    const { rank } = turnOf(roster, round, member);
    const refusals: string[] = [];
    // A transaction takes a block, after which the next call must be simulated anew.
    let hasSent = false;
    for (const call of dryRun ? [] : due.flatMap(({ calls }) => calls)) {
      const key = keyOf(call);
      const turn = this.#turns.get(key) ?? clock.now() + rank * turnMs + (call.isSmall ? SMALL_WAIT_MS : 0);
      turns.set(key, turn);
      if (hasSent || clock.now() < turn) continue;
      const outcome = await this.#send(call, round).catch((error: unknown) => {
        if (!isTooDear(error)) throw error;
        refusals.push(`The adapter ${call.adapter} cannot be called for ${call.act}. ${error.message}`);
        return "refused";
      });
      if (outcome === "refused") continue;

      if (outcome === "failed") turns.set(key, clock.now() + FAILED_WAIT_MS);
      else if (outcome !== "busy") turns.delete(key);
      hasSent = true;
    }
    return refusals;
  }

  async #send({ act, adapter, data, gas }: VaultCall, round: bigint) {
    const { log, metrics } = this.#deps;
    const call = { to: adapter, data, gas, round, priority: "idle" } as const;
    const sent = await sendAndWait(call, this.#deps, this.#stop.signal);
    if (sent.outcome === "busy") return "busy";

    const outcome = sent.outcome === "reverted" ? "failed" : sent.outcome;
    metrics.count("breakwater_vault_calls_total", { act, outcome });
    log.info(
      { event: "vault.called", act, adapter, outcome, txHash: sent.txHash },
      "A vault's adapter was called.",
    );
    return outcome;
  }

  /** A sentence is logged when it begins to hold. */
  #say(problems: readonly string[]): void {
    for (const sentence of newIn(problems, this.#problems))
      this.#deps.log.warn({ event: "vault.problem" }, sentence);
    this.#problems = problems;
  }
}

const ordersFreezes = ({ tripwires }: Config): boolean =>
  tripwires !== undefined &&
  [tripwires, ...Object.values(tripwires.assets)].some(({ rules }) => Object.values(rules).includes("act"));

/** For a node that knows the guardian, and calls the hooks or orders freezes; null for any other. */
export function assembleVaults(deps: NodeDeps): VaultJob | null {
  const { config, contexts, stageMs } = deps;
  const { chain, hooks, member } = config;
  const guardian = chain.guardian ?? hooks?.guardian;
  if (guardian === undefined || (hooks === undefined && !ordersFreezes(config))) return null;
  const roster = () => contexts.current?.roster;
  const turnMs = hooks?.stageMs ?? stageMs;
  return new VaultJob({ ...deps, member, guardian, multicall: chain.multicall, turnMs, roster });
}
