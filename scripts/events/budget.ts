// How many requests a command spends on old events, and what it says about those that it has not reached.
import { say } from "../command-line/terminal.ts";
import { USUAL_BUDGET } from "../live-pool/options.ts";
import { count, several } from "../report/words.ts";

/** Blocks whose events are not known. */
export interface Gap {
  readonly blocks: number;
  readonly newestBlock: number;
  /** "endpoint" where it has refused them, and "silence" where its answers lack an event that the state proves. */
  readonly cause: "budget" | "endpoint" | "silence";
}

/** A shorter search is over before anybody has read about it. */
const FEW_REQUESTS = 25;
/** What a user can wait for: five minutes at a free key's pace. */
export const PROMPT_REQUESTS = 1_500;

export class SearchBudget {
  readonly #requests: number | undefined;
  readonly #mostRequests: number;
  #pass = 0;
  #used = 0;
  #widestSpan = 0;
  #hasTold = false;
  #gaps: Gap[] = [];

  /**
   * @param requests The value of `--requests`.
   * @param mostRequests Without that option, a search of up to so many is finished.
   */
  constructor(requests: number | undefined, mostRequests: number) {
    this.#requests = requests;
    this.#mostRequests = mostRequests;
  }

  /** One for each answer that lacks events. */
  get gaps(): readonly Gap[] {
    return this.#gaps;
  }

  get pass(): number {
    return this.#pass;
  }

  /** Whether the blocks since the last run are searched besides the usual budget. Otherwise no run would get further back. */
  catchesUp(blocks: number): boolean {
    return this.#requests === undefined && this.#estimate(blocks) <= PROMPT_REQUESTS;
  }

  allowsRequest(blocksLeft: number): boolean {
    return this.#used < this.#chooseLimit(blocksLeft);
  }

  willFinish(blocksLeft: number): boolean {
    return this.#used + this.#estimate(blocksLeft) <= this.#chooseLimit(blocksLeft);
  }

  /** Says what the search will take, once the endpoint's range of logs has stopped growing. */
  countRequest(span: number, blocksLeft: number, isFree: boolean): void {
    const isSpanKnown = span <= this.#widestSpan;
    if (!isFree) this.#used += 1;
    this.#widestSpan = Math.max(this.#widestSpan, span);

    const needed = this.#estimate(blocksLeft);
    if (this.#hasTold || !isSpanKnown || needed <= FEW_REQUESTS) return;

    const cost = `about ${several(needed, "request")} at ${several(this.#widestSpan, "block")} each`;
    const limit = this.#chooseLimit(blocksLeft);
    const catchingUp =
      isFree && this.#requests === undefined
        ? `, and with up to ${count(PROMPT_REQUESTS)} more for those since the last run`
        : "";
    this.#hasTold = true;

    say(
      this.willFinish(blocksLeft)
        ? `Searching the events of ${several(blocksLeft, "block")}, newest first: ${cost}. If you interrupt it, the next run goes on from there. --requests ends it sooner.`
        : `Searching all events would take ${cost}. This run searches the newest blocks with ${several(limit, "request")}${catchingUp}.`,
    );
  }

  noteGap(gap: Gap): void {
    this.#gaps.push(gap);
  }

  /** For a command that looks again and again. */
  renew(): void {
    this.#pass += 1;
    this.#used = 0;
    this.#gaps = [];
  }

  /** What is not known and the way out; null if no answer has lacked events. */
  describeGaps(): string | null {
    const gaps = this.#gaps.toSorted((a, b) => b.blocks - a.blocks);
    const refused = gaps.find(({ cause }) => cause === "endpoint");
    if (refused !== undefined)
      return `The endpoint does not give the events up to block ${refused.newestBlock}: name one that keeps old logs.`;

    if (gaps.some(({ cause }) => cause === "silence"))
      return 'The events lack a role that a contract has granted: name an endpoint that keeps old logs, or an earlier "fromBlock" in deployment.json.';

    const [widest] = gaps;
    if (widest === undefined) return null;

    const cost = this.#widestSpan > 0 ? ` (about ${count(this.#estimate(widest.blocks))})` : "";
    return `The events of ${several(widest.blocks, "block")} up to block ${widest.newestBlock} were not searched. The next run goes on from there. To finish, allow more --requests${cost}, or name an endpoint that gives more blocks at a time.`;
  }

  #estimate(blocks: number): number {
    return Math.ceil(blocks / this.#widestSpan);
  }

  #chooseLimit(blocksLeft: number): number {
    const canFinish = this.#used + this.#estimate(blocksLeft) <= this.#mostRequests;

    return this.#requests ?? (canFinish ? Infinity : USUAL_BUDGET);
  }
}
