/** Unix times by their unit, which their size gives away: 2009, when bitcoin began, to 2100 in each. */
const UNITS = [
  ["seconds", 1],
  ["milliseconds", 1e3],
  ["microseconds", 1e6],
  ["nanoseconds", 1e9],
] as const;
const [FIRST, END] = [Date.UTC(2009, 0) / 1000, Date.UTC(2100, 0) / 1000];

const CLOCK = String.raw`(?:(?:T|,?\s+)(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?|(?=[\s-]?[AP]M))(?:[\s-]?([AP])M)?)?`;
const ZONE = String.raw`\s*(?:Z|UTC|GMT)?([+-]\d\d(?::?\d\d)?)?$`;
const dated = (date: string): RegExp => new RegExp(`^${date}${CLOCK}${ZONE}`, "i");
const YEAR_FIRST = dated(String.raw`(\d{4})[-/.](\d\d?)[-/.](\d\d?)`);
const DOTS = dated(String.raw`(\d\d?)\.(\d\d?)\.(\d{4})`);
const SLASHES = dated(String.raw`(\d\d?)[/-](\d\d?)[/-](\d{4}|\d\d)`);
const NAMED = dated(String.raw`([a-z]{3,9}|\d\d?)[\s-]([a-z]{3,9}|\d\d?),?[\s-](\d{4})`);
const MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
const ROUNDED = /^\d[.,]\d+e\+?\d+$/i;

/** A date that settles the order of day and month for its column. */
interface Order {
  readonly isMonthFirst: boolean;
  readonly text: string;
}

/** Reads one column of times. Its rows may have different forms, but one order of day and month. */
export class MomentReader {
  /** The units that its unix times had so far: "seconds", "milliseconds", "microseconds", "nanoseconds". */
  readonly units = new Set<string>();
  readonly #column: () => Iterable<string>;
  #order: Order | undefined;

  /** `column` gives all its texts. They are searched only for a date that settles the order of day and month. */
  constructor(column: () => Iterable<string> = () => []) {
    this.#column = column;
  }

  /** Unix seconds, or what is wrong with the text. */
  read(text: string): number | string {
    const unix = /^\d+(\.\d*)?$/.test(text) ? Number(text) : NaN;
    const unit = UNITS.find(([, scale]) => unix >= FIRST * scale && unix < END * scale);
    if (unit === undefined) return this.#dateOf(text);
    this.units.add(unit[0]);
    return Math.floor(unix / unit[1]);
  }

  #dateOf(text: string): number | string {
    const yearFirst = YEAR_FIRST.exec(text);
    if (yearFirst !== null) return momentOf(yearFirst.slice(1));
    const slashes = SLASHES.exec(text);
    const [, a = "", b = "", year, ...clock] = slashes ?? DOTS.exec(text) ?? NAMED.exec(text) ?? [];
    if (year === undefined) return noMoment(text);
    const isMonthFirst = slashes === null ? monthOf(a) !== a : this.#isMonthFirst(text);
    if (typeof isMonthFirst === "string") return isMonthFirst;
    const [month, day] = isMonthFirst ? [a, b] : [b, a];
    return momentOf([year.padStart(4, "20"), monthOf(month), day, ...clock]);
  }

  #isMonthFirst(text: string): boolean | string {
    const own = orderOf(text);
    this.#order ??= own ?? firstOrderIn(this.#column());
    if (this.#order === undefined)
      return "leaves open which is the day and which the month, and no other row settles it; write it as 2022-05-31";
    if (own === undefined || own.isMonthFirst === this.#order.isMonthFirst) return this.#order.isMonthFirst;
    return `has day and month in another order than "${this.#order.text}"; write all dates as 2022-05-31`;
  }
}

/** There is no month above 12. 25/02/24 settles nothing, since it may begin with its year. */
function orderOf(text: string): Order | undefined {
  const [, a, b, year] = SLASHES.exec(text) ?? [];
  if (Number(a) <= 12 && Number(b) > 12) return { isMonthFirst: true, text };
  return Number(a) > 12 && year?.length === 4 ? { isMonthFirst: false, text } : undefined;
}

