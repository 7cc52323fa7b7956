import { Table } from "../../market-data/table.ts";
import { AssessError } from "../subject.ts";
import { familyOf } from "../symbols.ts";
import { listed } from "../words.ts";

export interface Column {
  readonly name: string;
  readonly place: number;
}

export type Side = "collateral" | "debt";

/** Where a row has its collateral, or its debt. */
export interface BalanceColumns {
  /** A symbol where the header itself names the asset, as `collateral.cbBTC` does. */
  readonly asset: Column | string;
  readonly usd: Column;
  readonly price: Column | undefined;
  readonly tokens: Column | undefined;
}

const HELD = "(market)?collateral(asset|token)?";
const OWED = "(market)?(loan|debt|borrow|borrowed|base)(asset|token)?";
const AMOUNT = "(assets?|amount|balance|value)?";
const IN_USD = `(${AMOUNT}(in)?usd|usd${AMOUNT})`;

/** What exports call each column, as patterns over `plainOf` its name. The first that a file has counts. */
const NAMES = {
  pool: "pool",
  protocol: "protocol(name)? project platform",
  chain: "(market)?(morphoblue)?(chain|blockchain|network)(id|name|network)?",
  borrower: "borrower (borrower|user|account|wallet|owner)(address|addr|id)? onbehalf(of)? address",
  side: "side type",
  usd: `usd ${IN_USD}`,
  asset: "asset (asset|token|reserve|underlying)?symbol token reserve",
  price: "price (asset|token|reserve)?(last)?price(in)?usd",
  heldUsd: `(total)?collateral${IN_USD}`,
  suppliedUsd: `(total)?(supply|supplied|deposit(s|ed)?|underlying)${IN_USD}`,
  owedUsd: `(debt|borrow(s|ed)?|loan)${IN_USD} total(debt|borrow(s|ed)?)${IN_USD}`,
  heldAsset: `${HELD}symbol (market)?inputtokensymbol ${HELD}`,
  owedAsset: `${OWED}symbol ${OWED}`,
  heldPrice: `${HELD}priceusd`,
  owedPrice: `${OWED}priceusd`,
  heldTokens: "collateral(assets|amount|balance)?",
  owedTokens: "(debt|borrow(ed)?)(assets|amount|balance)?",
  threshold:
    "threshold (market)?lltv(pct|bps|wad)? (reserve|market){0,2}(liq|liquidation)?threshold(pct|bps)? " +
    "liquidationltv lt liquidat(e|ion)collateralfactor",
  liquidationPrice: "liquidationprice(usd)?",
  bonus: "bonus (reserve|market){0,2}(liq|liquidation)(bonus|penalty|incentive(factor)?)(pct|bps)? lif",
  health: "health healthfactor hf",
  gain: "liquidatorgain",
  share: "lendershare",
  oldBadDebt: "oldbaddebtusd",
  follows: "follows",
  pricedBy: "pricedby",
  buffer: "bufferbps",
  poolDebt: "pooldebtusd",
  poolFlags: "poolflags",
} as const;

/** Of these a file may have several, and all count. */
const MARKET = /^((market|comet|pair)(id|key|name|label|address)?|(market)?uniquekey|subaccount(id)?)$/;
const SWITCH =
  /^(reserve|market)?((is|(canuse|use|used|usage|isused|enabled?)?as)collateral(enabled)?(onuser)?|(is)?collateralenabled|enteredmarket)$/;

/** What a flattened answer of an API has before the names of its fields. */
const WRAPPERS = /^(?:(?:data|items|node|state|positions?|marketPositions|userReserves|\d+)[._/])+/i;

export const plainOf = (name: string): string =>
  name
    .replace(WRAPPERS, "")
    .toLowerCase()
    .replace("$", "usd")
    .replace("%", "pct")
    .replaceAll(/[^\p{L}\d]/gu, "");

type Field = keyof typeof NAMES;

const fits = (pattern: string, { name }: Column): boolean =>
  new RegExp(`^(?:${pattern})$`).test(plainOf(name));

/** Whether a column is called as exports call this field. */
export const isCalledLike = (field: Field, column: Column): boolean =>
  fits(NAMES[field].replaceAll(" ", "|"), column);

function finderIn(columns: readonly Column[]): (field: Field) => Column | undefined {
  return (field) =>
    columns.find((column) => column.name === field && isCalledLike(field, column)) ??
    NAMES[field].split(" ").flatMap((pattern) => columns.find((column) => fits(pattern, column)) ?? [])[0];
}

type Found = { [Key in keyof BalanceColumns]: BalanceColumns[Key] | undefined };
type Find = ReturnType<typeof finderIn>;

/** One row for each borrower, side and asset. */
function bySide(find: Find): Record<Side, Found> {
  const [asset, held] = [find("asset"), find("heldAsset")];
  const shared = { usd: find("usd"), price: find("price"), tokens: undefined };
  // A subgraph's market has one "input token" for both sides, unless it names another that is borrowed.
  const either = /inputtoken/.test(plainOf(held?.name ?? "")) ? held : undefined;
  return {
    collateral: { ...shared, asset: asset ?? held },
    debt: { ...shared, asset: asset ?? find("owedAsset") ?? either },
  };
}

