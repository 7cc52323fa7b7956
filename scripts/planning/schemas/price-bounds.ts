import { FunctionFragment, ZeroAddress, getAddress, parseEther } from "ethers";
import { z } from "zod";
import { address as anyAddress } from "../../../committee/lib/schema.ts";
import type { IPriceBound } from "../../../types/ethers-contracts/contracts/interfaces/IPriceBound.ts";
import { whole } from "./policies.ts";

/** A witness counts for its heartbeat and a tenth, but for no longer than this. */
const OLDEST_WITNESS_SECONDS = 65 * 60;
export const MOST_GROWTH_BPS = 50_00;

const address = anyAddress.transform(getAddress);

const rateSchema = z.strictObject({
  source: address,
  call: z.string().regex(/^\w+\((uint256)?\)$/, 'a view such as "getRate()" or "convertToAssets(uint256)"'),
  argument: z
    .string()
    .regex(/^\d{1,60}$/, 'a whole number in quotes, such as "1000000"')
    .optional(),
  decimals: whole(0, 36),
});

const witnessSchema = z.strictObject({
  feed: address,
  isInCoins: z.boolean().optional(),
  heartbeat: whole(1).optional(),
  sequencer: address.optional(),
});

/** IPriceBound.Terms. */
export const boundSchema = z
  .strictObject({
    feed: address,
    base: address.optional(),
    follows: z.string().optional(),
    pricedBy: z.enum(["market", "rate"]),
    line: z.strictObject({
      start: z.number().min(1e-6).max(1e9),
      since: whole(0, 2 ** 32),
      growthBps: whole(0, MOST_GROWTH_BPS),
    }),
    rate: rateSchema.optional(),
    witness: witnessSchema.optional(),
  })
  .refine(({ pricedBy, witness }) => pricedBy === "market" || witness === undefined, {
    path: ["witness"],
    error: "a price by rate takes no witness, which would let a discount liquidate sound loans",
  })
  .refine(({ rate }) => rate === undefined || rate.call.endsWith("()") === (rate.argument === undefined), {
    path: ["rate", "argument"],
    error: "it must be there exactly if the call takes one",
  });

export type BoundParameters = z.infer<typeof boundSchema>;

/** Whether a bound holds its token to another's bound, whose feed it reads. An error of that feed then still cancels out. */
export const canFollow = ({ base, pricedBy, rate }: BoundParameters, leader: BoundParameters): boolean =>
  base === leader.feed && pricedBy === "rate" && rate !== undefined && leader.follows === undefined;

export function* listBoundProblems(
  bounds: Readonly<Record<string, BoundParameters>> = {},
): Generator<string> {
  for (const [symbol, bound] of Object.entries(bounds)) {
    const leader = bounds[bound.follows ?? ""];

    if (bound.follows !== undefined && (leader === undefined || !canFollow(bound, leader)))
      yield `bounds.${symbol}.follows must name a bound that follows no other, and whose feed is the base of a price by rate with a "rate": correct it, or remove it.`;
  }
}

export const toBoundTerms = ({
  feed,
  base,
  pricedBy,
  line,
  rate,
  witness,
}: BoundParameters): IPriceBound.TermsStruct => ({
  feed,
  base: base ?? ZeroAddress,
  isPricedByRate: pricedBy === "rate",
  line: { ...line, start: parseEther(line.start.toFixed(12)) },
  rate: {
    source: rate?.source ?? ZeroAddress,
    selector: rate === undefined ? "0x00000000" : FunctionFragment.from(rate.call).selector,
    argument: BigInt(rate?.argument ?? 0),
    decimals: rate?.decimals ?? 0,
  },
  witness: {
    feed: witness?.feed ?? ZeroAddress,
    isInCoins: witness?.isInCoins ?? false,
    maxAge: witness
      ? Math.min(OLDEST_WITNESS_SECONDS, Math.floor((11 * (witness.heartbeat ?? Infinity)) / 10))
      : 0,
    sequencer: witness?.sequencer ?? ZeroAddress,
  },
});
