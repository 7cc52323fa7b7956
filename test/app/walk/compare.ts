// Holds each claim against the chain. A claim that is absent where it must stand is a contradiction too.
import type { AlertClaims, Claim, LoanClaims, MarketClaims, PanelClaims, VoteClaims } from "./claims.ts";
import { findReserve } from "./contracts.ts";
import type { Contracts } from "./contracts.ts";
import { findBlockFrom, readMarket } from "./facts.ts";
import type { Facts, LoanFacts, MarketFacts, VoteFacts } from "./facts.ts";

const DAY_S = 86_400;
/** Interest moves a health by less than this share between two blocks. */
const HEALTH_DRIFT = 1e-4;
/** Below this health, the keeper may find that no fee pays for a repayment. The chain does not show that. */
const SERVED_HEALTH = 1.05;

/** The contradiction in a sentence, or nothing if the claim is one of those that are true. */
export function check(topic: string, claim: Claim, truths: readonly Claim[], reason = ""): string[] {
  if (truths.includes(claim)) return [];

  const quote = (one: Claim): string => (one === null ? "nothing" : `"${one}"`);
  const expected = [...new Set(truths)].map(quote).join(" or ");
  return [`${topic}: says ${quote(claim)}, and the chain gives ${expected}${reason && ` (${reason})`}`];
}

const formatVotes = (votes: number): string => votes.toLocaleString("en-US");

/** "9 Mar, 23:30". */
export function formatTime(time: number): string {
  const [, day, month, , clock = ""] = new Date(time * 1_000).toUTCString().split(" ");

  // British English has one month of four letters.
  return `${Number(day)} ${month === "Sep" ? "Sept" : month!}, ${clock.slice(0, 5)}`;
}

const formatHealths = (health: number): string[] =>
  [1 - HEALTH_DRIFT, 1 + HEALTH_DRIFT].map((share) => (Math.floor(health * share * 100) / 100).toFixed(2));

export const isUnderWay = ({ state }: VoteFacts): boolean =>
  ["pending", "active", "succeeded", "queued"].includes(state);

const passesWithoutGate = (vote: VoteFacts): boolean =>
  vote.for > vote.against && vote.for + vote.abstain >= vote.normalQuorum;

function compareQuorum(claims: VoteClaims, vote: VoteFacts): string[] {
  const once = (votes: number): Claim[] => [vote.state === "pending" ? null : formatVotes(votes)];
  const withoutGate = passesWithoutGate(vote) ? "passed" : "failed";

  return [
    ...check("quorum", claims.quorum, once(vote.quorum)),
    ...check(
      "normal quorum",
      claims.normalQuorum,
      vote.quorum === vote.normalQuorum ? [null] : once(vote.normalQuorum),
    ),
    ...check("votes for", claims.for, once(vote.for)),
    ...check("votes against", claims.against, once(vote.against)),
    ...check("without the gate", claims.withoutGate, [vote.state === "defeated" ? withoutGate : null]),
  ];
}

/** Until its class is final, the chain tells only the longest delay that a vote can get. */
function compareDelay(claims: VoteClaims, vote: VoteFacts): string[] {
  const days = vote.extraDelaySeconds === 0 ? null : String(vote.extraDelaySeconds / DAY_S);
  const firm = vote.isClassFinal ? days : null;
  const reason = vote.isClassFinal ? "" : "its class is not fixed yet";

  return [
    ...check("extra days", claims.extraDays, isUnderWay(vote) ? [firm] : [firm, null], reason),
    ...check("possible extra days", claims.possibleExtraDays, vote.isClassFinal ? [null] : [days, null]),
  ];
}

function compareCondition(claims: VoteClaims, vote: VoteFacts): string[] {
  const verdict = vote.doesConditionHold === null ? null : vote.doesConditionHold ? "holds" : "fails";

  return check("condition", claims.condition, isUnderWay(vote) ? [verdict] : [verdict, null]);
}

/** "From 73.0 %" must be the LTV of now, or of the round that the screen names. */
async function compareOldLtv(claims: VoteClaims, vote: VoteFacts, facts: Facts, contracts: Contracts) {
  const { ltvAsset, ltvBefore, ltvAsOf } = claims;
  if (ltvAsset === null || ltvBefore === null || !isUnderWay(vote)) return [];

  const hours = Array.from({ length: 24 * 30 }, (_, back) => (Math.floor(facts.now / 3_600) - back) * 3_600);
  const asOf = hours.find((hour) => formatTime(hour) === ltvAsOf);
  const block = asOf === undefined ? "latest" : await findBlockFrom(contracts, asOf);
  const { ltvBps } = await readMarket(contracts, findReserve(contracts, ltvAsset), block);

  return check(`old LTV of ${ltvAsset}`, String(Number(ltvBefore)), [String(ltvBps / 100)]);
}

