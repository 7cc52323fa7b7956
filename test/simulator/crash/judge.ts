import { formatUnits } from "ethers";
import type { Transaction } from "ethers";
import { GWEI, TIP } from "./chain.ts";
import type { CrashNode } from "./node.ts";
import { findBaseFee, findObstacle } from "./plan.ts";
import type { Obstacle, Plan } from "./plan.ts";
import { PRIVATE_HOST } from "./servers.ts";

/** So many blocks after it became due, or after an obstacle has ended, each action must have been made. */
export const DEADLINES = { report: 10, hook: 10, freeze: 12, repayment: 8, alert: 10 } as const;

export type Action = keyof typeof DEADLINES;

/** So many blocks into an obstacle that holds up an action, a check must fail, and an alert name the cause. */
const EXPLAINED_AFTER = 12;

/** Aave takes 1.7 million gas to freeze a reserve, which exceeds the default cap on fees above this base fee. */
const FREEZE_FITS_UP_TO = 500n * GWEI;

/** Which actions each obstacle excuses, and the words by which its cause is known. */
const OBSTACLES: Readonly<Record<Obstacle, { readonly excuses: readonly Action[]; readonly words: RegExp }>> =
  {
    "every endpoint stalls": {
      excuses: ["report", "hook", "freeze", "repayment", "alert"],
      words: /stalled/,
    },
    "every tip is refused": { excuses: ["report", "hook", "freeze", "repayment"], words: /tip.*underpriced/ },
    "the cap is too low": { excuses: ["report", "hook", "freeze", "repayment"], words: /--rpc\.txfeecap/ },
    "disks are full": { excuses: ["report"], words: /disk.* full/ },
    "transactions are dropped": {
      excuses: ["report", "hook", "freeze", "repayment"],
      words: /passes transactions on/,
    },
  };

/** An action that is due at a block. It is the same duty for as long as it is due under the same name. */
export interface Duty {
  readonly action: Action;
  readonly name: string;
  /** Who could do it. */
  readonly nodes: readonly CrashNode[];
  /** Whether this block's only place went to another duty of its kind. The block does not count then. */
  readonly isQueued?: boolean;
}

export interface Alert {
  readonly node: string;
  readonly event: string;
  readonly text: string;
}

export interface Violation {
  readonly kind:
    Action | "unexplained" | "tip" | "leak" | "nonce" | "capital" | "budget" | "protected" | "crash";
  readonly block: number;
  readonly sentence: string;
}

/** Holds what the nodes do against the property. It knows the plan and the chain, and nothing of the nodes' insides. */
export class Judge {
  readonly violations: Violation[] = [];
  readonly alerts: Alert[] = [];
  /** By action, how many duties were fulfilled or ended, and the most blocks that one of them took. */
  readonly served = new Map<Action, { readonly count: number; readonly mostBlocks: number }>();
  readonly #plan: Plan;
  /** By name: since when it is due, and since when nothing excuses it. */
  readonly #open = new Map<string, { readonly duty: Duty; readonly since: number; unexcusedSince: number }>();
  readonly #noted = new Set<string>();
  #block = 0;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** Each subject is noted once. */
  note(kind: Violation["kind"], subject: string, sentence: string): void {
    if (this.#noted.has(`${kind} ${subject}`)) return;

    this.#noted.add(`${kind} ${subject}`);
    this.violations.push({ kind, block: this.#block, sentence });
  }

  /** Takes all that is due after a block. */
  see(block: number, duties: readonly Duty[]): void {
    this.#block = block;
    for (const [name, { duty, unexcusedSince }] of this.#open) {
      if (duties.some((other) => other.name === name)) continue;

      const { count = 0, mostBlocks = 0 } = this.served.get(duty.action) ?? {};
      this.served.set(duty.action, {
        count: count + 1,
        mostBlocks: Math.max(mostBlocks, block - unexcusedSince),
      });
      this.#open.delete(name);
    }

    for (const duty of duties) this.#judge(duty, block);
  }

  /** No tip above the documented cap, no false nonce, and nothing private in public. */
  seeOffer(
    { from, nonce, maxPriorityFeePerGas: tip }: Pick<Transaction, "from" | "nonce" | "maxPriorityFeePerGas">,
    host: string,
  ): void {
    const capWei = 16n * [TIP, findBaseFee(this.#plan, this.#block + 1)].reduce((a, b) => (a > b ? a : b));
    const account = from ?? "";

    if (tip! > capWei)
      this.note(
        "tip",
        account,
        `${account} offered a tip of ${formatUnits(tip!, "gwei")} gwei, above the cap of ${formatUnits(capWei, "gwei")}.`,
      );
    if (nonce > 1_000) this.note("nonce", account, `${account} signed with the nonce ${nonce}.`);
    if (this.#plan.hasPrivateMempool && host !== PRIVATE_HOST)
      this.note("leak", account, `A transaction of ${account} went to the public endpoint ${host}.`);
  }

  #judge(duty: Duty, block: number): void {
    const { action, name } = duty;
    const open = this.#open.get(name) ?? { duty, since: block, unexcusedSince: block };
    this.#open.set(name, open);

    if (duty.isQueued === true && open.unexcusedSince < block) open.unexcusedSince += 1;

    const obstacle = this.#findExcuse(action, block);
    if (obstacle !== null) {
      open.unexcusedSince = block + 1;
      const isLasting = Array.from({ length: EXPLAINED_AFTER }, (_, back) => block - back - 1).every(
        (before) => before >= open.since && this.#findExcuse(action, before) === obstacle,
      );
      if (isLasting) this.#demandCause(duty, obstacle);
    }

    if (block - open.unexcusedSince >= DEADLINES[action])
      this.note(
        action,
        name,
        `${name} has been due for ${DEADLINES[action]} blocks. ${describeChecks(duty.nodes)}`,
      );
  }

  #findExcuse(action: Action, block: number): Obstacle | null {
    const obstacle = findObstacle(this.#plan, block);
    if (obstacle !== null && OBSTACLES[obstacle].excuses.includes(action)) return obstacle;

    return action === "freeze" && findBaseFee(this.#plan, block) > FREEZE_FITS_UP_TO
      ? "the cap is too low"
      : null;
  }

  #demandCause({ name, nodes }: Duty, obstacle: Obstacle): void {
    const { words } = OBSTACLES[obstacle];
    const hasAlerted = nodes.some((node) =>
      this.alerts.some((alert) => alert.node === node.name && words.test(alert.text)),
    );
    // A node that has just started has not met the obstacle yet, and its alert still stands.
    const isNew = [...this.#plan.restarts].some(
      ([block, index]) =>
        block > this.#block - EXPLAINED_AFTER &&
        block <= this.#block &&
        nodes.some((node) => node.index === index),
    );
    const isFailing = words.test(describeChecks(nodes));

    if (!(hasAlerted && isFailing) && !(isNew && nodes.length === 1))
      this.note(
        "unexplained",
        obstacle,
        `${name} waits because ${obstacle}, and no ${isFailing ? "alert" : "check"} says so. ${describeChecks(nodes)}`,
      );
  }
}

function describeChecks(nodes: readonly CrashNode[]): string {
  const failing = nodes.flatMap(
    ({ running }) => running?.checks().filter(({ ok, name }) => !ok && name !== "prices") ?? [],
  );
  const sentences = new Set(failing.map(({ name, advice = "" }) => `[${name}] ${advice}`));

  return sentences.size === 0 ? "No check fails." : [...sentences].join(" ");
}
