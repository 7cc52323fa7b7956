/** What `--column` can say of a column, each with the words that exports have for it. */
const WORDS = {
  borrower: "borrower user account wallet owner holder address",
  side: "side type kind direction",
  asset: "asset symbol token coin reserve",
  usd: "usd value worth amount balance",
  collateral_asset: "collateralsymbol collateralasset collateraltoken",
  collateral_usd: "collateralusd collateralvalue supplyusd depositusd",
  debt_asset: "debtsymbol loansymbol borrowsymbol debtasset loantoken",
  debt_usd: "debtusd borrowusd loanusd debtvalue",
  threshold: "threshold lltv ltv liquidation",
  bonus: "bonus penalty incentive",
  price: "price",
  health: "health",
  pool: "pool",
  market: "market",
  isCollateral: "iscollateral",
} as const;

export type Meaning = keyof typeof WORDS;

export const MEANINGS = Object.keys(WORDS) as readonly Meaning[];

/** A header that the user gives a meaning. */
export interface Chosen {
  readonly meaning: Meaning;
  readonly header: string;
}

const pairsOf = (text: string): ReadonlySet<string> => {
  const letters = text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, "");

  return new Set(Array.from({ length: letters.length - 1 }, (_, place) => letters.slice(place, place + 2)));
};

/** A header is near a word if it has this share of the word's pairs of letters. */
const LEAST_LIKENESS = 0.5;

/** The header that looks most like one of the words; of two, the shorter. */
export function findNearest(words: readonly string[], headers: readonly string[]): string | undefined {
  const likenessOf = (header: string): number =>
    Math.max(...words.map(pairsOf).map((pairs) => pairs.intersection(pairsOf(header)).size / pairs.size));

  return headers
    .map((header) => ({ header, likeness: likenessOf(header) }))
    .filter(({ likeness }) => likeness >= LEAST_LIKENESS)
    .sort((a, b) => b.likeness - a.likeness || a.header.length - b.header.length)[0]?.header;
}

export const wordsFor = (meaning: Meaning): readonly string[] => WORDS[meaning].split(" ");

/** The option as a shell takes it. */
export const optionFor = (meaning: Meaning, header: string): string =>
  /^[\w.-]+$/.test(header)
    ? `--column ${meaning}=${header}`
    : `--column '${meaning}=${header.replaceAll("'", "'\\''")}'`;
