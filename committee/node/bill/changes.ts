// What the steward's changes cost, by protocol.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import type { Market } from "../../chain/roster.ts";
import { readOptionalViews, readViews } from "../../chain/views.ts";
import { stewardAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { PROTOCOLS, findPool } from "../../pool/protocols.ts";

/** Of a lender that writes one word for a change, as the tutorial's does. */
const PLAIN_CHANGE_GAS = 155_000;
/** The calls between two changes, which count rounds and queue loosenings: the rest of `npm run bench -- bill`. */
const BOOKKEEPING_GAS = 285_000;
/** On the scores of 2022-07 to 2024-06, eight drafted bands made 20 to 26 changes a month, and the last two 5 to 9. */
const MONTHLY_CHANGES_PER_BAND = 3;

export interface SteeredMarket {
  readonly bands: number;
  readonly changeGas: number;
}

/** @param name as in the table of protocols; any other counts as a plain lender */
export const findChangeGas = (name: string | undefined): number =>
  Object.entries(PROTOCOLS).find(([key]) => key === name)?.[1].changeGas ?? PLAIN_CHANGE_GAS;

/** It counts on no shared rebuild, because calm scores need not cross their bands in the same round. */
export const estimateMonthlyChanges = (steered: readonly SteeredMarket[]): number =>
  steered.reduce(
    (sum, { bands, changeGas }) => sum + bands * MONTHLY_CHANGES_PER_BAND * (changeGas + BOOKKEEPING_GAS),
    0,
  );

export async function readSteered(
  steward: Hex,
  markets: readonly Pick<Market, "id">[],
  at: PinnedReader,
): Promise<readonly SteeredMarket[]> {
  const { stateOf, policyOf } = stewardAbi.at(steward);
  const states = await readOptionalViews(
    markets.map(({ id }) => stateOf(id)),
    at,
  );
  const enabled = markets.filter((_, index) => states[index]?.enabled);
  const policies = await readViews(
    enabled.map(({ id }) => policyOf(id)),
    at,
  );

  const steered: SteeredMarket[] = [];
  for (const [pool, own] of Map.groupBy(policies, ({ target }) => target)) {
    const changeGas = findChangeGas((await findPool(pool, at))?.protocol);
    steered.push(...own.map(({ bands }) => ({ bands: bands.length, changeGas })));
  }

  return steered;
}
