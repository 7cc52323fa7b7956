import { id } from "ethers";
import { FEATURE_COUNT, FEATURES } from "../features/schema.ts";
import type { Model } from "../inference/model.ts";
import { probabilityAt, toScoreBps } from "../inference/score.ts";
import type { Hex } from "../../lib/hex.ts";
import { merkleLeaf } from "../../lib/merkle.ts";
import { balancedPermutations, planCoalitions, roundToSum, shapleyValues } from "./shapley.ts";

/** Features that mean one thing to a person, attributed together. */
export const GROUPS: readonly { readonly name: string; readonly features: readonly string[] }[] = [
  { name: "gaps in the data", features: ["missing"] },
  { name: "price moves", features: ["return1", "return6", "return24", "return168"] },
  { name: "volatility today", features: ["volRatio6", "volRatio24", "volRatio72"] },
  { name: "volatility level", features: ["volRatio168", "logVol720"] },
  {
    name: "jumps and falls",
    features: ["downShare24", "downShare168", "jump24", "bipower24", "kurtosis168", "kurtosis720"],
  },
  { name: "drawdown", features: ["drawdown24", "drawdown168", "drawdown720"] },
  {
    name: "market",
    features: [
      "marketReturn6",
      "marketReturn24",
      "marketReturn168",
      "marketDrawdown168",
      "marketVolRatio24",
      "marketVolRatio168",
    ],
  },
  { name: "against the market", features: ["relativeReturn24", "relativeVol168"] },
  { name: "time of week", features: ["weekendAhead24", "weekendAhead72", "weekendBehind24"] },
];

/** Column -> index of its group. */
export const GROUP_OF_COLUMN: readonly number[] = FEATURES.map(({ name }) => {
  const group = GROUPS.findIndex(({ features }) => features.includes(name));
  if (group < 0) throw new RangeError(`Feature ${name} is in no explanation group.`);
  return group;
});

interface Attribution {
  readonly group: string;
  /** What the group adds to the score, in bps: signed, whole, summing exactly to scoreBps - baselineBps. */
  readonly bps: number;
}

/** Why a score stands where it stands, against the model's calm baseline. */
export interface Explanation {
  readonly scoreBps: number;
  /** The model's score of its calm baseline window, for the same event. */
  readonly baselineBps: number;
  /** In the order of GROUPS. */
  readonly attributions: readonly Attribution[];
}

/** A market's event, as far as an explanation needs it. */
export interface ExplainInput {
  /** One window, steps x FEATURE_COUNT. */
  readonly window: Float32Array;
  readonly thresholdBps: number;
}

export type ExplainedModel = Pick<Model, "manifest" | "probabilities">;

/**
 * Pairs of permutations. Five miss exact Shapley values by 7 to 12 % of their mean size. Two cost half the model rows
 * and miss by 9 to 15 %; eight gain little.
 */
const PAIRS = 5;

/** Fixed, so that everybody who re-runs a report gets the same attributions. */
const PLAN = planCoalitions(balancedPermutations(GROUPS.length, PAIRS));

/** The sets of groups, as bit masks, that an explanation needs a forecast of. One is all groups: the market's own window. */
const COALITIONS: readonly number[] = PLAN.coalitions;
const OWN_WINDOW = COALITIONS.indexOf((1 << GROUPS.length) - 1);

/** A window for each coalition. A group that is out of it takes the columns of the model's calm baseline in every step. */
function maskedWindows(
  baselineRow: readonly number[],
  window: Float32Array,
  coalitions: readonly number[],
): Float32Array[] {
  const all = new Float32Array(coalitions.length * window.length);
  return coalitions.map((coalition, index) => {
    const masked = all.subarray(index * window.length, (index + 1) * window.length);
    masked.set(window);
    for (let column = 0; column < FEATURE_COUNT; column++) {
      if ((coalition >> (GROUP_OF_COLUMN[column] ?? 0)) & 1) continue;
      const calm = baselineRow[column] ?? NaN;
      for (let at = column; at < masked.length; at += FEATURE_COUNT) masked[at] = calm;
    }
    return masked;
  });
}

