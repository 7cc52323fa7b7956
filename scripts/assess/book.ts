import { basename } from "node:path";
import { trueOf } from "../../committee/lib/words.ts";
import { AAVE_CALLS, FREE_CALLS } from "../../committee/pool/liquidators.ts";
import { healthOf, usdIn } from "../../committee/pool/loan.ts";
import type { Held, Loan } from "../../committee/pool/loan.ts";
import { brokenAt } from "../market-data/errors.ts";
import { amountIn, readEntries, USUAL_BONUS } from "./book-rows.ts";
import type { Entry } from "./book-rows.ts";
import type { AssessOptions } from "./command.ts";
import { AssessError, compare, inOrder } from "./subject.ts";
import type { Asset, Subject } from "./subject.ts";
import { linkOf, seriesOf } from "./symbols.ts";
import { count, listed, printable, several, usd } from "./words.ts";

/** A book is read over several blocks, so its health factors may be off by this share. */
const HEALTH_TOLERANCE = 0.01;
/** Sources round smaller debts too much for a check. */
const LEAST_CHECKED_USD = 100;
/** Between the sentences in the column `pool_flags`. */
export const FLAG_SEPARATOR = " | ";

/** The rows of one thing: never none. */
type Group = readonly [Entry, ...Entry[]];

const groupsOf = (entries: readonly Entry[], keyOf: (entry: Entry) => string): Group[] =>
  [...Map.groupBy(entries, keyOf).values()] as unknown as Group[];

const symbolOf = ({ asset }: Entry): string => asset.toLowerCase();

/** The pools of a book, or the one that is named. Throws with file, line and way out. */
export function readBook(path: string, { pool, rules }: Pick<AssessOptions, "pool" | "rules">): Subject[] {
  const file = printable(basename(path));
  const { entries, notes } = readEntries(path, file.replace(/(?:\.(?:csv|tsv|txt|gz|zip))+$/i, ""));
  const all = groupsOf(entries, (entry) => entry.pool.toLowerCase());
  const wanted = all.filter(
    ([first]) => pool === undefined || first.pool.toLowerCase() === pool.toLowerCase(),
  );
  if (all.length > 0 && wanted.length === 0) {
    const names = listed(all.map(([first]) => first.pool));
    throw new AssessError(
      `${path} has no pool "${pool ?? ""}", only ${names}: name one, or leave --pool out.`,
    );
  }
  const subjects = wanted
    .map((rows) => subjectOf(rows, path, rules, notes))
    .filter(({ loans }) => loans.length > 0);
  if (subjects.length > 0) return subjects;
  throw new AssessError(
    `${path} has no loan: a loan needs a row whose side is "debt", with its worth in "usd".`,
  );
}

function subjectOf(
  all: Group,
  path: string,
  rules: AssessOptions["rules"],
  notes: readonly string[],
): Subject {
  const [{ pool: name, row }] = all;
  const accounts = groupsOf(all, ({ borrower }) => borrower).map((rows) => withoutRepeats(rows, path));
  const entries = accounts.flat().sort((a, b) => a.line - b.line);
  const byAsset = groupsOf(entries, symbolOf).sort(([a], [b]) => compare(a.asset, b.asset));
  const places = new Map(byAsset.map(([first], place) => [symbolOf(first), place]));
  const owing = accounts.filter((rows) => rows.some(({ side, usd }) => side === "debt" && usd !== 0));
  const loans = owing.map((rows) => loanOf(rows, places));
  const held = entries.filter(({ side }) => side === "collateral");
  const isFree = /morpho|comet|compound.?v?3/i.test(rules ?? name);
  const repeats = all.length - entries.length;
  const bare = loans.filter(({ collateral }) => collateral.length === 0);
  return inOrder({
    name,
    origin: `The loans are those of ${printable(basename(path))}, taken as they stand.`,
    assets: byAsset.map((rows) => assetOf(rows, path)),
    loans,
    calls: isFree ? FREE_CALLS : AAVE_CALLS,
    totalDebtUsd: row && amountIn(row, "pool_debt_usd"),
    flags: trueOf([
      ...printable(row?.cell("pool_flags") ?? "")
        .split(FLAG_SEPARATOR)
        .filter(Boolean),
      repeats > 0 && `The book repeats ${several(repeats, "row")}; each is counted once.`,
      bare.length > 0 &&
        `The book has no collateral for ${several(bare.length, "loan")}, with ${usd(debtOf(bare))} of debt.`,
      held.some(({ bonus }) => bonus === undefined) &&
        "Some collateral has no liquidation bonus in the book; 5 % is taken.",
      checkHealth(owing, loans),
    ]),
    assumptions: trueOf([
      ...notes,
      `${isFree ? "A liquidator may repay a whole loan at once, as on Morpho and Compound v3" : "Loans are liquidated by the rules of Aave v3"}; --rules changes that.`,
      held.every(({ gain }) => gain === undefined) && "The protocol takes no share of the liquidation bonus.",
      row?.cell("pool_debt_usd") === "" &&
        "The book is the whole pool: debt that it leaves out is not counted.",
      accounts.length > owing.length &&
        `Left out for having no debt: ${several(accounts.length - owing.length, "account")}.`,
    ]),
  });
}

