import type { Outbox } from "../../../alerts/outbox.ts";
import type { Block, PinnedReader } from "../../../chain/chain-reader.ts";
import type { Roster } from "../../../chain/roster.ts";
import { readView } from "../../../chain/views.ts";
import { readGuardian } from "../../../consensus/orders/guardian.ts";
import type { GuardianView } from "../../../consensus/orders/guardian.ts";
import { holdsAbi } from "../../../lib/abi.ts";
import { messageOf } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import { Job } from "../../../lib/job.ts";
import { PROTOCOLS } from "../../../pool/protocols.ts";
import { pin } from "../watcher.ts";
import type { Finding, Watcher } from "../watcher.ts";
import {
  NO_AUTHORITY,
  OLD,
  SPENT,
  describeHold,
  describeMissing,
  describeOverlap,
  describeStuck,
  tellHoldNews,
} from "./news.ts";
import type { HoldNews } from "./news.ts";
import { ACTION, chooseValidUntil } from "./order.ts";
import type { HoldOrder } from "./order.ts";
import { OtherAdmins } from "./other-admins.ts";
import type { Past, PriceVerdicts, Verdict } from "./prices.ts";
import { HoldSender } from "./sender.ts";
import type { ExpiredHold, SenderDeps } from "./sender.ts";
import { chooseHold } from "./stake.ts";
import { findHoldingMarkets, readAdapter } from "./state.ts";
import type { AdapterState, HoldingMarket } from "./state.ts";

export interface HolderDeps extends SenderDeps {
  readonly guardian: Hex;
  readonly outbox: Outbox;
}

/** What a look at a pool has found. */
export interface HoldLook {
  readonly watcher: Watcher;
  readonly findings: readonly Finding[];
  readonly head: Block;
  readonly roster: Roster;
  readonly recall: (asset: Hex) => Past;
}

interface Case extends HoldLook {
  readonly verdicts: ReadonlyMap<Hex, Verdict>;
}

/** An order that is due, and what it was read from. */
interface Due extends Pick<HoldOrder, "marketId" | "action">, Partial<Pick<HoldOrder, "isOwed" | "kept">> {
  readonly asset: Hex;
  readonly adapter: Hex;
}

interface Reading {
  readonly hash: Hex;
  readonly orders: readonly (Due & { readonly order: HoldOrder; readonly view: GuardianView })[];
  /** Anybody may end these. */
  readonly expired: readonly ExpiredHold[];
  readonly news: readonly HoldNews[];
}

/** While no price is wrong and nothing is held, the adapters are read this often. */
const CALM_SECONDS = 600n;
/** A hold is renewed this long before it expires, if that gains at least a minute. */
const RENEWAL_SECONDS = 900n;
const LEAST_GAIN_SECONDS = 60n;

const isWrong = (verdict: Verdict | undefined): boolean => verdict === "too high" || verdict === "too low";

/**
 * Has one pool held while a price there is proven wrong.
 *
 * - L6 A member signs a hold only while its own rules prove the price wrong, and an end only once they prove it right.
 */
export class Holder {
  readonly #deps: HolderDeps;
  readonly #sender: HoldSender;
  readonly #prices: PriceVerdicts;
  /** An adapter that the policies no longer name stays here until its holds have ended. */
  readonly #adapters = new Map<Hex, OtherAdmins>();
  readonly #job = new Job(() => this.#work().catch(this.#warn));
  #case: Case | null = null;
  #reading: Reading | null = null;
  #calmUntil = 0n;
  /** The assets whose errors asked for a hold at the last look. */
  #due: ReadonlySet<Hex> = new Set();

  constructor(deps: HolderDeps, prices: PriceVerdicts) {
    this.#deps = deps;
    this.#prices = prices;
    this.#sender = new HoldSender(deps);
  }

