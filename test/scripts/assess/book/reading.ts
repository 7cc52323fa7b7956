import { readBook } from "../../../../scripts/assess/book.ts";
import type { Subject } from "../../../../scripts/assess/subject.ts";
import { aFolder } from "../assessing.ts";

export const PLAIN = "pool,borrower,side,asset,usd,threshold,bonus";
export const ALL = { pool: undefined, rules: undefined };

/** Reads books of these lines, in a folder for the suite in which this is called. */
export function aReader() {
  const folder = aFolder();
  const read = (...lines: readonly string[]): Subject =>
    readBook(folder.write("book.csv", ...lines), ALL)[0]!;
  return { folder, read };
}

/** `a: WETH 100 / USDC 80` for each loan. */
export function loansIn({ assets, loans }: Subject): string[] {
  const say = (balances: Subject["loans"][number]["debt"]): string =>
    balances.map(({ asset, usd }) => `${assets[asset]!.name} ${usd}`).join(" + ");
  return loans.map(({ borrower, collateral, debt }) => `${borrower}: ${say(collateral)} / ${say(debt)}`);
}
