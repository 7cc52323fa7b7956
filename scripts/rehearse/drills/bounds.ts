// Makes the feed behind each bound wildly wrong, and reads the pool's price in the same block. No node runs.
import { dataSlice, id } from "ethers";
import { boundAbi } from "../../../committee/lib/abi.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { percent, trueOf } from "../../../committee/lib/words.ts";
import type { PlannedBound } from "../../deploy/targets/pool/price-bounds.ts";
import type { ForkPool } from "../../fork/loans.ts";
import { readPrices } from "../../fork/pool-prices.ts";
import type { System } from "../../fork/system.ts";
import { creationCode, readArtifact } from "../../planning/artifacts.ts";
import { listed } from "../../report/words.ts";
import { NO_POOL, isolate } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";

const ERROR = 1_000n;
/** A bound lets 5 % through, and may stand a tenth away from its line. */
const MOST_EXCESS = 0.17;
const ORIGINAL = dataSlice(id("the feed's own code"), 12);

interface Trial {
  readonly symbol: string;
  /** The pool's price as a multiple of its price before; NaN if it gives none. */
  readonly high: number;
  readonly low: number;
  readonly isFloorDue: boolean;
}

async function tryBound(system: System, pool: ForkPool, bound: PlannedBound): Promise<Trial> {
  const { fork } = system;
  const { symbol, asset, feed, address, pricedBy, rate } = bound;
  const readPrice = async (): Promise<number> =>
    (await readPrices(pool, (await fork.reader.pin()).at)).get(lowerHex(asset)) ?? NaN;

  const right = await readPrice();
  const { raw = 0n } = (await fork.tryView(boundAbi.at(address).status())) ?? {};

  const misprice = (answer: bigint): Promise<number> =>
    isolate(system, async () => {
      const creation = creationCode(readArtifact("MispricedFeed"), [ORIGINAL, answer], new Map());

      await fork.request("hardhat_setCode", ORIGINAL, await fork.request("eth_getCode", feed, "latest"));
      fork.forget(feed);
      await fork.request(
        "hardhat_setCode",
        feed,
        await fork.request("eth_call", { data: creation }, "latest"),
      );
      await fork.request("evm_mine");

      return (await readPrice()) / right;
    });

  return {
    symbol,
    high: await misprice(raw * ERROR),
    low: await misprice(raw / ERROR),
    isFloorDue: pricedBy === "rate" && rate !== undefined,
  };
}

const isHeld = (multiple: number): boolean => Math.abs(multiple - 1) <= MOST_EXCESS;

const describeError = (multiple: number): string =>
  isHeld(multiple) ? percent(Math.round(10_000 * Math.abs(multiple - 1))) : "not held back";

export async function tryBounds(system: System): Promise<Findings> {
  const { deployment, pool } = system;
  if (deployment === null || pool === null) return notRun(NO_POOL);

  const { bounds = [] } = deployment.breakwater.priceBounds ?? {};
  if (bounds.length === 0) return notRun('The parameters have no "bounds".');

  const trials: Trial[] = [];
  for (const bound of bounds) trials.push(await tryBound(system, pool, bound));

  const name = (some: readonly Trial[]): string => listed(some.map(({ symbol }) => symbol));
  const floorless = trials.filter(({ low }) => !isHeld(low));

  return {
    summary: `The feeds behind the bounds of ${name(trials)} reported a thousand times the right price, and then a thousandth of it.`,
    failures: trials.flatMap(({ symbol, high, low, isFloorDue }) =>
      trueOf([
        !isHeld(high) &&
          `The pool took a price of ${symbol} that was far too high: check bounds.${symbol}.base.`,
        isFloorDue &&
          !isHeld(low) &&
          `The pool took a price of ${symbol} that was far too low: check bounds.${symbol}.rate.`,
      ]),
    ),
    caveats: trueOf([
      floorless.length > 0 &&
        `No bound stopped a price of ${name(floorless)} that was too low, because a floor needs a rate or a fresh witness.`,
    ]),
    table: {
      head: ["asset", "too high by", "too low by"],
      rows: trials.map(({ symbol, high, low }) => [symbol, describeError(high), describeError(low)]),
    },
    figures: { trials },
  };
}
