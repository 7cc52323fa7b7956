import { describeWindow } from "../explain/sentence.ts";
import { describeContribution, speakingIn } from "../governance/proposals/score.ts";
import { percent, sentence } from "../lib/words.ts";
import type { CheckState, ExplanationState, PricesState } from "../page/check-types.ts";
import { judge, scoreOf, scoreOfProposal, snapshotOf } from "../page/findings.ts";
import { newestRoundOf, readScoring, refuse } from "../page/report.ts";
import type { MarketState } from "../page/types.ts";
import type { PoolReport } from "../scores/pool.ts";
import { createEngineKeeper } from "../report/engine-keeper.ts";
import { closeSeries, PANEL_NAMES } from "../report/scorer.ts";
import type { InputOf } from "./arguments.ts";
import { readGrounds, readPage, readState, withOracle } from "./evidence.ts";
import { lineOf, MACHINE } from "./verify.ts";

type Input = InputOf<"explain">;

/**
 * Says why a score is what it is, by what a member signed, and checks all of it as `verify` does; resolves with whether
 * nothing differs.
 */
export async function explain(input: Input, say: (line: string) => void): Promise<boolean> {
  const { markets, votes } = await readState(input.page);
  const check = await readCheck(input);
  const market = markets.find(({ id }) => id === input.market);
  const vote = votes.find(({ marketId }) => marketId === input.market);
  const name = market?.name ?? vote?.title ?? input.market;
  const { header, stored, observations, member } = check;
  const members = observations.map((one) => ({ member: one.member, scoreBps: scoreOf(check, one) }));
  const own =
    members.find((one) => one.member === member)?.scoreBps ??
    refuse(`Node ${member} gave no score of its own in this round: ask the page of another member.`);
  const reasons = reasonsOf(check, name) ?? refuse(check.missing ?? `Node ${member} does not say why.`);
  const steps = [];
  const by = input.chain === null ? "the node" : "the contract";
  for await (const step of judge({ report: check, grounds: check, shown: stored, by, ...MACHINE }))
    steps.push(step);
  const isFine = steps.every((step) => step.isFine !== false);
  const { round, observedAt } = header;
  const about = { market: input.market, name, round, observedAt, ...stored };
  if (input.json) {
    say(JSON.stringify({ ...about, members, member, reasons, isFine, steps }, null, 2));
    return isFine;
  }
  const when = new Date(observedAt * 1_000).toISOString().slice(0, 16).replace("T", " ");
  say(
    `${name}: ${shareOf(stored.scoreBps)} in round ${round}, observed at ${when} UTC. ${meaningOf(market)}`,
  );
  say(`The members said: ${members.map((one) => `${one.member}: ${shareOf(one.scoreBps)}`).join(", ")}.`);
  say(`Node ${member} said ${percent(own)}, since:`);
  for (const reason of reasons) say(`  ${reason}`);
  for (const step of steps) say(lineOf({ ...step, name: null }));
  return isFine;
}

/** By the chain where it is named, else by the node's word. */
async function readCheck({ market, page, round, chain }: Input): Promise<CheckState> {
  if (chain === null) return readPage<CheckState>(page, `/api/check?market=${market}`);
  const report = await withOracle(chain, async (source) =>
    readScoring(market, round === undefined ? await newestRoundOf(market, source) : BigInt(round), source),
  );
  return { ...report, ...(await readGrounds(page, market, report.header.round)) };
}

const shareOf = (bps: number | null): string => (bps === null ? "no score" : percent(bps));

/** What the score is the chance of. */
function meaningOf(market: MarketState | undefined): string {
  if (market === undefined) return "That is how much the committee's rules find against the proposal.";
  const { kind, fallBps, horizonSeconds } = market;
  const event = kind === "pool" ? "it writes off more than" : "its price falls by at least";
  const share = `${percent(fallBps)}${kind === "pool" ? " of its loans" : ""}`;
  return `That is the chance that ${event} ${share} within ${horizonSeconds / 3_600} hours.`;
}

/** A line for each thing that a member's score rests on; null where its node has nothing of it. */
function reasonsOf(check: CheckState, name: string): readonly string[] | null {
  const { proposal, explanations, marketId, prices } = check;
  if (proposal !== null) return reasonsAgainst(proposal);
  const { attribution = null, pool = null } = explanations.find((one) => one.marketId === marketId) ?? {};
  if (pool !== null) return reasonsOfPool(pool);
  if (attribution === null) return null;
  const situation = prices === null ? [] : [sentence(situationOf(check, prices, name))];
  return [...situation, ...reasonsOfPrice(attribution)];
}

function reasonsAgainst(proposal: string): readonly string[] {
  const score = scoreOfProposal(proposal);
  const { contributions, judged } = score;
  const found = speakingIn(score);
  const lacking = contributions.length - judged;
  return [
    ...found.map((one) => `${signed(one.bps)}  ${describeContribution(one)}`),
    ...(found.length === 0 ? ["No rule speaks against it."] : []),
    ...(lacking === 0 ? [] : [`${lacking} of ${contributions.length} rules lacked what they need.`]),
  ];
}

/** The strongest move in the prices that were signed, and how volatile they are. */
function situationOf(check: CheckState, { panel, feed, model, ...read }: PricesState, name: string): string {
  const snapshot = snapshotOf(check, { panel, feed, model, ...read });
  const { values } = createEngineKeeper(panel).advance(snapshot).window(feed, model);
  const named = (at: PricesState["feed"], called: string) => ({
    name: called,
    closes: closeSeries(snapshot, at).closes,
  });
  const others = panel.flatMap((at, i) => (at === feed ? [] : named(at, PANEL_NAMES[i] ?? "")));
  return describeWindow(values, named(feed, name), others);
}

const signed = (bps: number): string => `${bps < 0 ? "-" : "+"}${percent(Math.abs(bps))}`.padStart(8);

function reasonsOfPrice({
  attributions,
  baselineBps,
}: NonNullable<ExplanationState["attribution"]>): readonly string[] {
  const moved = attributions.filter(({ bps }) => bps !== 0).sort((a, b) => Math.abs(b.bps) - Math.abs(a.bps));
  return [
    `${percent(baselineBps).padStart(8)}  on a calm day`,
    ...moved.map(({ group, bps }) => `${signed(bps)}  ${group}`),
  ];
}

const dollars = (usd: number): string => `$${usd.toLocaleString("en-US")}`;

function reasonsOfPool({
  debtUsd,
  borrowers,
  badDebtUsd,
  collateral,
  depths,
  largest,
  falls,
}: PoolReport): readonly string[] {
  const { expected, worst } = badDebtUsd;
  return [
    `${borrowers} borrowers owe ${dollars(debtUsd)}.`,
    `Within a day it loses ${dollars(expected)} on average, and more than ${dollars(worst)} on one day in a hundred.`,
    ...collateral.map((one) => `${dollars(one.badDebtUsd.expected)} of that on loans against ${one.asset}`),
    ...largest.map(({ borrower, share }) => `${percent(share * 10_000)} of that on the loans of ${borrower}`),
    ...falls.map(
      ({ fallBps, liquidatedUsd, badDebtUsd: lost }) =>
        `If prices fall by ${percent(fallBps)}: ${dollars(liquidatedUsd)} liquidated, ${dollars(lost)} lost.`,
    ),
    ...depths.map(({ asset, usd }) => `${dollars(usd)} of ${asset} can be sold within an hour.`),
  ];
}
