import { addressOfKey, RemoteKey } from "../lib/keys/keys.ts";
import { Turns } from "../lib/turns.ts";
import { pinnedAt } from "../chain/chain-reader.ts";
import type { Block } from "../chain/chain-reader.ts";
import type { Roster } from "../chain/roster.ts";
import type { KeptRound } from "../store/sqlite.ts";
import { gasOfRound, readGasAccount } from "./gas-account.ts";
import type { GasAccount, Payer } from "./gas-account.ts";
import type { NodeDeps } from "./parts.ts";
import { longestHorizon } from "../jobs/ledger/cycle.ts";
import { OUTCOME, readDueWindows, readLedgerState } from "../jobs/ledger/ledger.ts";
import { ledgerOf } from "../jobs/ledger/ledger-keeper.ts";

export { gasOfRound };
export type { GasAccount };

export interface VitalsState {
  /** Empty in a dry run. */
  readonly accounts: readonly GasAccount[];
  /** Why the remote signer failed last, for each of its keys; empty where all keys are local. */
  readonly signerFailures: readonly (string | null)[];
  /** Why nobody seems to keep the ledger; null if somebody does; absent while nothing shows it. */
  readonly unkept?: string | null;
}

const EVERY_MS = 60_000;
/** A keeper has closed an epoch within so many rounds of its end. */
const EPOCH_GRACE_ROUNDS = 3n;

/** Reads what runs out or stops without a sound: the gas accounts, the remote signer, and whether anybody keeps the ledger. */
export class Vitals extends Turns {
  #state: Omit<VitalsState, "signerFailures"> = { accounts: [] };
  readonly #remote: readonly RemoteKey[];
  readonly #deps: NodeDeps;
  #readAt = -Infinity;
  /** The round that was looked at last. It is looked at again while no later one is old enough, as after a halt of the chain. */
  #sample: KeptRound | null = null;
  /** What was wrong with the last round that could be looked at. */
  #unsettled: string | null = null;

  constructor(deps: NodeDeps) {
    super(deps, {
      counter: "breakwater_keeping_failures_total",
      event: "vitals.failed",
      sentence: "Whether anybody keeps the ledger could not be read.",
      longestMs: EVERY_MS,
    });
    this.#deps = deps;
    const keys = [
      deps.reportKey,
      deps.gasKey,
      deps.hooksKey,
      deps.keeperKey,
      ...deps.mirrors.map(({ gasKey }) => gasKey),
    ];
    this.#remote = keys.filter((key) => key instanceof RemoteKey);
  }

  get state(): VitalsState {
    return { ...this.#state, signerFailures: this.#remote.map(({ failure }) => failure) };
  }

  /** Returns at once. Reads once a minute at most, unless a round has just ended. */
  read(head: Block, hasRoundEnded = false): void {
    const { clock, contexts } = this.#deps;
    const roster = contexts.current?.roster;
    if (roster === undefined || (!hasRoundEnded && clock.now() - this.#readAt < EVERY_MS)) return;
    this.#readAt = clock.now();
    this.replace(head.timestamp / roster.roundLength, async (signal) => {
      await this.readAccounts(roster, signal);
      if (hasRoundEnded) await this.#readLedger(head, roster, signal);
      // Each key keeps why it failed.
      await Promise.allSettled(this.#remote.map((key) => key.assertHeld(signal)));
    });
  }

  async readAccounts(roster: Roster, signal: AbortSignal): Promise<void> {
    const roundGas = gasOfRound(roster.quorum, roster.markets.length);
    const accounts = await Promise.all(
      this.#payers().map((one) => readGasAccount(one, roundGas, this.#deps.metrics, signal)),
    );
    this.#state = { ...this.#state, accounts };
  }

  #payers(): readonly Payer[] {
    const { config, rpc, wallet, hooksKey, mirrors } = this.#deps;
    const { chain, hooks, dryRun } = config;
    const home = { chainId: chain.chainId, rpc };
    const forHooks = {
      address: hooksKey ? addressOfKey(hooksKey) : wallet.address,
      largestGas: BigInt(hooks?.maxGas ?? 0),
    };
    const own = { address: wallet.address, largestGas: wallet.largestGas() };
    const isOne = forHooks.address === own.address;
    const atHome = isOne ? [own.largestGas > forHooks.largestGas ? own : forHooks] : [own, forHooks];
    const away = mirrors.map((one) => ({
      chainId: one.mirror.chainId,
      rpc: one.rpc,
      address: one.wallet.address,
      largestGas: one.wallet.largestGas(),
    }));
    return dryRun ? [] : [...atHome.map((one) => ({ ...home, ...one })), ...away];
  }

  /** Looks at the newest round whose windows a keeper must have settled, whatever their feeds did. */
  async #readLedger(head: Block, roster: Roster, signal: AbortSignal): Promise<void> {
    const ledger = ledgerOf(this.#deps);
    if (ledger === null) return;
    const deps = { ...ledger, signal };
    const at = pinnedAt(deps, head);
    const state = await readLedgerState(deps.contracts, at);
    const { epoch, epochLength, gapLimit, roundLength } = state;
    const look = { deps, state, head, at };
    const kept = deps.store.keptRound(
      (head.timestamp - longestHorizon(roster) - gapLimit) / roundLength - 2n,
    );
    if (kept !== null && kept.members.length > 0) this.#sample = kept;
    const sample = this.#sample;
    const counts = sample !== null && sample.observedAt >= epoch.termStartedAt;
    const [due] = counts ? await readDueWindows([sample], look) : [];
    const isEpochOver = head.timestamp > epoch.startedAt + epochLength + EPOCH_GRACE_ROUNDS * roundLength;
    if (due === undefined && !isEpochOver && this.#state.unkept === undefined) return;

    // Without a round to look at, nothing says that settling has begun again.
    if (due !== undefined) {
      const windows = due.windows.filter(({ market }) => market.settles);
      const isUnsettled = windows.length > 0 && windows.every(({ outcome }) => outcome === OUTCOME.Unsettled);
      this.#unsettled = isUnsettled ? `no outcome of round ${String(sample?.round)} is settled` : null;
    }

    const unclosed = isEpochOver ? `epoch ${epoch.index} is over and not closed` : null;
    this.#state = { ...this.#state, unkept: this.#unsettled ?? unclosed };
    deps.metrics.set("breakwater_ledger_kept", this.#state.unkept === null ? 1 : 0);
  }
}
