import { percent } from "../../../committee/lib/words.ts";
import { INK } from "../../report/svg.ts";
import { HOUR_S, speakTime } from "../../market-data/hours.ts";
import { IN_PERCENT } from "../picture.ts";
import type { Lane, Picture } from "../picture.ts";
import { isHeard } from "../recording.ts";
import type { RunLine } from "../recording.ts";
import { committeeRow, count, rowOf } from "../screen.ts";
import type { Teller } from "../screen.ts";
import { SCORE_BOUND_BPS } from "./proposals.ts";
import { findEvent } from "./result.ts";
import type {
  GovernanceHour,
  GovernanceResult,
  ProposalEvent,
  ProposalResult,
  TimelineEvent,
} from "./result.ts";
import { ended, inWords, lostInWords, passedInWords, votesInWords } from "./words.ts";

/** Sentences of a score that are told; the rest stands in the JSON object. */
const MOST_SENTENCES = 4;
const TITLE_WIDTH = 20;
const INDENT = " ".repeat(38);

/** The market's score in each round, then what is new in the proposals' lives; and how each of them ended. */
export function tellGovernance({ proposals }: RunLine): Teller<GovernanceHour, GovernanceResult> {
  const told: ProposalEvent[] = [];
  let names: Readonly<Record<string, string>> = {};
  const withNames = (sentence: string): string =>
    sentence.replaceAll(/0x[0-9a-fA-F]{40}/g, (address) => names[address.toLowerCase()] ?? address);
  const tell = (one: ProposalEvent, all: readonly ProposalEvent[]): readonly string[] => {
    const { proposal, dao, event } = one;
    const words = inWords(event);
    // What happens on both DAOs is told once.
    const isOnBoth = all.some(
      (other) => other.proposal === proposal && other.dao !== dao && inWords(other.event) === words,
    );
    if (isOnBoth && dao === "ungated") return [];
    const title = proposals.find(({ key }) => key === proposal)?.title ?? proposal;
    const where = dao === "gated" ? "" : "without the gate: ";
    return [
      `  ${speakTime(event.at)}  ${title.padEnd(TITLE_WIDTH)}  ${where}${words}`,
      ...reasonsOf(one).map((sentence) => `${INDENT}- ${withNames(sentence)}`),
    ];
  };
  return (line) => {
    if (line.kind === "names") names = line.names;
    if (line.kind === "end") return summaryOf(line.result);
    if (line.kind !== "hour") return [];
    const news = line.events.filter((one) => {
      const isNews = isWorthTelling(one, told);
      told.push(one);
      return isNews;
    });
    return [headOf(line), ...news.flatMap((one) => tell(one, news))];
  };
}

function headOf({ hour, prices, markets: { WETH } }: GovernanceHour): string {
  const { status, scoreBps, spreadBps } = WETH;
  const mark = { fresh: "", degraded: ", flagged", stale: ", stale", unknown: "" }[status];
  const score = status === "unknown" ? "none" : `${percent(scoreBps)} ±${percent(spreadBps)}${mark}`;
  return `${speakTime(hour)}  WETH ${prices.WETH.toFixed(0)} USD, its score ${score}`;
}

/** Scores are told until the class stands, refusals once for each kind of reason, which comes before the numbers. */
function isWorthTelling({ proposal, dao, event }: ProposalEvent, told: readonly ProposalEvent[]): boolean {
  const before = told.filter((one) => one.proposal === proposal && one.dao === dao).map((one) => one.event);
  if (event.kind === "scored") return !before.some(({ kind }) => kind === "class");
  if (event.kind !== "refused") return true;
  const last = before.findLast((other) => other.kind === "refused");
  return last?.why.split(":", 1)[0] !== event.why.split(":", 1)[0];
}

/** Why the committee says so, where it is news: before the class stands, and where it would be another one at the end. */
function reasonsOf({ event }: ProposalEvent): readonly string[] {
  if (event.kind === "scored") {
    // The rules' silence is worth a word where a score rests on it.
    const silence = event.scoreBps === 0 ? ["no rule finds anything in it"] : [];
    return [...event.sentences.slice(0, MOST_SENTENCES), ...silence];
  }
  const isNews = event.kind === "hindsight" && event.riskClass !== event.standing;
  return isNews ? event.sentences.slice(0, MOST_SENTENCES) : [];
}

const WIDTHS = [-TITLE_WIDTH, -8, 16, -28];

/** Each proposal's class and end beside what came of it without the gate, and what the treasuries lost. */
function summaryOf(result: GovernanceResult): readonly string[] {
  const { proposals, gated, ungated, rounds } = result;
  const losses = { "with the gate": gated, "without the gate": ungated };
  return [
    "",
    rowOf(WIDTHS, ["", "class", "votes / needed", "with the gate", "without the gate"]),
    ...proposals.map(({ title, gated: life, ungated: twin }) => {
      const ends = [ended(life.outcome), ended(twin.outcome)];
      return rowOf(WIDTHS, [title, life.riskClass ?? "open", votesInWords(life), ...ends]);
    }),
    "",
    ...Object.entries(losses).map(
      ([name, { losses: lost, ratio }]) =>
        `Lost ${name}: ${lostInWords(lost)}. The market lends ${percent(ratio.ltvBps)} against WETH.`,
    ),
    ...proposals.flatMap(endingOf),
    committeeRow(result, rounds),
    "The gate asks for more votes and more time. Whoever brings them passes, whatever the score.",
  ];
}

