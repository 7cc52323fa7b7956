import { trueOf } from "../../../committee/lib/words.ts";
import { healthOf, usdIn } from "../../../committee/pool/loan.ts";
import type { Held, Loan } from "../../../committee/pool/loan.ts";
import { count, several, usd } from "../../report/words.ts";
import { accountOf, byBorrower, namesReserves, withoutRepeats } from "./markets.ts";
import type { Notes } from "./notes.ts";
import { symbolOf, USUAL_BONUS } from "./rows.ts";
import type { Entry, Group } from "./rows.ts";

/** A book is read over several blocks, so its health factors may be off by this share. */
const HEALTH_TOLERANCE = 0.01;
/** Sources round smaller debts too much for a check. */
const LEAST_CHECKED_USD = 100;

export interface Source {
  readonly path: string;
  /** What to do about two rows for one balance. */
  readonly wayOutOfRepeats: string;
}

const isOwed = ({ side, usd }: Entry): boolean => side === "debt" && usd !== 0;

/**
 * The loans of one pool. A borrower's loans in several markets get numbers, as they do when a chain is read.
 * @param places of the assets, by `symbolOf`
 */
export function loansOf(
  entries: Group,
  places: ReadonlyMap<string, number>,
  { path, wayOutOfRepeats }: Source,
): Notes & { readonly loans: readonly Loan[] } {
  const areReserves = namesReserves(entries);
  const [loans, health] = [[] as Loan[], new HealthCheck()];
  const counts = { repeats: 0, idle: 0, apart: 0, byOrder: 0 };
  for (const rows of byBorrower(entries)) {
    const account = accountOf(rows, areReserves, path);
    const all = account.loans.map((own) => withoutRepeats(own, path, wayOutOfRepeats));
    const owing = all.filter((own) => own.some(isOwed));
    owing.forEach((own, i) => {
      const loan = loanOf(own, i === 0 ? own[0].borrower : `${own[0].borrower} (${i + 1})`, places);
      loans.push(loan);
      health.check(own, loan);
    });
    counts.repeats += linesIn(account.loans) - linesIn(all);
    counts.idle += Number(owing.length === 0);
    counts.apart += Number(owing.length > 0 && all.length > 1);
    counts.byOrder += Number(account.isByOrder);
  }
  const bare = loans.filter(({ collateral }) => collateral.length === 0);
  const reserves =
    areReserves &&
    "Each market of the book has one asset, so it is taken for a reserve, and a borrower's rows stay one loan.";
  const isProtocolKnown = entries.every(({ venue }) => venue.protocol !== undefined);
  return {
    loans,
    flags: trueOf([
      counts.repeats > 0 && `The book repeats ${several(counts.repeats, "row")}; each is counted once.`,
      counts.byOrder > 0 &&
        `For ${several(counts.byOrder, "borrower")} in several markets, only the order of the rows says which collateral backs which debt; a column "market" makes it sure.`,
      !isProtocolKnown && reserves,
      bare.length > 0 &&
        `The book has no collateral for ${several(bare.length, "loan")}, with ${usd(debtOf(bare))} of debt.`,
      health.flag(),
    ]),
    assumptions: trueOf([
      isProtocolKnown && reserves,
      counts.apart > 0 &&
        `Loans in different markets do not cover each other, and are kept apart for ${several(counts.apart, "borrower")}.`,
      counts.idle > 0 && `Left out for having no debt: ${several(counts.idle, "account")}.`,
    ]),
  };
}

const linesIn = (loans: readonly Group[]): number => new Set(loans.flat().map(({ line }) => line)).size;

const debtOf = (loans: readonly Loan[]): number => loans.reduce((sum, { debt }) => sum + usdIn(debt), 0);

function loanOf(rows: Group, borrower: string, places: ReadonlyMap<string, number>): Loan {
  const { share, oldBadDebtUsd } = rows[0].saved ?? {};
  const balanceOf = (entry: Entry) => ({ asset: places.get(symbolOf(entry)) ?? -1, usd: entry.usd ?? 0 });
  const heldOf = (entry: Entry): Held => {
    const [{ asset, usd }, { threshold, venue, saved }] = [balanceOf(entry), entry];
    const bonus = entry.bonus ?? venue.protocol?.bonusOf?.(threshold) ?? USUAL_BONUS;
    return { asset, usd, threshold, bonus, gain: Math.min(bonus, saved?.gain ?? bonus) };
  };
  return {
    borrower,
    collateral: rows.filter(({ side }) => side === "collateral").map(heldOf),
    debt: rows.filter(({ side }) => side === "debt").map(balanceOf),
    ...(share === undefined ? {} : { share }),
    ...(oldBadDebtUsd === undefined ? {} : { oldBadDebtUsd }),
  };
}

/** If a book's own health factors are not those of its rows, a row is missing or a column is misread. */
class HealthCheck {
  #checked = 0;
  readonly #off: Loan[] = [];
  #largest: { readonly loan: Loan; readonly said: number } | undefined;

  check(rows: Group, loan: Loan): void {
    const said = rows.find(({ health }) => health !== undefined)?.health;
    const isItemised = rows.every(({ asset, usd }) => usd !== undefined && !/^OTHER(?:_DEBT)?$/i.test(asset));
    if (said === undefined || !isItemised || usdIn(loan.debt) < LEAST_CHECKED_USD) return;
    this.#checked += 1;
    if (!(Math.abs(healthOf(loan) - said) > HEALTH_TOLERANCE * Math.max(said, 1))) return;
    this.#off.push(loan);
    if (usdIn(loan.debt) > usdIn(this.#largest?.loan.debt ?? [])) this.#largest = { loan, said };
  }

  flag(): string | false {
    if (this.#largest === undefined) return false;
    const { loan, said } = this.#largest;
    return (
      `The column "health" is more than 1 % off what the rows give for ${count(this.#off.length)} of ${several(this.#checked, "checked loan")}, ` +
      `with ${usd(debtOf(this.#off))} of debt. The largest is ${loan.borrower}: ${said.toPrecision(4)} in the book, ${healthOf(loan).toPrecision(4)} by its rows.`
    );
  }
}
