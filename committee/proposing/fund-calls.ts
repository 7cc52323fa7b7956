// The calls for the lines about the DAO's own money: rewards, payments, and moves between vaults.
import { ZeroAddress, formatUnits, isAddress, parseUnits } from "ethers";
import type { PinnedRpc } from "../chain/rpc.ts";
import { readEach, readOptionalView, readOptionalViews, readViews } from "../chain/views.ts";
import { gateAbi } from "../lib/abi.ts";
import type { Call } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { NATIVE, tokenAbi, tokenVaultAbi } from "../lib/token.ts";
import { printable, trueOf } from "../lib/words.ts";
import { findPool } from "../pool/protocols.ts";
import { readStake } from "../proposals/chain/links.ts";
import { decodeActions } from "../proposals/decode/calls.ts";
import { effectsOf } from "../proposals/effects/called.ts";
import type { ProposalFile } from "./file/proposal-file.ts";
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
  /** The DAO's own. */
  readonly vaults: readonly Hex[];
  /** All of the proposal's lines about funds, in their order. */
  readonly wishes: readonly FundWish[];
  readonly at: PinnedRpc;
}

const NATIVE_DECIMALS = 18;

/** An address in mixed case must have its checksum, which finds most slips. */
function readAddress(written: string, place: string): Hex {
  const isValid: boolean = written.startsWith("0x") && isAddress(written);
  if (isValid && written !== ZeroAddress) return lowerHex(written);
  if (/^[^.]+(\.[a-z][^.]*)+$/i.test(written))
    throw new ReviewError(
      `${place} has "${printable(written)}", and names are not resolved: write the address.`,
    );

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
  const { timestamp: now } = await at.reader.head(at.signal);

  // Only Aave's programmes have an end, and a gate cannot move it.
  const hasEnd = rewards.paidRate !== null && rate > 0n;
  const end = new Date(1_000 * Number(rewards.endsAt)).toISOString().slice(0, 10);
  if (hasEnd && rewards.endsAt <= now)
    throw new ReviewError(
      `${place} would pay nothing, because the programme ended on ${end}: have an emission admin other than the gate set a later end first.`,
    );

  const warnings = trueOf([
    hasEnd && `${place} pays only until the programme ends on ${end}.`,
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

async function refuseTokenOrPool(payee: Hex, place: string, at: PinnedRpc): Promise<void> {
  const reads = await readEach([tokenAbi.at(payee).decimals(), tokenAbi.at(payee).totalSupply()], at);
  // Only an account without code, or a wallet, lets every question pass in silence.
  if (reads.every(({ is }) => is === "silence")) return;

  const isToken = reads.every(({ is }) => is === "answer");
  if (isToken || (await findPool(payee, at)) !== null)
    throw new ReviewError(
      `${place} pays ${isToken ? "a token's" : "a pool's"} own contract, where the money would be lost: check the address.`,
    );
}

/** Neither a token nor a pool gives back what it is sent by a plain transfer. */
export async function checkPayees(
  { funds, file }: { readonly funds: readonly FundWish[]; readonly file?: ProposalFile | undefined },
  at: PinnedRpc,
): Promise<void> {
  const typed = funds
    .filter((wish) => wish.kind === "payment")
    .map(({ to, place }) => ({ to: readAddress(to, place), place }));

  // Ether that comes with a function is that function's to use.
  const filed = effectsOf(decodeActions(file?.actions ?? [])).flatMap(({ kind, call, to }) => {
    const isPlain = call?.selector === null || (call?.known?.kind === "outflow" && call.value === 0n);
    return kind === "outflow" && isPlain && !call.isRemote && to !== null
      ? { to, place: `Call ${call.path} of the file` }
      : [];
  });

  await Promise.all([...typed, ...filed].map(({ to, place }) => refuseTokenOrPool(to, place, at)));
}

const readUnderlying = (vault: string, at: PinnedRpc): Promise<Hex | null> =>
  readOptionalView(tokenVaultAbi.at(lowerHex(vault)).asset(), at);

/** What the earlier lines take out of vaults into the treasury, less what they put in. */
async function sumEarlierMoves(wish: FundWish, token: Token, { wishes, at }: FundContext): Promise<bigint> {
  let total = 0n;

  for (const earlier of wishes.slice(0, wishes.indexOf(wish))) {
    if (earlier.kind !== "move" || (earlier.from === null) === (earlier.to === null)) continue;

    const vault = readAddress(earlier.from ?? earlier.to ?? "", earlier.place);
    if ((await readUnderlying(vault, at)) === token.address)
      total += (earlier.to === null ? 1n : -1n) * toUnits(earlier, token);
  }

  return total;
}

/** Throws a sentence with the line that would fetch what is lacking, if one of the DAO's vaults has that much. */
async function offerMove(
  { place }: FundWish,
  lacking: bigint,
  token: Token,
  context: FundContext,
): Promise<void> {
  for (const vault of context.vaults) {
    const stake = await readStake(vault, [context.executor], context.at);
    if (stake?.underlying !== token.address || stake.assets < lacking) continue;

    // A trailing zero keeps three decimals from reading as thousands.
    const amount = formatUnits(lacking, token.decimals)
      .replace(/\.0$/, "")
      .replace(/\.\d{3}$/, "$&0");
    throw new ReviewError(
      `${place} pays ${formatTokens(lacking, token)} more than the treasury's balance, and a vault has them: put the line "move ${amount} from ${vault} to the treasury" before it.`,
    );
  }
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

  const token = await readToken(address, at);
  const amount = toUnits(wish, token);
  const available = held + (await sumEarlierMoves(wish, token, context));
  if (amount > available) await offerMove(wish, amount - available, token, context);

  // Some tokens answer false instead of reverting.
  const warnings =
    amount > available
      ? [`${place} pays more than the ${formatTokens(available, token)} that the treasury holds now.`]
      : [];
  return { steps: [tokenAbi.at(address).transfer(to, amount)], warnings, names: {} };
}

async function planMove(wish: FundWish & { kind: "move" }, context: FundContext): Promise<FundPlan> {
  const { executor, at } = context;
  const { place } = wish;
  const from = wish.from === null ? null : readAddress(wish.from, place);
  const to = wish.to === null ? null : readAddress(wish.to, place);
  const vaults = [from, to].filter((vault) => vault !== null);
  if (from === to) throw new ReviewError(`${place} moves the funds to where they are: name another place.`);

  const assets = await Promise.all(vaults.map((vault) => readUnderlying(vault, at)));
  const [asset = null] = assets;
  if (asset === null || assets.some((one) => one !== asset))
    throw new ReviewError(`${place} must name ERC-4626 vaults of one token: check the addresses.`);

  const amount = toUnits(wish, await readToken(asset, at));
  const leaving = from === null ? [] : [tokenVaultAbi.at(from).withdraw(amount, executor, executor)];
  const entering =
    to === null
      ? []
      : [tokenAbi.at(asset).approve(to, amount), tokenVaultAbi.at(to).deposit(amount, executor)];

  const warnings = trueOf([
    to !== null &&
      !context.vaults.includes(to) &&
      `${place} moves funds into a vault that is not listed as the DAO's, so they count as a payment. If it is the DAO's, name it with --vault, and under vaults in node.json.`,
  ]);
  return { steps: [...leaving, ...entering], warnings, names: {} };
}
