// How the DAO accepts a trip on the chain, so that nodes do not freeze again after its lifting. An acceptance covers what the
// voters saw: nothing that is clearly worse, and no later incident.
import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readOptionalView } from "../../../chain/views.ts";
import { acceptedGapsAbi } from "../../../lib/abi.ts";
import { ACCEPTED_GAPS } from "../../../lib/accepted-gaps.ts";
import { decodeExcess, encodeExcess, NO_EXCESS, toTripKey } from "../../../lib/accepted-trips.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { OwnTrip } from "./evidence.ts";
import { addTolerance, excessOf, termsOf } from "./rule.ts";

type Trip = Pick<OwnTrip, "own" | "reading" | "asset">;

/** All that decides whether an acceptance covers a trip. */
export type JudgedTrip = Trip & Pick<OwnTrip, "calmAt">;

/** A value beyond a limit is accepted for so long at most: enough for a vote, and to state a new limit. */
const LIMIT_SECONDS = 30 * 86_400;

const isOfOneValue = ({ event, changesFrom }: Trip["own"]): boolean =>
  event === undefined && changesFrom !== undefined;

/** A changed value is part of the key, so that the next change is not accepted. */
const keyOf = ({ own, reading }: Trip): Hex =>
  toTripKey(JSON.stringify([termsOf(own), isOfOneValue(own) && reading.value]));

export function describeOwnAcceptance(trip: Trip, guardian: Hex): string {
  const { own, reading, asset } = trip;
  const excess = excessOf(own, reading.value);
  const figures = excess === null ? NO_EXCESS : encodeExcess(addTolerance(excess));

  return `acceptGap(${guardian}, ${keyOf(trip)}, ${asset}, ${figures.join(", ")}, ${reading.at}) on ${ACCEPTED_GAPS}`;
}

/** False on a chain without AcceptedGaps. */
export async function isAccepted(trip: JudgedTrip, guardian: Hex, at: PinnedReader): Promise<boolean> {
  const { own, reading, asset, calmAt } = trip;
  const gap = await readOptionalView(
    acceptedGapsAbi.at(ACCEPTED_GAPS).gapOf(guardian, keyOf(trip), asset),
    at,
  );
  if (gap === null || gap[2] === 0n) return false;

  const seenAt = Number(gap[2]);
  if (own.event !== undefined) return reading.at <= seenAt;
  if (calmAt > seenAt) return false;

  const excess = excessOf(own, reading.value);
  if (excess === null) return true;

  return excess <= (decodeExcess([gap[0], gap[1]]) ?? 0n) && reading.at <= seenAt + LIMIT_SECONDS;
}
