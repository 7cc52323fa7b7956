// Whether a column could have a meaning. A refusal proposes only such columns, because a user who follows a wrong proposal
// gets a report that looks right.
import { MarketDataError } from "../../market-data/errors.ts";
import { PANEL } from "../../market-data/panel.ts";
import type { Row, Table } from "../../market-data/table.ts";
import { familyOf } from "../../market-data/symbols.ts";
import { LIST_OF_ONE, MOST_USD, sideIn, switchIn } from "./cell-forms.ts";
import { plainOf } from "./columns.ts";
import type { Column, Layout } from "./columns.ts";
import type { Meaning } from "./meanings.ts";
import { isDash, isEmpty, Numbers } from "./numbers.ts";
import { UnitFinder, WAD, withoutPercent } from "./units.ts";
import type { Ratio } from "./units.ts";

/** The first rows of a book, and the columns whose meanings are known. */
export interface Sample {
  readonly rows: readonly Row[];
  readonly delimiter: string;
  readonly layout: Layout;
}

/** A column with its cells in the sample, without the empty ones. */
interface Candidate {
  readonly column: Column;
  readonly cells: readonly string[];
  readonly sample: Sample;
}

interface Rule {
  /** Words in a header that show that the column means something else, although its values may look right. */
  readonly excluded?: RegExp;
  readonly hasValues: (candidate: Candidate) => boolean;
}

const SAMPLE_CELLS = 200_000;
/** A borrower or an amount comes back in few rows. A token's address or price comes back in many. */
const MOST_ROWS_PER_VALUE = 20;
/** Fees, rates, and health factors that are read as per cent, are usually lower than this. */
const LEAST_USUAL_THRESHOLD = 0.2;
/** So many thresholds cover most rows of a book, while each loan has its own LTV and health. */
const COMMON_THRESHOLDS = 20;
/** Ratios, such as health factors, are usually lower than this. */
const LEAST_USUAL_USD = 10;
/** An export may round a loan's LTV to whole per cent. */
const LTV_ROUNDING = 0.0051;

const ADDRESS = /^0x[\da-f]{40,}$/i;
const DATE = /^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}/;

const NO_BALANCE = "price|health|ratio|rate|ltv|pct|total|fee|interest|limit|eth$|btc$|wei$|raw$|tokens$";
const OF_DEBT = "debt|borrow(?!er)|loan";
const OF_COLLATERAL = "collateral|suppl|deposit";

const RULES: Readonly<Record<Meaning, Rule>> = {
  borrower: {
    excluded: /token|asset|reserve|market|pool|oracle|liquidator|hash|count$(?<!account)|balance|usd/,
    hasValues: holdsBorrowers,
  },
  side: { hasValues: ({ cells }) => cells.every((cell) => sideIn(cell) !== undefined) },
  asset: { excluded: /reward/, hasValues: holdsSymbols },
  usd: { excluded: new RegExp(NO_BALANCE), hasValues: holdsDollars },
  collateral_asset: { excluded: new RegExp(`reward|${OF_DEBT}`), hasValues: holdsSymbols },
  collateral_usd: { excluded: new RegExp(`${NO_BALANCE}|${OF_DEBT}`), hasValues: holdsDollars },
  debt_asset: { excluded: new RegExp(`reward|${OF_COLLATERAL}`), hasValues: holdsSymbols },
  debt_usd: { excluded: new RegExp(`${NO_BALANCE}|${OF_COLLATERAL}`), hasValues: holdsDollars },
  threshold: {
    excluded: /health|hf$|price|usd|current(?!liq)|distance|bonus|penalty|fee/,
    hasValues: holdsThresholds,
  },
  bonus: { excluded: /health|hf$|threshold|ltv/, hasValues: holdsBonuses },
  price: { excluded: /liquidation|change/, hasValues: holdsAmounts },
  health: { excluded: /threshold|ltv|bonus/, hasValues: holdsHealthFactors },
  pool: { hasValues: holdsNames },
  market: { hasValues: holdsNames },
  isCollateral: { hasValues: ({ cells }) => cells.every((cell) => switchIn(cell) !== undefined) },
};

export function readSample(table: Table, layout: Layout): Sample {
  const rows: Row[] = [];

  try {
    for (const row of table.rows()) {
      // Files that were joined repeat their header.
      if (table.columns.every((name, place) => row.cellAt(place) === name)) continue;
      if (rows.push(row) * table.columns.length >= SAMPLE_CELLS) break;
    }
  } catch (error) {
    // The fault in the header is reported first. The rows above a broken one serve as the sample.
    if (!(error instanceof MarketDataError)) throw error;
  }

  return { rows, delimiter: table.delimiter, layout };
}

/** An empty column fits no meaning. */
export function fitsMeaning(meaning: Meaning, column: Column, sample: Sample): boolean {
  const { excluded, hasValues } = RULES[meaning];
  if (excluded?.test(plainOf(column.name)) === true) return false;

  const cells = sample.rows
    .map((row) => row.cellAt(column.place))
    .filter((cell) => !isEmpty(cell) && !isDash(cell));

  return cells.length > 0 && hasValues({ column, cells, sample });
}

