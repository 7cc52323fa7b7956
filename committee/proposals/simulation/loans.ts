import { NOBODY } from "../../chain/logs.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import type { Hex } from "../../lib/hex.ts";
import { withTimeout } from "../../lib/signals.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi } from "../../pool/aave/abi.ts";
import type { Configuration } from "../../pool/aave/abi.ts";
import { accountData, collateralValue, isDue, totalDebtUsd } from "../../pool/aave/accounts.ts";
import type { AaveBook, AavePool, Account, EMode, Reserve } from "../../pool/aave/accounts.ts";
import type { PoolReader } from "../../pool/pools.ts";
import { answersOf, withMuchGas } from "../../pool/probes.ts";
import type { Ask, PoolTerms } from "../../pool/probes.ts";
import { findAaveBook } from "../../pool/aave/loans.ts";
import type { Simulation } from "../snapshot.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { NoSimulation, openRun } from "./run.ts";
import type { Payload, Run } from "./run.ts";

export type LoansEffect = NonNullable<Simulation["loans"]>[number];

const DOLLAR = 1e8;

/** A pool whose reserves and modes say how much may be lent against them, too. */
interface Rules extends AavePool {
  readonly reserves: readonly (Reserve & { readonly ltvBps: bigint })[];
  readonly eModes: ReadonlyMap<number, EMode & { readonly ltvBps: bigint; readonly ltvZero: bigint }>;
}

/**
 * What a proposal's calls do to everybody who owes an Aave pool something. Null where the endpoint cannot simulate, the calls
 * revert, or the loans are not read.
 */
export async function effectOnLoans(
  payload: Payload,
  reader: Pick<PoolReader, "config" | "read">,
  block: Block,
  at: PinnedRpc,
): Promise<LoansEffect | null> {
  const { pool } = reader.config;
  const book = await bookOf(reader, block, at.signal);
  try {
    const run = await openRun(payload, at);
    return book === null || run.reverts !== null ? null : await compareLoans(pool, book, run);
  } catch (error) {
    if (error instanceof NoSimulation) return null;
    throw error;
  }
}

/** The loans of a pool at a block; null if they cannot be had. */
export type BookReader = (pool: Hex, block: Block, signal: AbortSignal) => Promise<AaveBook | null>;

/** A proposal's round waits no longer for a pool. The reader goes on, and has less to do in the next round. */
const LONGEST_MS = 20_000;

/** Of the pools that a node follows. */
export const createBookReader =
  (readers: readonly PoolReader[]): BookReader =>
  async (pool, block, signal) => {
    const reader = readers.find(({ config }) => config.pool === pool);
    if (reader === undefined) return null;
    return withTimeout(LONGEST_MS, signal, (until) => bookOf(reader, block, until)).catch(() => {
      signal.throwIfAborted();
      return null;
    });
  };

/** Null for another protocol than Aave, and for a pool that cannot be read. */
async function bookOf(
  reader: Pick<PoolReader, "config" | "read">,
  block: Block,
  signal: AbortSignal,
): Promise<AaveBook | null> {
  if (!PROTOCOLS[reader.config.protocol].hasAaveBook) return null;
  const { book } = await reader.read(block, signal);
  return book && findAaveBook(book, reader.config.pool);
}

const isPartial = ({ disagreeing }: AaveBook): boolean => disagreeing.length > 0;

/**
 * Values each loan by the pool's terms, modes and prices before and after the calls. Null if one of them cannot be read. A
 * part of the loans can prove a harm but never its absence, so it gives null unless one of them becomes liquidatable.
 */
