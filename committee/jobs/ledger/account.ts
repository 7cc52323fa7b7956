import { reportTuple } from "../../consensus/oracle.ts";
import { ledgerAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { KeptRound } from "../../store/sqlite.ts";
import { planShadowCalls, readCommitted, readCommittedBatch } from "./commitments.ts";
import { isCountable, OUTCOME, readDueWindows } from "./ledger.ts";
import type { MarketWindow, RoundWindows } from "./ledger.ts";
import { findDrawTime, readRatedRound } from "./sample.ts";
import { bitsOf } from "./types.ts";
import type { Look } from "./ledger.ts";
import type { KeepingCall } from "./types.ts";
import { batchOf, likelyBatches, membersOf, witnessedOf } from "./witness.ts";
import type { Batch } from "./witness.ts";

/** A round with a window that is over, and what was witnessed of it. */
export interface DueRound extends RoundWindows {
  /** The quorum's batch first, then each observation outside of it that was witnessed alone; or all committed ones. */
  readonly batches: readonly Batch[];
  /** Count the forecasts of models in shadow. */
  readonly shadowCalls: readonly KeepingCall[];
}

/** How long a round without a witness is shown as one: a day. */
const SHOWN_SECONDS = 86_400n;

/**
 * Closes the kept rounds that the ledger has, or will take, nothing more of: counted on every market that turned out,
 * too old, of another term, not drawn, or never witnessed. Notes the witness of a round where somebody else sent it. Resolves with the
 * oldest rounds that are due, those that wait for their draw, and how many never count since no witness was found in time.
 */
export async function closeRounds(look: Look) {
  const { state, head, deps } = look;
  const close = (kept: KeptRound) => {
    deps.store.keepRound({ ...kept, closed: true });
  };
  const witnessed: KeptRound[] = [];
  let unwitnessed = 0;
  for (const open of deps.store.openRounds()) {
    if (hasTermBegun(look) && open.observedAt < state.epoch.termStartedAt) {
      close(open);
      continue;
    }
    const kept = open.members.length > 0 ? open : await withWitness(open, look);
    const latest = kept.observedAt + state.maxAge;
    if (kept.members.length > 0) witnessed.push(kept);
    else if (head.timestamp > latest + SHOWN_SECONDS) close(kept);
    // Where the report commits the forecasts, a round without one is no fault of the ledger's keeping.
    else if (head.timestamp > latest && state.commits !== "by-report") unwitnessed += 1;
  }

  const drawn = await Promise.all(
    witnessed.map(({ round }) => readRatedRound(round, deps.contracts.ledger, state, look.at)),
  );
  const rated: KeptRound[] = [];
  const undrawn: bigint[] = [];
  for (const [index, kept] of witnessed.entries()) {
    const isRecent = head.timestamp <= findDrawTime(kept.round, state) + state.gapLimit + state.epochLength;

    if (drawn[index] === kept.round) rated.push(kept);
    else if (drawn[index] === "undrawn" && isRecent) undrawn.push(kept.round);
    else close(kept);
  }

  const due: DueRound[] = [];
  for (const round of await readDueWindows(rated, look)) {
    const batches = await findBatches(round, look);
    const shadowCalls = await planShadowCalls(round, look);
    const isUnread = batches.some(({ length }) => length === 0) && state.commits !== undefined;
    if (isUnread) unwitnessed += 1;

    if (isFinished(round.windows, batches, look) && !isUnread && shadowCalls.length === 0) close(round.kept);
    else due.push({ ...round, batches, shadowCalls });
  }
  return { due, undrawn, unwitnessed };
}

/** Until the present term has begun, a round may turn out to be of it, and nothing counts. */
const hasTermBegun = ({ state }: Look): boolean => state.epoch.configuredVersion === state.configuredVersion;

/** The round with the members of its witness, and kept so; as it is where none is found. */
async function withWitness(kept: KeptRound, { deps, state, at }: Look): Promise<KeptRound> {
  if (state.commits !== undefined) {
    const members = await readCommitted(kept, deps.contracts.ledger, at);
    if (members.length < state.quorum) return kept;

    deps.store.keepRound({ ...kept, members });
    return { ...kept, members };
  }

  const likely = likelyBatches(batchOf(deps.store.observationsOf(kept.round), kept), state.quorum);
  const latest = kept.observedAt + state.maxAge;
  const [batch] = await witnessedOf(likely, latest, deps.contracts.ledger, at);
  if (batch === undefined) return kept;
  const round = { ...kept, members: membersOf(batch) };
  deps.store.keepRound(round);
  return round;
}

/** A committed batch is empty if its events were not found. They are read only while a window waits for it. */
async function findBatches({ kept, windows }: RoundWindows, look: Look): Promise<readonly Batch[]> {
  if (look.state.commits === undefined) return witnessedBatches(kept, look);

  const isAwaited = windows.some(
    (window) => isDecided(window) && isCountable(window, look) && window.counted === 0,
  );
  return isAwaited ? [await readCommittedBatch(kept, look)] : [];
}

const isDecided = ({ outcome }: MarketWindow): boolean => outcome === OUTCOME.No || outcome === OUTCOME.Yes;

async function witnessedBatches(kept: KeptRound, { deps, state, at }: Look): Promise<readonly Batch[]> {
  const held = batchOf(deps.store.observationsOf(kept.round), kept);
  const isOfQuorum = ({ signed }: Batch[number]) => kept.members.includes(signed.member);
  const others = held.filter((one) => !isOfQuorum(one)).map((one) => [one]);
  const latest = kept.observedAt + state.maxAge;
  return [held.filter(isOfQuorum), ...(await witnessedOf(others, latest, deps.contracts.ledger, at))];
}

function isFinished(
  windows: readonly MarketWindow[],
  batches: readonly Batch[],
  { state, head }: Look,
): boolean {
  const left = windows.filter(
    ({ market, outcome, end }) =>
      market.settles && outcome !== OUTCOME.Void && head.timestamp <= end + state.epochLength,
  );
  return left.every(
    (window) => window.outcome !== OUTCOME.Unsettled && batches.every((batch) => isCounted(window, batch)),
  );
}

const isCounted = ({ counted }: MarketWindow, batch: Batch): boolean =>
  membersOf(batch).every((member) => ((counted >> member) & 1) === 1);

const ACCOUNT_GAS = 150_000n;
const GAS_PER_MEMBER = 60_000n;
const GAS_PER_MARKET = 70_000n;
const GAS_PER_VOTE = 8_000n;

/** Counts witnessed observations on the markets that turned out one way or the other, where some are not counted yet. */
export function accountCalls(due: readonly DueRound[], look: Look): readonly KeepingCall[] {
  const { state, deps } = look;
  if (!hasTermBegun(look)) return [];
  const isDue = (window: MarketWindow, batch: Batch): boolean =>
    isDecided(window) && isCountable(window, look) && !isCounted(window, batch);
  return due
    .filter(({ kept }) => kept.observedAt >= state.epoch.termStartedAt)
    .flatMap(({ kept, windows, batches }) =>
      batches.flatMap((batch) => {
        const markets = windows.filter((window) => isDue(window, batch)).map(({ index }) => index);
        return markets.length === 0 ? [] : accountCall(batch, kept, markets, deps.contracts.ledger);
      }),
    );
}

function accountCall(batch: Batch, kept: KeptRound, markets: readonly number[], target: Hex): KeepingCall {
  const observations = batch.map(({ signed }) => signed);
  const report = reportTuple({ header: kept, observations }, bitsOf(markets));
  const { data } = ledgerAbi.at(target).account(report, kept.committeeDigest, kept.marketsDigest);
  const [members, each] = [BigInt(batch.length), BigInt(markets.length)];
  const gas = ACCOUNT_GAS + members * GAS_PER_MEMBER + each * (GAS_PER_MARKET + members * GAS_PER_VOTE);
  const about = { round: kept.round.toString(), members: batch.length, markets: markets.length };
  return { job: "account", target, data, gas, about };
}