function firstOrderIn(texts: Iterable<string>): Order | undefined {
  for (const text of texts) {
    const order = orderOf(text);
    if (order !== undefined) return order;
  }
  return undefined;
}

/** The number of a month that is named; a number stays as it is. */
const monthOf = (text: string): string =>
  /^\d/.test(text) ? text : String(MONTHS.indexOf(text.slice(0, 3).toLowerCase()) + 1);

function momentOf([year, month, day, hour, minute, second, half, zone]: readonly (string | undefined)[]) {
  const isOnDial = Number(hour) >= 1 && Number(hour) <= 12;
  const ofDay = half === undefined ? hour : isOnDial ? (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0) : NaN;
  const parts = [year, month, day, ofDay, minute, second].map((part) => Number(part ?? 0));
  const [y = 0, m = 0, d = 0, h = 0, min = 0, s = 0] = parts;
  const date = new Date(Date.UTC(y, m - 1, d, h, min, s));
  // Date.UTC rolls 30 February over; the way back shows it.
  const back = [date.getUTCMonth() + 1, date.getUTCDate(), date.getUTCHours(), date.getUTCMinutes()];
  if (back.some((part, i) => part !== parts[i + 1]) || s > 59) return "is no date that exists; correct it";
  const moment = date.getTime() / 1000 - offsetOf(zone);
  return moment >= FIRST && moment < END ? moment : "is no date between 2009 and 2100; correct it";
}

/** Seconds that a zone is ahead of UTC; a time without a zone is UTC. */
function offsetOf(zone: string | undefined): number {
  const [, sign, hours, minutes] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone ?? "") ?? [];
  return (sign === "-" ? -1 : 1) * (Number(hours ?? 0) * 3600 + Number(minutes ?? 0) * 60);
}

function noMoment(text: string): string {
  if (text === "") return "is empty; complete the row or delete it";
  if (ROUNDED.test(text)) return "was rounded by a spreadsheet; save the column as whole numbers or dates";
  return "is no time; write unix seconds or a date such as 2022-05-31 13:00";
}

const DECIMAL_SIGNS = [".", ","] as const;
const NUMBER = /^[+-]?(\d+[.,]?\d*|[.,]\d+)(e[+-]?\d+)?$/i;
/** With both signs, the last is the decimal one. */
const GROUPED = /^[+-]?[1-9]\d{0,2}(?:(?:,\d{3})+\.|(?:\.\d{3})+,)\d+$/;
/** Between commas, this has a decimal comma or one between thousands. */
const UNCLEAR = /^[+-]?\d{1,3},\d{3}$/;

/**
 * Reads the numbers of one file, with a decimal point or a decimal comma. A file keeps to one of them: 1.532 means two
 * things in a file that has both.
 */
export class NumberReader {
  readonly #commaSeparates: boolean;
  #decimal: (typeof DECIMAL_SIGNS)[number] | undefined;

  constructor(delimiter: string) {
    this.#commaSeparates = delimiter === ",";
  }

  /** The number, or what is wrong with the text. */
  read(typed: string): number | string {
    const isGrouped = GROUPED.test(typed);
    const text = isGrouped ? typed.replaceAll(/[.,](?=.*[.,])/g, "") : typed;
    if (!NUMBER.test(text)) return "is no number such as 31801.04";
    const sign = DECIMAL_SIGNS.find((one) => text.includes(one));
    if (sign === undefined) return Number(text);
    if (this.#decimal === undefined && this.#commaSeparates && !isGrouped && UNCLEAR.test(text))
      return "may have a decimal comma or one between thousands";
    this.#decimal ??= sign;
    if (sign === this.#decimal) return Number(text.replace(",", "."));
    return `has another decimal sign than the rows before, which have "${this.#decimal}"`;
  }
}
