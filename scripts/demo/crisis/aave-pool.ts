import { MaxUint256 } from "ethers";
import type { BaseContract, LogDescription, Signer } from "ethers";
import type { Deleverager, DemoBorrowers, DemoLiquidators } from "../../../types/ethers-contracts/index.ts";
import type { AaveMarket } from "../../deploy/aave-market.ts";
import { LOOP_MODE } from "../../simulation/book.ts";
import { isLoop } from "../../simulation/borrowers.ts";
import type { Borrower } from "../../simulation/borrowers.ts";
import { LOOP_TERMS, collateralsOf } from "../../simulation/pool.ts";
import type {
  Balance,
  Books,
  Change,
  LiquidationCall,
  OptIn,
  Pool,
  Seizure,
  Terms,
} from "../../simulation/pool.ts";
import { COLLATERALS, DEBTS, STABLES } from "../../simulation/price-path.ts";
import type { Asset, Collateral, Debt, Prices } from "../../simulation/price-path.ts";
import type { AssetSite } from "../../local-chain/assets.ts";
import type { KeeperTurns } from "./keeper.ts";

/** Aave, and the contracts that drive its borrowers and liquidators. */
interface Parts extends Pick<AssetSite, "chain" | "assets"> {
  readonly aave: AaveMarket;
  readonly borrowers: DemoBorrowers;
  readonly liquidators: DemoLiquidators;
  readonly sender: Signer;
}

/** What liquidators own of each debt, in tokens: more than any scenario needs; depth and gas bound them, not capital. */
const LIQUIDATOR_CAPITAL = 1e9;
/** What Aave charges for a flash loan on Ethereum. A new pool charges nothing. */
const FLASH_PREMIUM_BPS = 5;
/** Calls in one transaction. */
const BATCH = 100;
/** The last second that terms can name. */
const NEVER = 2 ** 40 - 1;

/** A real Aave v3.6 pool as a simulated market uses it. */
export class AavePool implements Pool {
  readonly aave: AaveMarket;
  readonly #parts: Parts;
  readonly #accounts = new Map<number, string>();
  /** By their accounts. */
  readonly #optedIn = new Map<string | undefined, Borrower>();
  #protection: { readonly deleverager: Deleverager; readonly keeper: KeeperTurns } | undefined;

  private constructor(parts: Parts) {
    this.aave = parts.aave;
    this.#parts = parts;
  }

