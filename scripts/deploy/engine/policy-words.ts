// What a call of `setPolicy` lets a contract do, for voters. It is read from the calldata, so it tells what they vote on.
import { formatUnits } from "ethers";
import type { Result } from "ethers";
import type {
  ICollateralSteward,
  IDeleverager,
  IPauseGuardian,
  ITrailingCaps,
} from "../../../types/ethers-contracts/index.ts";

/** The asset of a policy. Without decimals, amounts are told in its smallest units. */
export interface PolicyAsset {
  readonly name: string;
  readonly decimals: number | null;
}

const PARAMETERS = ["LTV", "liquidation threshold", "supply cap", "borrow cap"];
const RUNGS = ["stop borrowing", "set the LTV to 0", "freeze", "pause"];
const UNITS = [
  ["day", 86_400n],
  ["hour", 3_600n],
  ["minute", 60n],
  ["second", 1n],
] as const;

const percent = (bps: bigint): string => `${Number(bps) / 100} %`;
const count = (number: bigint, what: string): string => `${number} ${what}${number === 1n ? "" : "s"}`;
const list = (items: readonly string[]): string => new Intl.ListFormat("en-GB").format(items);

function span(seconds: bigint): string {
  const [unit, length] = UNITS.find(([, one]) => seconds >= one && seconds % one === 0n) ?? UNITS[3];

  return count(seconds / length, unit);
}

const listBits = (mask: bigint): string[] =>
  Array.from({ length: 256 }, (_, bit) => bit).flatMap((bit) =>
    (mask >> BigInt(bit)) & 1n ? String(bit) : [],
  );

function describeSteward(policy: ICollateralSteward.PolicyStructOutput, { name }: PolicyAsset): string[] {
  const { rules, bands, ramp, eModes } = policy;
  const moved = [...rules].flatMap((rule, place) =>
    rule.anchor === 0n ? [] : { rule, place, what: PARAMETERS[place] ?? "" },
  );
  const isRatio = (place: number): boolean => place < 2;
  const showValue = (value: bigint, place: number): string =>
    isRatio(place) ? percent(value) : `${value.toLocaleString("en-US")} of the pool's units`;

  const ofBands = [...bands].map(({ enter, exit, targets }) => {
    const lowered = moved.map(
      ({ place, what }) => `the ${what} to ${showValue(targets[place] ?? 0n, place)}`,
    );

    return `From a risk of ${percent(enter)} until it is below ${percent(exit)}, the steward takes ${list(lowered)}.`;
  });

  const ofRules = moved.map(({ rule, place, what }) => {
    const step = (bps: bigint): string => (isRatio(place) ? `${Number(bps) / 100} points` : percent(bps));

    return (
      `The ${what} of ${name} is normally ${showValue(rule.anchor, place)}, and stays within ${step(rule.drift)} of that. ` +
      `It falls by at most ${step(rule.tightenStep)} every ${span(rule.tightenDelay)}, from a budget of ${step(rule.tightenBudget)} in ${span(rule.budgetPeriod)}. ` +
      `It rises by at most ${step(rule.loosenStep)}, after a wait of ${span(rule.loosenDelay)}.`
    );
  });

  return [
    ...ofRules,
    ...ofBands,
    `A rise needs ${count(policy.minContributorsToLoosen, "member")} who disagree by at most ${percent(policy.maxSpreadToLoosen)}, and lapses ${span(policy.loosenExpiry)} after its wait.`,
    ...(moved.some(({ place }) => place === 0)
      ? [`The LTV stays ${Number(policy.minGap) / 100} points or more below the liquidation threshold.`]
      : []),
    ...(moved.some(({ place }) => place > 0)
      ? [`All but the LTV follow a higher risk only after ${count(policy.dwell, "round")}.`]
      : []),
    ...(ramp.notice > 0n
      ? [
          `A lower threshold can liquidate loans. It is announced ${span(ramp.notice)} before, lapses after ${span(ramp.expiry)}, and each step gives borrowers ${span(ramp.liquidationGrace)}.`,
        ]
      : []),
    ...(eModes.followed > 0n
      ? [
          `From band ${eModes.fromBand} on, the eModes ${list(listBits(eModes.followed))} give no new loans against it.`,
        ]
      : []),
    ...(eModes.left > 0n ? [`The eModes ${list(listBits(eModes.left))} stay as they are.`] : []),
  ];
}

