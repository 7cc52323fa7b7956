// The real nodes of a replay, and the waits that give them the time between two blocks.
import { globSync, rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { evidenceIn, reasonIn } from "../../../committee/jobs/tripwires/evidence.ts";
import { RULE_NAMES } from "../../../committee/jobs/tripwires/rules.ts";
import type { TripwiresState } from "../../../committee/jobs/tripwires/types.ts";
import { BLOCK_S } from "../../../scripts/demo/incident/result.ts";
import { TIMING } from "../../../scripts/fork/nodes.ts";
import { SHARING_CORES } from "../../../scripts/local-chain/committee.ts";
import { PLAIN_KEYS, startTogether } from "../../../scripts/local-chain/members.ts";
import type { Member } from "../../../scripts/local-chain/members.ts";
import { HOST } from "../../../scripts/local-chain/ports.ts";
import type { IPriceHolds } from "../../../types/ethers-contracts/index.ts";
import type { Installed, NodeFile } from "./install.ts";
import type { World } from "./world.ts";

const POLL_MS = 20;
const STUCK_MS = 180_000;
const HOLD_MS = 3_000;
const RENEWAL_S = 900;

export type Committee = Awaited<ReturnType<typeof startCommittee>>;

/** Release 0.9.0 drafted no caps, and let every rule only alert on a public chain. */
export const toEarlierDefaults = (config: NodeFile): NodeFile => ({
  ...config,
  hooks: { ...config.hooks, caps: undefined },
  tripwires: { rules: Object.fromEntries(RULE_NAMES.map((rule) => [rule, "alert"])) },
});

/** Only the keys' files, the status port and the waits for a busy machine differ from the given node.json. */
export async function startCommittee({ connection }: World, { members, configs }: Installed) {
  const describe = ({ index, name, httpPort }: Member): object => ({
    ...configs[index],
    name,
    keys: PLAIN_KEYS,
    timing: TIMING,
    http: { listen: `${HOST}:${httpPort}` },
  });
  const guardian = await connection.ethers.getContractAt("PauseGuardian", configs[0]?.chain.guardian ?? "");
  const nodes = startTogether(members, describe, SHARING_CORES);

  /** Resolves with whether it came about in time. */
  async function waitAtMost(ms: number, isDone: () => boolean | Promise<boolean>): Promise<boolean> {
    const end = performance.now() + ms;

    while (!(await isDone())) {
      if (nodes[0]?.isAlive() === false) throw new Error(`The nodes have ended: ${nodes[0].lastWords()}`);
      if (performance.now() > end) return false;
      await delay(POLL_MS);
    }
    return true;
  }

  async function waitFor(work: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    if (!(await waitAtMost(STUCK_MS, isDone))) throw new Error(`The nodes have not finished ${work}.`);
  }

  const readTripwires = async ({ httpPort }: Member): Promise<TripwiresState> =>
    ((await (await fetch(`http://${HOST}:${httpPort}/status`)).json()) as { tripwires: TripwiresState })
      .tripwires;

  const hasSent = async (): Promise<boolean> => {
    const counts = (tag: string) =>
      members.map(({ gasPayer }) => connection.ethers.provider.getTransactionCount(gasPayer, tag));

    return String(await Promise.all(counts("pending"))) !== String(await Promise.all(counts("latest")));
  };

  const hasFinished = (round: number): boolean =>
    nodes.some((node) => Number(node.saidLast("hooks.finished")?.round) >= round);

  await waitFor("their start", () => nodes.every((node) => node.saidLast("tripwire.ready") !== undefined));

  return {
    /** Waits until the nodes have sent something for the round, or called its hooks. Resolves with whether they have done all. */
    async awaitRound(round: number): Promise<boolean> {
      await waitFor("a round", async () => hasFinished(round) || (await hasSent()));

      return hasFinished(round);
    },

    /** Waits until all have looked at the newest block, and gives an order the time of a block. Resolves with whether one is due. */
    async awaitLook(): Promise<boolean> {
      const block = await connection.ethers.provider.getBlockNumber();
      let states: TripwiresState[] = [];
      await waitFor("their look at a block", async () => {
        states = await Promise.all(members.map(readTripwires));
        return states.every((state) => (state.block ?? 0) >= block);
      });

      const alerts = states.flatMap((state) => state.alerts);
      const isOrdering = alerts.some(
        ({ mode, isActive, isFrozen }) => mode === "act" && isActive && !isFrozen,
      );
      if (isOrdering) await waitAtMost(BLOCK_S * 1_000, hasSent);

      return isOrdering;
    },

    /** The rule that an order in the newest block names; undefined without such an order. */
    async findOrder(): Promise<string | undefined> {
      const [event] = await guardian.queryFilter(
        guardian.filters.EmergencyRaised(),
        await connection.ethers.provider.getBlockNumber(),
      );

      return event && evidenceIn(reasonIn((await event.getTransaction()).data))?.tripwire;
    },

    /** Gives an order to hold the time of a block, where one is due. Resolves with whether a hold is in force or on its way. */
    async awaitHold(holds: IPriceHolds): Promise<boolean> {
      const now = await connection.networkHelpers.time.latest();
      const ends = await Promise.all(
        (await holds.heldMarkets()).map(async (id) => Number((await holds.holdOf(id)).until)),
      );
      if (ends.length > 0 && ends.every((end) => end > now + RENEWAL_S)) return true;

      return (await waitAtMost(HOLD_MS, hasSent)) || ends.length > 0;
    },

    /** The next start begins with empty stores. */
    async stop(): Promise<void> {
      await nodes[0]?.stop();
      for (const file of globSync("node-*/*.sqlite*")) rmSync(file);
    },
  };
}
