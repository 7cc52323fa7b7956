import { createDice } from "../dice.ts";
import type { Dice } from "../dice.ts";

export const BLOCK_SECONDS = 12;
export const ROUND_BLOCKS = 25;
/** Three rounds: a calm one, and two of the crash. */
export const BLOCKS = 3 * ROUND_BLOCKS;
/** Prices fall, and the models warn, from this block on. */
export const CRASH_BLOCK = 15;

/** The blocks from the first on, without the last. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export const isWithin = (span: Span | null, block: number): boolean =>
  span !== null && block >= span.from && block < span.to;

/** What no node can get round. A node must then say so, and act as soon as it is over. */
export const OBSTACLES = [
  "every endpoint stalls",
  "every tip is refused",
  "the cap is too low",
  "disks are full",
  "transactions are dropped",
] as const;

export type Obstacle = (typeof OBSTACLES)[number];

/** What makes a loan due although no price moves. */
export const SURPRISES = [
  "aTokens are transferred",
  "a threshold falls",
  "an eMode's threshold falls",
  "interest accrues",
  "a reorganisation undoes a top-up",
] as const;

export type SurpriseKind = (typeof SURPRISES)[number];

/** What goes wrong with one of a node's two public endpoints. */
export type EndpointFault = "stalls" | "trails" | "is down" | "lies";

/** All that happens in one crash. The seed alone decides it, so that it is the same for any version of the nodes. */
export interface Plan {
  readonly seed: number;
  /** Which node runs the keeper. */
  readonly keeper: "member" | "seatless";
  /** The base fee rises to this. */
  readonly gwei: number;
  readonly endpointFault: (Span & { readonly kind: EndpointFault; readonly endpoint: number }) | null;
  /** What is wrong with the second endpoint, where the first has no fault. */
  readonly backupFault: "takes no transactions" | "gives an old nonce" | null;
  readonly logsBehind: number;
  /** The share of transactions that an endpoint refuses as underpriced without a reason. */
  readonly falseUnderpriced: number;
  readonly hasPrivateMempool: boolean;
  readonly obstacle: (Span & { readonly kind: Obstacle }) | null;
  /** By block, how many blocks before it are replaced. */
  readonly reorgs: ReadonlyMap<number, number>;
  /** By block, the node that is killed there and started again in the next. */
  readonly restarts: ReadonlyMap<number, number>;
  readonly hasDecoys: boolean;
  readonly hasBait: boolean;
  readonly hasRival: boolean;
  /** LINK's market falls away from its feed, so that the members must freeze it. */
  readonly depegBlock: number;
  /** WBTC falls so far in one block that its loan is liquidated before any keeper can act. */
  readonly gapBlock: number;
  readonly surprise: { readonly kind: SurpriseKind; readonly block: number };
}

const OBSTACLE_BLOCKS = 16;
export const NODES = 5;

export function drawPlan(seed: number): Plan {
  const dice = createDice(seed);
  const obstacleFrom = dice.between(20, 45);
  const obstacle = { kind: dice.pick(OBSTACLES), from: obstacleFrom, to: obstacleFrom + OBSTACLE_BLOCKS };

  const plan = {
    seed,
    keeper: dice.pick(["member", "seatless"] as const),
    gwei: dice.pick([1, 20, 60, 200, 800]),
    endpointFault: drawEndpointFault(dice),
    logsBehind: dice.pick([0, 1, 3]),
    falseUnderpriced: dice.pick([0, 0.3]),
    hasPrivateMempool: dice.chance(0.4),
    obstacle: dice.chance(0.5) ? obstacle : null,
    reorgs: drawEvents(dice, () => dice.between(1, 2)),
    restarts: drawEvents(dice, () => dice.between(0, NODES - 1)),
    hasDecoys: dice.chance(0.5),
    hasBait: dice.chance(0.5),
    hasRival: dice.chance(0.3),
    depegBlock: dice.between(20, 50),
    gapBlock: dice.between(20, 50),
  } satisfies Omit<Plan, "backupFault" | "surprise">;

  const backupFault = dice.pick(["takes no transactions", "gives an old nonce"] as const);

  // Any five seeds in a row have all of them.
  const surprise = { kind: SURPRISES[seed % SURPRISES.length]!, block: dice.between(5, 55) };
  if (surprise.kind === "a reorganisation undoes a top-up") plan.reorgs.set(surprise.block + 2, 2);

  return { ...plan, surprise, backupFault: plan.endpointFault === null ? backupFault : null };
}

function drawEndpointFault(dice: Dice): Plan["endpointFault"] {
  const kind = dice.pick([null, "stalls", "stalls", "trails", "is down", "lies"] as const);
  const from = dice.between(8, 30);
  // The preferred endpoint is the one whose failure matters, and the other is the one that could take the lead by lying.
  const endpoint = kind === "lies" ? dice.between(0, 1) : 0;

  return kind && { kind, endpoint, from, to: from + dice.between(25, 45) };
}

/** Up to three events, at least six blocks apart. */
function drawEvents(dice: Dice, draw: () => number): Map<number, number> {
  const slots = dice.shuffled([0, 1, 2, 3, 4, 5]).slice(0, dice.between(0, 3));
  return new Map(slots.map((slot) => [10 + 9 * slot + dice.between(0, 3), draw()]));
}

export const findObstacle = ({ obstacle }: Plan, block: number): Obstacle | null =>
  obstacle !== null && isWithin(obstacle, block) ? obstacle.kind : null;

/** The base fee rises by the most that Ethereum allows, an eighth a block, from an eighth of its peak. */
export function findBaseFee({ gwei }: Plan, block: number): bigint {
  const share = Math.min(1, 1.125 ** Math.max(0, block - CRASH_BLOCK) / 8);
  return BigInt(Math.round(Math.max(1, gwei * share) * 1e9));
}

/** The share of its first price that ether has left: 0.7 % less in each of 40 blocks. */
export const findPriceShare = (block: number): number =>
  0.993 ** Math.min(40, Math.max(0, block - CRASH_BLOCK));

export function describePlan(plan: Plan): string {
  const { endpointFault: fault, obstacle } = plan;
  const parts = [
    `keeper on the ${plan.keeper === "member" ? "member" : "node without a seat"}`,
    `${plan.gwei} gwei`,
    fault && `endpoint ${fault.endpoint + 1} ${fault.kind} in blocks ${fault.from} to ${fault.to}`,
    plan.backupFault && `endpoint 2 ${plan.backupFault}`,
    plan.logsBehind > 0 && `logs ${plan.logsBehind} behind`,
    plan.falseUnderpriced > 0 && "false underpriced",
    plan.hasPrivateMempool && "private mempool",
    obstacle && `${obstacle.kind} in blocks ${obstacle.from} to ${obstacle.to}`,
    plan.reorgs.size > 0 && `reorganisations at ${[...plan.reorgs.keys()].join(" ")}`,
    plan.restarts.size > 0 && `restarts at ${[...plan.restarts.keys()].join(" ")}`,
    `${plan.surprise.kind} at ${plan.surprise.block}`,
    plan.hasDecoys && "decoys",
    plan.hasBait && "bait pool",
    plan.hasRival && "rival",
  ];
  return parts.filter((part) => typeof part === "string").join(", ");
}
