// How the DAO accepts a trip on the chain, so that nodes do not freeze again after its lifting. AcceptedGaps keeps that in the
// place of a pool's gap, under a key that stands for the rule.
import { dataSlice, id } from "ethers";
import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readOptionalView } from "../../../chain/views.ts";
import { acceptedGapsAbi } from "../../../lib/abi.ts";
import { ACCEPTED_GAPS } from "../../../lib/accepted-gaps.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { OwnTrip } from "./evidence.ts";
import { termsOf } from "./rule.ts";

type Trip = Pick<OwnTrip, "own" | "reading" | "asset">;

/** A value beyond a limit keeps moving, so it is accepted for a time: long enough for a vote, and to state a new limit. */
const LIMIT_SECONDS = 30 * 86_400;

const isOfOneValue = ({ event, changesFrom }: Trip["own"]): boolean =>
  event === undefined && changesFrom !== undefined;

/** A changed value is part of the key, so that the next change is not accepted. */
const keyOf = ({ own, reading }: Trip): Hex =>
  dataSlice(id(JSON.stringify([termsOf(own), isOfOneValue(own) && reading.value])), 12) as Hex;

export const describeOwnAcceptance = (trip: Trip, guardian: Hex): string =>
  `acceptGap(${guardian}, ${keyOf(trip)}, ${trip.asset}, 10000, 10000, ${trip.reading.at}) on ${ACCEPTED_GAPS}`;

/** False on a chain without AcceptedGaps. */
export async function isAccepted(trip: Trip, guardian: Hex, at: PinnedReader): Promise<boolean> {
  const { own, reading, asset } = trip;
  const gap = await readOptionalView(
    acceptedGapsAbi.at(ACCEPTED_GAPS).gapOf(guardian, keyOf(trip), asset),
    at,
  );
  const seenAt = Number(gap?.[2] ?? 0n);
  if (seenAt === 0) return false;

  return isOfOneValue(own) || reading.at <= seenAt + (own.event === undefined ? LIMIT_SECONDS : 0);
}
