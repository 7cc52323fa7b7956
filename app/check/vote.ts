import { toBeHex } from "ethers";
import { RULES_VERSION, nameRules } from "../../committee/proposals/rules-hash.ts";
import { parseSnapshot } from "../../committee/proposals/snapshot.ts";
import type { ProposalSnapshot } from "../../committee/proposals/snapshot.ts";
import { MARKET_KIND, marketIdOf } from "../../committee/chain/roster.ts";
import type { CheckState } from "../../committee/page/check-types.ts";
import { fine, tallyOf, unknown, wrong } from "../../committee/page/findings.ts";
import type { Answer } from "../../committee/page/findings.ts";
import { RISK_CLASSES } from "../../committee/page/types.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { wordsOf } from "../../committee/page/words.ts";
import { withNames } from "../format.ts";
import { bandsOf, classOf, standingOf } from "../standing.ts";

const snapshotIn = (json: string): ProposalSnapshot => parseSnapshot(JSON.parse(json));

/** Whether a report is about the proposal that the voter sees, and that a vote from this page is cast on. */
export function checkProposal(vote: VoteState, chainId: number, check: CheckState): Answer {
  const marketId = marketIdOf(chainId, MARKET_KIND.Proposal, vote.governor, toBeHex(vote.id, 32));
  const isSame =
    check.domain.chainId === chainId && check.marketId === marketId && vote.marketId === marketId;
  if (!isSame) return wrong("The report is about another proposal than this one.");
  if (check.proposal === null) return unknown(`Node ${check.member} does not show which text it signed.`);
  const { id, dao, title, description, proposer } = snapshotIn(check.proposal);
  if (id !== vote.id) return wrong("The report is about another proposal than this one.");
  // The DAO's name is the operator's to change.
  return (title ?? "") === vote.title &&
    (description ?? "") === vote.text &&
    (vote.proposer ?? proposer.address) === proposer.address
    ? fine(`The report is about this proposal of ${dao}, with this text and this proposer.`)
    : wrong("This page shows another text or another proposer than was signed.");
}

/** Whether the page warns as much as the signed score asks for, and the fixed class is that of its score. */
export function checkClass(vote: VoteState, check: CheckState): Answer {
  const { scoreBps, spreadBps } = tallyOf(check);
  if (scoreBps === null) return wrong("The report holds no score, so it gives no class.");
  const [bands, { risk }] = [bandsOf(vote), vote];
  const signed = classOf(scoreBps + (spreadBps ?? 0), bands);
  const said = `The signed score means the class ${signed}`;
  if (RISK_CLASSES.indexOf(standingOf(vote).riskClass ?? "Low") < RISK_CLASSES.indexOf(signed))
    return wrong(`${said}; this page shows less.`);
  if (risk?.reason !== "scored" || risk.class === signed)
    return fine(`${said}, and this page shows no less.`);
  const fixed = `the votes needed are those of the class ${risk.class}`;
  return risk.riskBps === scoreBps + (spreadBps ?? 0)
    ? wrong(`${said}, but ${fixed}. Only a change of the DAO's bands during the vote would explain that.`)
    : unknown(
        `${said}, and this page shows no less. By an earlier score, which is not in this report, ${fixed}.`,
      );
}

const TOLD = ["does", "calls", "why", "unchecked", "loans"] as const;
const ADDRESS_LENGTH = 42;
const DOLLAR_VALUES = / worth USD [\d,.]*\d( million)?/g;

/** Whether the page's sentences, and its names of addresses, are those of a snapshot. Markets have their names from the chain. */
function tells(vote: VoteState, snapshot: ProposalSnapshot, ignored = /^$/): boolean {
  const textOf = (value: unknown): string => JSON.stringify(value).replace(ignored, "");
  const { names, ...words } = wordsOf(snapshot);
  const told = { ...words, loans: snapshot.simulation?.loans ?? [] };
  const addresses = Object.keys({ ...names, ...vote.names }).filter(
    ({ length }) => length === ADDRESS_LENGTH,
  );
  return (
    TOLD.every((key) => textOf(told[key]) === textOf(vote[key])) &&
    addresses.every((address) => names[address] === vote.names[address])
  );
}

const callsOf = ({ actions }: ProposalSnapshot): string =>
  JSON.stringify(actions?.map(({ target, value, calldata }) => [target, String(value), calldata]) ?? null);

/** Whether "It does", the calls and the reasons follow from what the node signed. Null where it does not show that. */
export function checkWords(vote: VoteState, { proposal, later = [], member }: CheckState): Answer | null {
  if (proposal === null) return null;
  const signed = snapshotIn(proposal);
  if (tells(vote, signed))
    return fine("What this page says of its calls, and why, follows from what was signed.");
  const { does, names } = wordsOf(signed);
  const said = `By what was signed it does this: ${withNames(does.join(" "), names)}`;
  if (signed.rulesVersion !== RULES_VERSION)
    return unknown(
      `Its reasons come from ${nameRules(signed.rulesVersion)}, which this page does not have. ${said}`,
    );

  // Balances and prices move, and a score that stays the same is not sent again.
  const isLater = later.map(snapshotIn).some((one) => callsOf(one) === callsOf(signed) && tells(vote, one));
  if (isLater && tells(vote, signed, DOLLAR_VALUES))
    return fine(
      `What this page says of its calls, and why, follows from what was signed. Only the dollar values are from a newer reading by node ${member}.`,
    );
  return isLater
    ? unknown(
        `The calls are those that were signed. The words come from a newer reading by node ${member}, which no report holds. ${said}`,
      )
    : wrong(`This page says other things of its calls than follow from what was signed. ${said}`);
}
