import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../chain/views.ts";
import { decodeConfiguration, hasReserve, poolAbi } from "../../pool/aave/abi.ts";

/** What holds for one collateral of a loan, in the borrower's eMode if that has it. */
export interface Ratios {
  readonly thresholdBps: number;
  /** 105_00 gives a liquidator five per cent more than it repaid. */
  readonly bonusBps: number;
  /** Its LTV is 0, so Aave lets no other collateral leave before it. */
  readonly isClosed: boolean;
}

/** The ratios of a reserve for one borrower, by the reserve's id and its packed configuration. */
export type RatioTable = (id: number, configuration: bigint) => Ratios;

/** Aave keeps two bits for each reserve id in a user's configuration. */
export const isOwed = (flags: bigint, id: number): boolean => ((flags >> BigInt(2 * id)) & 1n) !== 0n;
export const isPledged = (flags: bigint, id: number): boolean => ((flags >> BigInt(2 * id)) & 2n) !== 0n;

const MOST_RESERVES = 128;

/** Reads the borrower's eMode. The rules are those of contracts/libraries/deleverager/AaveLoan.sol. */
export async function readRatioTable(pool: Hex, borrower: Hex, at: PinnedReader): Promise<RatioTable> {
  const ask = poolAbi.at(pool);
  const category = await readView(ask.getUserEMode(borrower), at);
  if (category === 0n) return (_, configuration) => takeOwnRatios(configuration);

  const [[collaterals, closed, shared], isIsolated] = await Promise.all([
    readViews(
      [
        ask.getEModeCategoryCollateralBitmap(category),
        ask.getEModeCategoryLtvzeroBitmap(category),
        ask.getEModeCategoryCollateralConfig(category),
      ],
      at,
    ),
    // Pools before v3.7 lack this getter, and have no isolated eModes.
    readOptionalView(ask.getIsEModeCategoryIsolated(category), at),
  ]);

  return (id, configuration) => {
    const own = takeOwnRatios(configuration);
    if (!hasReserve(collaterals, BigInt(id)))
      return { ...own, isClosed: own.isClosed || isIsolated === true };

    const isClosed = hasReserve(closed, BigInt(id));
    return { thresholdBps: Number(shared.threshold), bonusBps: Number(shared.bonus), isClosed };
  };
}

function takeOwnRatios(configuration: bigint): Ratios {
  const { ltv, threshold, bonus } = decodeConfiguration(configuration);
  return { thresholdBps: Number(threshold), bonusBps: Number(bonus), isClosed: ltv === 0n };
}

/** The loan's collaterals whose LTV is 0 for this borrower. */
export async function readClosedCollaterals(pool: Hex, borrower: Hex, at: PinnedReader): Promise<Hex[]> {
  const ask = poolAbi.at(pool);
  const [flags, findRatios] = await Promise.all([
    readView(ask.getUserConfiguration(borrower), at),
    readRatioTable(pool, borrower, at),
  ]);

  const ids = Array.from({ length: MOST_RESERVES }, (_, id) => id).filter((id) => isPledged(flags, id));
  const closed = ids.map(async (id) => {
    const asset = await readView(ask.getReserveAddressById(id), at);
    const configuration = await readView(ask.getConfiguration(asset), at);
    return findRatios(id, configuration).isClosed ? [asset] : [];
  });
  return (await Promise.all(closed)).flat();
}

/** What the chain says of a loan beside the quotes. */
export interface Holdings {
  readonly findRatios: RatioTable;
  readonly alerted: readonly string[];
  /** By the aToken or the debt token. */
  readonly balances: ReadonlyMap<Hex, bigint>;
  /** For the deleverager, by the aToken. */
  readonly allowances: ReadonlyMap<Hex, bigint>;
}
