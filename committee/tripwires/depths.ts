import type { Rpc } from "../chain/rpc.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { openWindow } from "../pool/window.ts";
import type { KeptLogs } from "../pool/window.ts";
import { look } from "./look.ts";
import type { Survey } from "./survey.ts";

/** A run on an exchange pool takes its depth away just when its price matters, so a depth counts for this long. */
const COUNTS_SECONDS = 86_400;

const EVERY_SECONDS = 3_600;

interface Measured {
  readonly usd: number;
  /** Unix seconds. */
  readonly at: number;
}

/** The standing depth of exchange pools. It takes many requests, so it is measured now and then, not at every block. */
export class Depths {
  readonly #measured = new Map<string, readonly Measured[]>();
  readonly #failures = new Map<string, string>();
  readonly #logs: KeptLogs = new Map();

  /** The most that stood in the last day, USD. */
  usdOf(asset: Hex, source: Hex): number {
    return Math.max(0, ...(this.#measured.get(asset + source) ?? []).map(({ usd }) => usd));
  }

  /** Why the last measurement failed. */
  failureOf(asset: Hex, source: Hex): string | undefined {
    return this.#failures.get(asset + source);
  }

  async measure(
    survey: Survey,
    block: Block,
    rpc: Pick<Rpc, "send" | "block">,
    at: PinnedReader,
  ): Promise<void> {
    const now = Number(block.timestamp);
    const isDue = (key: string) => now - (this.#measured.get(key)?.at(-1)?.at ?? -Infinity) >= EVERY_SECONDS;
    if (!survey.assets.some(({ asset, quotes }) => quotes.some(({ source }) => isDue(asset + source))))
      return;
    const [{ figures }, window] = await Promise.all([
      look(survey, block, at),
      openWindow(rpc, block, at, this.#logs),
    ]);
    const all = survey.assets.flatMap(({ asset, quotes }) =>
      quotes.map(async ({ source, standing }, i) => {
        const [key, own] = [asset + source, figures.get(asset)];
        if (!isDue(key)) return;
        const { ratio = NaN, price = NaN } = own?.quotes[i] ?? {};
        const kept = (this.#measured.get(key) ?? []).filter((one) => now - one.at < COUNTS_SECONDS);
        this.#measured.set(key, kept);
        try {
          // At the lower price, so that neither a pushed exchange nor a pumped feed makes a thin pool deep.
          const usd =
            ratio > 0 ? (await standing(ratio, window, at)) * Math.min(price, own?.price ?? NaN) : 0;
          this.#measured.set(key, [...kept.filter((one) => one.usd > usd), { usd: usd || 0, at: now }]);
          this.#failures.delete(key);
        } catch (error) {
          at.signal.throwIfAborted();
          this.#failures.set(key, messageOf(error));
        }
      }),
    );
    await Promise.all(all);
  }
}