function describeGuardian(policy: IPauseGuardian.PolicyStructOutput, { name }: PolicyAsset): string[] {
  const { rungs, emergency, budget, budgetPeriod, silence } = policy;
  const onScores = [...rungs].flatMap(({ enter, exit, dwell, minContributors }, place) =>
    enter === 0n
      ? []
      : `For ${name}, the guardian may ${RUNGS[place] ?? ""} after ${count(dwell, "round")} with a score of ${percent(enter)} or more from ${count(minContributors, "member")}, and again only once the score was below ${percent(exit)}.`,
  );
  const ordered = RUNGS.slice(0, Number(emergency.ceiling));

  return [
    ...(onScores.length === 0
      ? [`No score restricts ${name}.`]
      : [...onScores, `Scores do so at most ${count(budget, "time")} in ${span(budgetPeriod)}.`]),
    ordered.length === 0
      ? "Members can give no emergency order."
      : `Without a score, ${count(emergency.signers, "member")} of ${count(emergency.operators, "operator")} may order it to ${new Intl.ListFormat("en-GB", { type: "disjunction" }).format(ordered)}, each ${count(emergency.budget, "time")} in ${span(budgetPeriod)}. Their order is valid for ${span(emergency.validity)} at most.`,
    `The guardian lifts nothing, and its authority ends after ${span(silence)} without a score.`,
  ];
}

function describeCaps(
  { supply, borrow, score }: ITrailingCaps.PolicyStructOutput,
  { name, decimals }: PolicyAsset,
): string[] {
  const amount = (units: bigint): string =>
    decimals === null
      ? `${units} of its smallest units`
      : `${Number(formatUnits(units, decimals)).toLocaleString("en-US", { maximumFractionDigits: 8 })} ${name}`;

  const ofSides = Object.entries({ supply, borrow }).flatMap(([side, rule]) =>
    rule.ceiling === 0n
      ? []
      : `The ${side} cap of ${name} stays ${percent(rule.roomBps)} or at least ${amount(rule.minRoom)} above what is used, and never exceeds ${amount(rule.ceiling)}. It rises by ${percent(rule.refillBps)} of that headroom in ${span(rule.refillPeriod)}.`,
  );

  return [
    ...ofSides,
    BigInt(score.marketId) === 0n
      ? "The headroom follows no score."
      : `As the risk of the market ${score.marketId} goes from ${percent(score.calm)} to ${percent(score.alarm)}, the headroom shrinks to ${percent(score.leastShare)}. Without a fresh score, ${percent(score.silentShare)} is left.`,
  ];
}

const describeDeleverager = (
  { marketId, calm, alarm }: IDeleverager.PolicyStructOutput,
  { name }: PolicyAsset,
): string[] => [
  BigInt(marketId) === 0n
    ? `Loans against ${name} are repaid at each borrower's lower trigger.`
    : `As the score of the market ${marketId} goes from ${percent(calm)} to ${percent(alarm)}, loans against ${name} are repaid earlier, within each borrower's own bounds.`,
];

/** They copy each list first, because `flatMap` on a `Result` of ethers begins with a stray item. */
const DESCRIBERS: Readonly<Record<string, (policy: never, asset: PolicyAsset) => string[]>> = {
  CollateralSteward: describeSteward,
  PauseGuardian: describeGuardian,
  TrailingCaps: describeCaps,
  Deleverager: describeDeleverager,
};

/** By the contract's name in the plan. Undefined for any other contract. */
export const describePolicy = (contract: string, policy: Result, asset: PolicyAsset): string[] | undefined =>
  DESCRIBERS[contract]?.(policy as never, asset);
