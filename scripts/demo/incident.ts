import { setTimeout as delay } from "node:timers/promises";
import { RUNGS } from "../../committee/consensus/orders/order.ts";
import { evidenceIn, reasonIn } from "../../committee/jobs/tripwires/evidence.ts";
import { listTripwires } from "../../committee/jobs/tripwires/modes.ts";
import type { Breakwater } from "../deploy/breakwater.ts";
import { addressOf, callOf } from "../planning/plan.ts";
import type { Call } from "../planning/plan.ts";
import { HOUR_S } from "../market-data/hours.ts";
import { pricesAt } from "../simulation/price-path.ts";
import { reconstruct } from "../simulation/reconstruct.ts";
import { loadScenario } from "../simulation/scenario.ts";
import { BLOCK_S, firstSignOf } from "./incident/result.ts";
import type { IncidentBlock, IncidentSum } from "./incident/result.ts";
import { drawIncident, summaryOf, tellIncident } from "./incident/show.ts";
import { pricesOf } from "./incident/stories.ts";
import type { Story } from "./incident/stories.ts";
import { deployVaults, VAULT_NOTE } from "./incident/vaults.ts";
import type { Vaults } from "./incident/vaults.ts";
import { deployWorld, PLAYED, withCaps } from "./incident/world.ts";
import type { World } from "./incident/world.ts";
import type { Plot, Scenario, Stage } from "./run.ts";
import { guardMarket } from "../local-chain/assets.ts";
import { readMarkets } from "../local-chain/committee.ts";
import type { Committee } from "../local-chain/committee.ts";

/** An exchange pool's depth must have stood for hours when the nodes start. */
const SETUP_S = 6 * HOUR_S;
/** The story begins so long after the hour whose round the nodes have just reported. */
const START_S = 300;
/** So long before and after the first sign every block comes. */
const NEAR_SIGN_S = 6 * BLOCK_S;
const EARLY_STEP_S = 5 * BLOCK_S;
/** The rest of the story is shown in so many blocks. */
const LATER_BLOCKS = 8;
/** A vault's oracle shows no floor, so a rule takes longer there. Until this second the blocks stay a minute apart for it. */
const VAULT_PATIENCE_S = 1_800;
const POLL_MS = 50;

const ASSUMED =
  "The exchange is a stand-in with USD 50 million a side. Blocks come every 12 s around the first sign, and the attacker is first " +
  "in each. The weeks before are those of the scenario calm, so no score warns.";

/**
 * What `npm start` shows of a known loss: two identical Aave v3.6 markets meet the same attacker. Seven nodes look at every
 * block of one of them, and freeze it when a rule trips.
 */
export function incident(name: string, story: Story): Scenario<IncidentBlock, IncidentSum> {
  const scenario = loadScenario("calm");
  const calm = reconstruct(scenario);
  const scale = story.market.from / pricesAt(calm, calm.from)[PLAYED];
  const usd = { ...calm.usd, [PLAYED]: calm.usd[PLAYED].map((price) => price && price * scale) };
  const plot: Plot = {
    head: {
      scenario: name,
      title: story.title,
      story: story.story,
      source: "reconstructed",
      focus: PLAYED,
      stepHours: 1,
      proposals: [],
    },
    path: {
      ...calm,
      usd,
      to: calm.from,
      notes: [...story.notes, ASSUMED, ...(story.hasVaults ? [VAULT_NOTE] : [])],
    },
    economy: scenario.economy,
    setupS: SETUP_S,
    killAfter: 0,
  };
  return { plot, play: (stage) => play(story, stage), tell: tellIncident, draw: drawIncident };
}

