import { deleveragerAbi, oracleAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../chain/views.ts";
import { decodeConfiguration, poolAbi } from "../../pool/aave/abi.ts";
import type { Balance, Held, Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import { readClosedCollaterals } from "../../jobs/deleverager/holdings.ts";
import type { Takeable } from "./outlook.ts";

/** Whose loan is asked about, and at which block. */
export interface Question {
  readonly deleverager: Hex;
  readonly pool: Hex;
  readonly user: Hex;
  readonly time: number;
  readonly at: PinnedReader;
}

/** One collateral or one debt of a loan. */
export interface Stake {
  readonly token: Priced;
  readonly asset: Hex;
  readonly name: string;
  readonly usd: number;
  /** Frozen, paused, or disabled in the deleverager. */
  readonly isStopped: boolean;
  readonly isPaused: boolean;
  /** The pool's grace period after a pause still runs. */
  readonly isInGrace: boolean;
}

export interface Collateral extends Stake, Takeable {
  readonly aToken: Hex;
  readonly balance: bigint;
  readonly allowance: bigint;
  /** Its LTV is 0 for this loan, so Aave lets no other collateral leave before it. */
  readonly isClosed: boolean;
}

/** All that pool and deleverager say of the assets of a loan. */
export interface Stakes {
  readonly collaterals: readonly Collateral[];
  readonly debts: readonly Stake[];
  /** The borrower lets the deleverager switch collaterals off. */
  readonly isManaged: boolean;
}

const moreOfPoolAbi = new Abi([
  "function getLiquidationGracePeriod(address asset) view returns (uint40)",
  "function isApprovedPositionManager(address user, address manager) view returns (bool)",
]);

/** `IRiskOracle.Status.Degraded`: a score of a lower status does not count. */
const DEGRADED = 2n;

/** Rejects where something cannot be read. */
export async function readStakes(loan: Loan, priced: readonly Priced[], question: Question): Promise<Stakes> {
  const { deleverager, pool, user, at } = question;
  const closing = readClosedCollaterals(pool, user, at);

  const [collaterals, debts, closed, isManaged] = await Promise.all([
    Promise.all(loan.collateral.map((held) => readCollateral(held, priced, question))),
    Promise.all(loan.debt.map((owed) => readStake(owed, priced, question))),
    closing,
    readOptionalView(moreOfPoolAbi.at(pool).isApprovedPositionManager(user, deleverager), at),
  ]);

  return {
    collaterals: collaterals.map((held) => ({ ...held, isClosed: closed.includes(held.asset) })),
    debts,
    isManaged: isManaged === true,
  };
}

async function readStake(balance: Balance, priced: readonly Priced[], question: Question): Promise<Stake> {
  const { deleverager, pool, time, at } = question;
  const token = priced[balance.asset] as Priced;
  const { asset, symbol } = token;

  const [packed, isDisabled, graceUntil] = await readViews(
    [
      poolAbi.at(pool).getConfiguration(asset),
      deleveragerAbi.at(deleverager).isDisabled(asset),
      moreOfPoolAbi.at(pool).getLiquidationGracePeriod(asset),
    ],
    at,
  );
  const { frozen, paused } = decodeConfiguration(packed);

  return {
    token,
    asset,
    name: symbol ?? asset,
    usd: balance.usd,
    isStopped: isDisabled || frozen + paused > 0n,
    isPaused: paused > 0n,
    // The last hour of a grace period is the keepers' (D6).
    isInGrace: Number(graceUntil) > time + 3_600,
  };
}

async function readCollateral(
  held: Held,
  priced: readonly Priced[],
  question: Question,
): Promise<Omit<Collateral, "isClosed">> {
  const { deleverager, pool, user, at } = question;
  const token = priced[held.asset] as Priced;

  const [stake, aToken, score] = await Promise.all([
    readStake(held, priced, question),
    readView(poolAbi.at(pool).getReserveAToken(token.asset), at),
    readScore(token, question),
  ]);
  const receipts = tokenAbi.at(aToken);
  const [allowance, balance] = await readViews(
    [receipts.allowance(user, deleverager), receipts.balanceOf(user)],
    at,
  );

  return { ...stake, held, aToken, score, allowance, balance };
}

async function readScore(
  { asset, symbol }: Priced,
  { deleverager, at }: Question,
): Promise<Takeable["score"]> {
  const ask = deleveragerAbi.at(deleverager);
  const [oracle, [marketId, calm, alarm]] = await readViews([ask.oracle(), ask.policyOf(asset)], at);
  if (BigInt(marketId) === 0n) return null;

  const said = await readOptionalView(oracleAbi.at(oracle).score(marketId), at);
  const scoreBps = said === null || said[1] < DEGRADED ? null : Number(said[0].score);

  return { name: symbol ?? asset, calmBps: Number(calm), alarmBps: Number(alarm), scoreBps };
}
