import { brokenAt } from "../../market-data/errors.ts";
import { compare } from "../subject.ts";
import { groupsOf, symbolOf } from "./rows.ts";
import type { Entry, Group } from "./rows.ts";
import { isIsolating } from "./venues.ts";

/** The loans of one address, each with the rows that cover each other. */
export interface Account {
  readonly loans: readonly Group[];
  /** Whether only the order of its rows told its markets apart. */
  readonly isByOrder: boolean;
}

/** Whether the markets of a pool are its reserves, as in exports of Aave: each has one asset, and a loan spans them. */
export function namesReserves(entries: readonly Entry[]): boolean {
  const assets = new Map<string, string>();
  for (const entry of entries) {
    if (entry.market === "" || isIsolating(entry.venue.protocol)) continue;
    if ((assets.get(entry.market) ?? symbolOf(entry)) !== symbolOf(entry)) return false;
    assets.set(entry.market, symbolOf(entry));
  }
  return assets.size > 1;
}

/** The rows of each borrower, one borrower at a time: a large book has no memory to spare for all groups at once. */
export function* byBorrower(entries: readonly Entry[]): Generator<Group> {
  const sorted = entries.toSorted((a, b) => compare(a.borrower, b.borrower));
  for (let from = 0, to = 1; from < sorted.length; to++) {
    if (sorted[to]?.borrower === sorted[from]?.borrower) continue;
    yield sorted.slice(from, to) as unknown as Group;
    from = to;
  }
}

/** Keeps a borrower's markets apart. Throws where the rows do not say which collateral backs which debt. */
export function accountOf(rows: Group, areReserves: boolean, path: string): Account {
  const marketOf = ({ venue, market }: Entry): string =>
    areReserves && !isIsolating(venue.protocol) ? "" : market;
  const keyOf = (entry: Entry): string => `${entry.venue.key}\n${marketOf(entry)}`;
  const named = groupsOf(rows, keyOf).sort(([a], [b]) => compare(keyOf(a), keyOf(b)));
  const venues = new Set(rows.filter((entry) => marketOf(entry) !== "").map(({ venue }) => venue));
  const stray = rows.find((entry) => marketOf(entry) === "" && venues.has(entry.venue) && entry.usd !== 0);
  if (stray !== undefined)
    throw brokenAt(
      path,
      stray.line,
      `this row names no market, and others of borrower ${stray.borrower} do; add it`,
    );
  let isByOrder = false;
  const loans = named.flatMap((own) => {
    if (isOneLoan(own)) return [own];
    const balances = own.filter(({ usd }) => usd !== 0);
    const ofHealth = byHealth(balances);
    isByOrder ||= ofHealth === undefined;
    return withoutTwins(ofHealth ?? byOrder(balances) ?? refuse(own, path));
  });
  return { loans, isByOrder };
}

const isDebt = ({ side }: Entry): boolean => side === "debt";

/** An isolated market lends one asset. One of a pair also takes one collateral, at one threshold. */
function isOneLoan(rows: Group): boolean {
  const { protocol } = rows[0].venue;
  if (!isIsolating(protocol)) return true;
  const balances = rows.filter(({ usd }) => usd !== 0);
  const owed = new Set(balances.filter(isDebt).map(symbolOf));
  const held = new Set(balances.filter((entry) => !isDebt(entry)).map(termsOf));
  return (
    owed.size === 0 ||
    held.size === 0 ||
    (owed.size === 1 && (protocol?.loans === "by-debt" || held.size === 1))
  );
}

const termsOf = (entry: Entry): string => `${symbolOf(entry)} ${entry.threshold}`;

const isWholeLoan = (rows: Group): boolean => rows.some(isDebt) && !rows.every(isDebt) && isOneLoan(rows);

/** The rows of one loan have the same health factor. Collateral that backs nothing has none, or an endless one. */
function byHealth(rows: readonly Entry[]): Group[] | undefined {
  const groups = groupsOf(rows, ({ health }) => health).filter((own) => own.some(isDebt));
  return groups.every((own) => own[0].health !== undefined && isWholeLoan(own)) ? groups : undefined;
}

/** Loans that stand one below the other, each debt after its collateral, or each before it. */
function byOrder(rows: readonly Entry[]): Group[] | undefined {
  const isDebtFirst = rows[0]?.side === "debt";
  const runs: [Entry, ...Entry[]][] = [];
  for (const entry of isDebtFirst ? rows : rows.toReversed()) {
    const run = runs.at(-1);
    if (isDebt(entry)) runs.push([entry]);
    else if (run !== undefined && Math.abs(entry.line - run[0].line) <= run.length) run.push(entry);
    else return undefined;
  }
  return runs.every(isWholeLoan) ? runs : undefined;
}

/** Two loans with the terms of one market are two readings of one loan. */
function withoutTwins(loans: readonly Group[]): Group[] {
  const marketOf = (rows: Group): string => {
    const own = rows[0].venue.protocol?.loans === "by-debt" ? rows.filter(isDebt) : rows;
    return [...new Set(own.map(termsOf))].sort().join();
  };
  return [...Map.groupBy(loans, marketOf)]
    .sort(([a], [b]) => compare(a, b))
    .map(([, twins]) => twins.flat().sort((a, b) => a.line - b.line) as unknown as Group);
}

function refuse([{ line, borrower }]: Group, path: string): never {
  throw brokenAt(
    path,
    line,
    `borrower ${borrower} is in several isolated markets, which do not cover each other, and the rows do not say which collateral ` +
      'backs which debt; name the market of each row in a column "market", or say --rules aave if all collateral backs all debt',
  );
}

/**
 * A row that is there twice counts once. Two that differ may be two balances or two readings of one, so they are refused.
 * @param way what to do about them
 */
export function withoutRepeats(loan: Group, path: string, way: string): Group {
  const keyOf = (entry: Entry): string => `${entry.side}\n${symbolOf(entry)}`;
  return groupsOf(loan, keyOf).map(([first, ...again]) => {
    const other = again.find((one) =>
      (["usd", "threshold", "bonus"] as const).some((key) => one[key] !== first[key]),
    );
    if (other === undefined) return first;
    throw brokenAt(
      path,
      other.line,
      `borrower ${first.borrower} has other figures for this ${first.side} in ${first.asset} in line ${first.line}; ${way}`,
    );
  }) as unknown as Group;
}
