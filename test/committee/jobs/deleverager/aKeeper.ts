import {
  MaxUint256,
  SigningKey,
  Wallet,
  ZeroAddress,
  computeAddress,
  concat,
  id,
  keccak256,
  parseEther,
  toBeHex,
} from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { createPulse, systemClock } from "../../../../committee/lib/clock.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import { ProtectionKeeper } from "../../../../committee/jobs/deleverager/keeper.ts";
import type { KeeperDeps } from "../../../../committee/jobs/deleverager/keeper.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { USDC, deployDeleverager } from "../../../fixtures/deployDeleverager.ts";
import { anExchange } from "./anExchange.ts";

export const KEEPER_KEY = new SigningKey(id("breakwater test keeper"));
export const KEEPER = computeAddress(KEEPER_KEY);

/** The deleverager on the real Aave, and a keeper's account with gas money. */
async function deployWithAccount(connection: NetworkConnection) {
  const suite = await deployDeleverager(connection);
  const multicall = await (await connection.ethers.deployContract("Multicall3")).getAddress();
  await connection.networkHelpers.setBalance(KEEPER, parseEther("10"));
  const [address, pool] = await Promise.all([suite.deleverager.getAddress(), suite.aave.pool.getAddress()]);
  return { ...suite, connection, multicall, address, pool };
}

export type Kept = Awaited<ReturnType<typeof deployWithAccount>> & { readonly router?: string };

/** No exchange: the keeper has 100,000 USDC, and an executor that may spend them. */
export async function deployKept(connection: NetworkConnection): Promise<Kept> {
  const kept = await deployWithAccount(connection);
  const wallet = new Wallet(KEEPER_KEY, connection.ethers.provider);
  const executor = await connection.ethers.deployContract(
    "KeeperExecutor",
    [kept.address, kept.pool, ZeroAddress],
    wallet,
  );

  const usdc = await kept.token("USDC");
  await usdc.mint(KEEPER, 100_000n * USDC);
  await usdc.connect(wallet).approve(executor, MaxUint256);
  return kept;
}

/** No capital: Uniswap v3 buys WETH for USDC, a million for each 2 % that the price falls. Flash loans cost 0.05 %. */
export async function deploySelling(connection: NetworkConnection) {
  const kept = await deployWithAccount(connection);
  await kept.aave.configurator.updateFlashloanPremium(5);
  const exchange = await anExchange(connection);
  const ether = await exchange.open(kept.tokens.WETH, kept.tokens.USDC, 200, 1e6);

  /** Moves the feed and the exchange together. */
  const moveEther = async (usd: number): Promise<void> => {
    await kept.setPrice("WETH", usd);
    await ether.moveTo(usd);
  };
  return { ...kept, exchange, router: exchange.router, ether, moveEther };
}

export type Selling = Awaited<ReturnType<typeof deploySelling>>;

/** More protected loans, each as healthy as the fixture's. */
export async function openLoans(kept: Kept, count: number, weth = 20) {
  const { ethers, networkHelpers } = kept.connection;
  const owners = [];
  for (let i = 0; i < count; i++) {
    const owner = await ethers.getImpersonatedSigner(`0x${id(`borrower ${i}`).slice(-40)}`);
    await networkHelpers.setBalance(owner.address, parseEther("10"));
    await kept.supply(owner, "WETH", weth);
    await kept.borrow(owner, "USDC", 100 * weth);
    await kept.protect({}, owner);
    owners.push(owner);
  }
  return owners;
}

const BORROWERS_SLOT = 5n;

/** Writes addresses without a loan into the deleverager's list. */
export async function addEmptyOptIns(
  { connection, deleverager, address }: Kept,
  count: bigint,
): Promise<void> {
  const write = (slot: bigint, value: bigint) =>
    connection.ethers.provider.send("hardhat_setStorageAt", [address, toBeHex(slot, 32), toBeHex(value, 32)]);
  const [known, first] = [await deleverager.borrowerCount(), BigInt(keccak256(toBeHex(BORROWERS_SLOT, 32)))];
  for (let i = known; i < known + count; i++) await write(first + i, 0x1000n + i);
  await write(BORROWERS_SLOT, known + count);
}

/** Aave's pool keeps its reserves in this slot. A reserve's third word ends in the index of its debts. */
const RESERVES_SLOT = 52;

/** Lets all debts in an asset grow by a factor at once and without an event, as interest does in years. */
export async function growDebts(
  { connection, pool, tokens }: Kept,
  symbol: keyof Kept["tokens"],
  factor: number,
): Promise<void> {
  const { provider } = connection.ethers;
  const key = concat([toBeHex(tokens[symbol], 32), toBeHex(RESERVES_SLOT, 32)]);
  const slot = BigInt(keccak256(key)) + 2n;

  const word = BigInt(await provider.getStorage(pool, slot));
  const growth = (BigInt.asUintN(128, word) * BigInt(Math.round(1e6 * (factor - 1)))) / 1_000_000n;
  await provider.send("hardhat_setStorageAt", [pool, toBeHex(slot, 32), toBeHex(word + growth, 32)]);
}

interface KeeperOptions extends Partial<Pick<KeeperDeps, "store" | "alerts" | "key" | "log">> {
  readonly settings?: object;
  readonly dryRun?: boolean;
  /** Its node.json names no feeds. */
  readonly isSeatless?: boolean;
  readonly tamper?: Tamper;
}

/** The keeper's pause between idle looks. A longer sleep is a deadline that runs beside the work. */
const LONGEST_PAUSE_MS = 4_000;

/** A keeper without a node. Its clock stands still, except while it sleeps and where a test moves it. */
export function aKeeper(
  kept: Kept,
  { settings, dryRun = false, isSeatless = false, tamper, ...more }: KeeperOptions = {},
) {
  const { connection, multicall, address, aave, router } = kept;
  const deleverager = { address, router, gasFeed: aave.feeds.WETH, capital: undefined, ...settings };
  const config = aConfig({ chain: { multicall }, timing: { stageMs: 12_000 }, deleverager, dryRun });
  let [now, requests] = [0, 0];
  const sleep = async (ms: number, signal: AbortSignal) => {
    if (ms > LONGEST_PAUSE_MS) return systemClock.sleep(ms, signal);
    now += ms;
  };
  const rpc = hardhatRpc(connection.provider, undefined, (method, params) => {
    requests += 1;
    return tamper?.(method, params);
  });
  const deps = {
    config,
    rpc,
    store: openSqliteStore(":memory:"),
    clock: { now: () => now, sleep },
    heads: createPulse<Block>(),
    log: silentLogger,
    metrics: createMetrics("keeper"),
    key: KEEPER_KEY,
    alerts: () => [],
    ...more,
  };
  const keeper = new ProtectionKeeper(
    { ...deps, config: isSeatless ? { ...config, feeds: {} } : config },
    config.deleverager!,
  );
  return {
    ...deps,
    keeper,
    advice: () => keeper.check.advice ?? "",
    /** One look, so many milliseconds later. Resolves with its requests, beside the one for the head. */
    look: async (afterMs = 0): Promise<number> => {
      const head = await rpc.head(new AbortController().signal);
      [now, requests] = [now + afterMs, 0];
      keeper.onHead(head);
      await keeper.idle;
      return requests;
    },
  };
}
