// Makes one feed of the pool wrong at a time, lets the tripwires react, and then borrows against the overpriced asset.
import { listed } from "../../report/words.ts";
import { say } from "../../command-line/terminal.ts";
import { printable } from "../../../committee/lib/words.ts";
import type { Clock } from "../../fork/clock.ts";
import { awaitFreeze } from "../../fork/freeze.ts";
import type { Reaction } from "../../fork/freeze.ts";
import type { Asset } from "../../fork/links.ts";
import type { System } from "../../fork/system.ts";
import { readPrices } from "../../fork/pool-prices.ts";
import { openHolder } from "../tester.ts";
import { MissedPrice, isolate, requireIntendedPrices, withNodes, withdrawIdle } from "../stage.ts";

export interface Fault {
  readonly name: string;
  /** What the asset is really worth afterwards, as a multiple of its price before. */
  readonly worth: number;
  /** What the feed reports, in the same unit. */
  readonly reported: number;
  readonly words: string;
  /** Whether a rule can notice it without a reference price. */
  readonly isSeenAlone: boolean;
}

export interface Trial {
  readonly symbol: string;
  readonly isBlind: boolean;
  /** The pool's price as a multiple of the market's; null if the pool gives none. */
  readonly overpricing: number | null;
  /** After the wrong price; null if no freeze came. */
  readonly blocks: number | null;
  /** A node's words where a rule tripped and no freeze came; otherwise null. */
  readonly refusal: string | null;
  /** What the tester's collateral is really worth: 0 if it is no collateral, and null if that is unknown. */
  readonly collateralUsd: number | null;
  readonly borrowableUsd: number | null;
  /** Whether nodes restored the freeze after somebody had reopened borrowing; null where assets share no switch. */
  readonly isRestored: boolean | null;
  /** What the freeze of a vault has left to borrow, in words. */
  readonly exposure: string | null;
}

const readPoolPrices = async ({ fork, pool }: System): Promise<ReadonlyMap<string, number>> =>
  pool === null ? new Map() : readPrices(pool, (await fork.reader.pin()).at);

/**
 * @param assets They share a feed, so they go wrong together.
 * @param clock Null where no rule can notice the fault, so that no node needs to run.
 */
async function tryFault(
  system: System,
  assets: readonly Asset[],
  seen: ReadonlySet<string>,
  fault: Fault,
  clock: Clock | null,
): Promise<readonly Trial[]> {
  const { fork, market } = system;
  const holders: Awaited<ReturnType<typeof openHolder>>[] = [];
  await fork.holdHead(async () => {
    for (const asset of assets) holders.push(await openHolder(system, asset));
  });

  const awaitBlocks = async (some: readonly Asset[]): Promise<Reaction> =>
    clock === null ? { frozen: new Map(), tripped: new Map() } : awaitFreeze(system, clock, some);

  await requireIntendedPrices(system, assets);
  const before = await readPoolPrices(system);
  for (const asset of assets) market.setWrong(asset, fault.reported);
  market.move(assets, fault.worth);
  if (clock === null) await market.passTo((await fork.now()) + 1);
  const { frozen, tripped } = await awaitBlocks(assets);
  const after = await readPoolPrices(system);

  // A node that has not yet seen the freeze would simply send its first order again.
  for (let look = 0; look < 2; look++) await clock?.committee.awaitLooks(await clock.mine());

  const { deployment } = system;
  if (deployment !== null)
    for (const { token } of frozen.keys()) await withdrawIdle(system, deployment, token);

  const isUndone = frozen.size > 0 && (await holders[0]?.tester?.reopenSharedBorrowing()) === true;
  const restored = isUndone ? await awaitBlocks([...frozen.keys()]) : null;

  const trials = await Promise.all(
    holders.map(async ({ asset, tester, pledgedUsd }) => ({
      symbol: asset.symbol,
      isBlind: !seen.has(asset.token),
      overpricing: (after.get(asset.token) ?? NaN) / (before.get(asset.token) ?? NaN) / fault.worth || null,
      blocks: frozen.get(asset) ?? null,
      refusal: frozen.has(asset) ? null : (tripped.get(asset) ?? null),
      collateralUsd: pledgedUsd && pledgedUsd * fault.worth,
      borrowableUsd: pledgedUsd && ((await tester?.findBorrowable()) ?? null),
      isRestored: frozen.has(asset) ? (restored?.frozen.has(asset) ?? null) : null,
      exposure: frozen.has(asset) ? ((await tester?.describeExposure(asset.token)) ?? null) : null,
    })),
  );

  // A pool has refused a wrong price only if it takes the right one.
  for (const asset of assets) market.setWrong(asset, null);
  await market.passTo((await fork.now()) + 1);
  await requireIntendedPrices(system, assets);

  return trials;
}

/** The nodes' own word on which assets no rule can judge. */
const findSeen = (system: System, name: string): Promise<ReadonlySet<string>> =>
  isolate(system, () =>
    withNodes(system, name, async (clock) => {
      const { assets } = await clock.committee.awaitLooks(await clock.mine());
      return new Set(assets.flatMap(({ asset, isBlind }) => (isBlind ? [] : asset)));
    }),
  );

/** `missed` says for which feeds the pool did not take the intended price. Those have no trial. */
export async function tryEachFeed(
  system: System,
  assets: readonly Asset[],
  fault: Fault,
): Promise<{ readonly trials: readonly Trial[]; readonly missed: readonly string[] }> {
  const seen = await findSeen(system, fault.name);
  const trials: Trial[] = [];
  const missed = new Set<string>();

  for (const [feed, linked] of Map.groupBy(assets, ({ lever }) => lever?.address ?? "")) {
    say(printable(`Making the feed of ${listed(linked.map(({ symbol }) => symbol))} wrong.`));

    const needsNodes = fault.isSeenAlone || linked.some((asset) => system.market.hasSecondPrice(asset));
    const run = (clock: Clock | null): Promise<readonly Trial[]> =>
      tryFault(system, linked, seen, fault, clock);

    try {
      trials.push(
        ...(await isolate(system, () =>
          needsNodes ? withNodes(system, `${fault.name}-${feed}`, run) : run(null),
        )),
      );
    } catch (error) {
      if (!(error instanceof MissedPrice)) throw error;
      missed.add(error.message);
    }
  }

  return { trials, missed: [...missed] };
}
