// Finds where a wrapper's rate can be read apart from its price, and how fast it has grown.
import { FunctionFragment, concat, getAddress, toBeHex } from "ethers";
import type { Block, PinnedReader } from "../../../../committee/chain/chain-reader.ts";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { quantity } from "../../../../committee/chain/rpc.ts";
import { readMany, readOptionalViews } from "../../../../committee/chain/views.ts";
import { readFeedsBehind } from "../../../../committee/jobs/tripwires/own-oracle.ts";
import { Abi } from "../../../../committee/lib/calls.ts";
import type { Call } from "../../../../committee/lib/calls.ts";
import { BreakwaterError } from "../../../../committee/lib/errors.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { addressAt, unitOf } from "../../../../committee/pool/gauge.ts";
import type { Past } from "../../../../committee/pool/past.ts";
import type { Chain } from "../../../command-line/chain.ts";
import { rateProvidersOf } from "../../../live-pool/oracles.ts";
import { MOST_GROWTH_BPS } from "../../../planning/schemas/price-bounds.ts";
import type { BoundParameters } from "../../../planning/schemas/price-bounds.ts";
import type { Reserve } from "../../../protocols/draft.ts";

export type Rate = NonNullable<BoundParameters["rate"]>;

/** Of Aave's and Compound's capped adapters, whose ratio is the one before the cap, and of ERC-4626. */
const ABI = new Abi([
  "function RATIO_DECIMALS() view returns (uint8)",
  "function ratioDecimals() view returns (uint8)",
  "function asset() view returns (address)",
  "function getSnapshotRatio() view returns (uint256)",
  "function getSnapshotTimestamp() view returns (uint256)",
]);

/** Only the first shows Maple's impaired loans. */
const VAULT_RATES = ["convertToExitAssets(uint256)", "convertToAssets(uint256)"];

/** Of wstETH, rETH, cbETH and weETH. Each has 18 decimals. */
const TOKEN_RATES = ["stEthPerToken()", "getExchangeRate()", "exchangeRate()", "getRate()"];

/** PriceBound.SOURCE_GAS. */
const SOURCE_GAS = 200_000;
const YEAR_SECONDS = 365 * 86_400;
/** A shorter time says too little about a yield. */
const LEAST_SECONDS = 7 * 86_400;

const toCall = ({ source, call, argument }: Rate): Call => ({
  target: lowerHex(source),
  data: concat([FunctionFragment.from(call).selector, toBeHex(BigInt(argument ?? 0), 32)]) as Hex,
});

const toNumber = (answer: unknown, { decimals }: Rate): number =>
  typeof answer === "string" && answer.length >= 66 ? Number(answer.slice(0, 66)) / 10 ** decimals : NaN;

async function readRatioDecimals(feed: Hex, at: PinnedReader): Promise<bigint | null> {
  const [ofAave, ofCompound] = await readOptionalViews(
    [ABI.at(feed).RATIO_DECIMALS(), ABI.at(feed).ratioDecimals()],
    at,
  );

  return ofAave ?? ofCompound;
}

/** False where an adapter hides its ratio, and takes it from another contract than the token. That may be a market's feed. */
export async function isRateKnown(token: Hex, feed: Hex, at: PinnedReader): Promise<boolean> {
  if ((await readRatioDecimals(feed, at)) !== null) return true;

  const getters = (await readFeedsBehind(feed, at)).flatMap(rateProvidersOf);
  const providers = await Promise.all(getters.map((getter) => addressAt(getter, at)));

  return providers.every((one) => one === null || one === token);
}

async function listTokenRates({ token, decimals }: Reserve, at: PinnedReader): Promise<Rate[]> {
  const held = await addressAt(ABI.at(token).asset(), at);
  const heldUnit = held === null ? NaN : await unitOf(held, at);
  const source = getAddress(token);

  return [
    ...(heldUnit > 0 ? VAULT_RATES : []).map((call) => ({
      source,
      call,
      argument: String(10n ** BigInt(decimals)),
      decimals: Math.round(Math.log10(heldUnit)),
    })),
    ...TOKEN_RATES.map((call) => ({ source, call, decimals: 18 })),
  ];
}

/** A floor on another rate than the price's could hide a loss, so the adapter's own is the only one where it has one. */
async function listCandidates(reserve: Reserve, feed: Hex, at: PinnedReader): Promise<Rate[]> {
  const decimals = await readRatioDecimals(feed, at);

  return decimals === null
    ? listTokenRates(reserve, at)
    : [{ source: getAddress(feed), call: "getRatio()", decimals: Number(decimals) }];
}

/** Those that the token itself answers. An adapter's ratio may have a market's discount in it. */
export async function readTokenRates(reserve: Reserve, at: PinnedReader): Promise<number[]> {
  const rates = await listTokenRates(reserve, at);
  const answers = await readMany(rates.map(toCall), at);

  return rates.map((rate, place) => toNumber(answers[place], rate)).filter((value) => value > 0);
}

/** NaN if it fails, or needs more gas than a bound gives it. */
async function readWithinGas(
  rate: Rate,
  { rpc }: Chain,
  { blockHash, signal }: PinnedReader,
): Promise<number> {
  const { target: to, data } = toCall(rate);
  const answer = await rpc
    .send("eth_call", [{ to, data, gas: quantity(SOURCE_GAS) }, { blockHash }], signal, "0x", true)
    .catch((error: unknown) => {
      if (!(error instanceof ChainError)) throw error;
    });

  return toNumber(answer, rate);
}

/** The first rate that `fits`, with its value. */
export async function findRate(
  { reserve, feed }: { readonly reserve: Reserve; readonly feed: Hex },
  fits: (value: number) => boolean,
  chain: Chain,
  at: PinnedReader,
): Promise<{ readonly rate: Rate; readonly value: number } | null> {
  for (const rate of await listCandidates(reserve, feed, at)) {
    const [answer] = await readMany([toCall(rate)], at);
    if (!fits(toNumber(answer, rate))) continue;

    const value = await readWithinGas(rate, chain, at);
    if (fits(value)) return { rate, value };
  }

  return null;
}

const toYearlyBps = (growth: number, seconds: number): number | null =>
  Number.isFinite(growth) && seconds >= LEAST_SECONDS
    ? Math.min(MOST_GROWTH_BPS, Math.max(0, Math.round((10_000 * growth * YEAR_SECONDS) / seconds)))
    : null;

/** Last year's yield, or else that since the snapshot in Aave's adapter. Null where neither can be read. */
export async function readGrowthBps(
  { rate, value, feed }: { readonly rate: Rate; readonly value: number; readonly feed: Hex },
  { past, block, at }: { readonly past: Past; readonly block: Block; readonly at: PinnedReader },
): Promise<number | null> {
  const [old] = await past
    .blockBefore(YEAR_SECONDS)
    .then((number) => readMany([toCall(rate)], past.at(number)))
    .catch((error: unknown) => {
      if (error instanceof BreakwaterError) return [];
      throw error;
    });
  const ofYear = toYearlyBps(value / toNumber(old, rate) - 1, YEAR_SECONDS);
  if (ofYear !== null) return ofYear;

  const adapter = ABI.at(feed);
  const [ratio, takenAt, decimals] = await readOptionalViews(
    [adapter.getSnapshotRatio(), adapter.getSnapshotTimestamp(), adapter.RATIO_DECIMALS()],
    at,
  );
  if (ratio === null || takenAt === null || decimals === null) return null;

  return toYearlyBps((value * 10 ** Number(decimals)) / Number(ratio) - 1, Number(block.timestamp - takenAt));
}
