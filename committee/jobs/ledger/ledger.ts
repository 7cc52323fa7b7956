import { AbiCoder, keccak256 } from "ethers";
import { committeeAbi, ledgerAbi, oracleAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { MARKET_KIND } from "../../chain/roster.ts";
import { readView, readViews } from "../../chain/views.ts";
import type { KeptRound } from "../../store/sqlite.ts";
import type { KeepingContracts, KeepingDeps } from "./types.ts";

/** ISkillLedger.Outcome, in its order. */
export const OUTCOME = { Unsettled: 0, Void: 1, No: 2, Yes: 3 } as const;

/** Where the ledger stands; times in unix seconds, lengths in seconds. */
export type LedgerState = Awaited<ReturnType<typeof readLedgerState>>;

/** The ledger at a block: what one transaction is planned from. */
export interface Look {
  readonly deps: KeepingDeps;
  readonly state: LedgerState;
  readonly head: Block;
  readonly at: PinnedReader;
}

export async function readLedgerState(contracts: KeepingContracts, at: PinnedReader) {
  const ledger = ledgerAbi.at(contracts.ledger);
  const oracle = oracleAbi.at(contracts.oracle);
  const committee = committeeAbi.at(contracts.committee);
  const [epoch, epochLength, gapLimit, roundLength, maxAge, version, quorum, sample] = await Promise.all([
    readView(ledger.epoch(), at),
    readView(ledger.epochLength(), at),
    readView(ledger.gapLimit(), at),
    readView(oracle.roundLength(), at),
    readView(oracle.maxAge(), at),
    readView(committee.configuredVersion(), at),
    readView(committee.quorum(), at),
    readSample(contracts.ledger, at),
  ]);
  const { index, configuredVersion, startedAt, termStartedAt } = epoch;
  return {
    epoch: { index: Number(index), configuredVersion: Number(configuredVersion), startedAt, termStartedAt },
    epochLength,
    gapLimit,
    roundLength,
    maxAge,
    /** Of the committee's present configuration. */
    configuredVersion: Number(version),
    quorum: Number(quorum),
    ...(sample && { sample }),
  };
}

/** How many rounds share one rating, and the feed that draws it. Null for a ledger that rates every round. */
async function readSample(ledger: Hex, at: PinnedReader): Promise<{ rounds: bigint; seedFeed: Hex } | null> {
  const ask = ledgerAbi.at(ledger);
  const [rounds, seedFeed] = await readViews([ask.sampleRounds(), ask.seedFeed()], at);

  return rounds === 1n ? null : { rounds, seedFeed };
}

/** A market of a past or present set, as far as the ledger asks. */
type SettledMarket = Awaited<ReturnType<typeof readMarketSet>>[number];

/** Whether a market asks about a whole lending pool, not about one of its collaterals. */
export const isWholePool = ({ kind, subject }: { kind: bigint | number; subject: string }): boolean =>
  Number(kind) === MARKET_KIND.Pool && BigInt(subject) === 0n;

/** The markets of a set, in the order of the signed vectors. */
export async function readMarketSet(
  contracts: Pick<KeepingContracts, "oracle">,
  marketsDigest: Hex,
  at: PinnedReader,
) {
  const oracle = oracleAbi.at(contracts.oracle);
  const ids = [...(await readView(oracle.marketsAt(marketsDigest), at))].map(lowerHex);
  const markets = ids.map(async (id) => {
    const event = await readView(oracle.eventAt(marketsDigest, id), at);
    const isPriced = [MARKET_KIND.Collateral, MARKET_KIND.Peg].some((one) => one === Number(event.kind));
    /** The ledger settles falls of a collateral, a peg or a whole pool; of other markets the feed says nothing. */
    const settles = isPriced || isWholePool(event);
    return { id, feed: lowerHex(event.referenceFeed), horizon: event.horizon, settles };
  });
  return Promise.all(markets);
}

/** Rounds that one plan looks at: a node that was away catches up in several. */
const ROUNDS_AT_ONCE = 24;

/** The oldest rounds with a window that is over, and how each window stands. */
export async function readDueWindows(
  rounds: readonly KeptRound[],
  { deps: { contracts }, state, head, at }: Look,
) {
  const sets = new Map<Hex, readonly SettledMarket[]>();
  const due: (readonly [KeptRound, readonly SettledMarket[]])[] = [];
  for (const kept of rounds) {
    if (due.length === ROUNDS_AT_ONCE) break;
    const set = sets.get(kept.marketsDigest) ?? (await readMarketSet(contracts, kept.marketsDigest, at));
    sets.set(kept.marketsDigest, set);
    const settling = set.filter(({ settles }) => settles);
    const isOver = settling.some(({ horizon }) => kept.observedAt + horizon < head.timestamp);
    if (isOver || settling.length === 0) due.push([kept, set]);
  }
  const ledger = ledgerAbi.at(contracts.ledger);
  const read = async ([kept, set]: (typeof due)[number]) => {
    const { marketsDigest, observedAt, round } = kept;
    const windows = set.map(async (market, index) => {
      const [[outcome], { members }] = await Promise.all([
        readView(ledger.outcomeOf(marketsDigest, market.id, observedAt), at),
        readView(ledger.attendanceOf(state.epoch.configuredVersion, market.id, round), at),
      ]);
      return {
        /** Index in the signed vectors. */
        index,
        market,
        /** Its last second. */
        end: observedAt + market.horizon,
        outcome: Number(outcome),
        /** Bit i: member i's observation was counted. */
        counted: Number(members),
      };
    });
    return { kept, windows: await Promise.all(windows) };
  };
  return Promise.all(due.map(read));
}

/** A round, and how the window of each of its markets stands. */
export type RoundWindows = Awaited<ReturnType<typeof readDueWindows>>[number];
export type MarketWindow = RoundWindows["windows"][number];

/** What is over, and not so long ago that it can no longer be counted. */
export const isCountable = ({ end, market }: MarketWindow, { state, head }: Look): boolean =>
  market.settles && end < head.timestamp && head.timestamp <= end + state.epochLength;

/** What is over and not settled yet. */
export const isOpen = (window: MarketWindow, look: Look): boolean =>
  window.outcome === OUTCOME.Unsettled && isCountable(window, look);

/** What a configuration's digest is made of; the ledger asks for both. */
export type DigestPair = Pick<KeptRound, "committeeDigest" | "marketsDigest">;

/** The pair at a block. */
export async function readDigests(
  { oracle, committee }: Pick<KeepingContracts, "oracle" | "committee">,
  at: PinnedReader,
): Promise<DigestPair> {
  const [committeeDigest, marketsDigest] = await Promise.all([
    readView(committeeAbi.at(committee).digest(), at),
    readView(oracleAbi.at(oracle).marketsDigest(), at),
  ]);
  return { committeeDigest: lowerHex(committeeDigest), marketsDigest: lowerHex(marketsDigest) };
}

/** As the oracle computes it. */
export function configDigestOf({ committeeDigest, marketsDigest }: DigestPair): Hex {
  const coder = AbiCoder.defaultAbiCoder();
  return keccak256(coder.encode(["bytes32", "bytes32"], [committeeDigest, marketsDigest])) as Hex;
}
