import { readAllLogs } from "../chain/logs.ts";
import type { RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import { readSubmissions, toReport } from "../consensus/accepted.ts";
import type { AcceptedReport, Submission } from "../consensus/accepted.ts";
import { committeeAbi, oracleAbi, proposalOracleAbi } from "../lib/abi.ts";
import type { View } from "../lib/calls.ts";
import { BreakwaterError, messageOf } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { toSeat } from "../chain/roster.ts";
import { findSnapshotBlock } from "../chain/rounds.ts";
import { answerIn } from "../chain/views.ts";
import { domainSeparator } from "../consensus/report/observation.ts";
import type { ReportState, StoredState } from "./check-types.ts";

/** A score that cannot be checked here; the message says why. */
class CheckError extends BreakwaterError<"NOT_CHECKABLE"> {}
export const refuse = (why: string): never => {
  throw new CheckError("NOT_CHECKABLE", why);
};

/** Where reports are read from: an oracle of the markets or of proposals, and the chain that it is on. */
export interface ReportSource {
  readonly rpc: Rpc;
  readonly chainId: number;
  readonly oracle: Hex;
  readonly signal: AbortSignal;
}

interface Receipt {
  readonly status: string;
  readonly to: string | null;
  readonly blockHash: string;
  readonly blockNumber: string;
  readonly logs: readonly (RawLog & { readonly address: string })[];
}

/** The round of a market's newest score. */
export async function newestRoundOf(marketId: Hex, source: ReportSource): Promise<bigint> {
  const { round } = (await askOracle(oracleAbi.at(source.oracle).score(marketId), source))[0];
  return round === 0n ? refuse("There is no score to check yet.") : round;
}

/** The blocks in which an oracle can have taken a round's reports, both included. */
export async function blocksOf(
  round: bigint,
  source: ReportSource,
): Promise<{ readonly from: bigint; readonly to: bigint }> {
  const { rpc, signal } = source;
  const length = await askOracle(oracleAbi.at(source.oracle).roundLength(), source);
  const end = (round + 1n) * length + (await askOracle(oracleAbi.at(source.oracle).maxAge(), source));
  const head = await rpc.head(signal);
  if (round * length > head.timestamp)
    return refuse(`Round ${round} has not begun: the newest is ${head.timestamp / length}.`);
  const blockAt = async (time: bigint) =>
    time > head.timestamp ? head.number : (await findSnapshotBlock(rpc, head, time, signal)).number;
  return { from: await blockAt(round * length), to: await blockAt(end) };
}

/** The report that scored a market in a round. */
export async function readScoring(marketId: Hex, round: bigint, source: ReportSource): Promise<ReportState> {
  const { rpc, oracle: address, signal } = source;
  const { from, to } = await blocksOf(round, source);
  const topics = oracleAbi.encodeFilterTopics("ScoreUpdated", [marketId]);
  const logs = await readAllLogs(rpc, { address, topics }, from, to, signal);
  const scoring = logs.find(({ data }) => BigInt.asUintN(64, BigInt(data)) === round);
  const reports = scoring && (await readReports(lowerHex(scoring.transactionHash), source));
  return (
    reports?.find((report) => report.marketId === marketId && report.header.round === Number(round)) ??
    refuse(`No report scored ${marketId} in round ${round}.`)
  );
}

/** What a transaction's reports said of each market, who may sign them, and what the oracle made of them. */
export async function readReports(txHash: Hex, source: ReportSource): Promise<readonly ReportState[]> {
  const { rpc, oracle, chainId, signal } = source;
  const answer = await rpc.send("eth_getTransactionReceipt", [txHash], signal, null);
  const receipt =
    (answer as Receipt | null) ??
    refuse(`Chain ${chainId} has no transaction ${txHash}: it is of another chain, or not mined yet.`);
  if (BigInt(receipt.status) === 0n) refuse(`The transaction ${txHash} failed: it brought no report.`);
  const accepted = acceptedIn(receipt, oracle);
  if (accepted.length === 0) refuse(noReport(txHash, receipt, oracle));
  const name = await readDomainName(source);
  const abi = name === "Breakwater RiskOracle" ? oracleAbi : proposalOracleAbi;
  const submissions = [...(await readSubmissions(rpc, txHash, signal, abi))];
  const sentTo = lowerHex(receipt.to ?? "");
  const way = { txHash, through: sentTo === oracle ? null : sentTo, domain: { chainId, oracle, name } };
  const reports: ReportState[] = [];
  for (const one of accepted) {
    const { report } = one;
    const at = submissions.findIndex(
      ({ header }) => header.round === report.round && header.blockHash === report.blockHash,
    );
    const [submission] = at < 0 ? [] : submissions.splice(at, 1);
    if (submission === undefined)
      return refuse(
        `The transaction ${txHash} does not hold its report, which ${sentTo} put together: the signatures cannot be read back.`,
      );
    const about = submission.about as readonly [governor: Hex, proposalId: bigint];
    const digest =
      abi === oracleAbi
        ? oracleAbi.at(oracle).configDigest()
        : proposalOracleAbi.at(oracle).configDigest(...about);
    const seats = await readSeats(report, receipt, digest, source);
    reports.push(...marketsOf(one, submission).map((market) => ({ ...way, ...seats, ...market })));
  }
  return reports;
}

function marketsOf({ report, scored }: Accepted, { marketMask, observations }: Submission) {
  const { round, observedAt, blockNumber, blockHash, configDigest } = report;
  const times = { round: Number(round), observedAt: Number(observedAt), blockNumber: Number(blockNumber) };
  const markets = ((observations[0]?.scores.length ?? 2) - 2) / 4;
  // The oracle tells of the markets in the order of the mask's bits.
  const named = Array.from({ length: markets }, (_, i) => i).filter((i) => (marketMask >> BigInt(i)) & 1n);
  const shared = { header: { configDigest, ...times, blockHash }, observations, markets };
  return scored.map(([marketId, stored], i) => ({ marketId, stored, ...shared, index: named[i] ?? 0 }));
}

function noReport(txHash: Hex, { logs }: Receipt, oracle: Hex): string {
  const accepted = oracleAbi.getEvent("ReportAccepted")?.topicHash;
  const other = logs.find(({ topics }) => topics[0] === accepted)?.address;
  return other === undefined
    ? `The transaction ${txHash} brought no report to ${oracle}.`
    : `The transaction ${txHash} brought its report to ${lowerHex(other)}, not to ${oracle}: name that oracle if you trust it.`;
}

interface Accepted {
  readonly report: AcceptedReport;
  readonly scored: readonly (readonly [marketId: Hex, StoredState])[];
}

/** The oracle tells of each market first, then that it has accepted the report. */
function acceptedIn({ logs }: Receipt, oracle: Hex): readonly Accepted[] {
  const accepted: Accepted[] = [];
  let scored: [Hex, StoredState][] = [];
  for (const log of logs.filter(({ address }) => lowerHex(address) === oracle)) {
    const event = oracleAbi.parseLog(log);
    const marketId = lowerHex(String(event?.args["marketId"]));
    if (event?.name === "ScoreUpdated") {
      scored.push([marketId, unpackStored(event.args["packed"] as bigint)]);
    } else if (event?.name === "MarketAbstained") {
      const contributors = Number(event.args["contributors"]);
      scored.push([marketId, { scoreBps: null, spreadBps: null, contributors }]);
    } else if (event?.name === "ReportAccepted") {
      accepted.push({ report: toReport(log), scored });
      scored = [];
    }
  }
  return accepted;
}

/** As IRiskOracle.ScoreUpdated describes the word. */
export function unpackStored(packed: bigint): StoredState {
  const bits = (from: number, count: number) => Number(BigInt.asUintN(count, packed >> BigInt(from)));
  return {
    scoreBps: bits(192, 14),
    spreadBps: bits(206, 14),
    contributors: bits(220, 5),
    models: bits(225, 5),
    outOfDistribution: bits(230, 1) === 1,
    degraded: bits(231, 1) === 1,
  };
}

/** What one function answers in the state after a block; these few are not worth a multicall, whose address nobody need know. */
const ask = async <Answer>(
  view: View<Answer>,
  blockHash: Hex,
  { rpc, signal }: ReportSource,
): Promise<Answer> => answerIn(view, await rpc.call(view.target, view.data, blockHash, signal));

/** What an oracle answers at the newest block. */
async function askOracle<Answer>(view: View<Answer>, source: ReportSource): Promise<Answer> {
  const { hash: blockHash } = await source.rpc.head(source.signal);
  try {
    return await ask(view, blockHash, source);
  } catch (error) {
    source.signal.throwIfAborted();
    const { oracle, chainId } = source;
    return refuse(`${oracle} does not answer as an oracle on chain ${chainId}: ${messageOf(error)}`);
  }
}

/** Under which of the two names members sign for this oracle. */
async function readDomainName(source: ReportSource): Promise<ReportState["domain"]["name"]> {
  const { oracle } = source;
  const separator = await askOracle(oracleAbi.at(oracle).domainSeparator(), source);
  const names = ["Breakwater RiskOracle", "Breakwater ProposalOracle"] as const;
  const chainId = BigInt(source.chainId);
  return (
    names.find((name) => domainSeparator({ chainId, oracle, name }) === separator) ??
    refuse(
      `Members sign for another contract than ${oracle}: if it is a mirror, ask the home chain's oracle.`,
    )
  );
}

/** The committee that a report was signed under: the present one, or the one that stood at the report's block. */
async function readSeats(
  { configDigest, reportedIn }: AcceptedReport,
  receipt: Receipt,
  digestView: View<Hex>,
  source: ReportSource,
): Promise<Pick<ReportState, "members" | "quorum" | "minModels" | "minOperators">> {
  const { rpc, signal } = source;
  const newest = await rpc.head(signal);
  const before = await rpc.block(BigInt(receipt.blockNumber) - 1n, signal);
  let problem = "";
  for (const blockHash of [newest.hash, reportedIn, ...(before === null ? [] : [before.hash])]) {
    try {
      if ((await ask(digestView, blockHash, source)) !== configDigest) continue;
      const committee = await ask(oracleAbi.at(source.oracle).committee(), blockHash, source);
      const [members, faults, minModels, minOperators] = await ask(
        committeeAbi.at(committee).configuration(),
        blockHash,
        source,
      );
      return {
        members: members.map(toSeat),
        quorum: 2 * Number(faults) + 1,
        minModels: Number(minModels),
        minOperators: Number(minOperators),
      };
    } catch (error) {
      signal.throwIfAborted();
      problem = ` (${messageOf(error)})`;
    }
  }
  return refuse(
    `The committee has changed since this report, and the endpoint does not have the state of its block${problem}: name an endpoint that keeps old states.`,
  );
}
