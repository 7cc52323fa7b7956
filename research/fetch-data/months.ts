/** A stretch of time, [from, to) in unix seconds, inside one calendar month (UTC). */
export interface Month {
  /** `2023-03`; with the days where it is not whole: `2023-03-05_31`. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** The months between two moments, the first and the last cut to them. */
export function monthsOf(from: number, to: number): Month[] {
  const months: Month[] = [];
  for (let start = from; start < to;) {
    const date = new Date(start * 1000);
    const first = Date.UTC(date.getUTCFullYear(), date.getUTCMonth()) / 1000;
    const next = Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1) / 1000;
    const end = Math.min(next, to);
    const whole = start === first && end === next;
    const name = date.toISOString().slice(0, 7);
    months.push({ name: whole ? name : `${name}_${start}_${end}`, from: start, to: end });
    start = end;
  }
  return months;
}

/** A month for people: `2023-03`, or its first and last day where it is not whole. */
export function titleOf({ name, from, to }: Month): string {
  const day = (moment: number): string => new Date(moment * 1000).toISOString().slice(0, 10);
  return name.includes("_") ? `${day(from)} to ${day(to - 1)}` : name;
}

/** The stretch that a month's name stands for; undefined where it is no such name. */
export function monthNamed(name: string): Month | undefined {
  const [, month, from, to] = /^(\d{4}-\d{2})(?:_(\d+)_(\d+))?$/.exec(name) ?? [];
  if (month === undefined) return undefined;
  if (from !== undefined) return { name, from: Number(from), to: Number(to) };
  const first = new Date(`${month}-01T00:00:00Z`);
  const next = Date.UTC(first.getUTCFullYear(), first.getUTCMonth() + 1);
  return { name, from: first.getTime() / 1000, to: next / 1000 };
}

/** What of a month no other stretch covers. */
export function gapsOf({ from, to }: Month, covered: readonly Month[]): Month[] {
  const gaps: Month[] = [];
  let start = from;
  for (const part of covered.toSorted((a, b) => a.from - b.from)) {
    if (part.from > start) gaps.push(...monthsOf(start, Math.min(part.from, to)));
    start = Math.max(start, part.to);
  }
  return [...gaps, ...monthsOf(start, to)];
}

/** The moments at which the hours, or the days, of a month end; `length` in seconds. */
export const endsOf = ({ from, to }: Omit<Month, "name">, length: number): number[] =>
  Array.from({ length: Math.floor((to - from) / length) }, (_, i) => from + (i + 1) * length);
