import { ZeroHash } from "ethers";
import { isRefused, readStretchesBack } from "../../committee/chain/logs.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import type { Progress } from "../../committee/pool/reader.ts";
import type { Chain } from "../command-line/chain.ts";
import { startProgress } from "../command-line/terminal.ts";
import { AssessError } from "./errors.ts";
import { count, several } from "../report/words.ts";

/** Requests for logs that one run may plan: hours at a free key's pace, and more than some keys allow in a day. */
const MOST_REQUESTS = 30_000;
/** A search of no more requests needs no exact estimate. */
const FEW_REQUESTS = 100;

/** What a search through so many blocks takes, in words. Throws a sentence if it cannot finish. */
export async function planSearch(
  contract: Hex,
  blocks: number,
  head: Block,
  { rpc, signal }: Chain,
  otherWays: string,
) {
  const nothing = { address: contract, topics: [ZeroHash] };
  const requestsAt = (span: number) => Math.ceil(blocks / span);
  let [span, last] = [1, 0];
  try {
    // Spans grow until the endpoint refuses one.
    for await (const { from, to } of readStretchesBack(rpc, nothing, 0n, head.number, signal)) {
      const size = Number(to - from) + 1;
      span = Math.max(span, size);
      if (size === last || requestsAt(span) <= FEW_REQUESTS) break;
      last = size;
    }
  } catch (error) {
    if (!isRefused(error)) throw error;
    return "Searching for borrowers in the newest blocks: the endpoint has no older logs.";
  }
  const requests = requestsAt(span);
  if (requests > MOST_REQUESTS) {
    throw new AssessError(
      `The search for borrowers was not begun. The endpoint gives the logs of ${several(span, "block")} at a time, so ${several(blocks, "block")} ` +
        `take ${count(requests)} requests, and a run makes at most ${count(MOST_REQUESTS)}: ${otherWays}.`,
    );
  }
  return (
    `Searching up to ${several(blocks, "block")} for borrowers, newest first, until the pool's debt is covered: ` +
    `${several(requests, "request")} at ${several(span, "block")} each. If you interrupt it, the next run goes on from there.`
  );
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
