import { formatUnits, getAddress, isError } from "ethers";
import type { Interface } from "ethers";
import type { View } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { tokenAbi } from "../../committee/lib/token.ts";
import { MARKET_KIND } from "../../committee/chain/roster.ts";
import type { Ask } from "../../committee/proposals/chain/governors/governor.ts";
import { DeployError } from "./errors.ts";
import type { CollateralMarket } from "./markets.ts";
import { ParametersError } from "./parameters.ts";
import type { AddressBySymbol, MarketParameters } from "./parameters.ts";
import { stepOf } from "./plan.ts";
import type { Call, Plan, Step } from "./plan.ts";
import type { GuardianParameters } from "./schemas/policies.ts";
import { address as anyAddress } from "../../committee/lib/schema.ts";

// What the protocols have in common: reading what a market lists, and comparing that with the parameters.

/** With its checksum, as a plan has addresses. */
export const addressSchema = anyAddress.transform(getAddress);

/** What the parameters say of a market. */
export interface Reviewed {
  readonly parameters: MarketParameters;
  readonly tokens: AddressBySymbol;
  readonly feeds: AddressBySymbol;
}

/** Hardhat's own provider reports a revert as a `SolidityError`. */
export const isRefusal = (error: unknown): boolean =>
  isError(error, "BAD_DATA") ||
  isError(error, "CALL_EXCEPTION") ||
  (error instanceof Error && error.name === "SolidityError");

/** Null where a contract lacks the function, or refuses. */
export const orNull = <Answer>(answer: Promise<Answer>): Promise<Answer | null> =>
  answer.catch((error: unknown) => {
    if (isRefusal(error)) return null;
    throw error;
  });

export const answerOf = async <Answer>({ provider }: Plan, view: View<Answer>): Promise<Answer | null> =>
  view.decode(await orNull(provider.call({ to: view.target, data: view.data })));

export const askWith =
  (reader: Plan): Ask =>
  (view) =>
    answerOf(reader, view);

/** With its checksum, as a plan has addresses. */
export async function addressFrom(reader: Plan, view: View<Hex>): Promise<string | null> {
  const address = await answerOf(reader, view);
  return address && getAddress(address);
}

/** A contract that the parameters name under `key`. `ask` refuses the file where it does not answer as `what`. */
export function named(reader: Plan, address: string, abi: Interface, key: string, what: string) {
  const ask = async <Answer>(view: View<Answer>): Promise<Answer> => {
    const answer = await answerOf(reader, view);
    if (answer !== null) return answer;
    throw new ParametersError(
      `${key} (${address}) is no ${what} on this chain, for it lacks ${view.name}(): correct it.`,
    );
  };
  return {
    contract: reader.connect(address, abi),
    ask,
    askAddress: async (view: View<Hex>) => getAddress(await ask(view)),
  };
}

export type Named = ReturnType<typeof named>;

/** A call with which a market's admin gives an adapter its role. */
export function grantOf(
  [title, reason]: readonly [string, string],
  by: string,
  { target: to, data }: { readonly target: string; readonly data: string },
  isDone: () => Promise<boolean>,
  gas = 60_000,
): Step {
  return { ...stepOf(title, by, { to, data }, gas, isDone), reason };
}

/** A call of an `Abi`, as a plan has it. */
export const toCall = ({ target, data }: { readonly target: string; readonly data: string }): Call => ({
  to: target,
  data,
});

/** The admin's call that takes a role from a replaced adapter. */
export function planRevocation(
  { role, adapter, admin }: Readonly<Record<"role" | "adapter" | "admin", string>>,
  call: Parameters<typeof grantOf>[2],
  holds: () => Promise<boolean>,
): Step {
  return grantOf(
    [`Revoke ${role} from ${adapter}`, "that adapter is replaced"],
    admin,
    call,
    async () => !(await holds()),
  );
}

type Rung = keyof GuardianParameters["rungs"];