  /** Returns at once. */
  see(look: HoldLook): void {
    const { watcher, findings, head, recall } = look;
    const verdicts = watcher.survey.assets.map(
      ({ asset }) => [asset, this.#prices.judge(watcher, asset, findings, recall(asset))] as const,
    );
    const judged = new Map(verdicts);

    const due = new Set([...judged.keys()].filter((asset) => this.#isDue(asset, judged)));
    const isNews = !due.isSubsetOf(this.#due);
    this.#due = due;

    this.#case = { ...look, verdicts: judged };
    if (isNews || head.timestamp >= this.#calmUntil) this.#job.ask();
  }

  /** A peer has signed something, perhaps about a hold that this node has not seen. */
  hear(): void {
    if (this.#adapters.size > 0) this.#job.ask();
  }

  /** The pool cannot be read, so nothing is known of its prices. */
  forget(): void {
    this.#case &&= { ...this.#case, verdicts: new Map() };
    this.#reading = null;
    this.#due = new Set();
  }

  async idle(): Promise<void> {
    await this.#job.done;
    await this.#sender.idle();
  }

  #isDue(asset: Hex, verdicts: Case["verdicts"]): boolean {
    return isWrong(verdicts.get(asset)) && !this.#prices.isOld(asset);
  }

  readonly #warn = (error: unknown): void => {
    const { log, signal } = this.#deps;
    if (!signal.aborted)
      log.warn({ event: "hold.unread", reason: messageOf(error) }, "The holds cannot be read at this block.");
  };

  async #work(): Promise<void> {
    const now = this.#case;
    if (now === null || this.#deps.signal.aborted) return;

    const { watcher, head, roster } = now;
    if (this.#reading?.hash !== head.hash) this.#reading = await this.#read(now);
    const { orders, expired, news } = this.#reading;
    const turn = { block: head.number, roster };

    const stuck = expired.flatMap((hold) => {
      const failure = this.#sender.endExpired(hold, turn);

      return failure === null ? [] : describeStuck(hold.asset, failure);
    });

    const failures = orders.map(async ({ adapter, asset, order, view }): Promise<HoldNews[]> => {
      const failure = await this.#sender.order(adapter, order, view, turn);
      const isHold = order.action === ACTION.holdTooHigh || order.action === ACTION.holdTooLow;

      return failure !== null && isHold ? [describeMissing(asset, `It could not be sent: ${failure}.`)] : [];
    });
    const all = [...news, ...stuck, ...(await Promise.all(failures)).flat()];
    tellHoldNews(watcher.plan.pool, all, (asset) => nameOf(now, asset), this.#deps);
  }

  async #read(now: Case): Promise<Reading> {
    const { watcher, head, roster, verdicts } = now;
    const { guardian, rpc, config, signal } = this.#deps;
    const at = pin(head, { rpc, multicall: config.chain.multicall, signal });

    const ids = roster.markets.flatMap(({ id, target }) => (target === watcher.plan.pool ? id : []));
    const markets = await findHoldingMarkets(guardian, ids, at);
    for (const { adapter } of markets)
      if (!this.#adapters.has(adapter)) this.#adapters.set(adapter, new OtherAdmins(rpc));

    const states = await Promise.all([...this.#adapters.keys()].map((adapter) => readAdapter(adapter, at)));
    const parts = await Promise.all(states.map((state) => this.#plan(state, markets, now, at)));

    const isCalm =
      states.every(({ holds }) => holds.length === 0) &&
      !markets.some(({ asset }) => this.#isDue(asset, verdicts));
    this.#calmUntil = isCalm ? head.timestamp + CALM_SECONDS : 0n;

    return {
      hash: head.hash,
      orders: parts.flatMap(({ orders }) => orders),
      expired: parts.flatMap(({ expired }) => expired),
      news: parts.flatMap(({ news }) => news),
    };
  }

  async #plan(
    state: AdapterState,
    all: readonly HoldingMarket[],
    now: Case,
    at: PinnedReader,
  ): Promise<Omit<Reading, "hash">> {
    const { adapter, holds, nextUntil } = state;
    const { head, verdicts } = now;
    const markets = all.filter((market) => market.adapter === adapter);
    const views = await this.#readOpenMarkets(markets, state, now);
    const repeated = await this.#listRepeated(state, now, at);
    const isRepeated = repeated?.some((bits) => bits !== 0n) === true;

    const due: Due[] = [];
    const news: HoldNews[] = holds.map(describeHold);

    // Nothing may end, or narrow, a hold before another admin's pause is safe from it.
    const keeping = isRepeated
      ? markets.find(({ marketId }) => views.get(marketId)?.ceiling === "pause")
      : undefined;
    if (keeping !== undefined) due.push({ ...keeping, action: ACTION.keep, kept: repeated ?? [] });
    else if (isRepeated) news.push(...holds.map(({ asset }) => describeOverlap(asset, adapter, repeated)));

    for (const [asset, own] of Map.groupBy(keeping === undefined ? markets : [], (market) => market.asset)) {
      const open = own.filter(({ marketId }) => views.has(marketId));
      const market = open.find(({ marketId }) => holds.some((one) => one.marketId === marketId)) ?? open[0];
      const hold = holds.find(({ marketId }) => marketId === market?.marketId);
      const verdict = verdicts.get(asset);
      const isTooLow = verdict === "too low";

      if (market && hold && verdict === "right" && repeated !== null && !isRepeated)
        due.push({ ...market, action: ACTION.end });

      if (!isWrong(verdict)) continue;

      const { cash = NaN } = now.watcher.seriesOf(asset, "backing-short").at(-1) ?? {};
      const stake = { cash, higherUsd: this.#prices.higherUsdOf(asset) };
      const needed = await chooseHold({ adapter, asset }, isTooLow, stake, at);
      if (needed === null) continue;

      const isOfKind = hold?.isTooLow === isTooLow && (hold.isOwed || !needed.isOwed);
      const until = isOfKind ? hold.until : 0n;
      if (hold?.isInForce === true && until > head.timestamp + RENEWAL_SECONDS) continue;

      if (this.#prices.isOld(asset)) news.push(describeMissing(asset, OLD));
      else if (market === undefined) news.push(describeMissing(asset, NO_AUTHORITY));
      else if (nextUntil <= (hold?.isInForce === true ? until + LEAST_GAIN_SECONDS : head.timestamp))
        news.push(describeMissing(asset, SPENT));
      else due.push({ ...market, ...needed, action: isTooLow ? ACTION.holdTooLow : ACTION.holdTooHigh });
    }

    const over = holds.find(
      ({ marketId, until }) =>
        (until <= head.timestamp || !views.has(marketId)) && !due.some((one) => one.marketId === marketId),
    );
    const orders = due.map((one) => writeOrder(one, views.get(one.marketId) as GuardianView, head, at));

    return {
      orders: await Promise.all(orders),
      expired: over === undefined || isRepeated ? [] : [{ ...over, adapter }],
      news,
    };
  }

  /** Of the markets that matter now, those on which the guardian still has its authority. */
  async #readOpenMarkets(markets: readonly HoldingMarket[], { holds }: AdapterState, now: Case) {
    const { guardian, config } = this.#deps;
    const deps = { ...this.#deps, contracts: { ...config.chain, guardian }, say: () => undefined };

    const read = markets
      .filter(
        ({ marketId, asset }) =>
          isWrong(now.verdicts.get(asset)) || holds.some((one) => one.marketId === marketId),
      )
      .map(
        async ({ marketId }) => [marketId, await readGuardian({ marketId, rung: "freeze" }, deps)] as const,
      );

    return new Map(
      (await Promise.all(read)).filter(
        ([, view]) => view.enabled && view.block.timestamp <= view.authorityUntil,
      ),
    );
  }

  /** Null where the endpoint does not give the events. A hold is then not ended before it expires. */
  async #listRepeated(state: AdapterState, { watcher, head }: Case, at: PinnedReader) {
    const { protocol } = watcher.survey;
    const switches = protocol && PROTOCOLS[protocol].controls?.holdSwitches;
    if (switches === undefined) return [];

    const others = this.#adapters.get(state.adapter) as OtherAdmins;
    return others.listRepeated(state, watcher.plan.pool, switches, head, at).catch((error: unknown) => {
      this.#warn(error);
      return null;
    });
  }
}

async function writeOrder(due: Due, view: GuardianView, head: Block, at: PinnedReader) {
  const { adapter, marketId, action, isOwed = false, kept = [] } = due;
  const { nonce } = await readView(holdsAbi.at(adapter).holdOf(marketId), at);
  const validUntil = chooseValidUntil(head.timestamp, view.validity);

  return {
    ...due,
    view,
    order: { marketId, action, isOwed, kept, nonce, validUntil, committeeDigest: view.committeeDigest },
  };
}

const nameOf = ({ watcher }: Case, asset: Hex): string =>
  watcher.survey.assets.find((one) => one.asset === asset)?.name ?? asset;
