// What the measures come to, in the sentences that the screen, the card and a proposal share.
import { trueOf } from "../../committee/lib/words.ts";
import { namesTrainingDates } from "../../committee/scoring/inference/manifest.ts";
import { changeWithin, num, percent } from "../evaluation/cells.ts";
import { describeBrier } from "../evaluation/compare.ts";
import type { Interval } from "../evaluation/metrics/bootstrap.ts";
import type { Verdict } from "../evaluation/card.ts";
import { MAIN_FALL_BPS } from "./measure.ts";
import type { Chances, Measures, Pair } from "./measure.ts";
import type { NamedModel } from "../evaluation/models.ts";

const LEAST_DAYS = 90;
const LEAST_EPISODES = 10;
/** A smaller gain does not count, because a single sound model usually trails the median of several a little. */
const LEAST_GAIN = 0.02;
/** Wider bounds do not show that two are level. */
const LEVEL_BOUND = 0.04;
/** Mean chances are far apart if they differ by this factor, and by at least this chance. */
const FAR = { factor: 2, chance: 0.003 };
const MOST_NAMED = 5;

const WORDS = { better: "better than", level: "about level with", worse: "worse than" } as const;

/** The committee's own lead is small, so a level model must also be nearer to it than to a constant. */
export function rateGain({ mean, lo, hi }: Interval, constantGain: number): Verdict {
  if (mean === null || lo === null || hi === null) return "none";
  if (hi < 0 && mean <= -LEAST_GAIN) return "worse";
  if (lo > 0 && mean >= LEAST_GAIN) return "better";

  const isNear = Math.abs(mean) < LEAST_GAIN && Math.max(-lo, hi) < LEVEL_BOUND;
  return isNear && constantGain < 0 && mean > constantGain / 2 ? "level" : "none";
}

export function decide(id: string, { days, overall }: Measures): { verdict: Verdict; headline: string } {
  if (days < LEAST_DAYS || overall.episodes < LEAST_EPISODES) {
    const needs = `it takes ${LEAST_DAYS} days with ${LEAST_EPISODES} separate falls of 5 %`;
    return {
      verdict: "none",
      headline: `No verdict on ${id}: ${needs}, and these prices have ${days} with ${overall.episodes}. Add more prices.`,
    };
  }

  const verdict = rateGain(overall.gain.overCommittee, overall.gain.ofConstant.mean ?? 0);
  const headline =
    verdict === "none"
      ? `No verdict on ${id}: these prices cannot tell whether it is as good as the committee. Add more days or more assets.`
      : `${id} is ${WORDS[verdict]} the committee.`;

  return { verdict, headline };
}

const nameSome = (names: readonly string[]): string =>
  names.length > MOST_NAMED
    ? `${names.slice(0, MOST_NAMED).join(", ")} and ${names.length - MOST_NAMED} more`
    : names.join(", ");

function describeCorrelation({ correlations }: Measures): string {
  const values = correlations.flatMap(({ chances }) => chances ?? []);

  return values.length === 0
    ? "It has no correlation with another member that could be measured."
    : `Its chances correlate with the members' by ${num(Math.min(...values), 2)} to ${num(Math.max(...values), 2)}.`;
}

const describeGain = (gain: Interval): string =>
  `${(gain.mean ?? 0) < 0 ? "worse" : "better"} (a gain of ${changeWithin(gain)}) than`;

export function summarize(measures: Measures, seats: readonly NamedModel[]): string[] {
  const { from, to, days, seat, overall, assets, crises, calibration } = measures;
  const { brier, gain, baseline, episodes } = overall;
  const main = measures.sizes.find(({ fallBps }) => fallBps === MAIN_FALL_BPS);
  const won = crises.filter((crisis) => crisis.brier.model < crisis.brier.committee).length;
  const nameSlope = (slope: number | null): string => (slope === null ? "undefined" : num(slope, 2));

  return [
    `It was judged on ${nameSome(assets.map(({ name }) => name))}: ${days} days from ${from} to ${to}, with up to ${episodes} separate falls of 5 % for one asset.`,
    `Its Brier score is ${describeBrier(brier.model)}, and the committee's ${num(brier.committee.mean, 4)}. Lower is better, and brackets give 90 % bounds.`,
    ...(episodes === 0
      ? ["No fall came, so its Brier score is compared with no other."]
      : [
          `Its Brier score is ${describeGain(gain.overCommittee)} the committee's, and ${describeGain(gain.overBaseline)} that of the best baseline, ${baseline}.`,
          `With it in the seat of member ${seat} (${seats[seat]?.id ?? ""}), the score of the committee of ${seats.length} is ${describeGain(gain.ofSeat)} without it. A median can hide one bad member.`,
        ]),
    `It gave a 5 % fall a mean chance of ${percent(main?.model)}, and the fall followed ${percent(main?.observed)} of the hours.`,
    `Its calibration slope is ${nameSlope(calibration.model.slope)}, and the committee's ${nameSlope(calibration.committee.slope)}. Below 1 is overconfident.`,
    ...(crises.length > 0
      ? [
          `It beat the committee in ${won} of ${crises.length} ${crises.length === 1 ? "crisis" : "crises"}. Chances that are always too high win there too.`,
        ]
      : []),
    describeCorrelation(measures),
  ];
}

/** The committee's chance stands in for a fall that is too rare to be counted. */
function isFarOff({ model, committee, observed }: Chances): boolean {
  const isFarAbove = (high: number, low: number): boolean =>
    high > Math.max(FAR.factor * low, low + FAR.chance);

  return isFarAbove(model, Math.max(committee, observed)) || isFarAbove(Math.min(committee, observed), model);
}

function describeFarOff(
  subject: string,
  all: readonly (Chances & { readonly name: string })[],
): string | false {
  const off = all.filter(isFarOff);
  const [worst] = off.toSorted((a, b) => Math.abs(b.model - b.observed) - Math.abs(a.model - a.observed));

  return (
    worst !== undefined &&
    `Its chances of ${subject} ${nameSome(off.map(({ name }) => name))} are far off. For ${worst.name} it gave ` +
      `${percent(worst.model)} on average, and the fall followed ${percent(worst.observed)} of the hours.`
  );
}

/** What one mean score hides. */
export function listWarnings(
  measures: Measures,
  steady: Pair<number>,
  model: NamedModel,
  seats: readonly NamedModel[],
): string[] {
  const { assets, sizes, crises } = measures;
  const others = seats.filter(({ manifest }) => manifest.sha256 !== model.manifest.sha256);
  const undated = new Set(
    others.filter(({ manifest }) => !namesTrainingDates(manifest.trained)).map(({ id }) => id),
  );

  return trueOf([
    !namesTrainingDates(model.manifest.trained) &&
      "Its manifest names no training dates, so the result may flatter it.",
    undated.size > 0 &&
      `The training dates of ${nameSome([...undated])} are unknown, so the result may flatter the committee.`,
    others.length < seats.length &&
      `It holds ${seats.length - others.length} of this committee's seats already, so it is partly compared with itself.`,
    describeFarOff(
      "falls of",
      sizes.map((size) => ({ ...size, name: `${size.fallBps / 100} %` })),
    ),
    describeFarOff("a 5 % fall of", assets),
    isFarOff({ ...steady, observed: 0 }) &&
      `It gives a made-up stablecoin that stays at USD 1 a daily chance of ${percent(steady.model)} to lose 5 %. The committee gives ${percent(steady.committee)}.`,
    crises.length === 0 && "These hours hold no crisis, so it is unknown how it does in one.",
  ]);
}