/** What a vote's card and its page have in common. */
export async function compareVote(
  claims: VoteClaims,
  vote: VoteFacts,
  facts: Facts,
  contracts: Contracts,
): Promise<string[]> {
  return [
    ...compareQuorum(claims, vote),
    ...compareDelay(claims, vote),
    ...compareCondition(claims, vote),
    ...(await compareOldLtv(claims, vote, facts, contracts)),
  ];
}

function listExecutionTimes(vote: VoteFacts, { now, timelockSeconds }: Facts): Claim[] {
  if (!isUnderWay(vote)) return [null];
  if (vote.state === "queued") return [formatTime(vote.executableAt)];

  const wait = timelockSeconds + (vote.isClassFinal ? vote.extraDelaySeconds : 0);
  // The wait begins with the queueing, and the page may be a block behind.
  return [now, now - 60].map((time) => formatTime(Math.max(vote.closesAt, time) + wait));
}

export const compareTimeline = (claims: VoteClaims, vote: VoteFacts, facts: Facts): string[] =>
  check("time of execution", claims.executableAt, listExecutionTimes(vote, facts));

export const compareMarket = (claims: MarketClaims, { ltvBps, isFrozen }: MarketFacts): string[] => [
  ...check("LTV", claims.ltv, [(ltvBps / 100).toFixed(1)]),
  ...check("freeze", claims.frozen, [isFrozen ? "Frozen" : null]),
];

/** An alert need not mention a freeze that it has not caused. */
export function compareAlert({ symbol, rule, frozen }: AlertClaims, { markets }: Facts): string[] {
  const isFrozen = markets.some((one) => one.symbol === symbol && one.isFrozen);

  return check(`${symbol ?? "an alert"}, ${rule ?? ""}`, frozen, isFrozen ? ["frozen", null] : [null]);
}

/** An incident that was open before a restart is still one, with the same beginning. */
export const compareRestart = (before: readonly AlertClaims[], after: readonly AlertClaims[]): string[] =>
  before.flatMap(({ symbol, rule, begun, ended }) => {
    const listBeginnings = (alerts: readonly AlertClaims[]): string =>
      alerts
        .flatMap((one) => (one.symbol === symbol && one.rule === rule ? (one.begun ?? "") : []))
        .toSorted()
        .join();

    return ended === null && begun !== null
      ? check(`the beginnings of ${rule ?? ""} on ${symbol ?? ""}`, listBeginnings(after), [
          listBeginnings(before),
        ])
      : [];
  });

function listProtections({ hasTerms, obstacles, tripwire, health }: LoanFacts): Claim[] {
  if (!hasTerms) return ["not protected"];
  if (obstacles.length > 0) return ["hindered"];

  return tripwire === "quiet" && health >= SERVED_HEALTH ? ["protected"] : ["protected", "hindered"];
}

export function compareLoan(claims: LoanClaims, loan: LoanFacts): string[] {
  const { health, healthAtReference, tripwire, hasTerms, obstacles } = loan;
  const isAlarmed = tripwire === "either" ? claims.healthAtReference !== null : tripwire === "active";
  const reason = isAlarmed ? "a stuck feed has tripped" : "no tripwire is active";
  // A loan that can be liquidated needs no fall for it.
  const chances = health < 1 ? ["chance", null] : ["chance"];

  return [
    ...check("health", claims.health, formatHealths(health)),
    ...check(
      "protection",
      claims.protection,
      listProtections(loan),
      hasTerms ? obstacles.join(", ") : "it has no terms",
    ),
    ...check("chance of a fall", claims.chance, isAlarmed ? [null] : chances, reason),
    ...check(
      "health at the reference price",
      claims.healthAtReference,
      isAlarmed ? formatHealths(healthAtReference) : [null],
      reason,
    ),
  ];
}

/** The news after an action, and the promise of `dev` that no vote misses its score. */
export function comparePanel(
  claims: PanelClaims,
  named: bigint | undefined,
  before: Facts,
  after: Facts,
): string[] {
  const wasOpen = ({ id }: VoteFacts): boolean =>
    before.votes.some((vote) => vote.id === id && isUnderWay(vote));
  const closed = after.votes.filter((vote) => wasOpen(vote) && vote.state === "defeated");
  const byGate = closed.filter(passesWithoutGate).map(({ title }) => title);
  const isExecutable = after.votes.some(({ id, isExecutable }) => id === named && isExecutable);
  const waiting = after.votes.filter(({ state, isClassFinal }) => state === "active" && !isClassFinal);
  const unscored = after.votes.filter(({ hasMissedScore }) => hasMissedScore);

  return [
    ...check("can be executed", claims.executable, [isExecutable ? "can" : null]),
    ...check("defeated only by the gate", claims.defeatedByGate, [byGate.sort().join(" and ") || null]),
    ...waiting.map(({ title }) => `the vote on “${title}” is open, and still awaits its score`),
    ...unscored.map(({ title }) => `time has passed over the score window of “${title}” without a score`),
  ];
}
