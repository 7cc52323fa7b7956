import { oracleAbi, revertsAbi } from "../lib/abi.ts";
import { abiEncode, encodeWord } from "../lib/abi-words.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { readViews } from "../chain/views.ts";
import type { QuorumReport } from "./quorum/select.ts";
import { ChainError } from "../chain/errors.ts";

export interface StoredScore {
  readonly scoreBps: number;
  readonly round: bigint;
  readonly observedAt: bigint;
}

const SUBMIT = oracleAbi.selectorOf("submit");

/** The stored score of every market, in the order given; a market without one has round 0. Rejects with CALL_FAILED. */
export async function readScores(
  oracle: Hex,
  marketIds: readonly Hex[],
  at: PinnedReader,
): Promise<readonly StoredScore[]> {
  const { score } = oracleAbi.at(oracle);
  const answers = await readViews(
    marketIds.map((id) => score(id)),
    at,
  );
  return answers.map(({ record }) => ({
    scoreBps: Number(record.score),
    round: record.round,
    observedAt: record.observedAt,
  }));
}

/** The newest round of which anything is stored; zero before the first. */
export const newestRound = (stored: readonly Pick<StoredScore, "round">[]): bigint =>
  stored.reduce((newest, { round }) => (round > newest ? round : newest), 0n);

/** Calldata of `submit`, word by word: it is on the path from block to report. A test holds it to the coder of ethers. */
export function encodeSubmit(report: Pick<QuorumReport, "header" | "observations">, marketMask: bigint): Hex {
  const { round, observedAt, blockNumber, blockHash } = report.header;
  const tuples = report.observations.map(
    ({ member, observation: { snapshotRoot, explanationRoot, scores }, r, vs }) => {
      const types = ["uint8", "bytes32", "bytes32", "uint8", "bytes32", "bytes32", "uint16"];
      const head = abiEncode(types, [
        member,
        snapshotRoot,
        explanationRoot,
        6 * 32,
        r,
        vs,
        scores.length / 2 - 1,
      ]);
      return head.slice(2) + scores.slice(2).padEnd(64 * Math.ceil((scores.length - 2) / 64), "0");
    },
  );
  let end = 32 * tuples.length;
  const offsets = tuples.map(({ length }) => encodeWord((end += length / 2) - length / 2));
  const head = abiEncode(
    ["uint8", "uint64", "uint64", "uint64", "bytes32", "uint64", "uint8", "uint16"],
    [32, round, observedAt, blockNumber, blockHash, marketMask, 6 * 32, tuples.length],
  );
  return [SUBMIT, head.slice(2), ...offsets, ...tuples].join("") as Hex;
}

/** IRiskOracle.Report, as oracle, mirror and ledger take it. */
export function reportTuple(
  { header, observations }: Pick<QuorumReport, "header" | "observations">,
  marketMask: bigint,
) {
  return {
    ...header,
    marketMask,
    observations: observations.map(({ member, observation, r, vs }) => ({ ...observation, member, r, vs })),
  };
}

/** Null for an error that is unknown or breaks off. */
function errorIn(data: unknown) {
  try {
    const error = revertsAbi.parseError(data as string);
    return error && { name: error.name, args: [...error.args] as unknown[] };
  } catch {
    return null;
  }
}

/** Further behind than any endpoint's pending state; on Arbitrum, 16 seconds. */
const NEAR_BLOCKS = 64n;

/**
 * Whether a call reverts only because it ran on a state in which the snapshot's block is not past yet. Some clients' pending
 * state is the newest block, or one a few blocks before it; whatever is mined comes later.
 */
export function isOnlyEarly(data: unknown): boolean {
  const error = errorIn(data);
  if (error?.name !== "BlockNotPast") return false;
  const [blockNumber, current] = error.args as [bigint, bigint];
  return blockNumber - current < NEAR_BLOCKS;
}

/** A revert by its error's name and arguments. */
export function describeRevert(data: unknown): string {
  if (typeof data !== "string" || data.length < 10) return "no reason given";
  const error = errorIn(data);
  if (error === null) return `unknown error ${data.slice(0, 10)}`;
  return `${error.name}(${error.args.map(String).join(", ")})`;
}

/** Why the chain reverts a call; null for any other failure. */
export function revertIn(error: unknown): string | null {
  const isRevert = error instanceof ChainError && error.code === "CALL_REVERTED";
  return isRevert ? describeRevert(error.data["data"]) : null;
}
