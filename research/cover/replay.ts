import type { BaseContract } from "ethers";
import { network } from "hardhat";
import type { History } from "../../scripts/evaluation/forecast/history.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { deployPools, read, readEvent, sendAt, submitScores } from "./chain.ts";
import type { Deployment, Market } from "./chain.ts";
import type { Offer } from "./offers.ts";
import { COVER_USD, SETTLEMENT_HOURS, TERMS, UNITS_PER_USD, WAITING_HOURS } from "./settings.ts";
import type { Pricing } from "./settings.ts";

const AMOUNT = COVER_USD * UNITS_PER_USD;
const REFUSALS = ["PriceFell", "FeedSilent", "CapitalExceeded"];
/** In the order of `ISkillLedger.Outcome`. */
const OUTCOMES = ["open", "void", "expired", "paid"] as const;

/** What became of one offer in one pool. */
export interface Trade {
  readonly pricing: Pricing;
  /** Unix seconds. */
  readonly offeredAt: number;
  /** Null if the pool had too little capital to quote. */
  premiumUsd: number | null;
  outcome: "declined" | "refused" | (typeof OUTCOMES)[number];
  /** The buyer's payout less the premium. */
  wonUsd: number;
}

interface OpenCover {
  readonly market: Market;
  readonly hour: number;
  readonly coverId: number;
  readonly trade: Trade;
}

/** The pools, their feeds and the buyer, as time goes on. */
class Replay {
  readonly trades: Trade[] = [];
  readonly #history: History;
  readonly #deployment: Deployment;
  readonly #open = new Set<OpenCover>();
  /** For each feed, the hour of each of its rounds. */
  readonly #roundHours: number[][];
  #hour: number;

  constructor(history: History, deployment: Deployment, startHour: number) {
    this.#history = history;
    this.#deployment = deployment;
    this.#roundHours = deployment.feeds.map(() => []);
    this.#hour = startHour;
  }

  async step(hour: number, offers: readonly Offer[]): Promise<void> {
    if (offers.length > 0) await submitScores(this.#deployment, offers, this.#timeOf(hour - 1) + 1);
    await this.#publishCloses(hour);

    for (const cover of this.#open) if (hour >= cover.hour + SETTLEMENT_HOURS) await this.#settle(cover);

    for (const market of this.#deployment.markets) {
      const offer = offers.find(({ asset }) => asset === market.asset);
      if (offer) await this.#buyIfCheap(market, offer);
    }
  }

  #timeOf(hour: number): number {
    return this.#history.firstHour + hour * HOUR_S;
  }

  #roundAt(asset: number, hour: number): number {
    return 1 + (this.#roundHours[asset] ?? []).findLastIndex((published) => published <= hour);
  }

  #send(contract: BaseContract, data: string): Promise<string> {
    return sendAt(this.#deployment, this.#timeOf(this.#hour) + 1, contract, data);
  }

  async #publishCloses(until: number): Promise<void> {
    const passed = Array.from({ length: until - this.#hour }, (_, i) => this.#hour + 1 + i);
    this.#hour = until;

    for (const [asset, feed] of this.#deployment.feeds.entries()) {
      const closeAt = (hour: number): number => this.#history.assets[asset]?.closes[hour] ?? NaN;
      const hours = passed.filter((hour) => closeAt(hour) > 0).slice(-SETTLEMENT_HOURS);
      const answers = hours.map((hour) => BigInt(Math.round(1e8 * closeAt(hour))));
      const times = hours.map((hour) => this.#timeOf(hour));

      await this.#send(feed, feed.interface.encodeFunctionData("push", [answers, times]));
      this.#roundHours[asset]?.push(...hours);
    }
  }

  async #buyIfCheap(market: Market, { asset, hour, belief }: Offer): Promise<void> {
    const { pool, marketId, pricing } = market;
    const offeredAt = this.#timeOf(hour);
    const trade: Trade = { pricing, offeredAt, premiumUsd: null, outcome: "declined", wonUsd: 0 };
    this.trades.push(trade);

    try {
      const quote = pool.interface.encodeFunctionData("quote", [marketId, AMOUNT, TERMS.maxDuration]);
      const maxPremium = BigInt(await read(this.#deployment, pool, quote));
      trade.premiumUsd = Number(maxPremium) / UNITS_PER_USD;
      if (trade.premiumUsd >= belief * COVER_USD) return;

      const purchase = {
        marketId,
        amount: AMOUNT,
        duration: TERMS.maxDuration,
        maxPremium,
        holder: this.#deployment.account,
        observationRoundId: this.#roundAt(asset, hour - 1),
      };
      const hash = await this.#send(pool, pool.interface.encodeFunctionData("buy", [purchase]));
      const { coverId, premium } = await readEvent(this.#deployment, hash, pool, "CoverBought");

      trade.wonUsd -= Number(premium) / UNITS_PER_USD;
      this.#open.add({ market, hour, coverId: Number(coverId), trade });
    } catch (error) {
      const { data } = error as { readonly data?: unknown };
      if (typeof data !== "string" || !REFUSALS.includes(pool.interface.parseError(data)?.name ?? ""))
        throw error;

      trade.outcome = "refused";
    }
  }

  async #settle(cover: OpenCover): Promise<void> {
    const { market, hour, coverId, trade } = cover;
    const { pool, asset } = market;

    const start = this.#roundAt(asset, hour + WAITING_HOURS);
    const hash = await this.#send(
      pool,
      pool.interface.encodeFunctionData("settle", [coverId, start, SETTLEMENT_HOURS]),
    );
    const { outcome, owed } = await readEvent(this.#deployment, hash, pool, "CoverSettledAs");

    trade.outcome = OUTCOMES[Number(outcome)] ?? "open";
    trade.wonUsd += Number(owed) / UNITS_PER_USD;
    this.#open.delete(cover);
  }
}

/** Makes every offer in each of the three pools, on a chain in this process, and settles every cover that was bought. */
export async function replay(history: History, offers: readonly Offer[]): Promise<Trade[]> {
  const byHour = Map.groupBy(offers, ({ hour }) => hour);
  const hours = new Set([...byHour.keys()].flatMap((hour) => [hour, hour + SETTLEMENT_HOURS]));
  const startHour = Math.min(...hours) - 2;

  const initialDate = new Date(1000 * (history.firstHour + startHour * HOUR_S));
  const override = { initialDate, allowBlocksWithSameTimestamp: true, gas: 2 ** 24, gasPrice: 1e9 };
  const connection = await network.create({ network: "default", override });

  try {
    const members = offers[0]?.scoresBps.committee.length ?? 0;
    const run = new Replay(history, await deployPools(connection, history.assets.length, members), startHour);
    for (const hour of [...hours].sort((a, b) => a - b)) await run.step(hour, byHour.get(hour) ?? []);

    return run.trades;
  } finally {
    await connection.close();
  }
}
