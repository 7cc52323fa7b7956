// How much a search for borrowers may cost, and what it tells meanwhile.
import { withSignals } from "../../committee/lib/signals.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import type { Progress } from "../../committee/pool/reader.ts";
import type { Chain } from "../command-line/chain.ts";
import { startProgress } from "../command-line/terminal.ts";
import { count, several } from "../report/words.ts";
import { AssessError } from "./errors.ts";
import { MOST_REQUESTS, USUAL_BUDGET } from "./options.ts";
import { WIDEST_PROBED_SPAN, findLogSpan, takesLogSpan } from "./probe.ts";
import type { Ask } from "./probe.ts";

const WIDER_SPANS = [20_000, 50_000, 100_000, 1_000_000, 5_000_000];
/** An endpoint that takes longer for a wide range is asked for narrower ones. */
const WIDE_SPAN_MS = 3_000;

/** The endpoint as the probe asks it. A refusal does not count against it. */
export const askOf =
  ({ rpc, signal }: Pick<Chain, "rpc" | "signal">): Ask =>
  (method, params) =>
    rpc.send(method, params, signal, undefined, true);

async function probeSpan(chain: Chain, head: number): Promise<number> {
  let span = await findLogSpan(askOf(chain), head);
  if (span < WIDEST_PROBED_SPAN) return span;

  for (const wider of WIDER_SPANS) {
    if (span > head) break;

    const timeout = AbortSignal.timeout(WIDE_SPAN_MS);
    const isTaken = await withSignals([chain.signal, timeout], (signal) =>
      takesLogSpan(askOf({ ...chain, signal }), head, wider),
    ).catch((error: unknown) => {
      if (timeout.aborted) return false;
      throw error;
    });
    if (!isTaken) break;
    span = wider;
  }

  return span;
}

/** By the signal, which a chain keeps when its requests are counted. */
const spans = new WeakMap<AbortSignal, Promise<number>>();

/** The blocks of logs that one request gives; 0 if the endpoint gives none. It is asked once. */
export function readLogSpan(chain: Chain, head: Block): Promise<number> {
  const span = spans.get(chain.signal) ?? probeSpan(chain, Number(head.number));
  spans.set(chain.signal, span);

  return span;
}

export async function requireLogSpan(chain: Chain, head: Block, otherWays: string): Promise<number> {
  const span = await readLogSpan(chain, head);
  if (span === 0)
    throw new AssessError(`The endpoint gives no logs, so no borrower can be searched for: ${otherWays}.`);

  return span;
}

/** Besides logs, a search reads the accounts that it finds, and now and then tries a wider range. */
const OVERHEAD = 1.25;

/**
 * The requests that a search may take unless `--requests` says otherwise.
 * @param skippedBlocks Those since an earlier run, which may be all that is missing.
 */
export function chooseBudget(blocks: number, skippedBlocks: number, span: number): number {
  if (blocks / span <= MOST_REQUESTS) return Infinity;

  const toCatchUp = skippedBlocks / span;
  return USUAL_BUDGET + (toCatchUp <= MOST_REQUESTS ? Math.ceil(OVERHEAD * toCatchUp) : 0);
}

/** What a search through so many blocks takes, in words. */
export async function planSearch(
  _contract: Hex,
  blocks: number,
  head: Block,
  chain: Chain,
  otherWays: string,
  budget = Infinity,
): Promise<string> {
  const span = await readLogSpan(chain, head);
  const requests = Math.ceil(blocks / span);
  const cost = `${several(requests, "request")} at ${several(span, "block")} each`;

  return requests <= budget
    ? `Searching up to ${several(blocks, "block")} for borrowers, newest first, until the pool's debt is covered: ${cost}. If you interrupt it, the next run goes on from there.`
    : `Finding every borrower would take up to ${cost}. This run searches the newest blocks with ${count(budget)} requests, and the next goes on from there. For more, raise --requests, or ${otherWays}.`;
}

/** Tells of the search and of the accounts, each at its own pace. A vault begins anew with each market. */
export function createTeller(): (progress: Progress) => void {
  const phases = new Map<
    boolean,
    { readonly left: number; readonly tell: ReturnType<typeof startProgress> }
  >();
  return ({ borrowers, blocksLeft, accountsLeft }) => {
    const isSearch = blocksLeft > 0;
    const [left, phase] = [isSearch ? blocksLeft : accountsLeft, phases.get(isSearch)];
    const tell = phase !== undefined && left <= phase.left ? phase.tell : startProgress(left);
    phases.set(isSearch, { left, tell });
    tell(
      left,
      isSearch
        ? `${several(borrowers, "account")} found, up to ${several(left, "block")} to search`
        : `${several(left, "account")} to read`,
    );
  };
}
