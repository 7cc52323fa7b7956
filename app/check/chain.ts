import type { View } from "../../committee/lib/calls.ts";
import { committeeAbi, governorAbi, oracleAbi, proposalOracleAbi } from "../../committee/lib/abi.ts";
import { toSeat } from "../../committee/chain/roster.ts";
import type { ReportState } from "../../committee/page/check-types.ts";
import { fine, tallyOf, unknown, wrong } from "../../committee/page/findings.ts";
import type { Answer } from "../../committee/page/findings.ts";
import { RISK_CLASSES, RISK_REASONS } from "../../committee/page/types.ts";
import type { VoteState } from "../../committee/page/types.ts";

/** An `eth_call` through the voter's own wallet; null where it gives no answer. */
export type CallChain = (to: string, data: string) => Promise<string | null>;

type Ask = <Answer>(view: View<Answer>) => Promise<Answer | null>;

/** Whom a check trusts that cannot ask the chain. */
export const onTrust = (why: string, { member }: { readonly member: number }, isVote: boolean): Answer =>
  unknown(
    `${why} So this check trusts node ${member}, which serves this page, with the list of members${isVote ? " and with the DAO's risk settings" : ""}.`,
  );

/** Compares what the node says with what the chain says: who the members are, the score, and of a vote its class. */
export async function* checkOnChain(
  report: ReportState,
  vote: VoteState | null,
  call: CallChain,
): AsyncGenerator<Answer> {
  const ask: Ask = async (view) => view.decode(await call(view.target, view.data));
  const { oracle } = report.domain;
  const own = vote && (await ask(governorAbi.at(vote.governor).riskOracle()));
  if (own !== null && own !== oracle) {
    yield wrong(`By your wallet the governor asks the oracle ${own}; the report is for ${oracle}.`);
    return;
  }
  yield await checkMembers(report, vote, ask);
  yield await checkStored(report, ask);
  if (own === null) yield unknown(`Only this node says that ${oracle} is the right oracle.`);
  if (vote !== null && (own !== null || vote.risk !== null)) yield await checkGate(vote, ask);
}

async function checkMembers(report: ReportState, vote: VoteState | null, ask: Ask): Promise<Answer> {
  const {
    domain: { oracle },
    header,
    members,
    observations,
    quorum,
  } = report;
  const committee = await ask(oracleAbi.at(oracle).committee());
  const answer = committee && (await ask(committeeAbi.at(committee).configuration()));
  if (answer === null) return unknown(`Your wallet could not read a committee behind the oracle ${oracle}.`);
  const [seats, faults] = answer;
  const isSeated = observations.every(({ member }) => {
    const seat = seats[member] && toSeat(seats[member]);
    return (
      seat !== undefined &&
      seat.signer === members[member]?.signer &&
      seat.modelHash === members[member].modelHash
    );
  });
  if (isSeated && quorum === 2 * Number(faults) + 1)
    return fine(`Your wallet read the ${seats.length} members from the chain: the signers are among them.`);
  const digest = await ask(
    vote === null
      ? oracleAbi.at(oracle).configDigest()
      : proposalOracleAbi.at(oracle).configDigest(vote.governor, BigInt(vote.id)),
  );
  return digest === header.configDigest
    ? wrong("By your wallet the committee has other members than this node says.")
    : unknown("By your wallet the signers are not today's committee. It may have changed since the report.");
}

async function checkStored(report: ReportState, ask: Ask): Promise<Answer> {
  const [record] = (await ask(oracleAbi.at(report.domain.oracle).score(report.marketId))) ?? [];
  if (record === undefined) return unknown("Your wallet could not read the oracle's score.");
  const { round, score, spread } = record;
  const { scoreBps, spreadBps } = tallyOf(report);
  if (Number(round) === report.header.round && Number(score) === scoreBps && Number(spread) === spreadBps)
    return fine("By your wallet this is the oracle's newest score.");
  if (Number(round) !== report.header.round)
    return unknown(
      `By your wallet the oracle's newest score is ${Number(score) / 100} % of round ${Number(round)}, and this one is of round ${report.header.round}. Check again in a moment.`,
    );

  return wrong(
    `By your wallet the oracle holds another score: ${Number(score) / 100} % of round ${Number(round)}.`,
  );
}

async function checkGate({ governor, id, risk }: VoteState, ask: Ask): Promise<Answer> {
  const gate = await ask(governorAbi.at(governor).proposalRisk(BigInt(id)));
  const bands = await ask(governorAbi.at(governor).riskSettings());
  if (gate === null || bands === null)
    return unknown("Your wallet could not read a risk class at the governor.");
  const isSame =
    risk !== null &&
    RISK_CLASSES[Number(gate.class)] === risk.class &&
    RISK_REASONS[Number(gate.reason)] === risk.reason &&
    Number(bands.elevatedFrom) === risk.elevatedFromBps &&
    Number(bands.strictFrom) === risk.strictFromBps;
  return isSame
    ? fine("By your wallet the governor has this class and these bands.")
    : wrong("By your wallet the governor has another class, or other bands, than this page shows.");
}
