import { familyOf } from "../../market-data/symbols.ts";
import type { Meaning } from "./meanings.ts";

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
const SUPPLIED = "(supply|supplied|deposit(s|ed)?|underlying)";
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
  heldUsd: `collateral${IN_USD}`,
  totalHeldUsd: `totalcollateral${IN_USD}`,
  suppliedUsd: `${SUPPLIED}${IN_USD}`,
  totalSuppliedUsd: `total${SUPPLIED}${IN_USD}`,
  owedUsd: `(debt|borrow(s|ed)?|loan)${IN_USD} total(debt|borrow(s|ed)?)${IN_USD}`,
  heldAsset: `${HELD}symbol (market)?inputtokensymbol ${HELD}`,
  owedAsset: `${OWED}symbol ${OWED}`,
  heldPrice: `${HELD}priceusd`,
  owedPrice: `${OWED}priceusd`,
  heldTokens: "collateral(assets|amount|balance)?",
  owedTokens: "(debt|borrow(ed)?)(assets|amount|balance)?",
  threshold:
    "threshold (market)?lltv(pct|bps|wad|raw)? (reserve|market){0,2}(liq|liquidation)?threshold(pct|bps)? " +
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
const isCalledLike = (field: Field, column: Column): boolean =>
  fits(NAMES[field].replaceAll(" ", "|"), column);

/** The columns that the user has given a meaning. */
export type Choices = ReadonlyMap<Meaning, Column>;

/** Where a field's name is not its meaning. */
const MEANING_OF: Readonly<Partial<Record<Field, Meaning>>> = {
  heldAsset: "collateral_asset",
  heldUsd: "collateral_usd",
  owedAsset: "debt_asset",
  owedUsd: "debt_usd",
};

function finderIn(columns: readonly Column[], choices: Choices): (field: Field) => Column | undefined {
  return (field) =>
    choices.get(MEANING_OF[field] ?? (field as Meaning)) ??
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
  const findSupply = (field: Field) =>
    asset !== undefined && debt.asset === asset ? find(field) : undefined;
  // A row's own amount comes before a total, which may be the whole account's.
  const own = find("heldUsd") ?? findSupply("suppliedUsd");
  return { collateral: sideOf("held", own ?? find("totalHeldUsd") ?? findSupply("totalSuppliedUsd")), debt };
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

/** A header's columns by their meaning, and the meanings that it lacks. */
export function layoutOf(all: readonly Column[], choices: Choices) {
  const chosen = new Set(choices.values());
  const columns = all.filter((column) => !chosen.has(column));
  const find = finderIn(columns, choices);
  const findAll = (meaning: Meaning, pattern: RegExp): Column[] => {
    const named = choices.get(meaning);
    return named === undefined ? columns.filter(({ name }) => pattern.test(plainOf(name))) : [named];
  };

  const isToldPosition = choices.has("collateral_usd") || choices.has("debt_usd");
  const hasPosition = (find("owedUsd") ?? find("heldUsd") ?? find("totalHeldUsd")) !== undefined;
  const isBySide = !isToldPosition && ((find("side") && find("usd")) ?? !hasPosition);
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
    markets: findAll("market", MARKET),
    /** Say whether a supply is collateral. */
    switches: findAll("isCollateral", SWITCH),
  };
  const read = new Set<unknown>(
    [layout, collateral, debt].flatMap((one) => Object.values<unknown>({ ...one }).flat()),
  );
  const lacks = Object.entries(needed).flatMap(([name, column]) =>
    column === undefined ? (name as Meaning) : [],
  );
  return { lacks, layout: { ...layout, unread: all.filter((column) => !read.has(column)) } };
}

const OPTIONAL = [
  ...(["pool", "protocol", "chain", "bonus", "health", "gain", "share", "oldBadDebt"] as const),
  ...(["follows", "pricedBy", "buffer", "poolDebt", "poolFlags"] as const),
];

export type Layout = ReturnType<typeof layoutOf>["layout"];
