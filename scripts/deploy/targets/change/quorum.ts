import { lowerHex } from "../../../../committee/lib/hex.ts";

type Seat = Readonly<Record<"signer" | "modelHash", string>>;

/** A sentence if the members who keep their keys and models are no quorum by themselves. */
export function warnOfLostQuorum(before: readonly Seat[], after: readonly Seat[], faults: number): string[] {
  const keyOf = ({ signer, modelHash }: Seat): string => lowerHex(signer) + lowerHex(modelHash);
  const staying = after.filter((seat) => before.some((one) => keyOf(one) === keyOf(seat))).length;
  const quorum = 2 * faults + 1;
  if (before.length === 0 || staying >= quorum) return [];

  return [
    `Warning: this change can lose the quorum. Only ${staying} members keep their keys and models, and a score or a freeze takes ${quorum}. ` +
      "Change fewer members at once, or execute it only when all operators have the new deployment.json and the newcomers' nodes run.",
  ];
}