async function play(story: Story, given: Stage<IncidentBlock>): Promise<IncidentSum> {
  const stage = { ...given, parameters: withCaps(given.parameters, story) };
  const { chain, say, about, assets, seats } = stage;
  say("Deploying Aave v3.6 twice: one pool to be guarded, one left alone.");
  const world = await deployWorld(stage, story);
  say("Deploying Breakwater onto the guarded pool.");
  const breakwater = await guardMarket(stage, world.pools[0]);
  const refill = toRefill(breakwater);
  const oneTransaction = await tryAtOnce(world, refill, stage);
  await world.prepare();
  if (story.hasVaults)
    say("Deploying Morpho Blue and two stand-ins for a Vault V2: one to be guarded, one left alone.");
  const vaults = story.hasVaults && (await deployVaults(stage, story, world, breakwater));
  const marketId = breakwater.markets.find(({ symbol }) => symbol === PLAYED)?.marketId ?? "";
  const marketOf = (pool: string): string => (pool === vaults?.pool ? vaults.marketId : marketId);
  for (let hours = SETUP_S / HOUR_S - 1; hours > 1; hours--) await chain.mineAt(about.from - hours * HOUR_S);
  await world.actors.run(world.actors.others, [refill]);

  const secondPrices = { [assets[PLAYED].token]: world.sources };
  const tripwires = listTripwires({ chainId: chain.chainId, secondPrices });
  const guardian = addressOf(breakwater.guardian);
  const committee = await stage.startNodes({ breakwater, guardian, tripwiresOf: () => tripwires });
  const { report, ...round } = await stage.beginRound(about.from);
  await committee.allSay("tripwire.ready");
  await chain.connection.provider.request({ method: "evm_setAutomine", params: [false] });

  const sign = firstSignOf(story);
  for (let second: number | undefined = 0; second !== undefined;) {
    const hour = about.from + START_S + second;
    await world.live(second, hour, refill, await vaults?.attackAt(second));
    const block = await chain.connection.ethers.provider.getBlockNumber();
    const markets = await readMarkets(breakwater, world.pools[0], report);
    const isFrozen = markets[PLAYED].rung >= RUNGS.indexOf("freeze");
    const vault: IncidentBlock["incident"]["vault"] = await vaults?.seenAt(second);
    const [shown] = await awaitNodes(
      block,
      (pool) => isOrdered(breakwater, marketOf(pool)),
      committee,
      stage,
    );
    const { feedUsd, marketUsd } = pricesOf(story, second);
    const [guarded, control] = [
      await world.positionIn(world.pools[0], second),
      await world.positionIn(world.pools[1], second),
    ];
    const seen = { block, second, feedUsd, marketUsd, isFrozen, guarded, control, ...(vault && { vault }) };
    const prices = { ...round.prices, [PLAYED]: feedUsd };
    stage.record({ kind: "hour", ...round, hour, prices, markets, incident: seen, tripwires: shown });

    const isWithdrawalNext: boolean = vault?.isFrozen === true && vault.guarded.withdrawnUsd === 0;
    if (isWithdrawalNext && vaults) await awaitWithdrawal(vaults);

    const isVaultNext: boolean =
      isFrozen && (vault?.isFrozen === false || isWithdrawalNext) && second < VAULT_PATIENCE_S;
    const hasTripped = shown?.alerts.some(({ pool, isActive }) => isActive && pool === vaults?.pool) === true;
    second = isVaultNext
      ? second + (hasTripped ? BLOCK_S : EARLY_STEP_S)
      : nextSecond(second, story, sign, isFrozen);
  }

  const { guarded, control } = (stage.hours.at(-1) as IncidentBlock).incident;
  const tripwire = await readFreeze(breakwater, marketId, stage.hours, sign);
  const vault = vaults && (await sumOfVaults(vaults, breakwater, stage.hours, story));
  const sum = { guarded, control, tripwire, oneTransaction, ...(vault && { vault }) };
  const [members, reportsAccepted] = [seats.length, Number(round.accepted)];
  const counts = {
    members,
    killed: members - round.alive,
    reportsAccepted,
    reportsMissed: 1 - reportsAccepted,
  };
  return { ...sum, summary: summaryOf(sum), committee: counts };
}

/** Undefined after the last block. Most blocks are left out long before the first sign, and once the nodes have had their say. */
function nextSecond(
  second: number,
  { market: { seconds }, loan }: Story,
  sign: number,
  isFrozen: boolean,
): number | undefined {
  if (second >= seconds) return undefined;
  const step = seconds / LATER_BLOCKS;
  if (isFrozen || second >= sign + NEAR_SIGN_S) return Math.ceil((Math.floor(second / step) + 1) * step);
  return second + (second + NEAR_SIGN_S < Math.min(sign, loan.at) ? EARLY_STEP_S : BLOCK_S);
}

