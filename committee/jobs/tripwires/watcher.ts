import type { Rpc } from "../../chain/rpc.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { pastBlock } from "../../chain/rounds.ts";
import { Past } from "../../pool/past.ts";
import { NO_STORE } from "../../pool/store.ts";
import type { NoteStore } from "../../pool/store.ts";
import type { NewsByAsset } from "./bounds.ts";
import { applyRule, findOrigin } from "./carried-trips.ts";
import { findCaution } from "./caution.ts";
import { describeCoverage, hasLostSources, isBlind, isFreezeOfPool, rulesOn } from "./coverage.ts";
import type { Sight } from "./coverage.ts";
import { leastGapOf } from "./gap-limits.ts";
import { History, PER_DOUBLING } from "./history.ts";
import type { Kept } from "./history.ts";
import { look } from "./look.ts";
import type { Look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import { readingsOf } from "./readings.ts";
import type { Seen } from "./readings.ts";
import { dropReorganised, dropReorganisedEvidence } from "./reorgs.ts";
import { GAP_RULES, PRICE_RULES, RULE_NAMES } from "./rules.ts";
import type { RuleName, Trip } from "./rules.ts";
import type { Mode } from "./settings.ts";
import type { Judgement } from "./sources.ts";
import { measureStride } from "./stride.ts";
import { surveyPool } from "./survey.ts";
import type { Survey, Watched } from "./survey.ts";
import { Trust } from "./trust.ts";
import type { WatchedState } from "./types.ts";
import { gatherWitnesses } from "./witnesses.ts";
import { flawInWords } from "./words.ts";

export interface WatchDeps {
  readonly rpc: Pick<Rpc, "send" | "head" | "block" | "call">;
  readonly multicall: Hex;
  readonly signal: AbortSignal;
  /** Without it a watcher knows only what the endpoints still have. */
  readonly store?: NoteStore;
  /** Set where only the present counts, so that no past block is read. */
  readonly isGlance?: true;
}

/** A rule that trips at the newest block. */
export interface Finding {
  readonly watcher: Watcher;
  readonly asset: Hex;
  readonly name: string;
  readonly rule: RuleName;
  readonly mode: Exclude<Mode, "off">;
  readonly trip: Trip<Seen>;
  /** The names of the assets or feeds whose price may be the wrong one instead. With any, the mode is `alert`. */
  readonly rivals: readonly string[];
  /** Why a cautious node only alerts, although the rule is set to `act`. */
  readonly caution?: string;
  /** Of a gap that is carried over from a paying asset: the trip of that asset, which is the evidence for both. */
  readonly cause?: Finding;
}

/**
 * Follows one lending pool block by block, and says which rules trip.
 *
 * - W5 A watcher that starts again judges as one that ran.
 */
export class Watcher {
  readonly plan: WatchPlan;
  survey: Survey;
  /** Of the newest reading. */
  bounds: NewsByAsset = new Map();
  readonly #deps: WatchDeps;
  readonly #trust: Trust;
  readonly #history: History;
  /** Of the newest reading. */
  #judgements: ReadonlyMap<Hex, Judgement> = new Map();
  #hasNewFailure = false;
  /** Unix seconds. */
  #openedAt = 0;

  private constructor(plan: WatchPlan, survey: Survey, stride: bigint, deps: WatchDeps) {
    this.plan = plan;
    this.survey = survey;
    this.#deps = deps;
    this.#trust = new Trust(plan, deps.rpc, deps.store ?? NO_STORE);
    this.#history = new History(plan.pool, stride, deps.store ?? NO_STORE);
  }

  /** Surveys the pool, and reads as much of the last day as the endpoints still know. */
  static async open(plan: WatchPlan, head: Block, deps: WatchDeps): Promise<Watcher> {
    const at = pin(head, deps);
    const watcher = new Watcher(
      plan,
      await surveyPool(plan, at),
      await measureStride(head, deps.rpc, deps.signal),
      deps,
    );
    watcher.#openedAt = Number(head.timestamp);
    await watcher.#trust.refresh(watcher.survey, head, at);
    if (deps.isGlance !== true) await watcher.#recall(head);
    await watcher.advance(head);
    return watcher;
  }

  /** Finds new assets and sources, and renews what is known of them. */
  async refresh(head: Block): Promise<void> {
    const at = pin(head, this.#deps);
    const survey = await surveyPool(this.plan, at);
    await this.#trust.refresh(survey, head, at).finally(() => (this.survey = survey));
  }

  /** Looks at the newest block that is due, and at the one before if that was missed. */
  async advance(head: Block): Promise<void> {
    const [{ rpc, signal }, history] = [this.#deps, this.#history];
    const due = head.number - (head.number % history.stride);
    // Where blocks are skipped, this check would cost a request at every head. What trips is checked below instead.
    const isSkipping = history.stride > 1n && head.number > (history.kept.at(-1)?.block.number ?? 0n);
    if (!isSkipping) await dropReorganised(history, head, rpc, signal);
    for (const number of [due - history.stride, due]) {
      if (number <= (history.kept.at(-1)?.block.number ?? -1n)) continue;
      const block = number === head.number ? head : await pastBlock(rpc, number, signal);
      const { survey } = this;
      // The block before may be older than the pool.
      const seen = await this.#look(block).catch((error: unknown) => {
        if (number === due) throw error;
      });
      if (seen !== undefined) history.add(await this.#judge(seen, survey, block), this.#longestSeconds);
    }
    if (history.stride > 1n) await dropReorganisedEvidence(history, () => this.findings(), rpc, signal);
  }

  findings(): readonly Finding[] {
    const all = this.survey.assets.flatMap((watched) => this.#listTrips(watched));

    return all.map((finding) => addCause(finding, all));
  }

  /** The feeds and adapters behind the pool's price of an asset. */
  feedsOf(asset: Hex): ReadonlySet<Hex> {
    return this.#trust.feedsOf(asset);
  }

  /** Whether all of those feeds are known. */
  isTraced(asset: Hex): boolean {
    return this.#trust.isTraced(asset);
  }

  get depthFailures(): readonly unknown[] {
    return this.#trust.failures;
  }

  /** Whether a named source rests on one of those feeds too. */
  sharesFeed(asset: Hex, source: Hex): boolean {
    return this.#judgements.get(asset)?.dependent.has(source) ?? false;
  }

  /** What became of an asset's sources at the newest block. */
  judgementOf(asset: Hex): Judgement | undefined {
    return this.#judgements.get(asset);
  }

  /** The readings of an asset that a rule goes by, oldest first. */
  seriesOf(asset: Hex, rule: RuleName): readonly Seen[] {
    const isOfPrices = PRICE_RULES.includes(rule);
    return this.#history.kept.map((kept) =>
      isOfPrices && kept.isSettling ? blank(kept) : (kept.readings.get(asset) ?? blank(kept)),
    );
  }

  /** All that it has kept, oldest first. */
  get readings(): readonly Kept[] {
    return this.#history.kept;
  }

  /** What this node read of an asset at a block, if it has kept that. */
  recalled(asset: Hex, hash: Hex): Seen | undefined {
    return this.#history.kept.find(({ block }) => block.hash === hash)?.readings.get(asset);
  }

  /** Whether a call that is sent with the others has failed since the survey. Until the next one, each look may take many requests. */
  get hasNewFailure(): boolean {
    return this.#hasNewFailure;
  }

  /** Whether the newest reading has a price of some asset. */
  get hasPrices(): boolean {
    return [...(this.#history.kept.at(-1)?.readings.values() ?? [])].some(({ price }) => price !== undefined);
  }

  /** Seconds that the readings span. */
  get span(): number {
    const { kept } = this.#history;
    return Number((kept.at(-1)?.block.timestamp ?? 0n) - (kept[0]?.block.timestamp ?? 0n));
  }

  /** Whether no rule can tell now that the pool's price of an asset is wrong. */
  isBlind(asset: Hex): boolean {
    return isBlind(asset, this.#sight);
  }

  /** Whether an asset has named sources, and they judge less now than they do when they work. */
  hasLostSources(asset: Hex): boolean {
    return hasLostSources(asset, this.#sight);
  }

  /** The named sources of an asset that can never count, a sentence each. */
  mistakesOf({ asset, faults }: Pick<Watched, "asset" | "faults">): readonly string[] {
    const flaws = [...(this.#judgements.get(asset)?.flaws ?? [])];
    return [
      ...faults,
      ...flaws.flatMap(([source, flaw]) => (flaw === "own" ? flawInWords(flaw, source) : [])),
    ];
  }

  /** What the rules can see of each asset at the newest block, and what they cannot. `now` is the chain's time, if that is later. */
  coverage(now = 0): readonly WatchedState[] {
    return this.survey.assets.map((watched) => describeCoverage(watched, this.#sight, now));
  }

  /** The smallest gap on which a rule that is switched on trips, as a share. Infinity where both are off. */
  leastGapOf(asset: Hex): number {
    return leastGapOf(this.plan.limitsOf(asset), rulesOn(asset, this.plan));
  }

  get #sight(): Sight {
    return {
      plan: this.plan,
      survey: this.survey,
      trust: this.#trust,
      last: this.#history.kept.at(-1),
      judgements: this.#judgements,
      bounds: this.bounds,
      openedAt: this.#openedAt,
    };
  }

  #listTrips({ asset, name }: Watched): readonly Finding[] {
    const limits = this.plan.limitsOf(asset);
    const [all, settled] = [this.seriesOf(asset, "backing-short"), this.seriesOf(asset, "price-gap")];

    return RULE_NAMES.flatMap((rule) => {
      const mode = this.plan.modeOf(asset, rule);
      if (mode === "off") return [];

      const series = PRICE_RULES.includes(rule) ? settled : all;
      const trip = applyRule(rule, series, limits);
      if (trip === null) return [];

      const rivals = GAP_RULES.includes(rule) ? this.#nameRivals(trip) : [];
      const caution = mode === "act" ? this.#findCaution(asset, rule, trip) : null;
      const found = { watcher: this, asset, name, rule, trip, rivals, ...(caution !== null && { caution }) };

      return { ...found, mode: rivals.length > 0 || caution !== null ? "alert" : mode };
    });
  }

  #findCaution(asset: Hex, rule: RuleName, trip: Trip<Seen>): string | null {
    const { plan } = this;
    if (!plan.isCautious) return null;

    const series = this.seriesOf(asset, "price-gap");
    const witnesses = gatherWitnesses(trip, { plan, asset, judgement: this.judgementOf(asset), series });

    return findCaution(rule, trip, { ...witnesses, isFreezeOfPool: isFreezeOfPool(this.survey) });
  }

  /** A doubt in either of the last two readings counts, so that one block's prices cannot remove it. */
  #nameRivals({ evidence }: Trip<Seen>): readonly string[] {
    const rivals = new Set(evidence.slice(-2).flatMap((reading) => reading.rivals ?? []));

    return [...rivals].map((rival) => this.survey.assets.find(({ asset }) => asset === rival)?.name ?? rival);
  }

  #look(block: Block): Promise<Look> {
    const isDeep = (asset: Hex, source: Hex) =>
      this.#trust.depthOf(asset, source, Number(block.timestamp)) >= this.plan.minDepthOf(asset);
    return look(this.survey, block, pin(block, this.#deps), isDeep);
  }

  async #judge(seen: Look, { assets }: Survey, head: Block): Promise<Kept> {
    await this.#trust.learn(seen, head, pin(head, this.#deps));
    const pastOf = (asset: Hex): readonly Seen[] => this.seriesOf(asset, "price-gap");
    const { judgements, readings } = readingsOf(seen, assets, this.plan, this.#trust, pastOf);
    this.#judgements = judgements;
    this.bounds = seen.bounds;
    this.#hasNewFailure = seen.hasNewFailure;
    return { block: seen.block, isSettling: seen.isSettling, readings };
  }

  get #longestSeconds(): number {
    const limits = this.survey.assets.map(({ asset }) => this.plan.limitsOf(asset));
    return Math.max(
      ...limits.flatMap((one) => [one.reboundSeconds + one.jumpSeconds, one.stuckSeconds, one.lagSeconds]),
    );
  }

  /** Reads the blocks that would have been kept, back to where the pool or the endpoints' memory begins. */
  async #recall(head: Block): Promise<void> {
    const [{ rpc, signal }, { survey }, at] = [this.#deps, this, pin(head, this.#deps)];
    const past = new Past(rpc, head, at);
    const since = Number(head.timestamp) - this.#longestSeconds;
    const read = async (number: bigint) =>
      look(survey, await pastBlock(rpc, number, signal), past.at(number));
    let looks: Look[] = [];
    for (let number = head.number, isOver = false; !isOver;) {
      const numbers: bigint[] = [];
      while (numbers.length < PER_DOUBLING && number > 0n) {
        number -= 1n + ((number - 1n) % this.#history.stepAt(head.number - number));
        numbers.push(number);
      }
      const found = await Promise.all(numbers.map((one) => read(one).catch(() => null)));
      signal.throwIfAborted();
      const end = found.findIndex(
        (one) => one === null || [...one.figures.values()].every(({ price }) => !(price > 0)),
      );
      looks = [...(found.slice(0, end < 0 ? undefined : end).reverse() as Look[]), ...looks];
      isOver = end >= 0 || number === 0n || Number(looks[0]?.block.timestamp ?? 0n) < since;
    }
    await this.#trust.recallDepths(survey, [...looks, await look(survey, head, at)], head, at);
    const recalled: Kept[] = [];
    for (const seen of looks) recalled.push(await this.#judge(seen, survey, head));
    this.#history.begin(recalled, head, this.#longestSeconds);
  }
}

/** A gap that is carried over from a paying asset acts only if that asset's does. */
function addCause(finding: Finding, all: readonly Finding[]): Finding {
  const { rule, mode, trip } = finding;
  const from = findOrigin(trip);
  if (from === undefined || mode !== "act" || !GAP_RULES.includes(rule)) return finding;

  const cause = all
    .filter((one) => one.asset === from && findOrigin(one.trip) === undefined)
    .find((one) => one.mode === "act" && GAP_RULES.includes(one.rule));
  const caution = "The gap rests on that of a quote asset, on which no rule acts yet.";

  return cause === undefined ? { ...finding, mode: "alert", caution } : { ...finding, cause };
}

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
