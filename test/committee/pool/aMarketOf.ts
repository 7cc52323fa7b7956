import type { HardhatEthersSigner as Signer } from "@nomicfoundation/hardhat-ethers/types";
import { MaxUint256, id } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import type { SnapshotTaker } from "../../../committee/scoring/snapshot.ts";
import { createPoolReaders, withPools } from "../../../committee/pool/pools.ts";
import type { PoolBook } from "../../../committee/pool/reader.ts";
import type { BorrowerStore } from "../../../committee/pool/store.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { deployCompoundV2, sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import { deployMetaMorpho } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER, aBorrowerStore, aLendingPool } from "./aLendingPool.ts";

export const PROTOCOLS = ["aave", "comet", "compoundV2", "morpho"] as const;
export const [HOUR, DAY] = [3_600, 86_400];
const [TOKEN, USDC] = [10n ** 18n, 10n ** 6n];
const REVERTS = "0x60006000fd";

/** Prices that a snapshot has without its pools. */
export const PRICES = { take: () => Promise.resolve({ root: id("prices") }) } as unknown as SnapshotTaker;

interface Listed {
  readonly token: string;
  /** What the pool reads its price from. */
  readonly feed: string;
}

/** A pool that lends USDC against `held`, which is worth 200 USD a token, and knows another collateral that nobody holds. */
interface Protocol {
  readonly connection: NetworkConnection;
  readonly pool: string;
  readonly held: Listed;
  readonly unused: Listed;
  readonly lent: Listed;
  readonly setPrice: (usd: number) => Promise<unknown>;
  /** Whole tokens for a borrower, from his own hands or another's. */
  readonly supply: (from: Signer, tokens: bigint, to: Signer) => Promise<unknown>;
  readonly borrow: (who: Signer, usd: bigint) => Promise<unknown>;
}

export async function pushPrice({ ethers, networkHelpers }: NetworkConnection, feed: string, usd: number) {
  const now = await networkHelpers.time.increase(1);
  await (await ethers.getContractAt("ReplayFeed", feed)).push([BigInt(Math.round(usd * 1e8))], [now]);
}

async function onAave(): Promise<Protocol> {
  const { aave, connection } = await aLendingPool([]);
  const listed = (symbol: string) => ({ token: aave.tokens[symbol]!, feed: aave.feeds[symbol]! });
  const [held, lent] = [listed("WETH"), listed("USDC")];
  return {
    connection,
    pool: await aave.pool.getAddress(),
    held,
    unused: listed("LINK"),
    lent,
    setPrice: (usd) => pushPrice(connection, held.feed, usd),
    supply: (from, tokens, to) => aave.pool.connect(from).supply(held.token, tokens * TOKEN, to, 0),
    borrow: (who, usd) => aave.pool.connect(who).borrow(lent.token, usd * USDC, 2, 0, who),
  };
}

async function onComet(): Promise<Protocol> {
  const connection = await network.create();
  const { address, comet, base, weth, wbtc, lend } = await deployComet(connection);
  await lend(200_000n * USDC);
  const listed = ({ address: token, feedAddress: feed }: typeof base) => ({ token, feed });
  return {
    connection,
    pool: address,
    held: listed(weth),
    unused: listed(wbtc),
    lent: listed(base),
    setPrice: (usd) => pushPrice(connection, weth.feedAddress, usd),
    // The double takes collateral only for whoever sends it.
    supply: (_, tokens, to) => comet.connect(to).supply(weth.address, tokens * TOKEN),
    borrow: (who, usd) => comet.connect(who).withdraw(base.address, usd * USDC),
  };
}

async function onCompoundV2(): Promise<Protocol> {
  const connection = await network.create();
  const { address, admin, markets } = await deployCompoundV2(connection, {
    markets: [
      { symbol: "WETH", decimals: 18, usd: 200, factor: 0.83 },
      { symbol: "WBTC", decimals: 8, usd: 8_000, factor: 0.7 },
      { symbol: "USDC", decimals: 6, usd: 1, factor: 0.8 },
    ],
  });
  const [weth, wbtc, usdc] = markets as [CompoundV2Market, CompoundV2Market, CompoundV2Market];
  await usdc.supply(admin, 200_000);
  const listed = ({ asset, feed }: CompoundV2Market): Listed => ({
    token: asset,
    feed: feed.target as string,
  });

  return {
    connection,
    pool: address,
    held: listed(weth),
    unused: listed(wbtc),
    lent: listed(usdc),
    setPrice: (usd) => pushPrice(connection, listed(weth).feed, usd),
    supply: async (from, tokens, to) => {
      if (from === to) return weth.supply(to, Number(tokens));

      await weth.token!.connect(from).approve(weth.address, MaxUint256);
      await sendChecked(weth.shares, from, "mintBehalf", to, tokens * TOKEN);
    },
    borrow: (who, usd) => usdc.borrow(who, Number(usd)),
  };
}