  /** Gives an Aave market its borrowers, its liquidators and the loops' eMode, and lends it what there is to borrow. */
  static async open(
    { chain, assets }: Pick<AssetSite, "chain" | "assets">,
    aave: AaveMarket,
    liquidityUsd: Readonly<Record<Debt, number>>,
    prices: Prices,
  ): Promise<AavePool> {
    const { ethers } = chain.connection;
    const borrowers = await ethers.deployContract("DemoBorrowers", [aave.pool]);
    const liquidators = await ethers.deployContract("DemoLiquidators", [aave.pool]);
    const sender = await ethers.provider.getSigner(0);
    const pool = new AavePool({ chain, aave, assets, borrowers, liquidators, sender });
    for (const asset of DEBTS) {
      const { token } = assets[asset];
      await (await liquidators.fund(token, pool.#units(asset, LIQUIDATOR_CAPITAL))).wait();
      await (await borrowers.lend(token, pool.#units(asset, liquidityUsd[asset] / prices[asset]))).wait();
    }
    const configurator = aave.configurator.connect(sender);
    await (await configurator.updateFlashloanPremium(FLASH_PREMIUM_BPS)).wait();
    const { id, ltvBps, liquidationThresholdBps, bonusBps, collateral, debt } = LOOP_MODE;
    await (
      await configurator.setEModeCategory(id, ltvBps, liquidationThresholdBps, bonusBps, "Ether")
    ).wait();
    await (await configurator.setAssetCollateralInEMode(assets[collateral].token, id, true)).wait();
    await (await configurator.setAssetBorrowableInEMode(assets[debt].token, id, true)).wait();
    return pool;
  }

  /** Gives the pool its deleverager, and that its keeper. */
  attach(deleverager: Deleverager, keeper: KeeperTurns): void {
    this.#protection = { deleverager, keeper };
  }

  /** Undefined for a borrower who has had no loan. */
  accountOf({ id }: Borrower): string | undefined {
    return this.#accounts.get(id);
  }

  async terms(): Promise<Terms> {
    const share = (bps: bigint): number => Number(bps) / 10_000;
    const configurationOf = (asset: Asset) =>
      this.aave.dataProvider.getReserveConfigurationData(this.#tokenOf(asset));
    const read = async (asset: Collateral) => {
      const { ltv, liquidationThreshold: threshold, liquidationBonus: bonus } = await configurationOf(asset);
      return [asset, { ltv: share(ltv), liquidationThreshold: share(threshold), bonus: share(bonus) }];
    };
    const isShut = (await this.aave.pool.getEModeCategoryLtvzeroBitmap(LOOP_MODE.id)) !== 0n;
    const loop = isShut ? { ...LOOP_TERMS, ltv: 0 } : LOOP_TERMS;
    const lendsStables = (await Promise.all(STABLES.map(configurationOf))).every(
      (one) => one.borrowingEnabled,
    );
    return { ...Object.fromEntries(await Promise.all(COLLATERALS.map(read))), loop, lendsStables } as Terms;
  }

  async change(changes: readonly Change[]): Promise<readonly number[]> {
    const calls = changes.map(({ borrower, collateral, second, debt }) => ({
      loan: this.#loanOf(borrower),
      collateralAmount: this.#units(borrower.collateral, collateral),
      secondAmount: this.#units(secondOf(borrower), second),
      borrowAmount: this.#units(borrower.debt, debt),
      repayAmount: this.#units(borrower.debt, -debt),
    }));
    const made = await this.#send(this.#parts.borrowers, "change", calls, "Changed");
    for (const { args } of made) this.#accounts.set(Number(args["id"]), String(args["account"]));
    return made.map(({ args }) => Number(args["id"]));
  }

  async liquidate(wanted: readonly LiquidationCall[]): Promise<readonly Seizure[]> {
    const calls = wanted.map(({ borrower, asset, repay }) => ({
      id: borrower.id,
      user: this.#accounts.get(borrower.id),
      collateral: this.#tokenOf(asset),
      debt: this.#tokenOf(borrower.debt),
      debtToCover: this.#units(borrower.debt, repay),
    }));
    const made = await this.#send(this.#parts.liquidators, "liquidate", calls, "Liquidated");
    return this.#seizuresOf(wanted, made);
  }

  async protect(optIns: readonly OptIn[]): Promise<void> {
    const calls = optIns.map(({ borrower, bounds }) => ({
      id: borrower.id,
      deleverager: this.#attached().deleverager.target,
      terms: {
        collaterals: collateralsOf(borrower).map((asset) => this.#tokenOf(asset)),
        debts: [this.#tokenOf(borrower.debt)],
        lowTrigger: bounds.lowTriggerBps,
        highTrigger: bounds.highTriggerBps,
        maxFee: bounds.maxFeeBps,
        expiry: NEVER,
      },
    }));
    await this.#send(this.#parts.borrowers, "protect", calls, "");
    for (const { borrower } of optIns) this.#optedIn.set(this.accountOf(borrower), borrower);
  }

  async deleverage(books: Books): Promise<readonly Seizure[]> {
    const repayments = (await this.#protection?.keeper.take(books)) ?? [];

    return repayments.map(({ account, collateral, repaid, taken }) => {
      const borrower = this.#optedIn.get(account);
      if (borrower === undefined) throw new RangeError(`The demo has no borrower ${account}.`);

      return { borrower, asset: collateral, repaid, seized: taken };
    });
  }

  async balances(borrowers: readonly Borrower[]): Promise<readonly Balance[]> {
    if (borrowers.length === 0) return [];
    const read = await this.#parts.borrowers.balances(borrowers.map((borrower) => this.#loanOf(borrower)));
    return borrowers.map((borrower, i) => ({
      collateral: this.#tokens(borrower.collateral, read[i]?.collateral),
      second: this.#tokens(secondOf(borrower), read[i]?.second),
      debt: this.#tokens(borrower.debt, read[i]?.debt),
    }));
  }

  async deficitUsd(prices: Prices): Promise<number> {
    let usd = 0;
    for (const asset of DEBTS)
      usd +=
        this.#tokens(asset, await this.aave.pool.getReserveDeficit(this.#tokenOf(asset))) * prices[asset];
    return usd;
  }

  #attached() {
    if (this.#protection === undefined) throw new Error("The pool has no deleverager.");
    return this.#protection;
  }

  #seizuresOf(wanted: readonly LiquidationCall[], events: readonly LogDescription[]): Seizure[] {
    return wanted.flatMap(({ borrower, asset }) => {
      const { args } = events.find((event) => Number(event.args["id"]) === borrower.id) ?? {};
      if (args === undefined) return [];
      const repaid = this.#tokens(borrower.debt, args["repaid"] as bigint);
      return { borrower, asset, repaid, seized: this.#tokens(asset, args["seized"] as bigint) };
    });
  }

  #loanOf(borrower: Borrower): DemoBorrowers.LoanStruct {
    return {
      id: borrower.id,
      collateral: this.#tokenOf(borrower.collateral),
      second: this.#tokenOf(secondOf(borrower)),
      debt: this.#tokenOf(borrower.debt),
      eMode: isLoop(borrower) ? LOOP_MODE.id : 0,
    };
  }

  #tokenOf(asset: Asset): string {
    return this.#parts.assets[asset].token;
  }

  #tokens(asset: Asset, units: bigint | undefined): number {
    return Number(units) / 10 ** this.#parts.assets[asset].decimals;
  }

  /** Whole tokens in a token's units, rounded down to nine digits after the point; Infinity is Aave's "all". */
  #units(asset: Asset, tokens: number): bigint {
    if (tokens === Infinity) return MaxUint256;
    const { decimals } = this.#parts.assets[asset];
    const digits = Math.min(decimals, 9);
    return BigInt(Math.max(0, Math.floor(tokens * 10 ** digits))) * 10n ** BigInt(decimals - digits);
  }

  /**
   * Makes calls in as few transactions as blocks hold, and returns the contract's events of one name. All carry the phase's
   * time, so that interest cannot tell the markets apart.
   */
  async #send(
    contract: BaseContract,
    name: string,
    calls: readonly object[],
    event: string,
  ): Promise<LogDescription[]> {
    const { chain, sender } = this.#parts;
    const found: LogDescription[] = [];
    for (let start = 0; start < calls.length; start += BATCH) {
      const data = contract.interface.encodeFunctionData(name, [calls.slice(start, start + BATCH)]);
      // Sent by the contract's own method, the receipt would look up every log of the pool and its tokens.
      const receipt = await chain.send(() => sender.sendTransaction({ to: contract, data }));
      const own = receipt?.logs.filter(({ address }) => address === contract.target) ?? [];
      found.push(...own.flatMap((log) => contract.interface.parseLog(log) ?? []));
    }
    return found.filter((log) => log.name === event);
  }
}

const secondOf = ({ collateral, second }: Borrower): Collateral => second?.asset ?? collateral;
