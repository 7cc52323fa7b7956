// A lending pool, its feeds and pools of Uniswap v3 as functions of the minute, for many seeded runs of a real watcher.
import { id, toBeHex } from "ethers";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { ACCEPTED_GAPS } from "../../../../committee/lib/accepted-gaps.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import type { NoteStore } from "../../../../committee/pool/store.ts";
import { planOf } from "../../../../committee/jobs/tripwires/plans.ts";
import { tripwiresSchema } from "../../../../committee/jobs/tripwires/settings.ts";
import { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import type { WatchDeps } from "../../../../committee/jobs/tripwires/watcher.ts";
import { aggregate3, word } from "../../../simulator/multicall.ts";
import type { Word } from "../../../simulator/multicall.ts";

const named = (name: string): Hex => lowerHex(`0x${id(name).slice(-40)}`);

/** The asset under test, and two that exchange pools pay in. */
export const ASSETS = [named("asset"), named("dollar"), named("ether")] as const;
export const [ASSET, DOLLAR, ETHER] = ASSETS;
/** Another asset on the same feed, which `addSibling` lists. */
export const SIBLING = named("sibling");
export const [POOL, GUARDIAN] = [named("pool"), named("guardian")];
/** The pool's source of the asset is an adapter over this feed. */
export const OWN_FEED = named("own feed");
const [ADAPTER, SIBLING_ADAPTER, MULTICALL] = [
  named("adapter"),
  named("sibling's adapter"),
  named("multicall"),
];

/** A block comes every minute. Minute 0 is this block, and the chain is older than any feed's memory. */
const [ORIGIN, ORIGIN_SECONDS] = [100_000, 1_700_000_000];
const timeOf = (minute: number): number => ORIGIN_SECONDS + 60 * minute;

/** A figure by the minute. */
export type Path = (minute: number) => number;
export const steady =
  (value: number): Path =>
  () =>
    value;
/** One figure before minute 0, and another from then on. */
export const step =
  (before: number, after: number): Path =>
  (minute) =>
    minute < 0 ? before : after;

type Views = Record<string, (minute: number, argument: bigint) => readonly Word[] | null>;

/** Liquidity between two prices of the first token, worth about `usd` for each 2 % of the price. */
export interface Position {
  readonly from: number;
  readonly to: number;
  readonly usd: number;
}

const SPACING = 10;
const tickOf = (price: number): number => Math.floor(Math.log(price) / Math.log(1.0001));
const answerOf = (usd: number): bigint => BigInt(Math.round(usd * 1e8));

export class ScriptedPool {
  /** The lending pool's prices. */
  readonly prices: Record<Hex, Path> = Object.fromEntries(ASSETS.map((asset) => [asset, steady(1)]));
  readonly sources: Record<Hex, { feeds: Hex[]; exchanges: Hex[] }> = Object.fromEntries(
    ASSETS.map((asset) => [asset, { feeds: [], exchanges: [] }]),
  );
  /** Whether the pool prices ether by the asset's own feed, as it does where the asset is wstETH. */
  isStakedEther = false;
  isFrozen: (minute: number) => boolean = () => false;
  /** The market's price as a share of the pool's that the DAO names, and the minutes of its proposal and its execution. */
  named: Readonly<Record<"ratio" | "proposed" | "executed", number>> | null = null;
  /** For how many minutes the endpoint keeps a block's state. */
  memory = Infinity;
  minute = -1;
  readonly #assets: Hex[] = [...ASSETS];
  readonly #views = new Map<string, Views[string]>();

  constructor() {
    const priceOf = (asset: bigint, minute: number) => this.prices[toBeHex(asset, 20) as Hex]!(minute);
    this.#deploy(POOL, {
      "ADDRESSES_PROVIDER()": () => [POOL],
      "getPriceOracle()": () => [POOL],
      "getPoolConfigurator()": () => [POOL],
      "getReservesList()": () => [32, this.#assets.length, ...this.#assets],
      "getAssetPrice(address)": (minute, asset) => [answerOf(priceOf(asset, minute))],
      "getSourceOfAsset(address)": (_, asset) => {
        if (asset === BigInt(ASSET)) return [ADAPTER];
        if (asset === BigInt(SIBLING)) return [SIBLING_ADAPTER];
        return [this.isStakedEther && asset === BigInt(ETHER) ? OWN_FEED : 0];
      },
    });
    this.#deploy(ADAPTER, { "ASSET_TO_USD_AGGREGATOR()": () => [OWN_FEED] });
    this.#deploy(GUARDIAN, {
      "preview(bytes32)": (minute) => [this.isFrozen(minute) ? 3 : 0, 0, 0],
      "policyOf(bytes32)": () => Array<number>(32).fill(0),
    });
    this.#deploy(ACCEPTED_GAPS, {
      "gapOf(address,address,address)": (minute) => {
        const { ratio = 0, proposed = 0, executed = Infinity } = this.named ?? {};
        return minute < executed ? [0, 0, 0] : [Math.round(ratio * 100_00), 100_00, timeOf(proposed)];
      },
    });
    for (const asset of ASSETS)
      this.#deploy(asset, { "decimals()": () => [18], "totalSupply()": () => [10n ** 27n] });
    this.feed((minute) => this.prices[ASSET]!(minute), { address: OWN_FEED });
  }

  addSibling(exchanges: Hex[]): void {
    this.#assets.push(SIBLING);
    this.prices[SIBLING] = (minute) => this.prices[ASSET]!(minute);
    this.sources[SIBLING] = { feeds: [], exchanges };

    this.#deploy(SIBLING, { "decimals()": () => [18], "totalSupply()": () => [10n ** 27n] });
    this.#deploy(SIBLING_ADAPTER, { "ASSET_TO_USD_AGGREGATOR()": () => [OWN_FEED] });
  }

  /** Prices the asset by a feed of its own, under a bound whose ceiling is 5 % above ether's price. */
  addBound(raw: Path): void {
    const feed = this.feed(raw);
    const ceiling: Path = (minute) => 1.05 * this.prices[ETHER]!(minute);
    const price: Path = (minute) => Math.min(raw(minute), ceiling(minute));
    this.prices[ASSET] = price;
    this.feed(this.prices[ETHER]!, { address: OWN_FEED });

    this.#deploy(ADAPTER, {
      "ASSET_TO_USD_AGGREGATOR()": () => null,
      "decimals()": () => [8],
      "boundedFeed()": () => [feed],
      "terms()": () => [feed, OWN_FEED, 0, 10n ** 18n, ...Array<number>(10).fill(0)],
      "status()": (minute) => [
        ...[raw, price, steady(0), ceiling].map((path) => answerOf(path(minute))),
        0,
        10n ** 18n,
        0,
      ],
    });
  }

  /** A feed that reports every `heartbeat` minutes, for the last time at `last`. Its newest report has the present price. */
  feed(price: Path, { heartbeat = 60, last = Infinity, address = this.#newAddress(), over = "" } = {}): Hex {
    const offset = Number.isFinite(last) ? last : 0;
    const newest = (minute: number) => 1e6 + Math.floor((Math.min(minute, last) - offset) / heartbeat);
    const roundOf = (minute: number, round: number) => {
      const time = timeOf(offset + (round - 1e6) * heartbeat);
      const isKnown = round <= newest(minute) && time > 0;
      return isKnown ? [round, answerOf(price(minute)), time, time, round] : null;
    };
    this.#deploy(address, {
      "decimals()": () => [8],
      "aggregator()": () => (over === "" ? null : [over]),
      "latestRoundData()": (minute) => roundOf(minute, newest(minute)),
      "getRoundData(uint80)": (minute, round) => roundOf(minute, Number(round)),
    });
    return address;
  }

  /** `ratio` is what the first token costs in the second. */
  exchange(
    pair: readonly [Hex, Hex],
    ratio: Path,
    positionsAt: (minute: number) => readonly Position[],
  ): Hex {
    const address = this.#newAddress();
    const netsAt = (minute: number) =>
      positionsAt(minute).flatMap(({ from, to, usd }) => {
        const liquidity = BigInt(Math.round(usd * 100)) * 10n ** 18n;
        const [lower, upper] = [Math.floor(tickOf(from) / SPACING), Math.floor(tickOf(to) / SPACING) + 1];
        return [[lower * SPACING, liquidity] as const, [upper * SPACING, -liquidity] as const];
      });
    const sumOf = (minute: number, counts: (tick: number) => boolean) =>
      netsAt(minute).reduce((sum, [tick, net]) => (counts(tick) ? sum + net : sum), 0n);
    const signed = (value: bigint | number) => BigInt.asUintN(256, BigInt(value));
    this.#deploy(address, {
      "token0()": () => [pair[0]],
      "token1()": () => [pair[1]],
      "fee()": () => [500],
      "tickSpacing()": () => [SPACING],
      "slot0()": (minute) => [
        BigInt(Math.round(Math.sqrt(ratio(minute)) * 2 ** 96)),
        signed(tickOf(ratio(minute))),
      ],
      "liquidity()": (minute) => [sumOf(minute, (tick) => tick <= tickOf(ratio(minute)))],
      "ticks(int24)": (minute, at) => [1, signed(sumOf(minute, (tick) => signed(tick) === at))],
      "tickBitmap(int16)": (minute, at) => [
        netsAt(minute)
          .map(([tick]) => tick / SPACING)
          .filter((place) => signed(place >> 8) === at)
          .reduce((bits, place) => bits | (1n << BigInt(place & 255)), 0n),
      ],
    });
    return address;
  }

  get head(): Block {
    return this.#blockOf(this.minute);
  }

  get deps(): WatchDeps {
    const numberOf = (hash: Hex) => Number(hash) - ORIGIN;
    const rpc: WatchDeps["rpc"] = {
      head: () => Promise.resolve(this.head),
      block: (number) => Promise.resolve(this.#blockOf(Number(number) - ORIGIN)),
      call: (_, data, hash) => this.#call(data, numberOf(hash)),
      send: (method, [asked, tag]) => {
        if (method === "eth_getLogs") return Promise.resolve([]);

        const { to, data } = asked as { to?: Hex; data: Hex };
        return to === undefined ? Promise.resolve("0x") : this.#call(data, numberOf(tag as Hex));
      },
    };
    return { rpc, multicall: MULTICALL, signal: new AbortController().signal };
  }

  /** A node's watcher that starts at the present minute. */
  watch(store?: NoteStore, mode = "alert"): Promise<Watcher> {
    const rules = { "price-gap": mode, "stuck-price": mode };
    const tripwires = tripwiresSchema.parse({ assets: this.sources, rules });
    const feeds = { markets: {}, staleAfterSeconds: 7_200, staleAfterSecondsOf: {}, sequencer: undefined };
    const plan = planOf(POOL, { tripwires, pools: [], feeds }, () => []);
    return Watcher.open(plan, this.head, { ...this.deps, ...(store && { store }) });
  }

  #blockOf(minute: number): Block {
    const [hash, parentHash] = [0, 1].map((back) => toBeHex(ORIGIN + minute - back, 32)) as [Hex, Hex];
    return { number: BigInt(ORIGIN + minute), hash, parentHash, timestamp: BigInt(timeOf(minute)) };
  }

  #call(data: Hex, minute: number): Promise<Hex> {
    if (this.minute - minute > this.memory)
      return Promise.reject(new ChainError("RPC_REFUSED", "missing trie node"));
    const answerTo = (target: Hex, asked: string): string | null =>
      target === MULTICALL
        ? aggregate3(asked, answerTo)
        : (this.#views
            .get(target + asked.slice(0, 8))?.(minute, BigInt(`0x0${asked.slice(8, 72)}`))
            ?.map(word)
            .join("") ?? null);
    return Promise.resolve<Hex>(`0x${aggregate3(data.slice(2), answerTo)}`);
  }

  #newAddress(): Hex {
    return named(`contract ${this.#views.size}`);
  }

  #deploy(address: Hex, views: Views): void {
    for (const [signature, view] of Object.entries(views))
      this.#views.set(address + id(signature).slice(2, 10), view);
  }
}

export function aStore(): NoteStore {
  const kept = new Map<Hex, Map<Hex, string>>();
  return {
    notesOf: (topic) => kept.get(topic) ?? new Map(),
    saveNotes: (topic, notes) => kept.set(topic, new Map([...(kept.get(topic) ?? []), ...notes])),
  };
}
