// Moves the fork's time, and waits until the nodes have done what each round asks of them.
import type { PageState } from "../../committee/page/types.ts";
import { HOUR_S } from "../market-data/hours.ts";
import { BLOCK_S } from "./chain.ts";
import type { HourlyChange } from "./market.ts";
import { startCommittee } from "./nodes.ts";
import type { System } from "./system.ts";

export type Clock = Awaited<ReturnType<typeof startNodes>>;

/** Starts the nodes in a new round, since they cannot read one that began before the deployment. Resolves once that is over. */
export async function startNodes(system: System) {
  const { fork, market, deployment, dao } = system;
  const marketRound = deployment?.input.parameters.oracle.roundLength;
  const stepS = Math.min(HOUR_S, marketRound ?? HOUR_S, dao?.roundLength ?? HOUR_S);

  /** A round begins with its first block, so that block must be new. */
  const findStep = async (step: number, least = 0): Promise<number> =>
    step * Math.ceil(Math.max((await fork.now()) + 2, least) / step);

  await market.passTo(await findStep(HOUR_S));
  const committee = await startCommittee(fork, system.committee);

  async function awaitRound(): Promise<void> {
    const time = market.pricedAt;

    if (marketRound !== undefined) {
      await committee.awaitHooks(Math.floor(time / marketRound));
      await committee.awaitEvent("keeping.finished", Math.floor(time / marketRound));
    }

    if (dao !== null) await committee.awaitEvent("proposals.finished", Math.floor(time / dao.roundLength));
  }

  async function passTo(time: number, change?: HourlyChange): Promise<void> {
    await market.passTo(time, change);
    await awaitRound();
  }

  await awaitRound().catch(async (error: unknown) => {
    await committee.stop("node");
    throw error;
  });

  return {
    committee,

    /** The proposals as the first node shows them. */
    readVotes: async (): Promise<PageState["votes"]> =>
      ((await (await fetch(`${committee.pageUrl}/api/state`)).json()) as PageState).votes,

    /** To the next full hour, which is calm unless `change` says otherwise. */
    async passHour(change?: HourlyChange): Promise<void> {
      const end = await findStep(HOUR_S);
      const step = marketRound ?? HOUR_S;

      // A policy counts rounds in a row, so none is skipped.
      for (let time = await findStep(step); time < end; time = await findStep(step)) await passTo(time);
      await passTo(end, change);
    },

    /** To the second half of the round, in which the nodes record history and rate forecasts, unless that is in a later hour. */
    async keepLedger(): Promise<void> {
      if (marketRound === undefined) return;

      const round = Math.floor(market.pricedAt / marketRound);
      const half = Math.ceil((round + 0.5) * marketRound);
      if (half >= market.pricedAt + HOUR_S) return;

      await market.passTo(Math.max(half, (await fork.now()) + 1));
      await committee.awaitLedger(round);
    },

    /** To the first round from this time on, in unix seconds. */
    skipTo: async (time = 0): Promise<void> => passTo(await findStep(stepS, time)),

    /**
     * To the first round from this point of the governor's clock on.
     * @param act Runs at that point, before the nodes see it.
     */
    async reach(timepoint: bigint, act?: () => Promise<void>): Promise<void> {
      const time = await fork.holdHead(async () => {
        const reachedAt = (await dao?.approach(timepoint)) ?? 0;
        if (act === undefined) return reachedAt;

        // The nodes score on a round's first block, so they must see no block before the next round has begun.
        await fork.mineAt(Math.max(reachedAt, (await fork.now()) + 1));
        await act();
        await market.passTo(await findStep(stepS));
        return null;
      });

      await (time === null ? awaitRound() : passTo(await findStep(stepS, time)));
    },

    /** Mines the next block, and resolves with its number. Each feed has a new round in it, since some prices expire within a minute. */
    async mine(): Promise<number> {
      await market.passTo((await fork.now()) + BLOCK_S);

      return Number(await fork.request("eth_blockNumber"));
    },
  };
}
