import { MaxUint256, SigningKey, Wallet, id, toQuantity } from "ethers";
import { askChain } from "../../../scripts/local-chain/rpc.ts";
import { aFeeCap } from "../../committee/jobs/deleverager/aFeeCap.ts";
import { aSteppedKeeper } from "../../committee/jobs/deleverager/aSteppedKeeper.ts";
import { openBait, openDecoy } from "../../committee/jobs/deleverager/strangers.ts";
import type { Bait } from "../../committee/jobs/deleverager/strangers.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { BLOCKS, DECIMALS, findPrices } from "./market.ts";
import type { Asset, Loan, Market, Prices } from "./market.ts";

export interface Run {
  readonly keepers: number;
  /** USDC that each keeper starts with. */
  readonly capitalUsd?: number;
  /** The base fee rises by an eighth in each of blocks 61 to 80, to over ten times its start. */
  readonly isJammed?: boolean;
  /** The endpoint has the default cap on fees, and strangers have opened decoy loans and a bait pool. */
  readonly isHostile?: boolean;
  /** The checkout whose keeper runs, where that is not this one. Such a keeper is given no router. */
  readonly beside?: string;
  /** The same for a checkout whose keeper sells. */
  readonly root?: string;
  /** More blocks before the fall, and who is told the gas of each of the keeper's reads, with the block that it came in. */
  readonly meter?: { readonly calmBlocks: number; readonly onRead: (gas: number, block: number) => void };
}

interface Frame {
  readonly gasUsed: string;
  readonly output?: string;
  readonly error?: string;
}

const BASE_FEE = 10e9;
const TIP = 1e9;
const BLOCK_SECONDS = 12;
/** A feed is written when the market of one block ago has left it by this much. */
const DEVIATION = 0.005;
/** What arbitrage leaves, after a block, of the gap that sales have opened: it closes in about a minute. */
const GAP_LEFT = Math.exp(-BLOCK_SECONDS / 60);
/** Blocks before the fall, in which a keeper reads the loans and creates its executor. */
const CALM_BLOCKS = 3;
const DECOYS = 40;
const MOVING = ["WETH", "WBTC", "wstETH"] as const;

/** One run of the fall. Each block has the liquidators, who have endless money, then the feeds, arbitrage, and last the keepers. */
class Fall {
  readonly counts = {
    feesUsd: 0,
    penaltiesUsd: 0,
    repayments: 0,
    mostInABlock: 0,
    transactions: 0,
    reverted: 0,
    gas: 0,
    gasForNothing: 0,
    gasUsd: 0,
  };
  readonly liquidated = new Set<number>();
  readonly #market: Market;
  readonly #bait: Bait | null;
  readonly #loans: Map<string, Loan>;
  readonly #fed = findPrices(0);
  readonly #gaps = new Map<string, number>();

  constructor(market: Market, bait: Bait | null) {
    this.#market = market;
    this.#bait = bait;
    this.#loans = new Map(market.loans.map((loan) => [loan.user, loan]));
  }

