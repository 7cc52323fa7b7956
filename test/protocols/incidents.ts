// Incidents on a guarded pool, before a node that decides on freezes with the code that we ship.
import { ZeroHash, toBeHex } from "ethers";
import { findMarket, isFrozen } from "../../committee/jobs/tripwires/freeze-order.ts";
import { Freezes } from "../../committee/jobs/tripwires/freezes.ts";
import { RULE_NAMES } from "../../committee/jobs/tripwires/rules.ts";
import { pin } from "../../committee/jobs/tripwires/watcher.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { callsFor } from "../../committee/proposing/calls.ts";
import { parseWishes } from "../../committee/proposing/wishes.ts";
import { aStore } from "../committee/jobs/tripwires/aScriptedPool.ts";
import { NEVER, aWatcher } from "../committee/jobs/tripwires/aWatchedPool.ts";
import { addAcceptedGaps } from "../fixtures/acceptedGaps.ts";
import { deployCompoundTimelock } from "../fixtures/adapters/compoundTimelock.ts";
import type { Tamper } from "../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { encodeLines, pinHead, prepareLines, readAlertsLifting } from "./owner.ts";
import type { OwnersCall } from "./owner.ts";
import { toUnits } from "./row.ts";
import type { GuardedPool } from "./suite.ts";

const DELAY_SECONDS = 3_600;

export type Execute = () => Promise<unknown>;

export type TimelockKind = "OpenZeppelin" | "Compound";

async function deployOpenZeppelinTimelock({ ethers }: GuardedPool["connection"]) {
  const admin = await ethers.provider.getSigner();
  const timelock = await ethers.deployContract("TimelockController", [
    DELAY_SECONDS,
    [admin],
    [admin],
    admin,
  ]);

  async function queue(calls: readonly OwnersCall[]): Promise<Execute> {
    const salt = toBeHex(await ethers.provider.getBlockNumber(), 32);
    const batch = [
      calls.map(({ to }) => to),
      calls.map(() => 0),
      calls.map(({ data }) => data),
      ZeroHash,
      salt,
    ] as const;
    await timelock.scheduleBatch(...batch, DELAY_SECONDS);

    return () => timelock.executeBatch(...batch);
  }

  return { address: await timelock.getAddress(), queue };
}

/** Gives the pool to a timelock, unless it has its own. Resolves with what queues the lifting of a collateral's freeze. */
export async function addTimelock(
  guarded: GuardedPool,
  kind: TimelockKind,
): Promise<(place: number) => Promise<Execute>> {
  const { connection, pool } = guarded;
  if (pool.handOver === null)
    return async (place) => prepareLines(guarded, place, await readAlertsLifting(guarded, place));

  const timelock = await (kind === "Compound" ? deployCompoundTimelock : deployOpenZeppelinTimelock)(
    connection,
  );
  await pool.handOver(timelock.address);

  return async (place) => {
    const execute = await timelock.queue(
      await encodeLines(guarded, place, await readAlertsLifting(guarded, place)),
    );

    return async () => {
      await connection.networkHelpers.time.increase(DELAY_SECONDS + 60);
      await execute();
    };
  };
}

/** The guardian's DAO makes the call that `propose` writes for a market price of so many per cent of the pool's. */
export async function acceptGap(guarded: GuardedPool, place: number, percent: number): Promise<void> {
  const { connection, pool, guardian, markets } = guarded;
  await addAcceptedGaps(connection);
  await connection.networkHelpers.mine();

  const line = `accept ${markets[place]!.subject}'s market price at ${percent} % of the pool's`;
  const { gaps } = parseWishes(line, () => "The line", "The text");
  const { actions } = await callsFor([], lowerHex(pool.address), undefined, await pinHead(guarded), {
    gaps,
    guardian: lowerHex(await guardian.getAddress()),
    now: BigInt(await connection.networkHelpers.time.latest()),
  });

  const dao = await connection.ethers.provider.getSigner();
  for (const { target, calldata } of actions) await dao.sendTransaction({ to: target, data: calldata });
}

/** A node with a reference feed for each collateral. A quorum signs whatever it would sign. */
export async function startNode(guarded: GuardedPool, tamper: Tamper = () => undefined) {
  const { connection, pool, markets, multicall } = guarded;
  const { ethers, networkHelpers } = connection;
  const guardian = lowerHex(await guarded.guardian.getAddress());
  const oracle = lowerHex(await guarded.oracle.getAddress());
  const contracts = {
    chainId: 31_337,
    guardian,
    oracle,
    committee: lowerHex(await guarded.committee.getAddress()),
    multicall,
  };

  /** Each market price as a share of the pool's, which stays. */
  const shares = [1, 1];
  const deployFeed = async () =>
    ethers.deployContract("ReplayFeed", ["USD", 8, await ethers.provider.getSigner()]);
  const feeds = [await deployFeed(), await deployFeed()];
  const assets = Object.fromEntries(
    markets.map(({ subject }, place) => [subject, { feeds: [feeds[place]!.target] }]),
  );

  async function publish(): Promise<void> {
    const now = await networkHelpers.time.latest();
    for (const [place, feed] of feeds.entries())
      await feed.push([toUnits(shares[place]! * pool.collaterals[place]!.usd, 8)], [now]);
  }

  const store = aStore();
  async function start() {
    await publish();
    const watching = await aWatcher(
      { connection, pool: pool.address, multicall, tamper },
      { tripwires: { assets, rules: Object.fromEntries(RULE_NAMES.map((rule) => [rule, "act"])) } },
    );

    return { ...watching, freezes: new Freezes(oracle, watching.deps.rpc, store) };
  }

  let node = await start();

  /** The collaterals that it wanted frozen at its last look, and for which the budget had no order. */
  const refused = new Set<number>();

  async function look(seconds: number): Promise<void> {
    const { watcher, freezes, deps, trips } = node;
    await networkHelpers.time.increase(seconds);
    await publish();
    await trips();

    const head = await deps.rpc.head(NEVER);

    // As in a node, a refused search stops no look.
    await freezes.findOrdered(watcher, guardian, markets, head, pin(head, deps)).catch(() => undefined);
    await freezes.follow(watcher, guardian, head, pin(head, deps));
    const grounds = [
      ...freezes.listUndone(watcher, head),
      ...watcher.findings().filter((one) => freezes.answerTo(one) === null),
    ];

    refused.clear();
    for (const [place, { id, subject }] of markets.entries()) {
      const ground = grounds.find(({ asset }) => asset === subject);
      if (ground === undefined) continue;

      const view = await findMarket(
        [id],
        { ...deps, contracts },
        freezes.isRestoring(watcher, subject, head),
      );
      if (typeof view === "string") {
        refused.add(place);
        continue;
      }

      if (!isFrozen(view)) await guarded.order(RUNG.freeze, place);
      freezes.begin(ground, { marketId: id, block: await deps.rpc.head(NEVER) });
    }
  }

  /** Two looks, which is what a rule needs. */
  async function react(): Promise<void> {
    await look(12);
    await look(12);
  }

  return {
    refused,
    look,
    react,
    /** Lets the market's price move, and stand for long enough that a closed gap is over. */
    async setMarket(place: number, share: number): Promise<void> {
      shares[place] = share;
      await react();
      await look(700);
    },
    async restart(): Promise<void> {
      node = await start();
    },
  };
}
