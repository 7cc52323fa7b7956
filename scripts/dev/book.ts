// The test pool's other borrowers, and the liquidator who watches them. They are made up, and the same at every start.
import { MaxUint256, dataSlice, id, parseEther, parseUnits, toQuantity } from "ethers";
import type { Signer } from "ethers";
import { normalFrom, uniformFrom } from "../../committee/lib/random.ts";
import type { LocalChain } from "../local-chain/chain.ts";
import { MARKET_MAKER } from "./accounts.ts";
import { borrow, protect, supply } from "./dao.ts";
import type { Contracts } from "./dao.ts";
import type { OutsideMarket } from "./prices.ts";

const COLLATERALS = ["WETH", "wstETH", "WBTC", "WETH", "LINK", "wstETH"] as const;
const LOANS = 36;
const TYPICAL_COLLATERAL_USD = 90_000;
/** A fall of 10 % liquidates a few of them, and one of 30 % about half. */
const HEALTHS = { least: 1.08, most: 2.6 };

const LOAN_LIST = Array.from({ length: LOANS }, (_, i) => ({
  borrower: dataSlice(id(`borrower ${i}`), 12),
  collateral: COLLATERALS[i % COLLATERALS.length] ?? "WETH",
  health: HEALTHS.least * (HEALTHS.most / HEALTHS.least) ** ((i / LOANS) ** 1.5),
  /** Every second one, and each collateral's in turn. */
  isProtected: (i + Math.floor(i / COLLATERALS.length)) % 2 === 1,
}));

async function actAs({ connection: { ethers, provider } }: LocalChain, address: string): Promise<Signer> {
  await provider.request({ method: "hardhat_setBalance", params: [address, toQuantity(parseEther("1"))] });

  return ethers.getImpersonatedSigner(address);
}

export async function openBook(
  chain: LocalChain,
  contracts: Contracts,
  { quotes }: OutsideMarket,
): Promise<void> {
  const uniform = uniformFrom(1);
  const now = await chain.now();

  for (const { borrower, collateral, health, isProtected } of LOAN_LIST) {
    const signer = await actAs(chain, borrower);
    const usd = TYPICAL_COLLATERAL_USD * Math.exp(0.8 * normalFrom(uniform));

    await supply(contracts, signer, collateral, Number((usd / quotes[collateral].price).toFixed(4)));
    await borrow(contracts, signer, health);
    if (isProtected) await protect(contracts, signer, collateral, health, now);
  }

  const usdc = (await contracts.tokenOf("USDC")).connect(await contracts.signerOf(MARKET_MAKER));
  await usdc.mint(MARKET_MAKER, parseUnits("100000000", 6));
  await usdc.approve(contracts.pool, MaxUint256);
}

/** Liquidates the book's loans that are due, as a real pool's liquidators would. It leaves the visitor's loan alone. */
export async function liquidateBook({ pool, tokenOf, signerOf }: Contracts): Promise<void> {
  const { liquidationCall } = pool.connect(await signerOf(MARKET_MAKER));

  for (const { borrower, collateral } of LOAN_LIST) {
    const { healthFactor } = await pool.getUserAccountData(borrower);
    if (healthFactor >= parseEther("1")) continue;

    // The pool refuses while a reserve is paused. The loan then stays due, and Markets shows that.
    await liquidationCall(
      await tokenOf(collateral),
      await tokenOf("USDC"),
      borrower,
      MaxUint256,
      false,
    ).catch(() => undefined);
  }
}