/**
 * Gives the nodes the time between two blocks, and resolves with what they show then. The next block comes early if they
 * have nothing to do, or their orders wait for it.
 */
async function awaitNodes(
  block: number,
  isSent: (pool: string) => Promise<boolean>,
  committee: Committee,
  { about }: Stage<IncidentBlock>,
) {
  const deadline = performance.now() + BLOCK_S * 1_000;
  for (;;) {
    const states = await committee.tripwires();
    const hasLooked = states.every((state) => (state?.block ?? 0) >= block);
    const open = states
      .flatMap((state) => state?.alerts ?? [])
      .filter((alert) => alert.isActive && !alert.isFrozen);
    const areSent = await Promise.all([...new Set(open.map(({ pool }) => pool))].map(isSent));
    const isDone = hasLooked && (committee.alive < about.quorum || areSent.every(Boolean));
    if (isDone || performance.now() > deadline) return states;
    await delay(POLL_MS);
  }
}

/** Gives the nodes the time between two blocks to send the withdrawal that follows a vault's freeze. */
async function awaitWithdrawal({ isWithdrawalSent }: Vaults): Promise<void> {
  const deadline = performance.now() + BLOCK_S * 1_000;

  while (!(await isWithdrawalSent()) && performance.now() < deadline) await delay(POLL_MS);
}

/** Whether an order for this market waits for the next block. */
async function isOrdered({ guardian }: Breakwater, marketId: string): Promise<boolean> {
  const rungAt = async (blockTag: string) => (await guardian.preview(marketId, { blockTag })).current;
  return (await rungAt("pending")) > (await rungAt("latest"));
}

async function sumOfVaults(
  { marketId, suppliedUsd, seenAt }: Vaults,
  breakwater: Breakwater,
  blocks: readonly IncidentBlock[],
  story: Story,
): Promise<IncidentSum["vault"]> {
  const { guarded, control } = await seenAt(story.market.seconds);
  const { rule, secondsToFreeze, evidence, txHash } = await readFreeze(breakwater, marketId, blocks, 0);
  const tripwire = { rule, secondsToFreeze, evidence, txHash };
  return { guarded, control, suppliedUsd, savedUsd: control.badDebtUsd - guarded.badDebtUsd, tripwire };
}

/** The call that lets all caps trail their usage. Anybody may make it. */
function toRefill({ caps }: Breakwater): Call {
  if (caps === null) throw new Error("The guarded pool has no trailing caps.");

  return callOf(caps.contract, "update", [caps.assets.map(({ marketId }) => marketId)]);
}

/** The attack in one transaction, on the twin and on the guarded pool with its caps at work. Both are undone afterwards. */
async function tryAtOnce({ pools, actors, atOnce }: World, refill: Call, { chain }: Stage<IncidentBlock>) {
  const { undone } = chain;
  const guarded = await undone(async () => {
    await chain.startPhase();
    await actors.run(actors.others, [refill]);
    return atOnce(pools[0]);
  });
  return { guarded, control: await undone(() => atOnce(pools[1])) };
}

/** What the chain says of the order: its block, and the rule that its evidence names. */
async function readFreeze(
  { guardian }: Breakwater,
  marketId: string,
  blocks: readonly IncidentBlock[],
  sign: number,
): Promise<IncidentSum["tripwire"]> {
  const [event] = await guardian.queryFilter(guardian.filters.EmergencyRaised(marketId));
  const [first, frozen] = [
    blocks.find(({ incident: one }) => one.second === sign),
    blocks.find(({ incident: one }) => one.block >= (event?.blockNumber ?? Infinity)),
  ];
  if (event === undefined || frozen === undefined)
    return { rule: null, blocksToFreeze: null, secondsToFreeze: null, evidence: null, txHash: null };
  const { tripwire: rule = null, pool } = evidenceIn(reasonIn((await event.getTransaction()).data)) ?? {};
  return {
    rule,
    blocksToFreeze: first === undefined ? null : event.blockNumber - first.incident.block,
    secondsToFreeze: frozen.incident.second,
    evidence:
      frozen.tripwires?.alerts.find((alert) => alert.rule === rule && alert.pool === pool)?.sentence ?? null,
    txHash: event.transactionHash,
  };
}
