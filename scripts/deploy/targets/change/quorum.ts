import { describeShortage } from "../../../../committee/consensus/quorum/shortage.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";

type Seat = Readonly<Record<"signer" | "operator" | "modelHash", string>>;

/** What `Committee.configuration` answers. */
type Configuration = readonly [readonly Seat[], bigint, bigint, bigint, suspended: bigint];

interface Seating extends Readonly<Record<"faults" | "minModels" | "minOperators", number>> {
  readonly members: readonly Seat[];
}

/** A sentence if the members who may sign today, and keep their keys, models and places, are no quorum by themselves. */
export function warnOfLostQuorum([before, , , , suspended]: Configuration, after: Seating): string[] {
  const keyOf = ({ signer, modelHash }: Seat): string => lowerHex(signer) + lowerHex(modelHash);
  const staying = after.members.filter((seat, place) => {
    const former = before.at(place);

    return (
      ((suspended >> BigInt(place)) & 1n) === 0n && former !== undefined && keyOf(former) === keyOf(seat)
    );
  });

  const needed = { members: 2 * after.faults + 1, models: after.minModels, operators: after.minOperators };
  const shortage = describeShortage(staying, needed);
  if (before.length === 0 || shortage === null) return [];

  return [
    `Warning: this change can lose the quorum. The members that stay as they are cannot score by themselves: that takes ${shortage}. ` +
      "Change fewer members at once, or execute it only when all operators have the new deployment.json and the newcomers' nodes run.",
  ];
}
