import { trueOf } from "../../lib/words.ts";
import type { Entry } from "./call.ts";
import { isObject } from "./faults.ts";

const fieldOf = ({ json }: Entry, key: string): unknown => (isObject(json) ? json[key] : undefined);

/** The service also lists what others sent to the Safe. The Safe's own transactions always name it. */
const isIncoming = (entry: Entry): boolean =>
  fieldOf(entry, "safe") === undefined &&
  (fieldOf(entry, "txType") === "ETHEREUM_TRANSACTION" || /_TRANSFER$/.test(String(fieldOf(entry, "type"))));

/** A module's transaction is listed only after it has run. */
const isExecuted = (entry: Entry): boolean =>
  fieldOf(entry, "isExecuted") === true || fieldOf(entry, "txType") === "MODULE_TRANSACTION";

const nonceOf = (entry: Entry): number => Number(fieldOf(entry, "nonce")) || 0;

/** A Safe executes only one of the transactions that share this. */
const identify = (entry: Entry): string =>
  `${String(fieldOf(entry, "safe")).toLowerCase()} ${nonceOf(entry)}`;

/**
 * Chooses what to review on a page of Safe's transaction service: the transactions that wait, or else the executed ones. The
 * warnings say what was left out.
 */
export function chooseTransactions(
  page: Readonly<Record<string, unknown>>,
  results: readonly Entry[],
): { readonly entries: readonly Entry[]; readonly warnings: readonly string[] } {
  const own = results.filter((entry) => !isIncoming(entry));
  const executed = own.filter(isExecuted);
  const usedNonces = new Set(
    executed.flatMap((entry) => (fieldOf(entry, "isExecuted") === true ? identify(entry) : [])),
  );
  const waiting = own.filter((entry) => !isExecuted(entry) && !usedNonces.has(identify(entry)));
  const replacedCount = own.length - executed.length - waiting.length;
  const entries = (waiting.length > 0 ? waiting : executed).toSorted((a, b) => nonceOf(a) - nonceOf(b));

  const hasMorePages =
    Boolean(page["next"]) || Boolean(page["previous"]) || Number(page["count"]) > results.length;
  const hasRivals = new Set(waiting.map(nonceOf)).size < waiting.length;

  const warnings = trueOf([
    hasMorePages && "The Safe has further transactions on other pages, which were not reviewed.",
    own.length < results.length &&
      `The review leaves out what others sent to the Safe (${results.length - own.length} on this page).`,
    replacedCount > 0 &&
      `The review leaves out the transactions whose nonce another has used (${replacedCount} on this page).`,
    waiting.length > 0 &&
      executed.length > 0 &&
      `The review leaves out the transactions that were executed already (${executed.length} on this page).`,
    waiting.length === 0 &&
      "Everything on this page was executed already, so a simulation runs it a second time.",
    entries.length > 1 &&
      `The review takes ${entries.length} separate transactions together, in the order of their nonces. The Safe can execute an earlier one without the later ones.`,
    hasRivals &&
      "Some transactions share a nonce, and the Safe can execute only one of those. Review each alone.",
  ]);

  return { entries, warnings };
}