async function onMorpho() {
  const connection = await network.create();
  const world = await deployMetaMorpho(connection);
  const { address, morpho, steth, link, deposit, deployer } = world;
  await deposit(200_000n * USDC);
  const feed = await (
    await connection.ethers.deployContract("ReplayFeed", ["USDC / USD", 8, deployer])
  ).getAddress();
  await pushPrice(connection, feed, 1);
  const setPrice = (usd: number) => steth.oracle.setPrice(BigInt(Math.round(usd * 1e8)) * 10n ** 16n);
  await setPrice(200);
  const listed = ({ params }: typeof steth) => ({ token: params.collateralToken, feed: params.oracle });
  const protocol: Protocol = {
    connection,
    pool: address,
    held: listed(steth),
    unused: listed(link),
    lent: { token: steth.params.loanToken, feed },
    setPrice,
    supply: (from, tokens, to) =>
      morpho.connect(from).supplyCollateral(steth.params, tokens * TOKEN, to, "0x"),
    borrow: (who, usd) => morpho.connect(who).borrow(steth.params, usd * USDC, 0, who, who),
  };
  return { ...protocol, world };
}

export interface NodeOptions {
  readonly store?: BorrowerStore;
  readonly tamper?: Tamper;
  readonly fromBlock?: number;
  readonly assets?: object;
}

/** The same few acts on each protocol, and nodes that read it. `reset` takes the chain back to before the first loan. */
export async function aMarketOf(protocol: (typeof PROTOCOLS)[number]) {
  const vault = protocol === "morpho" ? await onMorpho() : undefined;
  const market =
    vault ?? (await { aave: onAave, comet: onComet, compoundV2: onCompoundV2, morpho: onMorpho }[protocol]());
  const { connection, pool, held, lent } = market;
  const { ethers, networkHelpers, provider } = connection;
  const [stranger, ...borrowers] = (await ethers.getSigners()).slice(4, 14) as [Signer, ...Signer[]];
  const token = await ethers.getContractAt("DemoToken", held.token);
  for (const who of [stranger, ...borrowers]) {
    await token.mint(who, 10n ** 6n * TOKEN);
    await token.connect(who).approve(vault?.world.morpho ?? pool, MaxUint256);
  }
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const snapshot = await networkHelpers.takeSnapshot();

  const startNode = ({ store = aBorrowerStore(), tamper, fromBlock = 0, assets = {} }: NodeOptions = {}) => {
    const failures: string[] = [];
    const endpoints = [hardhatEndpoint(provider, undefined, tamper)];
    const onFailure = (_: string, reason: string) => failures.push(reason);
    const rpc = createRpc({ endpoints, chainId: 31_337, clock: systemClock, log: silentLogger, onFailure });
    const ofLent = protocol === "morpho" ? { [lent.token]: { feed: lent.feed, depthUsd: 0 } } : {};
    const config = aConfig({
      chain: { multicall },
      pools: [{ pool, protocol, fromBlock, assets: { ...ofLent, ...assets } }],
    });
    const readers = createPoolReaders({ config, rpc, store, log: silentLogger });
    const take = async () => withPools(PRICES, readers).take(await rpc.head(NEVER), NEVER);
    const read = async (): Promise<PoolBook> => {
      const { book, problem } = (await take()).pools![0]!;
      if (book === null) throw new Error(problem);
      return book;
    };
    return { rpc, readers, store, failures, take, read };
  };
  return {
    ...market,
    vault: vault?.world,
    multicall,
    stranger,
    startNode,
    reset: () => snapshot.restore(),
    pass: (seconds: number) => networkHelpers.time.increase(seconds),
    switchOff: (contract: string, code = REVERTS) => networkHelpers.setCode(contract, code),
    /** The loan of the borrower with this number; gives his address. */
    open: async (borrower: number, tokens: bigint, usd: bigint): Promise<Hex> => {
      const who = borrowers[borrower]!;
      await market.supply(who, tokens, who);
      await market.borrow(who, usd);
      return lowerHex(who.address);
    },
    give: (borrower: number, tokens: bigint) => market.supply(stranger, tokens, borrowers[borrower]!),
  };
}

export type Market = Awaited<ReturnType<typeof aMarketOf>>;

export const assetIn = ({ assets }: PoolBook, token: string) =>
  assets.find(({ asset }) => asset === lowerHex(token))!;

export const loanOf = ({ loans }: PoolBook, borrower: Hex) =>
  loans.find((loan) => loan.borrower === borrower)!;