const debtOf = (loans: readonly Loan[]): number => loans.reduce((sum, { debt }) => sum + usdIn(debt), 0);

/** A row that is there twice counts once. Two that differ may be two balances or two readings of one, so they are refused. */
function withoutRepeats(account: Group, path: string): Group {
  const keyOf = (entry: Entry): string => `${entry.side}\n${symbolOf(entry)}`;
  return groupsOf(account, keyOf).map(([first, ...again]) => {
    const other = again.find((one) =>
      (["usd", "threshold", "bonus"] as const).some((key) => one[key] !== first[key]),
    );
    if (other === undefined) return first;
    throw brokenAt(
      path,
      other.line,
      `borrower ${first.borrower} has other figures for this ${first.side} in ${first.asset} in line ${first.line}; add the two rows up, or delete the wrong one`,
    );
  }) as unknown as Group;
}

function assetOf(rows: Group, path: string): Asset {
  const [{ asset: name }] = rows;
  const blank = rows.find((entry) => entry.usd === undefined);
  if (blank !== undefined && rows.some((entry) => entry.usd !== undefined))
    throw brokenAt(
      path,
      blank.line,
      `${name} has no worth here and has one in other rows; complete or delete the row`,
    );
  const priceUsd = rows.find(({ price }) => price !== undefined)?.price;
  const rowWith = (column: string) =>
    rows.find(({ row }) => row !== undefined && row.cell(column) !== "")?.row;
  const buffered = rowWith("buffer_bps");
  const own = {
    name,
    priceUsd,
    hasPrice: blank === undefined,
    bufferBps: buffered && amountIn(buffered, "buffer_bps", 9_999),
  };
  const said = rowWith("follows");
  if (said === undefined) return { ...own, ...linkOf(name, priceUsd) };
  const kind = said.cell("priced_by").toLowerCase();
  if (kind !== "" && kind !== "market" && kind !== "rate")
    throw said.fault('the column "priced_by" must be "market", "rate" or empty');
  return { ...own, follows: seriesOf(said.cell("follows")), pricedBy: kind || undefined, knownBy: "book" };
}

function loanOf(rows: Group, places: ReadonlyMap<string, number>): Loan {
  const [{ borrower, share, oldBadDebtUsd }] = rows;
  const balanceOf = (entry: Entry) => ({ asset: places.get(symbolOf(entry)) ?? -1, usd: entry.usd ?? 0 });
  const heldOf = (entry: Entry): Held => {
    const [{ asset, usd }, { threshold, bonus = USUAL_BONUS, gain = bonus }] = [balanceOf(entry), entry];
    return { asset, usd, threshold, bonus, gain };
  };
  return {
    borrower,
    collateral: rows.filter(({ side }) => side === "collateral").map(heldOf),
    debt: rows.filter(({ side }) => side === "debt").map(balanceOf),
    ...(share === undefined ? {} : { share }),
    ...(oldBadDebtUsd === undefined ? {} : { oldBadDebtUsd }),
  };
}

/** A flag if the book's own health factors are not those of its rows: then a row is missing, or a column is misread. */
function checkHealth(accounts: readonly Group[], loans: readonly Loan[]): string | false {
  const checked = loans.flatMap((loan, i) => {
    const rows: readonly Entry[] = accounts[i] ?? [];
    const said = rows.find(({ health }) => health !== undefined)?.health;
    const isItemised = rows.every(({ asset, usd }) => usd !== undefined && !/^OTHER(?:_DEBT)?$/i.test(asset));
    if (said === undefined || !isItemised || usdIn(loan.debt) < LEAST_CHECKED_USD) return [];
    return { loan, said, own: healthOf(loan) };
  });
  const off = checked.filter(({ said, own }) => Math.abs(own - said) > HEALTH_TOLERANCE * Math.max(said, 1));
  const [largest] = off.toSorted((a, b) => usdIn(b.loan.debt) - usdIn(a.loan.debt));
  if (largest === undefined) return false;
  const { loan, said, own } = largest;
  return (
    `The column "health" is more than 1 % off what the rows give for ${count(off.length)} of ${several(checked.length, "checked loan")}, ` +
    `with ${usd(debtOf(off.map((one) => one.loan)))} of debt. The largest is ${loan.borrower}: ${said.toPrecision(4)} in the book, ${own.toPrecision(4)} by its rows.`
  );
}
