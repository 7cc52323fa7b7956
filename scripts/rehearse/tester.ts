// An account that uses the forked pool as anybody could: it pledges, borrows, repays and liquidates.
import { MaxUint256, dataSlice, id as hashOfText } from "ethers";
import type { Hex } from "../../committee/lib/hex.ts";
import { NATIVE, tokenAbi } from "../../committee/lib/token.ts";
import type { Loan } from "../../committee/pool/loan.ts";
import { usdOf } from "../../committee/pool/reader.ts";
import type { Priced } from "../../committee/pool/reader.ts";
import { usd as formatUsd } from "../report/words.ts";
import type { Lender, SharedMarket, Transaction, UserCalls, VaultLender } from "../protocols/drills.ts";
import type { Asset } from "../fork/links.ts";
import type { System } from "../fork/system.ts";
import { LENDING_PROTOCOLS } from "../protocols/table.ts";

/** The first of these that the pool's supply cap allows is pledged. */
const PLEDGES_USD = [100_000, 10_000, 1_000];
/** The largest loan is searched for between these amounts, in so many halvings. Some pools refuse smaller ones. */
const SEARCH = { leastUsd: 200, mostUsd: 400_000, steps: 11 };
/** The part of a debt that is repaid or liquidated. */
const TRIED_SHARE = 0.01;
/** Rounding can leave less than this in a market from which a vault has withdrawn. */
const DUST_USD = 1;

/** Null for a pool whose calls are not known here. */
export async function openLender({
  fork,
  market,
  pool,
  deployment,
}: System): Promise<Lender | VaultLender | null> {
  if (pool === null || deployment === null) return null;

  const { protocol } = deployment.input;
  const site = { fork, protocol, assets: market.assets, lent: pool.found.lent, steps: deployment.plan.steps };
  return (await LENDING_PROTOCOLS[pool.found.protocol]?.openLender(site)) ?? null;
}

/** Neither question changes anything. */
export interface LoanTrial {
  readonly borrower: string;
  readonly canRepay: () => Promise<boolean>;
  readonly canLiquidate: () => Promise<boolean>;
}

const toUnits = (usd: number, { price, unit }: Priced): bigint =>
  (BigInt(Math.ceil(usd * 1e8)) * unit) / price + 1n;

const listMarketsOf = ({ markets }: VaultLender, token: Hex): readonly SharedMarket[] =>
  markets.filter(({ collateral }) => collateral === token);

/** A loan does not name its market, and a borrower may owe in several of one collateral. */
async function findMarket(
  markets: readonly SharedMarket[],
  borrower: string,
  debt: bigint,
): Promise<SharedMarket | undefined> {
  const gaps = await Promise.all(
    markets.map(async ({ readDebt }) => Math.abs(Number((await readDebt(borrower)) - debt))),
  );

  return markets[gaps.indexOf(Math.min(...gaps))];
}

