// What an incentive gate pays, and what the vaults of an edge hold, in the words that proposals and the web app use.
import { formatUnits } from "ethers";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { readOptionalViews, readView, readViews } from "../chain/views.ts";
import { gateAbi, stakingGateAbi } from "../lib/abi.ts";
import { Abi } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import { tokenAbi } from "../lib/token.ts";
import { printable } from "../lib/words.ts";
import { readSymbol } from "../pool/symbols.ts";

export const DAY_S = 86_400n;

export const distributorAbi = new Abi([
  "function getRewardsController() view returns (address)",
  "function getEmissionAdmin(address reward) view returns (address)",
  "function getRewardsData(address asset, address reward) view returns (uint256, uint256 rate, uint256, uint256 end)",
  "function rewardsToken() view returns (address)",
  "function rewardsDistribution() view returns (address)",
  "function periodFinish() view returns (uint256)",
  "function setEmissionAdmin(address reward, address admin)",
  "function setRewardsDistribution(address distribution)",
]);

export interface Token {
  readonly address: Hex;
  /** Anybody's text. */
  readonly symbol: string;
  readonly decimals: number;
}

export async function readToken(address: Hex, at: PinnedReader): Promise<Token> {
  const [symbol, decimals] = await Promise.all([
    readSymbol(address, at),
    readView(tokenAbi.at(address).decimals(), at),
  ]);

  return { address, symbol: printable(symbol ?? address), decimals: Number(decimals) };
}

export function formatTokens(units: bigint, { symbol, decimals }: Token): string {
  const tokens = Number(formatUnits(units, decimals));
  const digits = tokens >= 1_000 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 4 };

  return `${tokens.toLocaleString("en-US", digits)} ${symbol}`;
}

export interface Rewards {
  /** Such as "rewards in OP for aWETH". */
  readonly name: string;
  readonly token: Token;
  /** Has the say over them. */
  readonly admin: Hex;
  /** In base units a second. Only Aave's controller has a rate of its own, which another admin may have set. */
  readonly paidRate: bigint | null;
  /** Of Aave: when the programme ends. Of a staking contract: when its present period does. */
  readonly endsAt: bigint;
}

/** Null for a contract that is no incentive gate. */
export async function readRewards(address: Hex, at: PinnedReader): Promise<Rewards | null> {
  const gate = gateAbi.at(address);
  const [manager, asset, reward, distributor] = await readOptionalViews(
    [gate.emissionManager(), gate.asset(), gate.reward(), stakingGateAbi.at(address).distributor()],
    at,
  );
  if (distributor !== null) return readStakingRewards(distributor, at);
  if (manager === null || asset === null || reward === null) return null;

  const its = distributorAbi.at(manager);
  const [[controller, admin], token, earner] = await Promise.all([
    readViews([its.getRewardsController(), its.getEmissionAdmin(reward)], at),
    readToken(reward, at),
    readSymbol(asset, at),
  ]);
  const { rate, end } = await readView(distributorAbi.at(controller).getRewardsData(asset, reward), at);

  const name = `rewards in ${token.symbol} for ${printable(earner ?? asset)}`;
  return { name, token, admin, paidRate: rate, endsAt: end };
}

async function readStakingRewards(distributor: Hex, at: PinnedReader): Promise<Rewards> {
  const its = distributorAbi.at(distributor);
  const [reward, admin, endsAt] = await readViews(
    [its.rewardsToken(), its.rewardsDistribution(), its.periodFinish()],
    at,
  );
  const token = await readToken(reward, at);

  const name = `rewards in ${token.symbol} for staking at ${distributor}`;
  return { name, token, admin, paidRate: null, endsAt };
}
