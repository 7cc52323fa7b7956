import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { callHooks } from "../../../../committee/jobs/hooks/call-hooks.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { createRandom } from "../../../../scripts/simulation/random.ts";
import { aFullPolicy } from "../../../fixtures/aFullPolicy.ts";
import { aHookCallerOn } from "../../../fixtures/committee/aHookCaller.ts";
import { POOL, aCollateralState, assetAt, deployHooks } from "../../../fixtures/deployHooks.ts";

const HOUR = 3_600;
const START = 2_000_001_600;
const HOURS = 60;
const SEED = 1;
const MARKETS = [0, 1];

interface World {
  readonly connection: NetworkConnection;
  readonly hooks: Awaited<ReturnType<typeof deployHooks>>;
  /** Gives the next block the hour's time: whoever calls, and however often, calls in the same second. */
  readonly stamp: () => Promise<void>;
}

const aWorld = async (): Promise<World & { begin(hour: number): void }> => {
  const connection = await network.create({ override: { allowBlocksWithSameTimestamp: true } });
  const hooks = await deployHooks(connection, MARKETS.length);
  const { adapter, steward, guardian, ids, time } = hooks;
  for (const [index, id] of ids.entries()) {
    await adapter.setState(assetAt(index), aCollateralState({ supplyCap: 1_000n, borrowCap: 500n }));
    await steward.setPolicy(id, aFullPolicy(await adapter.getAddress(), assetAt(index)));
    await guardian.setPolicy(id, await hooks.guardianPolicy(index));
  }
  let now = START;
  return {
    connection,
    hooks,
    stamp: () => time.setNextBlockTimestamp(now),
    begin: (hour) => {
      now = START + hour * HOUR;
    },
  };
};

/** Every call for every market, due or not. */
const callAll = async ({ hooks: { steward, guardian, ids }, stamp }: World): Promise<void> => {
  const calls = [
    () => steward.tighten(ids),
    () => steward.lowerThreshold(ids),
    () => guardian.trigger(ids),
    () => steward.queueLoosening(ids),
    () => steward.executeLoosening(ids),
  ];
  for (const call of calls) {
    await stamp();
    await call();
  }
};

/** What becomes of the markets, hour by hour, and in how many transactions. */
async function live(
  scores: readonly (readonly number[])[],
  prepare: (world: World) => Promise<(round: number) => Promise<void>>,
): Promise<{ readonly hours: readonly string[]; readonly sent: number }> {
  const world = await aWorld();
  const { hooks, connection, stamp } = world;
  const { adapter, pauseAdapter, stranger } = hooks;
  const call = await prepare(world);
  const height = () => connection.ethers.provider.getBlockNumber();
  const hours: string[] = [];
  let sent = 0;
  for (const [hour, values] of scores.entries()) {
    world.begin(hour);
    const [round, observedAt, blockNumber] = [hour + 1, START + hour * HOUR, await height()];
    for (const [market, score] of values.entries()) {
      await stamp();
      // A round without a report leaves the score of the one before.
      if (score >= 0) await hooks.score({ score, round, observedAt, blockNumber }, { market });
    }
    const before = await height();
    await call(round);
    sent += (await height()) - before;
    const states = MARKETS.map(async (index) => {
      const { parameters } = await adapter.collateralState(POOL, assetAt(index));
      return [...parameters, await pauseAdapter.rungOf(stranger, assetAt(index))].join();
    });
    hours.push((await Promise.all(states)).join(" "));
  }
  return { hours, sent };
}

/** Calm, alarm and crisis take turns; a round in ten brings no report. */
const scoresOf = (seed: number): readonly (readonly number[])[] => {
  const random = createRandom(seed);
  const levels = MARKETS.map(() => 1_00);
  return Array.from({ length: HOURS }, () =>
    levels.map((level, market) => {
      if (random.uniform() < 0.12) levels[market] = Math.round(random.between(0, 1) ** 3 * 80_00);
      return random.uniform() < 0.1 ? -1 : level;
    }),
  );
};

describe("Calls that are due, against every call in every round", function () {
  this.timeout(300_000);

  it("come to the same ratios, caps and rungs in fewer transactions", async () => {
    const scores = scoresOf(SEED);
    const all = await live(scores, (world) => Promise.resolve(() => callAll(world)));
    const due = await live(scores, async ({ connection, hooks, stamp }) => {
      const deps = await aHookCallerOn(connection, hooks);
      const marketIds = hooks.ids.map(lowerHex);
      const stamped = {
        ...deps,
        rpc: {
          send: deps.rpc.send.bind(deps.rpc),
          callPending: async (tx: object, signal: AbortSignal) => {
            await stamp();
            return deps.rpc.callPending(tx, signal);
          },
        },
        send: async (...call: Parameters<typeof deps.send>) => {
          await stamp();
          return deps.send(...call);
        },
      };
      return async (round) => {
        await callHooks(marketIds, BigInt(round), stamped);
      };
    });
    expect(due.hours).to.deep.equal(all.hours);
    expect(new Set(all.hours).size, "the markets move").to.be.above(10);
    expect(2 * due.sent).to.be.below(all.sent);
  });
});
