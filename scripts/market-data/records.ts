import { brokenAt } from "./errors.ts";
import { readPieces } from "./file.ts";

/** One record of a CSV text and the line, from 1, on which it begins. */
export interface CsvRecord {
  readonly line: number;
  readonly cells: readonly string[];
}

/** No record is longer: a quotation mark that is open by then was never closed. */
const LONGEST_RECORD = 2 ** 20;

/**
 * The records of a CSV file (RFC 4180), empty ones left out; cells are trimmed. Lines without a quotation mark, nearly
 * all in market data, are only split: that is what makes the demo's files load in less than a second.
 */
export function* records(path: string, delimiter: string): Generator<CsvRecord> {
  let [line, open] = [1, ""];
  for (const piece of readPieces(path)) {
    const text = open + piece;
    let at = 0;
    while (at < text.length) {
      const read = recordAt(text, at, delimiter);
      if (read === undefined) break;
      const cells = read.cells.map((cell) => cell.trim());
      if (cells.some((cell) => cell !== "")) yield { line, cells };
      line += read.lines;
      at = read.end + 1;
    }
    open = text.slice(at);
    if (open.length > LONGEST_RECORD) break;
  }
  if (open !== "") throw brokenAt(path, line, "a quotation mark opens here and is never closed; close it");
}

/** Undefined where a quoted cell goes on beyond the text. */
function recordAt(text: string, from: number, delimiter: string) {
  const feed = text.indexOf("\n", from);
  const first = text.slice(from, feed < 0 ? undefined : feed);
  if (!first.includes('"')) return { cells: first.split(delimiter), end: from + first.length, lines: 1 };
  const read = quotedRecord(text, from, delimiter);
  return read && { ...read, lines: text.slice(from, read.end).split("\n").length };
}

/** A record with quoted cells, which may hold delimiters, line feeds and doubled quotation marks. */
function quotedRecord(
  text: string,
  from: number,
  delimiter: string,
): { cells: string[]; end: number } | undefined {
  const cells: string[] = [];
  for (let at = from; ; at++) {
    let cell = "";
    while (text[at] === " ") at++;
    while (text[at] === '"') {
      const close = text.indexOf('"', at + 1);
      if (close < 0) return undefined;
      cell += text.slice(at + 1, close);
      at = close + 1;
      if (text[at] === '"') cell += '"';
    }
    const rest = at;
    while (at < text.length && text[at] !== delimiter && text[at] !== "\n") at++;
    cells.push(cell + text.slice(rest, at));
    if (text[at] !== delimiter) return { cells, end: at };
  }
}