/** The groups in which a window differs from the calm baseline, as a bit mask. The others change no forecast. */
function unusualGroups(baselineRow: readonly number[], window: Float32Array): number {
  let groups = 0;
  for (let at = 0; at < window.length; at++) {
    const column = at % FEATURE_COUNT;
    if (window[at] !== Math.fround(baselineRow[column] ?? NaN)) groups |= 1 << (GROUP_OF_COLUMN[column] ?? 0);
  }
  return groups;
}

/** Divides a score among the groups, by the chance of its event for each of `COALITIONS`. */
function attribute(scoreBps: number, chances: readonly number[]): Explanation {
  const baselineBps = toScoreBps(chances[COALITIONS.indexOf(0)] ?? NaN);
  const bps = shapleyValues(PLAN, chances).map((value) => value * 10_000);
  const whole = roundToSum(bps, scoreBps - baselineBps);
  const attributions = GROUPS.map((group, g) => ({ group: group.name, bps: whole[g] ?? 0 }));
  return { scoreBps, baselineBps, attributions };
}

/** Scores each market's event and says why. */
export async function scoreAndExplain(
  model: ExplainedModel,
  inputs: readonly ExplainInput[],
): Promise<readonly Explanation[]> {
  const all = await coalitionChances(model, inputs, COALITIONS);
  return all.map((chances) => attribute(toScoreBps(chances[OWN_WINDOW] ?? NaN), chances));
}

/** More at once would run a little faster, and take more memory. */
const MARKETS_AT_ONCE = 3;

/** The chance of each market's event by the model, for each coalition of groups. */
export async function coalitionChances(
  model: ExplainedModel,
  inputs: readonly ExplainInput[],
  coalitions: readonly number[],
): Promise<readonly (readonly number[])[]> {
  const { baselineRow, gridBps } = model.manifest;
  const all: number[][] = [];
  for (let first = 0; first < inputs.length; first += MARKETS_AT_ONCE) {
    const some = inputs.slice(first, first + MARKETS_AT_ONCE).map((input) => {
      const unusual = unusualGroups(baselineRow, input.window);
      return { ...input, unusual, distinct: [...new Set(coalitions.map((mask) => mask & unusual))] };
    });
    const windows = some.flatMap(({ window, distinct }) => maskedWindows(baselineRow, window, distinct));
    const rows = [...(await model.probabilities(windows))];
    for (const { thresholdBps, unusual, distinct } of some) {
      const chances = rows.splice(0, distinct.length).map((row) => probabilityAt(row, gridBps, thresholdBps));
      all.push(coalitions.map((mask) => chances[distinct.indexOf(mask & unusual)] ?? NaN));
    }
  }
  return all;
}

/** What an explanation is bound to when it is hashed. */
export interface ExplanationContext {
  /** bytes32, 0x-prefixed. */
  readonly marketId: string;
  readonly round: bigint;
  /** bytes32, 0x-prefixed: the model file's sha256. */
  readonly modelHash: string;
}

/** keccak256 of the groups' names and features: an attribution means nothing without them. */
const GROUPS_HASH: string = id(JSON.stringify(GROUPS));

/** Market, round, model, groups, score, baseline, and what each group adds, in bps. */
export const EXPLANATION_TYPES = ["bytes32", "uint64", "bytes32", "bytes32", "uint16", "uint16", "int32[]"];

/** Leaf of the Merkle tree whose root a member signs. */
export function explanationLeaf(context: ExplanationContext, explanation: Explanation): Hex {
  const { marketId, round, modelHash } = context;
  const { scoreBps, baselineBps, attributions } = explanation;
  const added = attributions.map(({ bps }) => bps);
  const values = [marketId, round, modelHash, GROUPS_HASH, scoreBps, baselineBps, added];
  return merkleLeaf(EXPLANATION_TYPES, values);
}
