// The rows of "What was done", each held against the transaction that it links.
import type { TransactionReceipt } from "ethers";
import type { Page } from "playwright-core";
import { check, formatTime } from "./compare.ts";
import { findReserve } from "./contracts.ts";
import type { Contracts } from "./contracts.ts";
import { readMarket } from "./facts.ts";

const HOUR_S = 3_600;

/** Of a row whose transaction has changed the pool. Other words would pass unread. */
const KNOWN_WORDS =
  /Froze|Unfroze|LTV\)? of|cap of|reserve factor|share of the interest|[Bb]orrowing|loans against/;

interface Row {
  readonly when: string;
  readonly action: string;
  /** Empty for an alert that sent nothing. */
  readonly txHash: string;
}

/** Down to the folded rows of the deployment. */
async function readRows(page: Page): Promise<Row[]> {
  const rows = await page.locator(".action-log > ol > li").evaluateAll((items) =>
    items.map((item) => ({
      when: item.querySelector(".soft")?.textContent ?? "",
      action: item.querySelector(":scope > strong")?.textContent ?? "",
      txHash: item.querySelector(":scope > .transaction code")?.textContent ?? "",
    })),
  );
  const folded = rows.findIndex(({ action }) => action === "");

  return folded === -1 ? rows : rows.slice(0, folded);
}

async function countLiquidations({ pool }: Contracts, time: number): Promise<string> {
  const logs = await pool.queryFilter(pool.filters.LiquidationCall());
  const blocks = await Promise.all(logs.map((log) => log.getBlock()));
  const count = blocks.filter(
    ({ timestamp }) => Math.floor(timestamp / HOUR_S) === Math.floor(time / HOUR_S),
  ).length;

  return count === 1 ? "once" : `${count} times`;
}

async function compareRow({ when, action }: Row, receipt: TransactionReceipt, contracts: Contracts) {
  const { pool, deleverager } = contracts;
  const { timestamp } = await receipt.getBlock();
  const readAfter = (symbol: string) =>
    readMarket(contracts, findReserve(contracts, symbol), receipt.blockNumber);
  const events = receipt.logs.map(
    (log) => (pool.interface.parseLog(log) ?? deleverager.interface.parseLog(log))?.name,
  );
  const checkEvent = (name: string): string[] =>
    check(
      "event",
      name,
      events.flatMap((one) => one ?? []),
    );

  const [, liquidations] = /^Liquidated (once|\d+ times)/.exec(action) ?? [];
  if (liquidations !== undefined)
    return [
      ...checkEvent("LiquidationCall"),
      ...check("count", liquidations, [await countLiquidations(contracts, timestamp)]),
    ];
  if (action.startsWith("Wrote off")) return checkEvent("DeficitCreated");

  const found = check("time", when.replace(/ \d{4}/, "").split(" UTC")[0]!, [formatTime(timestamp)]);
  const isOfPool = receipt.logs.some(({ address }) => address === contracts.configurator.target);
  if (isOfPool && !KNOWN_WORDS.test(action)) found.push("the walk does not know these words");
  if (action.startsWith("Repaid")) found.push(...checkEvent("Deleveraged"));

  for (const [, verb, symbol] of action.matchAll(/\b(Froze|Unfroze) (\w+)/g))
    found.push(...check("freeze", verb!, [(await readAfter(symbol!)).isFrozen ? "Froze" : "Unfroze"]));

  // Aave keeps the LTV of a frozen reserve at 0, whatever is set.
  for (const [, symbol, ltv] of action.matchAll(/LTV\)? of (\w+)(?: from [\d.]+\s%)? to ([\d.]+)\s%/g)) {
    const { ltvBps, isFrozen } = await readAfter(symbol!);
    if (!isFrozen) found.push(...check("LTV", ltv!, [(ltvBps / 100).toFixed(1)]));
  }

  return found;
}

/** The freezes, changes of an LTV and early repayments from a block on. */
async function listActions({ configurator, deleverager }: Contracts, fromBlock: number): Promise<string[]> {
  const logs = await Promise.all([
    configurator.queryFilter(configurator.filters.ReserveFrozen(), fromBlock),
    configurator.queryFilter(configurator.filters.CollateralConfigurationChanged(), fromBlock),
    deleverager.queryFilter(deleverager.filters.Deleveraged(), fromBlock),
  ]);

  return [...new Set(logs.flat().map(({ transactionHash }) => transactionHash))];
}

export async function compareActions(page: Page, contracts: Contracts): Promise<string[]> {
  if ((await page.locator(".action-log > ol > li").count()) === 0) return ["it is empty"];

  const rows = (await readRows(page)).filter(({ txHash }) => txHash !== "");
  const found: string[] = [];
  let oldestBlock = await contracts.provider.getBlockNumber();

  for (const row of rows) {
    const receipt = await contracts.provider.getTransactionReceipt(row.txHash);
    const wrong =
      receipt?.status === 1
        ? await compareRow(row, receipt, contracts)
        : ["its transaction has not succeeded"];
    found.push(...wrong.map((one) => `“${row.action}”, ${one}`));

    // An hour's row links its largest transaction, which may be older than the rows that are shown.
    if (receipt !== null && !/^(Liquidated|Wrote off)/.test(row.action))
      oldestBlock = Math.min(oldestBlock, receipt.blockNumber);
  }

  const actions = await listActions(contracts, oldestBlock + 1);
  const missing = actions.filter((hash) => !rows.some(({ txHash }) => txHash === hash));

  return [...found, ...missing.map((hash) => `it lacks the transaction ${hash}`)];
}
