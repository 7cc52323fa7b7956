// Writes CSV in which a spreadsheet takes nobody's text for a formula.
import { printable } from "./words.ts";

export type Cell = string | number | null | undefined;

/** Where a formula could begin. In many countries a spreadsheet splits at semicolons, whatever the quotes say. */
const FORMULA = /(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;

function formatCell(cell: Cell, quotes: "all" | "needed"): string {
  if (typeof cell !== "string") return Number.isFinite(cell) ? String(cell) : "";

  const text = printable(cell).replaceAll(FORMULA, "$1'");
  return quotes === "all" || /[",;|]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** One line, without its end. @param quotes Which texts stand in quotes. */
export const formatRow = (cells: readonly Cell[], quotes: "all" | "needed"): string =>
  cells.map((cell) => formatCell(cell, quotes)).join();
