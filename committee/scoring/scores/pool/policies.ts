import { guardianAbi } from "../../../lib/abi.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { MARKET_KIND } from "../../../chain/roster.ts";
import type { Market } from "../../../chain/roster.ts";
import type { SnapshotTaker } from "../../snapshot.ts";
import { readOptionalView, readOptionalViews } from "../../../chain/views.ts";

/** Where no guardian's policy is known for a market: the score from which the example policies act. */
export const USUAL_ACTS_FROM_BPS = 5_00;

/** By pool market, the lowest score at which the guardian's policy raises a rung. One without such a rung is left out. */
export async function readActsFrom(
  guardian: Hex,
  markets: readonly Pick<Market, "id">[],
  at: PinnedReader,
): Promise<ReadonlyMap<Hex, number>> {
  const views = markets.map(({ id }) => guardianAbi.at(guardian).policyOf(id));

  // A wrong address may burn all gas of a shared request, and that must not stop the scores of other markets.
  const readApart = () => Promise.all(views.map((view) => readOptionalView(view, { ...at })));
  const policies = await readOptionalViews(views, at).catch(readApart);

  return new Map(
    markets.flatMap(({ id }, index) => {
      const levels = (policies[index]?.rungs ?? [])
        .map(({ enter }) => Number(enter))
        .filter((bps) => bps > 0);
      return levels.length === 0 ? [] : [[id, Math.min(...levels)] as const];
    }),
  );
}

/** Adds the guardian's policies to each snapshot. The DAO can change them without a new digest of the oracle. */
export function withPolicies(
  taker: SnapshotTaker,
  markets: readonly Market[],
  guardian: Hex | undefined,
  chain: Pick<PinnedReader, "reader" | "multicall">,
): SnapshotTaker {
  const pools = markets.filter(({ kind }) => kind === MARKET_KIND.Pool);
  if (guardian === undefined || pools.length === 0) return taker;

  return {
    get last() {
      return taker.last;
    },
    async take(block, signal) {
      const [snapshot, actsFromBps] = await Promise.all([
        taker.take(block, signal),
        readActsFrom(guardian, pools, { ...chain, blockHash: block.hash, signal }),
      ]);
      return { ...snapshot, actsFromBps };
    },
  };
}