export async function compareLoans(pool: Hex, book: AaveBook, run: Run): Promise<LoansEffect | null> {
  const [old, next] = [await readRules(pool, book, run.before), await readRules(pool, book, run.after)];
  if (old === null || next === null) return null;
  const loans = [...book.accounts.values()].map((account) => {
    const [before, after] = [accountData(old, account), accountData(next, account)];
    return {
      debt: before.debt,
      dueDebt: isDue(after.health) && !isDue(before.health) ? after.debt : null,
      borrowable: roomOf(account, after.debt, next) - roomOf(account, before.debt, old),
    };
  });
  const due = loans.flatMap(({ dueDebt }) => dueDebt ?? []);
  if (isPartial(book) && due.length === 0) return null;

  const foundUsd = dollars(loans.map(({ debt }) => debt));
  const debtUsd = isPartial(book) ? Math.max(foundUsd, Math.round(totalDebtUsd(book.pool))) : foundUsd;

  return {
    pool,
    loans: loans.length,
    debtUsd,
    ...(isPartial(book) && { knownBps: Math.floor((10_000 * foundUsd) / Math.max(1, debtUsd)) }),
    dueLoans: due.length,
    dueUsd: dollars(due),
    borrowableUsd: dollars(loans.map(({ borrowable }) => borrowable)),
  };
}

async function readRules(address: Hex, { pool: rules }: AaveBook, ask: Ask): Promise<Rules | null> {
  const pool = poolAbi.at(address);
  const [provider] = await answersOf([pool.ADDRESSES_PROVIDER()], ask);
  const [oracle] = await answersOf([providerAbi.at(provider ?? NOBODY).getPriceOracle()], ask);
  const prices = priceOracleAbi.at(oracle ?? NOBODY);
  const ofAssets = await answersOf(
    rules.reserves.flatMap(({ asset }) => [
      pool.getConfiguration(asset),
      withMuchGas(prices.getAssetPrice(asset)),
    ]),
    ask,
  );
  // A reserve that had no price has none to lose.
  const isUnread = rules.reserves.some(
    ({ price }, i) => price > 0n && (ofAssets[2 * i] == null || ofAssets[2 * i + 1] == null),
  );
  if (isUnread) return null;

  const configurations = rules.reserves.map((_, i) => decodeConfiguration(ofAssets[2 * i] ?? 0n));
  const reserves = rules.reserves.map((reserve, i) => {
    const { ltv = 0n, threshold = 0n } = configurations[i] ?? {};
    return { ...reserve, price: ofAssets[2 * i + 1] ?? 0n, ltvBps: ltv, thresholdBps: threshold };
  });
  const eModes = await readEModes(address, rules.eModes, configurations, ask);

  return eModes && { reserves, eModes };
}

async function readEModes(
  address: Hex,
  eModes: AavePool["eModes"],
  configurations: readonly Configuration[],
  ask: Ask,
): Promise<Rules["eModes"] | null> {
  const pool = poolAbi.at(address);
  const ids = [...eModes.keys()];
  const terms = await answersOf(
    ids.map((id) => pool.getEModeCategoryCollateralConfig(id)),
    ask,
  );
  const bitmaps = await answersOf(
    ids.flatMap((id) => [pool.getEModeCategoryCollateralBitmap(id), pool.getEModeCategoryLtvzeroBitmap(id)]),
    ask,
  );
  if ([...terms, ...bitmaps].every((answer) => answer === null))
    return readOlderEModes(address, eModes, configurations, ask);

  // Pools before v3.6 lack the last bitmap.
  if (ids.some((_, i) => terms[i] == null || bitmaps[2 * i] == null)) return null;

  const read = [...eModes].map(([id, mode], i) => {
    const { ltv: ltvBps = 0n, threshold: thresholdBps = 0n } = terms[i] ?? {};
    const [collateral, ltvZero] = [bitmaps[2 * i] ?? 0n, bitmaps[2 * i + 1] ?? 0n];
    return [id, { ...mode, ltvBps, thresholdBps, collateral, ltvZero }] as const;
  });
  return new Map(read);
}