/** Refuses whatever the policies ask for and the protocol lacks. */
export function requireOffered({ parameters }: Reviewed, name: string, offered: readonly Rung[]): void {
  const refuse = (key: string, remedy: string): never => {
    throw new ParametersError(`${key} is not possible on ${name}: ${remedy}.`);
  };
  for (const section of ["caps", "liquidity"] as const)
    if (Object.keys(parameters[section] ?? {}).length > 0) refuse(`"${section}"`, "remove it");
  for (const [symbol, policy] of Object.entries(parameters.steward))
    for (const rule of ["liquidationThreshold", "borrowCap", "eModes"] as const)
      if (policy[rule] !== null) refuse(`steward.${symbol}.${rule}`, "set it to null");
  const guardians = Object.entries(parameters.guardian).map(
    ([symbol, one]) => [`guardian.${symbol}`, one] as const,
  );
  const { pool } = parameters;
  for (const [key, { rungs, emergency }] of [
    ...guardians,
    ...(pool ? [["pool.guardian", pool.guardian] as const] : []),
  ]) {
    for (const [rung, rule] of Object.entries(rungs))
      if (rule !== null && !offered.includes(rung as Rung)) refuse(`${key}.rungs.${rung}`, "set it to null");
    if (emergency !== null && !offered.includes(emergency.ceiling))
      refuse(`${key}.emergency.ceiling`, `name ${offered.join(" or ")}`);
  }
}

/** The reserve of the token that is lent. */
export function lentReserve({ parameters, tokens, feeds }: Reviewed, token: string) {
  const symbol = Object.keys(tokens).find((one) => tokens[one]?.toLowerCase() === token.toLowerCase()) ?? "";
  const [reserve, feed] = [parameters.reserves[symbol], feeds[symbol]];
  if (reserve !== undefined && feed !== undefined) return { symbol, feed, decimals: reserve.decimals };
  throw new ParametersError(`This market lends ${token}: list that token in "reserves", with its feed.`);
}

type Lent = ReturnType<typeof lentReserve>;

/** Refuses a reserve whose token has other decimals than the parameters say: caps and bonds are in whole tokens. */
export async function checkDecimals(reader: Plan, { parameters, tokens }: Reviewed): Promise<void> {
  for (const [symbol, { decimals }] of Object.entries(parameters.reserves)) {
    const live = await answerOf(reader, tokenAbi.at(tokens[symbol] ?? "").decimals());
    if (live === null)
      throw new DeployError(`reserves.${symbol}.token is no token on this chain: correct it.`);
    if (live !== BigInt(decimals))
      throw new DeployError(`${symbol} has ${live} decimals: correct reserves.${symbol}.decimals.`);
  }
}

/** Nodes and ledger read a price's history from its feed's rounds. Adapters around a feed often have none. */
export async function newestAnswer(plan: Plan, feed: string, key: string): Promise<number> {
  const contract = plan.at("AggregatorV3Interface", feed);
  const refusal = `The feed ${feed} keeps no rounds: name a Chainlink feed in ${key}.`;
  try {
    const [round, answer, , updatedAt] = await contract.latestRoundData();
    await contract.getRoundData(round);
    // Some adapters answer every round, also the next, with their present price.
    const next = await orNull(contract.getRoundData(round + 1n));
    if (updatedAt === 0n || next?.[3] === updatedAt) throw new DeployError(refusal);
    return Number(formatUnits(answer, await contract.decimals()));
  } catch (error) {
    throw isRefusal(error) ? new DeployError(refusal, error) : error;
  }
}

/** Staked ether may be scored on ether's feed, which is up to a quarter lower. */
export const MOST_APART = 1.35;

/** Refuses a feed that is far from `inLent`, the market's own price of a whole token in tokens that it lends. */
export async function checkPrice(reader: Plan, market: CollateralMarket, lent: Lent, inLent: number | null) {
  const { symbol, feed, event } = market;
  const answer = await newestAnswer(reader, feed, `reserves.${symbol}.feed`);
  // A peg's feed may count in what the asset is pegged to.
  if (inLent === null || event.kind === MARKET_KIND.Peg) return;
  const own = inLent * (await newestAnswer(reader, lent.feed, `reserves.${lent.symbol}.feed`));
  if (Math.max(own / answer, answer / own) <= MOST_APART) return;
  throw new DeployError(
    `The feed of ${symbol} says ${answer} USD and the market's own oracle ${own.toPrecision(6)}: correct reserves.${symbol}.feed.`,
  );
}
