import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { io } from "../../committee/lib/command-line/io.ts";
import { formatRow } from "../../committee/lib/csv.ts";
import type { Cell } from "../../committee/lib/csv.ts";
import { healthOf } from "../../committee/pool/loan.ts";
import type { Balance, Held, Loan } from "../../committee/pool/loan.ts";
import { PRICE_FILE } from "../market-data/folder.ts";
import { HOUR_S } from "../market-data/hours.ts";
import { FLAG_SEPARATOR } from "./book.ts";
import type { AssessOptions } from "./command.ts";
import type { Prices } from "./prices.ts";
import { AssessError } from "../live-pool/errors.ts";
import type { Subject } from "./subject.ts";

/** Refuses, before any work is done, to write where something would be lost. */
export function checkTargets({ html, "save-book": book, "save-data": data }: AssessOptions): void {
  if (html !== undefined) checkReport(html);
  const prices =
    data === undefined ? [] : [PRICE_FILE, PRICE_FILE.replace(/\.gz$/, "")].map((name) => join(data, name));
  // The loans of an earlier block cannot be read again without an archive.
  const taken = [book, ...prices].find((path) => path !== undefined && !isFree(path));
  if (taken !== undefined)
    throw new AssessError(`${taken} exists and is not overwritten: name another place.`);
  if (html !== undefined && html === book)
    throw new AssessError("--html and --save-book name the same file: name two.");
}

const isFree = (path: string): boolean =>
  !existsSync(path) || (statSync(path).isFile() && statSync(path).size === 0);

/** The last line of a report. It shows that nobody has changed the rest. */
const sealOf = (page: string): string =>
  `<!-- breakwater assess ${createHash("sha256").update(page).digest("hex")} -->\n`;

function checkReport(path: string): void {
  if (isFree(path)) return;
  const text = statSync(path).isFile() ? readFileSync(path, "utf8") : "";
  if (text.endsWith(sealOf(text.slice(0, -sealOf("").length)))) return;
  throw new AssessError(
    `${path} is no report of this command, or was edited since: name another file for --html.`,
  );
}

export function saveReport(path: string, page: string): void {
  checkReport(path);
  save(path, page + sealOf(page));
}

function save(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, path.endsWith(".gz") ? gzipSync(text) : text);
  io.stderr.write(`Wrote ${path}.\n`);
}

const csv = (rows: readonly (readonly Cell[])[]): string =>
  rows.map((cells) => `${formatRow(cells, "needed")}\n`).join("");

/** The layout of a book, then what only a chain knows: with these the book gives the chain's figures. */
const COLUMNS =
  `pool borrower side asset usd price threshold bonus emode health liquidator_gain lender_share old_bad_debt_usd
  follows priced_by buffer_bps pool_debt_usd pool_flags`.split(/\s+/);

export function saveBook(path: string, subject: Subject): void {
  const rowOf = (
    loan: Loan,
    side: string,
    { asset, usd, threshold, bonus, gain }: Balance & Partial<Held>,
  ): Cell[] => {
    const { name, hasPrice, priceUsd, follows, pricedBy, bufferBps } = subject.assets[asset] ?? {};
    const layout = [subject.name, loan.borrower, side, name, hasPrice ? usd : "", priceUsd, threshold, bonus];
    const ofLoan = [
      subject.eModes?.get(loan.borrower) ?? 0,
      healthOf(loan),
      gain,
      loan.share,
      loan.oldBadDebtUsd,
    ];
    return [...layout, ...ofLoan, follows ?? "?", pricedBy, bufferBps, subject.totalDebtUsd];
  };
  const rows = subject.loans.flatMap((loan) => [
    ...loan.collateral.map((held) => rowOf(loan, "collateral", held)),
    ...loan.debt.map((owed) => rowOf(loan, "debt", owed)),
  ]);
  const flags = subject.flags.join(FLAG_SEPARATOR);
  save(path, csv([COLUMNS, ...rows.map((row, i) => [...row, i === 0 ? flags : ""])]));
}

export function savePrices(folder: string, { hour, closes }: Prices): void {
  const series = [...closes.values()];
  // The file names each hour by its start.
  const rows = (series[0] ?? []).map((_, i, { length }) => [
    hour - (length - i) * HOUR_S,
    ...series.map((own) => own[i] ?? undefined),
  ]);
  save(join(folder, PRICE_FILE), csv([["ts", ...closes.keys()], ...rows]));
}
