// The calls for the lines about the DAO's own money: rewards, payments, and moves between vaults.
import { ZeroAddress, isAddress, parseUnits } from "ethers";
import type { PinnedRpc } from "../chain/rpc.ts";
import { readOptionalView, readOptionalViews, readViews } from "../chain/views.ts";
import { gateAbi } from "../lib/abi.ts";
import type { Call } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { NATIVE, tokenAbi, tokenVaultAbi } from "../lib/token.ts";
import { printable, trueOf } from "../lib/words.ts";
import { DAY_S, formatTokens, readRewards, readToken } from "./funds.ts";
import type { Token } from "./funds.ts";
import type { FundWish } from "./wishes.ts";

export interface FundPlan {
  readonly steps: readonly (Call & { readonly value?: bigint })[];
  readonly warnings: readonly string[];
  /** Of the contracts that it calls, by their addresses. */
  readonly names: Readonly<Record<string, string>>;
}

export interface FundContext {
  /** Makes the proposal's calls, and holds the treasury. */
  readonly executor: Hex;
  /** The address of a token that a line names by its symbol. Throws a sentence. */
  readonly findToken: (written: string, place: string) => Hex;
  readonly currency: string | null;
  readonly at: PinnedRpc;
}

const NATIVE_DECIMALS = 18;

/** An address in mixed case must have its checksum, which finds most slips. */
function readAddress(written: string, place: string): Hex {
  const isValid: boolean = written.startsWith("0x") && isAddress(written);
  if (isValid && written !== ZeroAddress) return lowerHex(written);

  throw new ReviewError(
    `${place} has "${printable(written)}", which is no address, or has a wrong checksum: copy it again.`,
  );
}

function toUnits({ amount, place }: FundWish, { symbol, decimals }: Omit<Token, "address">): bigint {
  if ((amount.split(".")[1]?.length ?? 0) <= decimals) return parseUnits(amount, decimals);

  throw new ReviewError(
    `${place} has more decimals than ${symbol}, which has ${decimals}: round the amount.`,
  );
}

export function planFundWish(wish: FundWish, context: FundContext): Promise<FundPlan> {
  switch (wish.kind) {
    case "rewards":
      return planRewards(wish, context);
    case "payment":
      return planPayment(wish, context);
    case "move":
      return planMove(wish, context);
  }
}

async function planRewards(
  wish: FundWish & { kind: "rewards" },
  { executor, at }: FundContext,
): Promise<FundPlan> {
  const { place } = wish;
  const address = readAddress(wish.gate, place);
  const gate = gateAbi.at(address);
  const rewards = await readRewards(address, at);
  if (rewards === null)
    throw new ReviewError(`${place} names ${address}, which is no incentive gate: check the address.`);

  const [dao, isSuspended] = await readViews([gate.dao(), gate.suspended()], at);
  if (dao !== executor)
    throw new ReviewError(
      `${place} names a gate that obeys ${dao}, and this proposal's calls are made by ${executor}.`,
    );

  const perDay = toUnits(wish, rewards.token);
  const rate = (perDay + DAY_S / 2n) / DAY_S;
  if (rate === 0n && perDay > 0n)
    throw new ReviewError(`${place} asks for less than one base unit a second: raise the amount.`);

  const isRounded = 1_000n * (rate * DAY_S - perDay) > perDay || 1_000n * (perDay - rate * DAY_S) > perDay;
  const warnings = trueOf([
    isRounded &&
      `${place} pays ${formatTokens(rate * DAY_S, rewards.token)} a day, because the rate counts whole units a second.`,
    isSuspended &&
      rate > 0n &&
      `${place} only sets the rate. The score has suspended these rewards, and they resume only in calm.`,
    rewards.paidRate === null &&
      rate === 0n &&
      `${place} takes effect when the staking contract's present period ends.`,
    rewards.admin !== address && `${place} names a gate that is not the admin of its rewards.`,
  ]);
  return {
    steps: [gate.setEmission(rate)],
    warnings,
    names: { [address]: `the gate of the ${rewards.name}` },
  };
}

async function planPayment(wish: FundWish & { kind: "payment" }, context: FundContext): Promise<FundPlan> {
  const { executor, currency, at } = context;
  const { place } = wish;
  const to = readAddress(wish.to, place);
  const isNative = wish.token.toLowerCase() === currency?.toLowerCase();
  const address = isNative
    ? NATIVE
    : /^0x/.test(wish.token)
      ? readAddress(wish.token, place)
      : context.findToken(wish.token, place);

  if (address === NATIVE) {
    const value = toUnits(wish, { symbol: wish.token, decimals: NATIVE_DECIMALS });
    return { steps: [{ target: to, data: "0x", value }], warnings: [], names: {} };
  }

  const [held, decimals] = await readOptionalViews(
    [tokenAbi.at(address).balanceOf(executor), tokenAbi.at(address).decimals()],
    at,
  );
  if (held === null || decimals === null)
    throw new ReviewError(`${place} names ${address}, which is no token: check the address.`);
  if (to === address)
    throw new ReviewError(`${place} pays the token's own contract, where the money would be lost.`);

  const token = await readToken(address, at);
  const amount = toUnits(wish, token);
  // Some tokens answer false instead of reverting.
  const warnings =
    amount > held
      ? [`${place} pays more than the ${formatTokens(held, token)} that the treasury holds now.`]
      : [];
  return { steps: [tokenAbi.at(address).transfer(to, amount)], warnings, names: {} };
}

async function planMove(wish: FundWish & { kind: "move" }, { executor, at }: FundContext): Promise<FundPlan> {
  const { place } = wish;
  const from = wish.from === null ? null : readAddress(wish.from, place);
  const to = wish.to === null ? null : readAddress(wish.to, place);
  const vaults = [from, to].filter((vault) => vault !== null);
  if (from === to) throw new ReviewError(`${place} moves the funds to where they are: name another place.`);

  const assets = await Promise.all(
    vaults.map((vault) => readOptionalView(tokenVaultAbi.at(vault).asset(), at)),
  );
  const [asset = null] = assets;
  if (asset === null || assets.some((one) => one !== asset))
    throw new ReviewError(`${place} must name ERC-4626 vaults of one token: check the addresses.`);

  const amount = toUnits(wish, await readToken(asset, at));
  const leaving = from === null ? [] : [tokenVaultAbi.at(from).withdraw(amount, executor, executor)];
  const entering =
    to === null
      ? []
      : [tokenAbi.at(asset).approve(to, amount), tokenVaultAbi.at(to).deposit(amount, executor)];

  return { steps: [...leaving, ...entering], warnings: [], names: {} };
}