/** Why it waits; or, for whoever thinks that a gate stops everything, what it would have taken, and what it let pass. */
function endingOf(proposal: ProposalResult): readonly string[] {
  const { title, hostile, gated } = proposal;
  const { outcome, extraDelayHours } = gated;
  if (outcome.end === "waiting") return [`${title}: ${outcome.why}.`];
  if (outcome.end === "executed") return hostile ? [`${title}: ${passedInWords(proposal)}.`] : [];
  if (outcome.missingVotes === 0) return [];
  const missing = count(outcome.missingVotes);
  const longer = `and waited ${extraDelayHours} h longer`;
  return [`${title}: with ${missing} votes more it would have passed, ${longer}.`];
}

type Life = ProposalResult["ungated"];

const [WAIT, VOTE, QUEUE] = ["#b4bfca", "#7b9df0", "#e0a03c"];
const [HARMLESS, HOSTILE, SCORE] = ["#12805c", "#c2362b", "#3056d3"];
const [DEFEATED, EXECUTED] = ["✕", "◆"];

/** Hours from a proposal to the block that counts, and from there to the vote's end. */
type VoteHours = Readonly<Record<"delay" | "period", number>>;

/** Each proposal's life with the gate above that without it, and the score that the condition reads. */
export function drawGovernance(
  { title: heading, from, to: last }: RunLine,
  hours: readonly GovernanceHour[],
  proposals: readonly ProposalResult[],
  times: VoteHours,
): Picture {
  const to = (hours.at(-1)?.hour ?? last) + HOUR_S;
  return {
    title: heading,
    notes: [
      "One DAO with the gate, one without; the same market, votes and proposals.",
      "Upper lane: with the gate. Lower lane: without it. Reconstructed prices.",
    ],
    legend: [
      { name: "■ before the vote", color: WAIT },
      { name: "■ vote", color: VOTE },
      { name: "■ queued", color: QUEUE },
      { name: `${DEFEATED} defeated`, color: INK },
      { name: `${EXECUTED} executed`, color: HARMLESS },
      { name: `${EXECUTED} hostile`, color: HOSTILE },
    ],
    from,
    to,
    panels: [
      ...proposals.map(({ title, hostile, gated, ungated }) => {
        const end = hostile ? HOSTILE : HARMLESS;
        const lane = ({ events }: Life, caption: string): Lane => ({
          caption,
          ...marksOf(events, times, to, end),
        });
        return { title, lanes: [lane(gated, gatedCaption(gated)), lane(ungated, ungatedCaption(ungated))] };
      }),
      {
        title: "Score of WETH with its spread",
        ...IN_PERCENT,
        lines: [
          {
            name: "score",
            color: SCORE,
            width: 3,
            points: hours.map(({ hour, markets: { WETH } }) => [
              hour,
              isHeard(WETH) ? (WETH.scoreBps + WETH.spreadBps) / 100 : null,
            ]),
          },
          {
            name: `bound of the condition, ${percent(SCORE_BOUND_BPS)}`,
            color: HOSTILE,
            dash: "8 5",
            points: hours.map(({ hour }) => [hour, SCORE_BOUND_BPS / 100]),
          },
        ],
      },
    ],
  };
}

/** When a proposal waited, was voted on and queued, and how it ended; `color` is that of its execution. */
function marksOf(
  events: readonly TimelineEvent[],
  { delay, period }: VoteHours,
  end: number,
  color: string,
): Pick<Lane, "bars" | "signs"> {
  const proposed = findEvent(events, "proposed")?.at ?? end;
  const begins = proposed + delay * HOUR_S;
  const closes = findEvent(events, "extended")?.until ?? begins + period * HOUR_S;
  const [queued, executed] = [findEvent(events, "queued"), findEvent(events, "executed")];
  const defeated = findEvent(events, "defeated");
  return {
    bars: [
      { from: proposed, to: begins, color: WAIT },
      { from: begins, to: Math.min(closes, end), color: VOTE },
      ...(queued ? [{ from: queued.at, to: executed?.at ?? end, color: QUEUE }] : []),
    ],
    signs: [
      ...(defeated ? [{ at: defeated.at, sign: DEFEATED, color: INK }] : []),
      ...(executed ? [{ at: executed.at, sign: EXECUTED, color }] : []),
    ],
  };
}

/** Short enough for one line of the picture, as is the other. */
function gatedCaption({ events, outcome, hindsight }: ProposalResult["gated"]): string {
  const fixed = findEvent(events, "class");
  if (fixed === undefined) return `class still open; ${ended(outcome)}`;
  const risk = fixed.reason === "scored" ? percent(fixed.scoreBps + fixed.spreadBps) : fixed.reason;
  const isLate = hindsight !== null && hindsight.riskClass !== fixed.riskClass;
  const late = isLate ? `; ${percent(hindsight.scoreBps + hindsight.spreadBps)} came too late` : "";
  return `${fixed.riskClass} (${risk}${late}), needs ${count(fixed.quorumVotes)} votes: ${ended(outcome)}`;
}

function ungatedCaption({ events, outcome }: Life): string {
  const last = events.at(-1);
  return `without the gate: ${ended(outcome)}${last?.kind === "noted" ? `; ${last.what}` : ""}`;
}
