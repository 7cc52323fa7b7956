import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readOptionalView } from "../../../chain/views.ts";
import { bravo } from "./bravo.ts";
import { compound } from "./compound.ts";
import type { Ask, GovernorKind, Seat } from "./governor.ts";
import { openzeppelin } from "./openzeppelin.ts";
import { earlyVenus, venus } from "./venus.ts";

export const GOVERNORS: readonly GovernorKind[] = [
  // The first row that recognises a governor counts, so a new variant goes on top.
  venus,
  earlyVenus,
  compound,
  openzeppelin,
  bravo,
];

/** For a contract that no row recognises. What it then does not answer counts as unknown. */
export const USUAL_KIND: GovernorKind = openzeppelin;

export const SEATS: readonly Seat[] = GOVERNORS.flatMap(({ seat }) => seat ?? []);

export const askAt =
  (at: PinnedReader): Ask =>
  (view) =>
    readOptionalView(view, at);

/** Null where no row recognises the contract. */
export async function recogniseGovernor(governor: string, ask: Ask): Promise<GovernorKind | null> {
  const fits = await Promise.all(GOVERNORS.map(({ recognise }) => recognise(governor, ask)));

  return GOVERNORS[fits.indexOf(true)] ?? null;
}

export const readKind = async (governor: string, ask: Ask): Promise<GovernorKind> =>
  (await recogniseGovernor(governor, ask)) ?? USUAL_KIND;
