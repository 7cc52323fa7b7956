import { lowerHex } from "../../../../committee/lib/hex.ts";

type Seat = Readonly<Record<"signer" | "modelHash", string>>;

/** What `Committee.configuration` answers. */
type Configuration = readonly [readonly Seat[], bigint, bigint, bigint, suspended: bigint];

/** A sentence if the members who sign today, and keep their keys, models and places, are no quorum by themselves. */
export function warnOfLostQuorum(
  [before, , , , suspended]: Configuration,
  after: readonly Seat[],
  faults: number,
): string[] {
  const keyOf = ({ signer, modelHash }: Seat): string => lowerHex(signer) + lowerHex(modelHash);
  const staying = before.filter((seat, place) => {
    const next = after[place];

    return ((suspended >> BigInt(place)) & 1n) === 0n && next !== undefined && keyOf(next) === keyOf(seat);
  }).length;
  const quorum = 2 * faults + 1;
  if (before.length === 0 || staying >= quorum) return [];

  return [
    `Warning: this change can lose the quorum. Only ${staying} members that are not suspended keep their keys, models and places, and a score or a freeze takes ${quorum}. ` +
      "Change fewer members at once, or execute it only when all operators have the new deployment.json and the newcomers' nodes run.",
  ];
}
