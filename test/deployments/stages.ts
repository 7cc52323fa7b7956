// Lets the tests of one `describe` share what takes seconds to deploy, and still begin each from the same state.
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { VENUS_NETWORK } from "../fixtures/adapters/deployVenus.ts";
import type { Place } from "./place.ts";

type Opened = Pick<Place, "save"> & { readonly close: () => Promise<void> };

/** Brings a place that was just opened to where some tests begin. What it resolves with is added to the place. */
type Stage<Given, Added> = (place: Given) => Promise<Added>;

const asOpened: unknown = () => Promise.resolve({});

/**
 * Only the newest stage is kept, so the tests of one stage should follow each other.
 *
 * @example
 * const load = usePlace(anAavePool);
 * it("is live", async () => (await load(goLive)).expectLive());
 */
export function usePlace<Given extends Opened>(open: (connection: NetworkConnection) => Promise<Given>) {
  let place: Given;
  let restoreOpened: () => Promise<void>;
  let newest:
    { readonly stage: unknown; readonly added: object; readonly restore: () => Promise<void> } | undefined;

  before(async () => {
    place = await open(await network.create(VENUS_NETWORK));
    restoreOpened = await place.save();
  });

  after(() => place.close());

  return async <Added extends object = object>(
    stage = asOpened as Stage<Given, Added>,
  ): Promise<Given & Added> => {
    if (newest?.stage === stage) await newest.restore();
    else {
      newest = undefined;
      await restoreOpened();
      newest = { stage, added: await stage(place), restore: await place.save() };
    }

    return { ...place, ...(newest.added as Added) };
  };
}

/** For tests that begin where a first deployment has ended. */
export async function goLive(place: Pick<Place, "deployUnchecked">): Promise<object> {
  await place.deployUnchecked();

  return {};
}
