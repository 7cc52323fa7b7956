import type { Log, TransactionReceipt } from "ethers";
import { topicOf } from "../../../committee/chain/logs.ts";
import { deleveragerAbi, executorAbi } from "../../../committee/lib/abi.ts";
import type { Books } from "../../simulation/pool.ts";
import { ASSETS } from "../../simulation/price-path.ts";
import type { Asset, Collateral, Prices } from "../../simulation/price-path.ts";
import type { Exchange } from "../../local-chain/exchange.ts";
import { KeeperEndpoint } from "./keeper-endpoint.ts";
import { KEEPER_ACCOUNT, startKeeperProcess } from "./keeper-process.ts";
import type { KeeperProcess, KeeperSite } from "./keeper-process.ts";
import type { Unsent } from "./unsent.ts";

/** What the keeper's transactions came to, counted from the chain. */
export interface KeeperSum {
  readonly repayments: number;
  /** Transactions that were mined and reverted. */
  readonly reverted: number;
  /** The tokens that it started with. It has ether for gas besides. */
  readonly capitalUsd: number;
  /** What its sales left over, less gas, each at its hour's prices. */
  readonly gainUsd: number;
}

/** One repayment through the deleverager, in whole tokens. */
export interface Repayment {
  readonly account: string;
  readonly collateral: Collateral;
  readonly debt: Asset;
  readonly repaid: number;
  readonly taken: number;
}

const LOAN_REPAID = topicOf(executorAbi, "LoanRepaid");

/** Gives the shipped keeper its turn in each round, and reads from the chain what it did. */
export class KeeperTurns {
  /** Those of the last turn. */
  repayments: readonly Repayment[] = [];
  /** What did not fit the cap on fees at the end of the last turn. */
  unsent: readonly Unsent[] = [];
  readonly #site: KeeperSite;
  readonly #deleverager: string;
  readonly #exchange: Exchange;
  readonly #endpoint: KeeperEndpoint;
  #process: KeeperProcess | null = null;
  #sum: KeeperSum | null = null;

  constructor(site: KeeperSite, deleverager: string, exchange: Exchange) {
    this.#site = site;
    this.#deleverager = deleverager;
    this.#exchange = exchange;
    this.#endpoint = new KeeperEndpoint(site.chain.connection.provider, site.chain.stamp);
  }

  get sum(): KeeperSum {
    if (this.#sum === null) throw new RangeError("The keeper has had no turn.");

    const { capitalUsd, gainUsd } = this.#sum;
    return { ...this.#sum, capitalUsd: Math.round(capitalUsd), gainUsd: Math.round(gainUsd) };
  }

  /** Puts the round's books on the exchange, and lets the keeper work until nothing more pays. The first turn starts it. */
  async take(books: Books): Promise<readonly Repayment[]> {
    const { ethers, provider } = this.#site.chain.connection;
    const before = this.#sum ?? (await this.#readStart(books.prices));
    await this.#site.chain.setGasPrice(books.gasGwei);

    const renewal = await this.#exchange.renew(books);
    const maker = await ethers.provider.getSigner(0);
    await this.#endpoint.open(() => maker.sendTransaction(renewal));

    const settings = { address: this.#deleverager, router: this.#exchange.router };
    this.#process ??= await startKeeperProcess(this.#site, this.#endpoint, settings);
    await this.#process.awaitRest();

    // After the leap of an hour all its readings are out of date, and they may be more than one look renews.
    while (this.#process.isBehind()) {
      await this.#endpoint.show(() => provider.request({ method: "evm_mine", params: [] }));
      await this.#process.awaitRest();
    }

    this.unsent = this.#process.listUnsent();

    const hashes = this.#endpoint.close();
    const receipts = await Promise.all(hashes.map((hash) => ethers.provider.getTransactionReceipt(hash)));
    this.#book(
      before,
      receipts.filter((receipt) => receipt !== null),
      books.prices,
    );

    return this.repayments;
  }

  async #readStart(prices: Prices): Promise<KeeperSum> {
    const { chain, assets } = this.#site;
    let capitalUsd = 0;

    for (const asset of ASSETS) {
      const token = await chain.connection.ethers.getContractAt("DemoToken", assets[asset].token);
      capitalUsd += this.#toTokens(await token.balanceOf(KEEPER_ACCOUNT), asset) * prices[asset];
    }

    return { repayments: 0, reverted: 0, capitalUsd, gainUsd: 0 };
  }

  #book(before: KeeperSum, receipts: readonly TransactionReceipt[], prices: Prices): void {
    const logs = receipts.flatMap((receipt) => receipt.logs);
    this.repayments = logs.flatMap((log) => this.#readRepayment(log) ?? []);

    const salesUsd = logs.reduce((sum, log) => sum + this.#readGainUsd(log, prices), 0);
    const gasUsd = receipts.reduce((sum, { fee }) => sum + (Number(fee) / 1e18) * prices.WETH, 0);

    this.#sum = {
      repayments: before.repayments + this.repayments.length,
      reverted: before.reverted + receipts.filter(({ status }) => status === 0).length,
      capitalUsd: before.capitalUsd,
      gainUsd: before.gainUsd + salesUsd - gasUsd,
    };
  }

  #readRepayment(log: Log): Repayment | null {
    const event = log.address === this.#deleverager ? deleveragerAbi.parseLog(log) : null;
    if (event?.name !== "Deleveraged") return null;

    const collateral = this.#findAsset(event.args["collateral"]) as Collateral;
    const debt = this.#findAsset(event.args["debt"]);
    return {
      account: String(event.args["borrower"]),
      collateral,
      debt,
      repaid: this.#toTokens(event.args["repaid"], debt),
      taken: this.#toTokens(event.args["taken"], collateral),
    };
  }

  /** What an order has paid out to the keeper; 0 for any other log. */
  #readGainUsd(log: Log, prices: Prices): number {
    const event = log.topics[0] === LOAN_REPAID ? executorAbi.parseLog(log) : null;
    if (event === null) return 0;

    const debt = this.#findAsset(event.args["debt"]);
    return this.#toTokens(event.args["gain"], debt) * prices[debt];
  }

  #findAsset(token: unknown): Asset {
    const asset = ASSETS.find((symbol) => this.#site.assets[symbol].token === token);
    if (asset === undefined) throw new RangeError(`The demo has no token ${String(token)}.`);

    return asset;
  }

  #toTokens(units: unknown, asset: Asset): number {
    return Number(units) / 10 ** this.#site.assets[asset].decimals;
  }
}