/** Dollars count at the pool's prices of the fork's block. */
export async function openTester(system: System, address = system.fork.accounts.tester.address) {
  const { fork, book, deployment } = system;
  const lender = await openLender(system);
  if (lender === null || book === null) return null;

  const priced = book.assets.filter(({ price }) => price > 0n);
  const isVault = "markets" in lender;
  const hasErrorCodes = !isVault && lender.hasErrorCodes === true;

  const works = async (call: Transaction | null, from = address): Promise<boolean> => {
    const answer = call && (await fork.tryCall(from, call));
    return answer !== null && (!hasErrorCodes || answer.length !== 66 || BigInt(answer) === 0n);
  };

  /** The holder then has at least this amount, and the pool may take it. */
  const provide = async (
    market: UserCalls,
    token: Hex,
    amount: bigint,
    holder = address,
  ): Promise<boolean> => {
    if (token === NATIVE) return true;

    const its = tokenAbi.at(token);
    const spender = market.spenderOf(token);
    if ((await fork.view(its.allowance(holder, spender))) === 0n)
      await fork.sendAs(holder, its.approve(spender, MaxUint256));

    return (await fork.view(its.balanceOf(holder))) >= amount || fork.giveTokens(token, holder, amount);
  };

  /** The largest loan of an asset, if that is more than `leastUsd`. */
  const findLoan = async (market: UserCalls, asset: Priced, leastUsd: number): Promise<number> => {
    let known = toUnits(leastUsd + SEARCH.leastUsd, asset);
    let tooMuch = toUnits(SEARCH.mostUsd, asset);
    if (!(await works(market.borrow(asset.asset, known, address)))) return leastUsd;

    for (let step = 0; step < SEARCH.steps; step++) {
      const amount = (known + tooMuch) / 2n;
      if (await works(market.borrow(asset.asset, amount, address))) known = amount;
      else tooMuch = amount;
    }

    return usdOf(known, asset);
  };

  /** The largest single loan that the tester could take now. Other lenders' money does not count for a vault. */
  const findBorrowable = async (): Promise<number> => {
    let most = 0;

    for (const asset of priced) {
      if (!isVault) most = await findLoan(lender, asset, most);

      for (const market of isVault ? lender.markets : []) {
        const loanUsd = await findLoan(market, asset, 0);
        if (loanUsd > 0) most = Math.max(most, Math.min(loanUsd, usdOf(await market.readExposed(), asset)));
      }
    }

    return most;
  };

  const canBorrow = async (market: UserCalls): Promise<boolean> => {
    for (const asset of priced)
      if (await works(market.borrow(asset.asset, toUnits(SEARCH.leastUsd, asset), address))) return true;

    return false;
  };

  const pledgeIn = async (market: UserCalls, asset: Priced): Promise<number | null> => {
    for (const usd of PLEDGES_USD) {
      const amount = toUnits(usd, asset);
      const [supply, ...others] = market.pledge(asset.asset, amount, address);
      if (supply === undefined) return 0;
      if (!(await provide(market, asset.asset, amount)) || !(await works(supply))) continue;

      for (const call of [supply, ...others]) if (await works(call)) await fork.sendAs(address, call);
      return (await canBorrow(market)) ? usd : null;
    }

    return null;
  };

  return {
    findBorrowable,

    /** Resolves with the collateral's worth: 0 if it is no collateral, and null if it could not be supplied or borrowed against. */
    async pledge(token: Hex): Promise<number | null> {
      const asset = priced.find((one) => one.asset === token);
      if (asset === undefined) return null;
      if (!isVault) return pledgeIn(lender, asset);
      if (lender.hasUnknownMarkets) return null;

      let pledgedUsd: number | null = null;
      for (const market of listMarketsOf(lender, token))
        pledgedUsd = (await pledgeIn(market, asset)) ?? pledgedUsd;

      return pledgedUsd;
    },

    /** Takes a loan of this size against what was pledged, in the first asset that the pool lends. */
    async borrow(collateral: Hex, usd: number): Promise<void> {
      for (const market of isVault ? listMarketsOf(lender, collateral) : [lender])
        for (const asset of priced.filter((one) => one.asset !== collateral)) {
          const call = market.borrow(asset.asset, toUnits(usd, asset), address);
          if (call === null || !(await works(call))) continue;

          await fork.sendAs(address, call);
          return;
        }
    },

    /**
     * Says what a vault has left to borrow against a frozen collateral; null if nothing. The tester's loan cannot show a sum
     * that is smaller than its collateral, although a smaller borrower would gain by taking it.
     */
    async describeExposure(token: Hex): Promise<string | null> {
      if (!isVault) return null;

      let exposed = 0n;
      for (const { readExposed } of listMarketsOf(lender, token)) exposed += await readExposed();

      const lent = priced.find(({ asset }) => asset === lender.lent);
      if (exposed === 0n || (lent !== undefined && usdOf(exposed, lent) < DUST_USD)) return null;

      const sum = lent === undefined ? "some" : formatUsd(usdOf(exposed, lent));
      return `${sum} of the vault's money could still be borrowed against it. ${lender.remedy}`;
    },

    /** None if the fork cannot give the tester the token. @param debt The place of the owed asset in the book. */
    async prepareTrial(
      { borrower, collateral, debt: debts }: Loan,
      debt: number,
    ): Promise<readonly LoanTrial[]> {
      const owed = book.assets[debt];
      const held = book.assets[collateral.toSorted((a, b) => b.usd - a.usd)[0]?.asset ?? -1];
      if (owed === undefined || held === undefined || owed.price === 0n) return [];

      const debtUsd = debts.find(({ asset }) => asset === debt)?.usd ?? 0;
      const amount = toUnits(TRIED_SHARE * debtUsd, owed);
      const market = isVault
        ? await findMarket(listMarketsOf(lender, held.asset), borrower, toUnits(debtUsd, owed))
        : lender;
      if (market === undefined || !(await provide(market, owed.asset, amount))) return [];

      const payer = market.isRepaidByBorrower ? borrower : address;
      if (payer !== address && !(await provide(market, owed.asset, amount, payer))) return [];

      return [
        {
          borrower,
          canRepay: () => works(market.repay(owed.asset, amount, borrower, held.asset), payer),
          canLiquidate: () => works(market.liquidate(owed.asset, amount, borrower, held.asset)),
        },
      ];
    },

    /** As the owner does who lifts another asset's freeze. Resolves with false where assets share no switch. */
    async reopenSharedBorrowing(): Promise<boolean> {
      const { ownersRights, sharedSwitches } = lender;
      if (sharedSwitches === undefined || deployment === null) return false;

      const calls = [...ownersRights];
      for (const { write } of sharedSwitches) calls.push(...(await write(false)));

      // The nodes see a proposal's calls in one block.
      await fork.holdHead(async () => {
        for (const call of calls) await fork.sendAs(deployment.input.protocol.admin, call);
      });
      return true;
    },
  };
}

/** Each asset gets a holder of its own, so that a loan rests on that asset alone. */
export async function openHolder(system: System, asset: Asset) {
  const address = dataSlice(hashOfText(`A holder of ${asset.token}`), 12);
  await system.fork.fund(address);
  const tester = await openTester(system, address);

  return { asset, address: address as Hex, tester, pledgedUsd: (await tester?.pledge(asset.token)) ?? null };
}
