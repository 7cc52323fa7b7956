// What the form for proposals offers: the pools with their terms, the incentive gates, the treasury's vaults and tokens.
import { formatUnits } from "ethers";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readView } from "../../chain/views.ts";
import type { PoolConfig } from "../../config.ts";
import { DAY_S, formatTokens, readRewards, readToken } from "../../proposing/funds.ts";
import { wordFor } from "../../proposing/lines.ts";
import { openPool } from "../../proposing/pool-calls.ts";
import type { ListedAsset } from "../../proposing/pool-calls.ts";
import { gateAbi, rebalancerAbi } from "../../lib/abi.ts";
import { currencySymbolOf } from "../../lib/currency.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE, tokenVaultAbi } from "../../lib/token.ts";
import type { ProposingDeps, VisitedDaos } from "./daos.ts";
import type { Choices, PoolChoices } from "./types.ts";

const KEPT_MS = 5_000;

export const listNamedAssets = (config: PoolConfig | undefined): Hex[] =>
  Object.keys(config?.assets ?? {}) as Hex[];

async function readPool(config: PoolConfig, at: PinnedRpc): Promise<PoolChoices> {
  const { address: pool, protocol, assets } = await openPool(config.pool, listNamedAssets(config), at);

  const described = assets.map(async ({ asset, name }) => ({
    asset,
    name,
    word: wordFor(asset, name, assets),
    terms: (await protocol.changes?.readTerms({ pool, asset }, at)) ?? {},
  }));
  return { pool, title: protocol.words.title, assets: await Promise.all(described) };
}

async function readGate(gate: Hex, at: PinnedRpc): Promise<Choices["gates"][number]> {
  const [rewards, rate] = await Promise.all([
    readRewards(gate, at),
    readView(gateAbi.at(gate).emission(), at),
  ]);
  if (rewards === null) throw new Error("It is no incentive gate.");

  const { name, token } = rewards;
  return { word: gate, name, token: token.symbol, perDay: formatUnits(rate * DAY_S, token.decimals) };
}

async function readVaults(address: Hex, edges: readonly Hex[], at: PinnedRpc) {
  const rebalancer = rebalancerAbi.at(address);
  const [holder, asset, described] = await Promise.all([
    readView(rebalancer.treasury(), at),
    readView(rebalancer.asset(), at),
    Promise.all(edges.map((id) => readView(rebalancer.edgeOf(id), at))),
  ]);
  const token = await readToken(asset, at);

  const vaults = [...new Set(described.flatMap(({ from, refuge }) => [from, refuge]))].map(async (vault) => {
    const its = tokenVaultAbi.at(vault);
    const [{ symbol }, shares] = await Promise.all([
      readToken(vault, at),
      readView(its.balanceOf(holder), at),
    ]);

    return {
      word: vault,
      name: symbol,
      held: formatTokens(await readView(its.convertToAssets(shares), at), token),
    };
  });
  return { token: { asset, name: token.symbol }, vaults: await Promise.all(vaults) };
}

export const createChoicesReader = (daos: VisitedDaos): (() => Promise<Choices>) =>
  daos.share(KEPT_MS, async (_, at) => {
    const [state, offers] = await Promise.all([daos.describe(), readOffers(daos.deps.config, at)]);

    return { ...state, ...offers };
  });

export async function readOffers(
  config: ProposingDeps["config"],
  at: PinnedRpc,
): Promise<Omit<Choices, "daos">> {
  const { chain, pools = [], hooks, proposals } = config;
  const currency = currencySymbolOf(chain.chainId);
  const valued = (proposals?.governors ?? []).flatMap(({ tokens }) => tokens.map(({ address }) => address));

  const problems: string[] = [];
  const readEach = async <Item, Found>(
    items: readonly Item[],
    name: (item: Item) => string,
    read: (item: Item) => Promise<Found>,
  ): Promise<Found[]> => {
    const found = items.map((item) =>
      read(item).then(
        (one) => [one],
        (error: unknown) => {
          problems.push(
            `${name(item)} could not be read, so the form does not offer it. ${messageOf(error)}`,
          );
          return [];
        },
      ),
    );
    return (await Promise.all(found)).flat();
  };

  const [ofPools, gates, treasuries, ofTreasury] = await Promise.all([
    readEach(
      pools,
      ({ pool }) => `The pool ${pool}`,
      (pool) => readPool(pool, at),
    ),
    readEach(
      hooks?.incentives ?? [],
      (gate) => `The gate ${gate}`,
      (gate) => readGate(gate, at),
    ),
    readEach(
      hooks?.treasury ?? [],
      ({ rebalancer }) => `The rebalancer ${rebalancer}`,
      ({ rebalancer, edges }) => readVaults(rebalancer, edges, at),
    ),
    readEach(
      valued.filter((token) => BigInt(token) !== 0n),
      (token) => `The token ${token}`,
      async (asset) => ({ asset, name: (await readToken(asset, at)).symbol }),
    ),
  ]);

  const listed: ListedAsset[] = [
    ...treasuries.map(({ token }) => token),
    ...ofTreasury,
    ...ofPools.flatMap(({ assets }) => assets),
    ...(currency === null ? [] : [{ asset: NATIVE, name: currency } as const]),
  ];
  const tokens = [...new Map(listed.map(({ asset, name }) => [asset, { asset, name }])).values()];
  const vaults = new Map(treasuries.flatMap((one) => one.vaults).map((vault) => [vault.word, vault]));

  return {
    pools: ofPools,
    gates,
    vaults: [...vaults.values()],
    tokens: tokens.map((token) => ({ ...token, word: wordFor(token.asset, token.name, tokens) })),
    hasConditions: proposals?.condition !== undefined,
    problems,
  };
}
