// Plays one incident four times on the same chain, and prints its losses as JSON: `node replay.ts FILE EMPTY_FOLDER`.
import { MARKET_KIND } from "../../../committee/chain/roster.ts";
import { readLossFile } from "../../../scripts/demo/incident/loss-file.ts";
import type { LossFile } from "../../../scripts/demo/incident/loss-file.ts";
import { findMoment } from "../../../scripts/demo/incident/paths.ts";
import { BLOCK_S } from "../../../scripts/demo/incident/result.ts";
import { addressOf, callOf } from "../../../scripts/planning/plan.ts";
import type { Call } from "../../../scripts/planning/plan.ts";
import { assetMarketId } from "../../../scripts/planning/markets.ts";
import { applyFeeCap } from "../../../scripts/local-chain/gas.ts";
import { serveRpc, sharingAnswers } from "../../../scripts/local-chain/rpc.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import { startCommittee, toEarlierDefaults } from "./committee.ts";
import type { Committee } from "./committee.ts";
import { openIncident } from "./incident.ts";
import type { Incident } from "./incident.ts";
import { install } from "./install.ts";
import type { Installed } from "./install.ts";

/** What was lost, in USD. */
export interface Replayed {
  readonly unprotectedUsd: number;
  readonly earlierUsd: number;
  /** With the new defaults, had no node acted after the first sign. */
  readonly withoutNodesUsd: number;
  readonly nowUsd: number;
  readonly freeze: { readonly rule: string; readonly second: number } | null;
}

/** A DEX pool's depth must have stood for hours. */
const CALM_HOURS = 6;
/** The first sign comes so long after a round has begun, which leaves the steward as late as it can be. */
const START_S = 300;
/** After each change every block is played for so long. Later blocks are left out, which only delays the nodes. */
const NEAR_CHANGE_S = 4 * BLOCK_S;
const EARLY = { untilS: 1_800, stepS: 60 };
const LATE_STEP_S = 300;
/** Interest alone makes two replays of the same loss differ. */
const NEARLY = 0.999;

const listChanges = ({ paths }: LossFile): number[] => [
  0,
  ...[...(paths.poolUsd ?? []), ...(paths.supply ?? [])].map(([second]) => second),
];

function findNextSecond(loss: LossFile, second: number, end: number): number {
  const changes = listChanges(loss);
  if (changes.some((at) => at <= second && second < at + NEAR_CHANGE_S)) return second + BLOCK_S;

  const stepped = second + (second < EARLY.untilS ? EARLY.stepS : LATE_STEP_S);
  return Math.min(stepped, ...[...changes, end - BLOCK_S].filter((at) => at > second));
}

async function passCalmBlock({ world, loss }: Incident, time: number): Promise<void> {
  const { priceUsd } = loss.asset;

  await world.mine(time, world.showPrices({ poolUsd: priceUsd, marketUsd: priceUsd }, time));
}

const findNextHour = async ({ world }: Incident): Promise<number> =>
  HOUR_S * Math.ceil(((await world.connection.networkHelpers.time.latest()) + 1) / HOUR_S);

interface Play {
  /** Of the first sign, in unix seconds. */
  readonly start: number;
  /** What the taker calls before its moves. */
  readonly refill?: readonly Call[];
  readonly committee?: Committee;
  /** The nodes go on after the freeze for as long as they hold. The taker ends a hold that has expired. */
  readonly holds?: Installed["holds"];
  /** The replay ends once nearly so much is lost. */
  readonly mostUsd?: number;
}

/** Gives the nodes their time after a block. Resolves with whether they need the very next one. */
async function serveNodes(committee: Committee, time: number, timeBefore: number): Promise<boolean> {
  const round = Math.floor(time / HOUR_S);
  const isOrdering = await committee.awaitLook();

  // A round begins once its first block is confirmed.
  return isOrdering || round > Math.floor(timeBefore / HOUR_S) || !(await committee.awaitRound(round));
}

/** When people stepped in, or an hour after the last change. Without refills, nothing more can be had after that change. */
function findEnd(loss: LossFile, hasRefills: boolean): number {
  const last = Math.max(...listChanges(loss));
  const end = loss.pausedAt ?? last + HOUR_S;

  return hasRefills ? end : Math.min(end, last + NEAR_CHANGE_S);
}