  async mine(block: number, baseFee: number): Promise<void> {
    const { pools } = this.#market;
    const prices = findPrices(block);
    const before = { ...this.#fed };

    await this.#bait?.pull();
    const under = [...this.#loans.values()].filter((loan) => this.#isUnderWater(loan));
    if (under.length > 0) await this.#market.liquidate(under);
    await this.#writeFeeds(findPrices(Math.max(0, block - 1)));
    for (const { address, asset, paid, moveTo } of pools)
      await moveTo((prices[asset] / prices[paid]) * (1 - (this.#gaps.get(address) ?? 0) * GAP_LEFT));

    await this.#seal(baseFee, this.#bait === null ? BLOCK_SECONDS : BLOCK_SECONDS - 1);

    for (const { address, asset, paid, readPrice } of pools)
      this.#gaps.set(address, 1 - (await readPrice()) / (prices[asset] / prices[paid]));
    await this.#count(before);
    if (this.#bait === null) return;

    // The stage's transactions outbid the keepers', so what comes last in a block is mined a second later.
    await this.#bait.lay(prices.WETH);
    await this.#seal(baseFee, 1);
  }

  async #seal(baseFee: number, afterSeconds: number): Promise<void> {
    const { ethers, networkHelpers } = this.#market.connection;
    await ethers.provider.send("hardhat_setNextBlockBaseFeePerGas", [toQuantity(baseFee)]);
    await ethers.provider.send("evm_mine", [(await networkHelpers.time.latest()) + afterSeconds]);
  }

  #isUnderWater({ collateral, debt, pledged, owed, threshold }: Loan): boolean {
    const debtUsd = owed * this.#fed[debt];
    return debtUsd >= 1 && pledged * this.#fed[collateral] * threshold < debtUsd;
  }

  /** Staked ether is priced as on Aave, by ether's feed and a rate. */
  async #writeFeeds(market: Prices): Promise<void> {
    const follow = (asset: Asset): number =>
      Math.abs(market[asset] / this.#fed[asset] - 1) >= DEVIATION ? market[asset] : this.#fed[asset];
    const ether = follow("WETH");
    const next = { WETH: ether, WBTC: follow("WBTC"), wstETH: (ether * market.wstETH) / market.WETH };

    for (const asset of MOVING) {
      if (next[asset] !== this.#fed[asset]) await this.#market.setPrice(asset, next[asset]);
      this.#fed[asset] = next[asset];
    }
  }

  async #count(before: Prices): Promise<void> {
    const { connection, liquidators, deleverager, dao, loans } = this.#market;
    const { provider } = connection.ethers;
    const { number, transactions } = (await provider.getBlock("latest"))!;
    const { counts } = this;

    for (const { args } of await liquidators.queryFilter(liquidators.filters.Liquidated(), number)) {
      const { user } = loans.find((loan) => loan.id === Number(args.id))!;
      counts.penaltiesUsd += this.#book(user, args.repaid, args.seized, before);
      this.liquidated.add(Number(args.id));
    }

    const repayments = await deleverager.queryFilter(deleverager.filters.Deleveraged(), number);
    for (const { args } of repayments)
      counts.feesUsd += this.#book(args.borrower, args.repaid, args.taken, this.#fed);
    counts.repayments += repayments.length;
    counts.mostInABlock = Math.max(counts.mostInABlock, repayments.length);

    for (const hash of transactions) {
      const { from, to, status, gasUsed, fee } = (await provider.getTransactionReceipt(hash))!;
      if (from === dao.address && status !== 1) throw new Error("A transaction of the stage has reverted.");
      if (from === dao.address) continue;

      counts.gasUsd += (Number(fee) / 1e18) * this.#fed.WETH;
      if (to === null) continue;
      counts.transactions += 1;
      counts.reverted += Number(status !== 1);
      counts.gas += Number(gasUsed);
      if (repayments.every(({ transactionHash }) => transactionHash !== hash))
        counts.gasForNothing += Number(gasUsed);
    }
  }

  /** Returns what the borrower has paid beyond the debt, in dollars. */
  #book(user: string, repaidUnits: bigint, takenUnits: bigint, prices: Prices): number {
    const loan = this.#loans.get(user)!;
    const repaid = Number(repaidUnits) / 10 ** DECIMALS[loan.debt];
    const taken = Number(takenUnits) / 10 ** DECIMALS[loan.collateral];

    this.#loans.set(user, { ...loan, owed: loan.owed - repaid, pledged: loan.pledged - taken });
    return taken * prices[loan.collateral] - repaid * prices[loan.debt];
  }
}

async function inviteStrangers(market: Market): Promise<Bait> {
  for (let index = 0; index < DECOYS; index++) await openDecoy(market, index);

  const { WETH: asset, USDC: paid } = market.tokens;
  const bait = await openBait(market.exchange, { asset, paid, price: findPrices(0).WETH });
  await bait.lay();
  return bait;
}

/** Answers calls from a trace, which tells their gas too. */
function countGas({ connection: { provider } }: Market, onRead: (gas: number) => void): Tamper {
  const answer = async (params: readonly unknown[]): Promise<unknown> => {
    const tracing = { tracer: "callTracer", tracerConfig: { onlyTopCall: true } };
    const frame = (await askChain(provider, "debug_traceCall", [params[0], params[1], tracing])) as Frame;
    onRead(Number(frame.gasUsed));

    return frame.error === undefined ? (frame.output ?? "0x") : askChain(provider, "eth_call", params);
  };

  return (method, params) => (method === "eth_call" ? answer(params) : undefined);
}

async function startKeeper(market: Market, run: Run, index: number, next?: Tamper) {
  const { capitalUsd = 0, isHostile, beside, root = beside } = run;
  const { connection, deleverager, aave, router, multicall } = market;
  const key = new SigningKey(id(`keeper ${index}`));
  const wallet = new Wallet(key, connection.ethers.provider);
  await connection.networkHelpers.setBalance(wallet.address, 10n ** 22n);

  if (capitalUsd > 0) {
    const usdc = await market.token("USDC");
    await usdc.mint(wallet, BigInt(capitalUsd * 1e6));
    await usdc.connect(wallet).approve(deleverager, MaxUint256, { gasLimit: 100_000 });
  }

  const settings = {
    address: deleverager.target,
    gasFeed: aave.feeds.WETH,
    ...(beside === undefined && { router }),
  };
  const suggestTip: Tamper = (method, params) =>
    method === "eth_maxPriorityFeePerGas" ? toQuantity(TIP) : next?.(method, params);
  const tamper = isHostile === true ? aFeeCap(suggestTip).tamper : suggestTip;
  return {
    address: wallet.address,
    ...(await aSteppedKeeper(connection, { key, multicall, settings, tamper, root })),
  };
}

/** What an account holds of tokens and aTokens, at the last prices. */
async function readWorthUsd({ token, aToken }: Market, account: string): Promise<number> {
  let usd = 0;
  for (const [asset, price] of Object.entries(findPrices(BLOCKS)) as [Asset, number][]) {
    const units =
      (await (await token(asset)).balanceOf(account)) + (await (await aToken(asset)).balanceOf(account));
    usd += (Number(units) / 10 ** DECIMALS[asset]) * price;
  }
  return usd;
}

/** Plays the fall, and leaves the chain as it found it. */
export async function playFall(market: Market, run: Run) {
  const { ethers, networkHelpers } = market.connection;
  const start = await networkHelpers.takeSnapshot();
  const bait = run.isHostile === true ? await inviteStrangers(market) : null;
  const { meter } = run;
  let block = 1 - CALM_BLOCKS - (meter?.calmBlocks ?? 0);
  const counter =
    meter &&
    countGas(market, (gas) => {
      meter.onRead(gas, block);
    });

  const keepers = [];
  for (let index = 0; index < run.keepers; index++)
    keepers.push(await startKeeper(market, run, index, counter));
  await ethers.provider.send("evm_setAutomine", [false]);

  const fall = new Fall(market, bait);
  const requests: number[] = [];
  for (; block <= BLOCKS; block++) {
    const rises = run.isJammed === true ? Math.min(20, Math.max(0, block - 60)) : 0;
    await fall.mine(Math.max(0, block), Math.round(BASE_FEE * 1.125 ** rises));

    // The keepers take turns to be the first in the mempool.
    for (const { liveBlock } of block % 2 === 0 ? keepers.toReversed() : keepers) {
      const asked = await liveBlock();
      if (block > 0) requests.push(asked);
    }
  }

  let worthUsd = 0;
  for (const { keeper, address } of keepers) {
    await keeper.close();
    worthUsd += (await readWorthUsd(market, address)) - (run.capitalUsd ?? 0);
  }
  await ethers.provider.send("evm_mine", []);
  await ethers.provider.send("evm_setAutomine", [true]);
  await start.restore();

  const { counts, liquidated } = fall;
  return { ...counts, liquidated: liquidated.size, gainUsd: worthUsd - counts.gasUsd, requests };
}
