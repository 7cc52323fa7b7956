import type { Rpc } from "../chain/rpc.ts";
import type { Hex } from "../lib/hex.ts";
import { dollars, trueOf } from "../lib/words.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { pastBlock } from "../market/rounds.ts";
import { Past } from "../pool/past.ts";
import { Depths } from "./depths.ts";
import { look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import { readingsOf } from "./readings.ts";
import type { Seen } from "./readings.ts";
import { RULE_NAMES, RULES } from "./rules.ts";
import type { RuleName, Trip } from "./rules.ts";
import type { Mode } from "./settings.ts";
import { surveyPool } from "./survey.ts";
import type { Survey, Watched } from "./survey.ts";
import type { WatchedState } from "./types.ts";

export interface WatchDeps {
  readonly rpc: Pick<Rpc, "send" | "head" | "block" | "call">;
  readonly multicall: Hex;
  readonly signal: AbortSignal;
}

/** A rule that trips at the newest block. */
export interface Finding {
  readonly watcher: Watcher;
  readonly asset: Hex;
  readonly name: string;
  readonly rule: RuleName;
  readonly mode: Exclude<Mode, "off">;
  readonly trip: Trip<Seen>;
}

interface Kept {
  readonly block: Block;
  readonly isSettling: boolean;
  readonly readings: ReadonlyMap<Hex, Seen>;
}

const PRICE_RULES: readonly RuleName[] = ["price-jump", "stuck-price", "price-gap"];
/** Each time the age of readings doubles, half of them are dropped: so many stay of each such stretch. */
const PER_DOUBLING = 8;
/** Where blocks come faster than one a second, the looks are at most so many seconds apart. */
const FAST_SECONDS = 2;

/** Follows one lending pool block by block, and says which rules trip. */
export class Watcher {
  readonly plan: WatchPlan;
  survey: Survey;
  readonly #deps: WatchDeps;
  readonly #depths = new Depths();
  readonly #trust = { agreed: new Set<Hex>(), depthOf: this.#depths.usdOf.bind(this.#depths) };
  /** Every so many blocks one is looked at. It is a power of two, so that all members look at the same ones. */
  readonly #stride: bigint;
  #kept: readonly Kept[] = [];

  private constructor(plan: WatchPlan, survey: Survey, stride: bigint, deps: WatchDeps) {
    this.plan = plan;
    this.survey = survey;
    this.#stride = stride;
    this.#deps = deps;
  }

  /** Surveys the pool, and reads as much of the last day as the endpoints still know. */
  static async open(plan: WatchPlan, head: Block, deps: WatchDeps): Promise<Watcher> {
    const at = pin(head, deps);
    const watcher = new Watcher(plan, await surveyPool(plan, at), await strideAt(head, deps), deps);
    await watcher.#depths.measure(watcher.survey, head, deps.rpc, at);
    await watcher.#recall(head);
    await watcher.advance(head);
    return watcher;
  }

  /** Finds new assets and sources, and measures the depths that are due. */
  async refresh(head: Block): Promise<void> {
    const at = pin(head, this.#deps);
    this.survey = await surveyPool(this.plan, at);
    await this.#depths.measure(this.survey, head, this.#deps.rpc, at);
  }

  /** Looks at the newest block that is due, and at the one before if that was missed. */
  async advance(head: Block): Promise<void> {
    const { rpc, signal } = this.#deps;
    const due = head.number - (head.number % this.#stride);
    await this.#dropReorganised(head);
    for (const number of [due - this.#stride, due]) {
      if (number <= (this.#kept.at(-1)?.block.number ?? -1n)) continue;
      const block = number === head.number ? head : await pastBlock(rpc, number, signal);
      // The block before may be older than the pool.
      const kept = await this.#read(block, pin(block, this.#deps)).catch((error: unknown) => {
        if (number === due) throw error;
      });
      if (kept !== undefined) this.#kept = this.#thinned([...this.#kept, kept], block);
    }
  }

  findings(): readonly Finding[] {
    return this.survey.assets.flatMap(({ asset, name }) => {
      const limits = this.plan.limitsOf(asset);
      const all = this.#kept.map((kept) => kept.readings.get(asset) ?? blank(kept));
      const settled = this.#kept.map((kept, i) => (kept.isSettling ? blank(kept) : (all[i] as Seen)));
      return RULE_NAMES.flatMap((rule) => {
        const mode = this.plan.modeOf(asset, rule);
        if (mode === "off") return [];
        const trip = RULES[rule](PRICE_RULES.includes(rule) ? settled : all, limits);
        return trip === null ? [] : { watcher: this, asset, name, rule, mode, trip };
      });
    });
  }

  /** What this node read of an asset at a block, if it has kept that. */
  recalled(asset: Hex, hash: Hex): Seen | undefined {
    return this.#kept.find(({ block }) => block.hash === hash)?.readings.get(asset);
  }

  /** Whether a price that was read with the others has failed since. It may be using up their gas. */
  get hasLostPrice(): boolean {
    const [together = []] = this.survey.requests;
    const isLost = ({ asset, price }: Watched) =>
      this.#kept.at(-1)?.readings.get(asset)?.price === undefined &&
      price.calls.every((call) => together.includes(call));
    return this.survey.assets.some(isLost);
  }

  /** Seconds that the readings span. */
  get span(): number {
    return Number((this.#kept.at(-1)?.block.timestamp ?? 0n) - (this.#kept[0]?.block.timestamp ?? 0n));
  }

  /** What the rules can see of each asset at the newest block, and what they cannot. */
  coverage(): readonly WatchedState[] {
    const last = this.#kept.at(-1);
    return this.survey.assets.map((watched) => {
      const { asset, name, feeds, quotes, backing, escrow, supply } = watched;
      const seen = last?.readings.get(asset);
      const counted = [...feeds, ...quotes].filter(({ source }) =>
        seen?.others?.some((one) => one.source === source),
      );
      const isUnread = (gauge: unknown, figure: number | undefined) =>
        gauge !== undefined && figure === undefined;
      const faults = trueOf([
        last?.isSettling === true && "The sequencer is down or has just come back, so prices are not judged.",
        seen?.price === undefined && "The pool has no price for it.",
        isUnread(supply, seen?.supply) && "Its supply cannot be read.",
        (isUnread(backing, seen?.backing) || isUnread(escrow, seen?.escrow)) &&
          "Its backing is stale or cannot be read.",
        ...watched.faults,
        ...[...feeds, ...quotes].map(
          (one) => !counted.includes(one) && this.#whyUncounted(watched, one.source),
        ),
      ]);
      const hasBacking = (seen?.backing ?? seen?.escrow) !== undefined;
      return { pool: this.plan.pool, asset, name, secondPrices: counted.length, hasBacking, faults };
    });
  }

  #whyUncounted({ asset, feeds }: Watched, source: Hex): string {
    if (feeds.some((feed) => feed.source === source)) return `The feed ${source} is stale or gives no price.`;
    const [usd, least] = [this.#depths.usdOf(asset, source), this.plan.minDepthOf(asset)];
    if (usd >= least)
      return `The exchange pool ${source} has been emptied, or pays in an asset whose price is in doubt.`;
    const thin = `The exchange pool ${source} has a standing depth of ${dollars(usd)}, less than ${dollars(least)}.`;
    return this.#depths.failureOf(asset, source) ?? thin;
  }

  async #read(block: Block, at: PinnedReader): Promise<Kept> {
    const { survey } = this;
    const seen = await look(survey, block, at);
    return {
      block,
      isSettling: seen.isSettling,
      readings: readingsOf(seen, block, survey.assets, this.plan, this.#trust),
    };
  }

  async #dropReorganised(head: Block): Promise<void> {
    const { rpc, signal } = this.#deps;
    for (let last = this.#kept.at(-1); last !== undefined; last = this.#kept.at(-1)) {
      const { number, hash } = last.block;
      if ([head.hash, head.parentHash].includes(hash)) return;
      if (number < head.number && (await pastBlock(rpc, number, signal)).hash === hash) return;
      this.#kept = this.#kept.slice(0, -1);
    }
  }

  /** Blocks between the readings that are kept at this age. */
  #stepAt(age: bigint): bigint {
    const step = 2n ** BigInt(Math.floor(Math.log2(Math.max(1, Number(age) / PER_DOUBLING))));
    return step > this.#stride ? step : this.#stride;
  }

  get #longestSeconds(): bigint {
    const limits = this.survey.assets.map(({ asset }) => this.plan.limitsOf(asset));
    const spans = limits.flatMap((one) => [
      one.reboundSeconds + one.jumpSeconds,
      one.stuckSeconds,
      one.lagSeconds,
    ]);
    return BigInt(Math.max(...spans));
  }

  #thinned(all: readonly Kept[], now: Block): readonly Kept[] {
    const since = now.timestamp - this.#longestSeconds;
    return all.filter(({ block }, i) => {
      const [step, before] = [this.#stepAt(now.number - block.number), all[i - 1]?.block.number];
      const isFirstOfStep = before === undefined || before / step !== block.number / step;
      return isFirstOfStep && (all[i + 1]?.block ?? now).timestamp > since;
    });
  }

  /** Reads the blocks that would have been kept, back to where the pool or the endpoints' memory begins. */
  async #recall(head: Block): Promise<void> {
    const { rpc, signal } = this.#deps;
    const past = new Past(rpc, head, pin(head, this.#deps));
    const since = head.timestamp - this.#longestSeconds;
    const read = async (number: bigint) => this.#read(await pastBlock(rpc, number, signal), past.at(number));
    for (let number = head.number, isOver = false; !isOver;) {
      const numbers: bigint[] = [];
      while (numbers.length < PER_DOUBLING && number > 0n) {
        number -= 1n + ((number - 1n) % this.#stepAt(head.number - number));
        numbers.push(number);
      }
      const found = await Promise.all(numbers.map((one) => read(one).catch(() => null)));
      signal.throwIfAborted();
      const end = found.findIndex((one) => one === null || [...one.readings.values()].every(isBlank));
      this.#kept = [...(found.slice(0, end < 0 ? undefined : end).reverse() as Kept[]), ...this.#kept];
      isOver = end >= 0 || number === 0n || (this.#kept[0]?.block.timestamp ?? 0n) < since;
    }
  }
}

const isBlank = ({ price }: Seen): boolean => price === undefined;

const blank = ({ block }: Kept): Seen => ({
  block: Number(block.number),
  hash: block.hash,
  at: Number(block.timestamp),
});

export const pin = ({ hash }: Pick<Block, "hash">, { rpc, multicall, signal }: WatchDeps): PinnedReader => ({
  reader: rpc,
  multicall,
  blockHash: hash,
  signal,
});

const SAMPLE_BLOCKS = 1_024n;

async function strideAt(head: Block, { rpc, signal }: WatchDeps): Promise<bigint> {
  if (head.number <= SAMPLE_BLOCKS) return 1n;
  const before = await pastBlock(rpc, head.number - SAMPLE_BLOCKS, signal);
  const perSecond = Number(SAMPLE_BLOCKS) / Math.max(1, Number(head.timestamp - before.timestamp));
  return perSecond <= 1 ? 1n : 2n ** BigInt(Math.min(5, Math.floor(Math.log2(FAST_SECONDS * perSecond))));
}