/** Both sides in one row: of one asset, as in Aave's reserves, or of two, as in Morpho's positions. */
function byPosition(find: Find, columns: readonly Column[]): Record<Side, Found> {
  const asset = find("asset");
  const sideOf = (side: "held" | "owed", usd: Column | undefined): Found => {
    const [own, tokens, beside] = [find(`${side}Asset`), find(`${side}Tokens`), tokensBeside(usd, columns)];
    // "collateral" alone is an amount wherever something else names the asset.
    const named = own === tokens && (asset ?? beside) !== undefined ? undefined : own;
    return {
      asset: named ?? asset ?? beside?.symbol,
      usd,
      price: find(`${side}Price`) ?? (named === undefined && asset !== undefined ? find("price") : undefined),
      tokens: (tokens === named ? undefined : tokens) ?? beside?.column,
    };
  };
  const debt = sideOf("owed", find("owedUsd"));
  // Beside a pair of assets, what is supplied is lent out and backs nothing.
  const supplied = asset !== undefined && debt.asset === asset ? find("suppliedUsd") : undefined;
  return { collateral: sideOf("held", find("heldUsd") ?? supplied), debt };
}

/** The one `collateral.cbBTC` beside `collateral.USD`. */
function tokensBeside(usd: Column | undefined, columns: readonly Column[]) {
  const prefix = /^(.+[._ ])usd$/i.exec(usd?.name ?? "")?.[1];
  if (prefix === undefined) return undefined;
  const [only, another] = columns
    .filter((column) => column !== usd && column.name.startsWith(prefix))
    .map((column) => ({ column, symbol: column.name.slice(prefix.length) }))
    .filter(({ symbol }) => familyOf(symbol) !== undefined);
  return another === undefined ? only : undefined;
}

/** A header's columns by their meaning, and the names of those that it lacks. */
function layoutOf(table: Table) {
  const columns = table.columns.map((name, place) => ({ name, place }));
  const find = finderIn(columns);
  const isBySide = (find("side") && find("usd")) ?? !(find("owedUsd") ?? find("heldUsd"));
  const { collateral, debt } = isBySide ? bySide(find) : byPosition(find, columns);
  const [borrower, side, threshold] = [
    find("borrower"),
    isBySide ? find("side") : undefined,
    find("threshold"),
  ];
  const liquidationPrice =
    threshold === undefined && collateral.tokens ? find("liquidationPrice") : undefined;
  const needed = isBySide
    ? { borrower, side, asset: collateral.asset && debt.asset, usd: debt.usd, threshold }
    : {
        borrower,
        collateral_asset: collateral.asset,
        collateral_usd: collateral.usd,
        debt_asset: debt.asset,
        debt_usd: debt.usd,
        threshold: threshold ?? liquidationPrice,
      };
  const optional = Object.fromEntries(OPTIONAL.map((field) => [field, find(field)]));
  const layout = {
    ...(optional as Record<(typeof OPTIONAL)[number], Column | undefined>),
    borrower: borrower as Column,
    /** Undefined where a row has both sides. */
    side,
    collateral: collateral as BalanceColumns,
    debt: debt as BalanceColumns,
    threshold,
    /** Only where the threshold has to follow from it. */
    liquidationPrice,
    markets: columns.filter(({ name }) => MARKET.test(plainOf(name))),
    /** Say whether a supply is collateral. */
    switches: columns.filter(({ name }) => SWITCH.test(plainOf(name))),
  };
  const read = new Set<unknown>(
    [layout, collateral, debt].flatMap((one) => Object.values<unknown>({ ...one }).flat()),
  );
  const lacks = Object.entries(needed).flatMap(([name, column]) => (column === undefined ? `"${name}"` : []));
  return { table, lacks, layout: { ...layout, unread: columns.filter((column) => !read.has(column)) } };
}

const OPTIONAL = [
  ...(["pool", "protocol", "chain", "bonus", "health", "gain", "share", "oldBadDebt"] as const),
  ...(["follows", "pricedBy", "buffer", "poolDebt", "poolFlags"] as const),
];

export type Layout = ReturnType<typeof layoutOf>["layout"];

/** No export has more; a line of JSON may. */
const MOST_COLUMNS = 2_000;

/** Finds a book's header. Throws with the columns that the nearest line lacks. */
export function openBook(path: string): { readonly table: Table; readonly layout: Layout } {
  const tables = Table.candidates(path).flat();
  const firstLine = tables[0]?.columns.join(",").slice(0, 80);
  if (firstLine === undefined) throw new AssessError(`${path} is empty: name another file.`);
  const [nearest] = tables
    .filter(({ columns }) => columns.length <= MOST_COLUMNS)
    .map(layoutOf)
    .sort((a, b) => a.lacks.length - b.lacks.length);
  if (nearest?.lacks.length === 0) return nearest;
  if (/^(?:\{|\[\s*(?:\{|$))/.test(firstLine))
    throw new AssessError(
      `${path} is JSON, and a book is a CSV file: flatten it to one row for each position, with columns such as user.address.`,
    );
  throw new AssessError(
    `${path} is no book of loans. It has no column ${listed(nearest?.lacks ?? ['"borrower"'])}: its first line is ${JSON.stringify(firstLine)}. ` +
      "Add or rename columns as docs/assess.md describes them; amounts are in dollars, not in tokens.",
  );
}