async function play(incident: Incident, { start, refill = [], committee, holds, mostUsd = Infinity }: Play) {
  const { loss, world } = incident;
  const end = findEnd(loss, refill.length > 0);
  let freeze: Replayed["freeze"] = null;
  let isServed = committee !== undefined;
  let lostUsd = 0;

  for (let second = 0, before = -1; second < end && lostUsd < NEARLY * mostUsd;) {
    const time = start + second;
    const prices = world.showPrices(
      findMoment(loss.asset, loss.paths, second),
      time,
      loss.priceFault === "stuck",
    );
    const moves = incident.listMoves(freeze !== null);
    const ending = holds ? [callOf(holds, "endHolds", [])] : [];
    await world.mine(time, [
      ...prices,
      ...incident.listMints(second, before),
      ...refill,
      ...ending,
      ...moves,
    ]);

    const rule: string | undefined = freeze === null ? await committee?.findOrder() : undefined;
    if (rule !== undefined) freeze = { rule, second };

    const isBusy: boolean =
      isServed && committee !== undefined && (await serveNodes(committee, time, start + before));
    if (isServed && freeze !== null && !(holds && (await committee?.awaitHold(holds)))) {
      isServed = false;
      await committee?.stop();
    }

    const next = isBusy ? second + BLOCK_S : findNextSecond(loss, second, end);
    if (freeze !== null || next >= end) await world.mine(time, [await incident.withdrawSpare()]);

    lostUsd = Math.max(lostUsd, await incident.readLossUsd());
    before = second;
    second = next;
  }

  return { lostUsd: Math.round(lostUsd), freeze };
}

/** Starts the nodes, and lets them report one round. Stops them after the action, which is given the time of the first sign. */
async function withNodes<Result>(
  incident: Incident,
  installed: Installed,
  action: (committee: Committee, start: number) => Promise<Result>,
): Promise<Result> {
  const hour = await findNextHour(incident);
  await passCalmBlock(incident, hour);
  await passCalmBlock(incident, hour + BLOCK_S);
  const committee = await startCommittee(incident.world, installed);

  try {
    for (let time = hour + 2 * BLOCK_S; !(await committee.awaitRound(hour / HOUR_S)); time += BLOCK_S)
      await passCalmBlock(incident, time);

    for (const blocks of [2, 1]) {
      await passCalmBlock(incident, hour + START_S - blocks * BLOCK_S);
      await committee.awaitLook();
    }
    return await action(committee, hour + START_S);
  } finally {
    await committee.stop();
  }
}

/** Anybody may update trailing caps, so the taker gets each refill as it comes. */
async function listRefills({ world, lender }: Incident, { configs }: Installed): Promise<Call[]> {
  const { ethers } = world.connection;
  const address = configs[0]?.hooks.caps;
  if (address === undefined) return [];

  const { chainId } = await ethers.provider.getNetwork();
  const ids = [world.played, ...world.majors].map(({ token }) =>
    assetMarketId(chainId, MARKET_KIND.Collateral, lender.address, addressOf(token)),
  );
  return [callOf(await ethers.getContractAt("TrailingCaps", address), "update", [ids])];
}

async function replay(loss: LossFile, folder: string): Promise<Replayed> {
  const incident = await openIncident(loss);
  process.chdir(folder);
  const { provider, networkHelpers } = incident.world.connection;
  const setAutomine = (isOn: boolean) => provider.request({ method: "evm_setAutomine", params: [isOn] });
  const shared = sharingAnswers(provider);
  const server = await serveRpc(applyFeeCap(shared), 0);

  await setAutomine(false);
  for (let hour = 0; hour < CALM_HOURS; hour++) await passCalmBlock(incident, await findNextHour(incident));

  const bare = await networkHelpers.takeSnapshot();
  const unprotected = await play(incident, { start: await findNextHour(incident) });
  const mostUsd = unprotected.lostUsd;
  await bare.restore();

  await setAutomine(true);
  const installed = await install(incident, server.port);
  const deployed = await networkHelpers.takeSnapshot();
  await setAutomine(false);

  const ofEarlier = { ...installed, configs: installed.configs.map(toEarlierDefaults) };
  const earlier = await withNodes(incident, ofEarlier, (committee, start) =>
    play(incident, { start, committee, mostUsd }),
  );
  await deployed.restore();
  shared.forget();

  const refill = await listRefills(incident, installed);
  const { now, calm, start } = await withNodes(incident, installed, async (committee, start) => ({
    start,
    calm: await networkHelpers.takeSnapshot(),
    now: await play(incident, { start, refill, committee, holds: installed.holds, mostUsd }),
  }));
  await calm.restore();
  const withoutNodes = await play(incident, { start, refill, mostUsd });

  return {
    unprotectedUsd: mostUsd,
    earlierUsd: earlier.lostUsd,
    withoutNodesUsd: withoutNodes.lostUsd,
    nowUsd: now.lostUsd,
    freeze: now.freeze,
  };
}

const [file = "", folder = ""] = process.argv.slice(2);
process.stdout.write(`${JSON.stringify(await replay(readLossFile(file), folder))}\n`);
process.exit();
