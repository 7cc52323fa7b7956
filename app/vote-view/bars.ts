import type { VoteState } from "../../committee/page/types.ts";
import { countOf } from "../count.ts";
import { votes } from "../format.ts";
import type { Support } from "../wallet.ts";

export const SIDES: Readonly<Record<Support, string>> = {
  for: "For",
  against: "Against",
  abstain: "Abstain",
};

/** A side's votes or a quorum, placed on the scale. */
export interface BarPart {
  readonly kind: Support | "normal" | "needed";
  /** "For 60,000". */
  readonly label: string;
  /** 0 to 100. */
  readonly percent: number;
}

export interface BarsView {
  readonly sides: readonly BarPart[];
  /** The sides that count towards the quorum. They share the bar that has the marks. */
  readonly counted: readonly BarPart[];
  /** The other sides, a bar each. */
  readonly others: readonly BarPart[];
  /** The quorums, the lower first. */
  readonly marks: readonly BarPart[];
  /** Whether each label fits before its mark on a phone. Otherwise the labels are a legend. */
  readonly haveLabelsRoom: boolean;
}

/** By governor, the votes that a whole bar stands for. Its proposals share the scale, so that their bars can be compared. */
export type Scales = ReadonlyMap<string, bigint>;

export function findScales(all: readonly VoteState[]): Scales {
  const scales = new Map<string, bigint>();
  for (const vote of all)
    scales.set(vote.governor, pickLarger(scales.get(vote.governor) ?? 0n, findLargestAmount(vote)));

  return scales;
}

const pickLarger = (a: bigint, b: bigint): bigint => (a > b ? a : b);

function findLargestAmount(vote: VoteState): bigint {
  const { needed, for: inFavour, against, abstain } = vote.tally;
  return [needed ?? 0, inFavour, against, abstain].map(BigInt).reduce(pickLarger, countOf(vote).cast);
}

/** The share of a bar that a label such as "Quorum 400,000" takes on a phone. */
const LABEL_PERCENT = 45;

/** Null where there is no count to draw. */
export function describeBars(vote: VoteState, scales: Scales): BarsView | null {
  const { tally, state } = vote;
  if (state === "pending" || tally.isUnknown) return null;

  const scale = pickLarger(scales.get(vote.governor) ?? 0n, 1n);
  const place = (kind: BarPart["kind"], name: string, amount: string, rounding?: "up"): BarPart => ({
    kind,
    label: `${name} ${votes(BigInt(amount), tally.decimals, rounding)}`,
    percent: Number((BigInt(amount) * 1000n) / scale) / 10,
  });
  const placeSide = (side: Support): BarPart => place(side, SIDES[side], tally[side]);

  const { quorumOf = ["for", "abstain"], needed, neededWithoutGate: normal } = tally;
  const sides = (["for", "against", "abstain"] as const).filter(
    (side) => side !== "abstain" || tally.abstain !== "0",
  );
  const counted: readonly Support[] = quorumOf ?? ["for"];

  const marks = needed === null || quorumOf === null ? [] : [place("needed", "Quorum", needed, "up")];
  if (marks.length > 0 && normal !== null && normal !== needed)
    marks.unshift(place("normal", "Normal", normal, "up"));

  return {
    sides: sides.map(placeSide),
    counted: sides.filter((side) => counted.includes(side)).map(placeSide),
    others: sides.filter((side) => !counted.includes(side)).map(placeSide),
    marks,
    haveLabelsRoom: marks.every(({ percent }, i) => percent - (marks[i - 1]?.percent ?? 0) >= LABEL_PERCENT),
  };
}
