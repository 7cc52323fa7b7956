import type { Column } from "./columns.ts";

type Sign = "." | ",";

/** A number by its own text. */
interface Reading {
  readonly value: number;
  /** The decimal sign that it shows its column to have. */
  readonly decimal?: Sign | undefined;
  /** Of 1,234 and 1.234: `value` takes this for the decimal sign, and it may stand between thousands. */
  readonly unclear?: Sign | undefined;
}

const DOLLARS = /(?<!\d)(?:US\$|\$|USD)|(?:US\$|\$|USD)(?!\d)/i;
/** Accountants put a negative amount in brackets. */
const NEGATIVE = /^[-−](.+)$|^\((.+)\)$|^(.+)-$/;
const PLAIN = /^\+?(?:\d+(?:[.,]\d*)?|[.,]\d+)(?:e[+-]?\d+)?$/i;
const UNCLEAR = /^\+?[1-9]\d{0,2}[.,]\d{3}$/;
/** The second form is India's: 12,34,567. */
const GROUPED = /^\+?([1-9]\d{0,2}([.,\s'’])\d{3}(?:\2\d{3})*|[1-9]\d?(,)(?:\d\d,)+\d{3})(?:([.,])(\d+))?$/;
const OTHER_SIGN: Readonly<Record<string, Sign>> = { ".": ",", ",": "." };

/** How an accounting format writes 0. */
export const isDash = (text: string): boolean => /^[-–—]$/.test(text.replace(DOLLARS, "").trim());

/** R, pandas and databases write these for an empty cell. */
export const isEmpty = (text: string): boolean => /^(?:|NA|N\/A|NaN|NULL|None|<nil>)$/i.test(text);

function readingOf(text: string): Reading | undefined {
  if (PLAIN.test(text)) return unsignedOf(text);
  const bare = text.replace(DOLLARS, "").trim();
  const negated = NEGATIVE.exec(bare)?.slice(1).join("").trim();
  const reading = unsignedOf(negated ?? bare);
  return reading && negated !== undefined ? { ...reading, value: -reading.value } : reading;
}

function unsignedOf(text: string): Reading | undefined {
  if (PLAIN.test(text)) {
    const sign = text.includes(".") ? "." : text.includes(",") ? "," : undefined;
    const value = Number(sign === "," ? text.replace(",", ".") : text);
    return UNCLEAR.test(text) ? { value, unclear: sign } : { value, decimal: sign };
  }
  const [, whole, western, indian = "", decimal, fraction = ""] = GROUPED.exec(text) ?? [];
  const between = western ?? indian;
  if (whole === undefined || between === decimal) return undefined;
  const value = Number(`${whole.replaceAll(/\D/g, "")}.${fraction}`);
  return { value, decimal: (decimal as Sign | undefined) ?? OTHER_SIGN[between] };
}

/**
 * Reads a book's numbers as spreadsheets format them. It is first shown all of them, since only the others can tell what
 * 1,234 is: those of its own column, else those of the whole file.
 */
export class Numbers {
  /** By column, the first cell with decimals that only other columns told from thousands. */
  readonly doubted = new Map<Column, string>();
  readonly #decimals = new Map<Column, Sign>();
  readonly #usual: Sign | undefined;

  constructor(delimiter: string) {
    this.#usual = delimiter === "," ? "." : undefined;
  }

  show(column: Column, text: string): void {
    const decimal = this.#decimals.has(column) ? undefined : readingOf(text)?.decimal;
    if (decimal !== undefined) this.#decimals.set(column, decimal);
  }

  /**
   * The number, or what is wrong with the text.
   * @param isSmall whether the column is one of ratios, which have decimals where nothing says otherwise
   */
  read(column: Column, text: string, isSmall = false): number | string {
    const { value, decimal, unclear } = readingOf(text) ?? {};
    if (value === undefined) return "is no number such as 31801.04 or $31,801.04";
    const own = this.#decimals.get(column);
    if (decimal !== undefined && own !== undefined && decimal !== own)
      return `has another decimal sign than the rows before, which have "${own}"`;
    if (unclear === undefined) return value;
    const sign = own ?? this.#signOfFile(unclear) ?? (isSmall ? unclear : undefined);
    if (sign === undefined)
      return `may have a decimal sign or one between thousands, as ${value} or ${Math.round(value * 1_000)}`;
    if (sign !== unclear) return Math.round(value * 1_000);
    if (own === undefined && !this.doubted.has(column)) this.doubted.set(column, text);
    return value;
  }

  #signOfFile(unclear: Sign): Sign | undefined {
    const signs = new Set(this.#decimals.values());
    if (signs.size === 0) return unclear === this.#usual ? unclear : undefined;
    return signs.size === 1 ? [...signs][0] : undefined;
  }
}