/** Before v3.2, each reserve names its one e-mode. Null also for a mode with a price source of its own. */
async function readOlderEModes(
  address: Hex,
  eModes: AavePool["eModes"],
  configurations: readonly Configuration[],
  ask: Ask,
): Promise<Rules["eModes"] | null> {
  const all = await answersOf(
    [...eModes.keys()].map((id) => poolAbi.at(address).getEModeCategoryData(id)),
    ask,
  );

  const read = [...eModes].flatMap(([id, mode], i) => {
    const data = all[i];
    if (data?.priceSource !== NOBODY) return [];

    const collateral = configurations.reduce(
      (bits, { eMode }, place) => (eMode === BigInt(id) ? bits | (1n << BigInt(place)) : bits),
      0n,
    );
    return [
      [id, { ...mode, ltvBps: data.ltv, thresholdBps: data.threshold, collateral, ltvZero: 0n }] as const,
    ];
  });
  return read.length === eModes.size ? new Map(read) : null;
}

const dollars = (values: readonly bigint[]): number =>
  Math.round(Number(values.reduce((total, value) => total + value, 0n)) / DOLLAR);

/** What a borrower may still take against the same collateral. */
function roomOf({ collateral, eMode }: Account, debt: bigint, { reserves, eModes }: Rules): bigint {
  const mode = eModes.get(eMode);
  const most = collateral.reduce((total, { reserve, scaled }) => {
    const [one, bit] = [reserves[reserve], 1n << BigInt(reserve)];
    if (one === undefined) return total;
    const ltvBps = mode && mode.collateral & bit ? (mode.ltvZero & bit ? 0n : mode.ltvBps) : one.ltvBps;
    return total + (collateralValue(scaled, one) * ltvBps) / 10_000n;
  }, 0n);
  return most > debt ? most - debt : 0n;
}

/** What the health of a loan, or its room, is made of. */
const TERMS = new Set(
  "ltv threshold collateralFactor price eModeCollateral eModeLtvZero"
    .split(" ")
    .concat("price source", "price oracle"),
);

/** An LTV bounds only new loans. An asset that joins an e-mode gets the mode's threshold, which may be lower. */
function mayEndangerLoans({
  what,
  subject,
  before,
  after,
}: NonNullable<Simulation["changes"]>[number]): boolean {
  if (!TERMS.has(what) || what === "ltv" || what === "eModeLtvZero" || before === after) return false;
  if (before === null || after === null) return true;
  if (what === "threshold") return after < before;

  // No loan rests on an asset that had no price.
  return before !== 0n || subject?.includes("eMode") === true;
}

/** Those of a node's pools whose loans the calls may make liquidatable, and which it should have counted but has not. */
export function listUncountedPools(
  simulation: Simulation | null,
  pools: readonly PoolReader["config"][],
): readonly Hex[] {
  const { changes = [], unreadLoans = [] } = simulation ?? {};
  if (!changes.some(mayEndangerLoans)) return [];

  return unreadLoans.filter((unread) =>
    pools.some(({ pool, protocol }) => pool === unread && PROTOCOLS[protocol].hasAaveBook),
  );
}

export async function readLoans(
  markets: readonly PoolTerms[],
  changes: NonNullable<Simulation["changes"]>,
  run: Run,
  readBook: (pool: Hex) => Promise<AaveBook | null>,
): Promise<{ loans: LoansEffect[]; unreadLoans: Hex[] }> {
  const moved = new Set(
    changes.flatMap(({ target, what, before, after }) => (TERMS.has(what) && before !== after ? target : [])),
  );
  const found = { loans: [] as LoansEffect[], unreadLoans: [] as Hex[] };
  for (const { pool } of markets.filter(({ pool, parts }) =>
    [pool, ...parts].some((one) => moved.has(one)),
  )) {
    const book = await readBook(pool);
    const effect = book && (await compareLoans(pool, book, run));
    if (book === null || effect === null || isPartial(book)) found.unreadLoans.push(pool);
    if (effect !== null) found.loans.push(effect);
  }
  return found;
}