/** Reads a column's cells as the book's reader would. The result is NaN for a cell that is no number. */
function createReader(column: Column, { rows, delimiter }: Sample, isRatio = false) {
  const numbers = new Numbers(delimiter);
  for (const row of rows) numbers.show(column, withoutPercent(row.cellAt(column.place)));

  return (cell: string): number => {
    const value = numbers.read(column, isRatio ? withoutPercent(cell) : cell, isRatio);
    return typeof value === "number" ? value : NaN;
  };
}

/** The same for a threshold or a bonus, which it gives as a fraction, whatever unit the column has. */
function createRatioReader(ratio: Ratio, { column, cells, sample }: Candidate) {
  const read = createReader(column, sample, true);
  const finder = new UnitFinder();
  for (const cell of cells) finder.show(cell);

  const unit = finder.unitOf(ratio, read);
  return (cell: string): number => unit?.read(read(cell)) ?? NaN;
}

const medianOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

const isVaried = (cells: readonly string[]): boolean =>
  new Set(cells).size * MOST_ROWS_PER_VALUE >= cells.length;

function isKnownSymbol(cell: string): boolean {
  const symbol = LIST_OF_ONE.exec(cell)?.[1] ?? cell;
  return familyOf(symbol) !== undefined || PANEL.includes(symbol.toUpperCase());
}

/** A whole number may be an id, but one with decimals is an amount. */
const isName = (cell: string): boolean =>
  !DATE.test(cell) &&
  !/^(?:true|false|yes|no)$/i.test(cell) &&
  /\p{L}|^\d+$/u.test(cell.replace(/e[+-]\d+$/i, ""));

function holdsNames({ cells }: Candidate): boolean {
  return cells.every((cell) => isName(cell) && sideIn(cell) === undefined);
}

function holdsBorrowers(candidate: Candidate): boolean {
  const { cells, sample } = candidate;
  const isComplete = cells.length === sample.rows.length;

  return isComplete && holdsNames(candidate) && isVaried(cells) && !cells.every(isKnownSymbol);
}

/** Any word could be a symbol, so the column must hold at least one that we know. */
function holdsSymbols({ cells }: Candidate): boolean {
  return cells.every((cell) => /\p{L}/u.test(cell) && !ADDRESS.test(cell)) && cells.some(isKnownSymbol);
}

function holdsAmounts({ column, cells, sample }: Candidate): boolean {
  const amounts = cells.map(createReader(column, sample));

  return amounts.every((amount) => amount > -1 && amount <= MOST_USD) && amounts.some((amount) => amount > 0);
}

/** Amounts of tokens look like amounts of dollars, so the header or the cells must name the unit. "Value" names none. */
function holdsDollars(candidate: Candidate): boolean {
  const { column, cells, sample } = candidate;
  const namesUnit = /usd|dollar/.test(plainOf(column.name)) || cells.some((cell) => /\$|USD/.test(cell));
  const balances = cells.filter((cell) => /[1-9]/.test(cell));
  const usual = medianOf(balances.map(createReader(column, sample)));

  return namesUnit && holdsAmounts(candidate) && isVaried(balances) && usual >= LEAST_USUAL_USD;
}

function holdsThresholds(candidate: Candidate): boolean {
  const read = createRatioReader("threshold", candidate);
  const thresholds = candidate.cells.map(read).filter((value) => value !== 0);
  const usual = medianOf(thresholds);

  const counts = Array.from(Map.groupBy(thresholds, (value) => value).values(), ({ length }) => length);
  const commonest = counts.sort((a, b) => b - a).slice(0, COMMON_THRESHOLDS);
  const commonRows = commonest.reduce((sum, rows) => sum + rows, 0);

  return (
    thresholds.every((value) => value > 0 && value <= 1) &&
    usual >= LEAST_USUAL_THRESHOLD &&
    usual < 1 &&
    commonRows >= thresholds.length / 2 &&
    !holdsCurrentLtvs(candidate, read)
  );
}

/** Whether the column is the debt divided by the collateral, in most rows that have both. */
function holdsCurrentLtvs({ column, sample }: Candidate, read: (cell: string) => number): boolean {
  // A refused book may lack these columns.
  const debt = sample.layout.debt.usd as Column | undefined;
  const collateral = sample.layout.collateral.usd as Column | undefined;
  if (debt === undefined || collateral === undefined || debt === collateral) return false;

  const readDebt = createReader(debt, sample);
  const readCollateral = createReader(collateral, sample);
  const distances = sample.rows.flatMap((row) => {
    const ltv = readDebt(row.cellAt(debt.place)) / readCollateral(row.cellAt(collateral.place));
    const distance = Math.abs(read(row.cellAt(column.place)) - ltv);
    return ltv > 0 && Number.isFinite(distance) ? distance : [];
  });

  return medianOf(distances) <= LTV_ROUNDING;
}

function holdsBonuses(candidate: Candidate): boolean {
  const bonuses = candidate.cells.map(createRatioReader("bonus", candidate));

  return bonuses.every((bonus) => bonus >= 1 && bonus <= 1.5);
}

/** Most loans of a pool are healthy, and few owe less than a fiftieth of what they could. */
function holdsHealthFactors({ column, cells, sample }: Candidate): boolean {
  const values = cells.map(createReader(column, sample, true)).filter((value) => !Number.isNaN(value));
  const median = medianOf(values.map((value) => (value > WAD / 1_000 ? value / WAD : value)));

  return median > 1 && median < 50;
}
