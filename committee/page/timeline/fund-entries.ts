// What the incentive gates and the treasury's rebalancers did.
import { ALL_COLLATERAL } from "../../chain/roster.ts";
import { pastBlock } from "../../chain/rounds.ts";
import { readOptionalView } from "../../chain/views.ts";
import { DAY_S, formatTokens, readRewards, readToken } from "../../proposing/funds.ts";
import type { Token } from "../../proposing/funds.ts";
import { gateAbi, oracleAbi, rebalancerAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { RISK_NAMES, percent, sentence } from "../../lib/words.ts";
import type { Author, EntryPart, EntryDeps } from "./entry.ts";
import type { DecodedEvent } from "./events.ts";
import { nameSetting } from "./rows.ts";
import { RISK_KINDS } from "./sources.ts";

/** ITreasuryRebalancer.Direction. */
export const OUT = 1n;
export const BACK = 2n;

/** Such as "WETH's fall risk". */
export async function nameScore(
  follower: Hex,
  marketId: Hex | null,
  { lookups, at }: EntryDeps,
): Promise<string> {
  const oracle = await lookups.read(gateAbi.at(follower).oracle(), at);
  const market = oracle && marketId && (await lookups.read(oracleAbi.at(oracle).marketOf(marketId), at));
  if (market === null) return "its market's risk";

  const asset: Hex = `0x${market.subject.slice(-40)}`;
  const { name } = await lookups.name(market.target, asset === ALL_COLLATERAL ? market.target : asset, at);
  return `${name}'s ${RISK_NAMES[RISK_KINDS[Number(market.kind)] ?? "price"]}`;
}

export const findToken = (address: Hex, { lookups, at }: EntryDeps): Promise<Token> =>
  lookups.keep(`token ${address}`, () => readToken(address, at));

/** No event has the rate with which a gate was created. Null where the endpoint no longer has that block's state. */
async function readRateBefore(
  { address, log }: DecodedEvent,
  { rpc, at }: EntryDeps,
): Promise<bigint | null> {
  try {
    const { hash } = await pastBlock(rpc, BigInt(log.blockNumber) - 1n, at.signal);
    return await readOptionalView(gateAbi.at(address).emission(), { ...at, blockHash: hash });
  } catch {
    at.signal.throwIfAborted();
    return null;
  }
}

export async function describeRewards(
  event: DecodedEvent,
  author: Author,
  deps: EntryDeps,
): Promise<EntryPart | null> {
  const { address, name, args, log } = event;
  const { lookups, at } = deps;
  const rewards = await lookups.keep(`rewards ${address}`, () => readRewards(address, at));
  if (rewards === null) return null;

  const rate = args["emission"] as bigint;
  const perDay = `${formatTokens(rate * DAY_S, rewards.token)} a day`;
  const base = { logIndex: Number(log.logIndex), kind: "rewards", pool: null, assets: [] } as const;

  if (name === "EmissionSet") {
    const former = rate === 0n ? await readRateBefore(event, deps) : null;
    const change = { ...(former !== null && { from: Number(former) }), to: Number(rate) };

    return {
      ...base,
      ...author,
      action: rate === 0n ? `Stopped the ${rewards.name}.` : `Set the ${rewards.name} to ${perDay}.`,
      values: [{ setting: nameSetting(address, address, "rate"), ...change }],
    };
  }

  const isSuspension = name === "EmissionSuspended";
  const score = await nameScore(address, await lookups.read(gateAbi.at(address).marketId(), at), deps);
  const level = percent(Number(args["score"]));

  return {
    ...base,
    by: "gate",
    action: isSuspension
      ? `Suspended the ${rewards.name}, of ${perDay}.`
      : `Resumed the ${rewards.name}, at ${perDay}.`,
    reason: capitalize(
      isSuspension ? `${score} was ${level}.` : `${score} had stayed low, and was ${level}.`,
    ),
    values: [
      { setting: nameSetting(address, address, "suspended"), to: Number(isSuspension) },
      { setting: nameSetting(address, address, "rate"), from: Number(rate), to: Number(rate) },
    ],
  };
}

/** A token's symbol keeps its case. */
const capitalize = (text: string): string =>
  text.replace(/^(?:the|its) /, (word) => sentence(word).slice(0, -1));

/** The setting of an edge's daily cap, or of the cap that all edges of a rebalancer share. */
export const nameCap = (rebalancer: Hex, edgeId = rebalancer): string =>
  nameSetting(rebalancer, edgeId, "cap");

async function describeTotalCap(
  { address, args, log }: DecodedEvent,
  author: Author,
  deps: EntryDeps,
): Promise<EntryPart | null> {
  const asset = await readOptionalView(rebalancerAbi.at(address).asset(), deps.at);
  if (asset === null) return null;

  const cap = args["dailyCap"] as bigint;
  const amount = formatTokens(cap, await findToken(asset, deps));

  return {
    logIndex: Number(log.logIndex),
    kind: "treasury",
    pool: null,
    assets: [],
    ...author,
    action: `Limited all moves of the treasury to ${amount} a day.`,
    values: [{ setting: nameCap(address), to: Number(cap) }],
  };
}

export async function describeTreasury(
  event: DecodedEvent,
  author: Author,
  deps: EntryDeps,
): Promise<EntryPart | null> {
  const { address, name, args, log } = event;
  if (name === "TotalCapSet") return describeTotalCap(event, author, deps);

  const { lookups, at } = deps;
  const edgeId = args["edgeId"] as Hex;
  const rebalancer = rebalancerAbi.at(address);

  // Its vaults and its market are a part of an edge's id, so they never change.
  const [edge, asset] = await Promise.all([
    lookups.read(rebalancer.edgeOf(edgeId), at),
    readOptionalView(rebalancer.asset(), at),
  ]);
  if (edge === null || asset === null) return null;

  const [token, from, refuge, score] = await Promise.all([
    findToken(asset, deps),
    findToken(edge.from, deps),
    findToken(edge.refuge, deps),
    nameScore(address, edge.marketId, deps),
  ]);
  const base = { logIndex: Number(log.logIndex), kind: "treasury", pool: null, assets: [] } as const;

  if (name !== "Rebalanced") {
    const way = `the treasury's ${token.symbol} between ${from.symbol} and ${refuge.symbol}`;
    if (name === "EdgeHalted") return { ...base, ...author, action: `Stopped moving ${way}.` };

    const isSet = name === "EdgeSet";
    const { dailyCap } = (isSet ? args["edge"] : args) as { readonly dailyCap: bigint };
    const action = isSet
      ? `Let ${score} move ${way}.`
      : `Limited the moves of ${way} to ${formatTokens(dailyCap, token)} a day.`;

    return {
      ...base,
      ...author,
      action,
      values: [{ setting: nameCap(address, edgeId), to: Number(dailyCap) }],
    };
  }

  const isOut = args["direction"] === OUT;
  const amount = formatTokens(args["assets"] as bigint, token);
  const way = isOut
    ? `from ${from.symbol} to the refuge ${refuge.symbol}`
    : `from the refuge ${refuge.symbol} back to ${from.symbol}`;

  return {
    ...base,
    by: "rebalancer",
    action: `Moved ${amount} of the treasury ${way}.`,
    reason: capitalize(`${score} had stayed ${isOut ? "at or above its limit" : "low"} for several rounds.`),
    values: [{ setting: nameSetting(address, edgeId, "moved"), to: Number(isOut) }],
  };
}
