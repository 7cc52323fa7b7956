// A simulation asks PayloadSimulator.sol its questions in many small requests, and mostly the same ones for every proposal.
import { hash } from "node:crypto";
import { ChainError } from "../../chain/errors.ts";
import { simulatorAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { toWord } from "../../proposals/simulation/run.ts";
import type { KeptAnswers } from "./kept-answers.ts";

/** Sends an `eth_call` with these parameters. */
type Send = (params: readonly unknown[]) => Promise<unknown>;

/** A call of the simulator's `ask`. Questions and answers stay packed, as hexadecimal digits. */
export interface SimulatorRequest {
  /** Equal where a question has the same answer: at one block, under the same overrides, after the same calls. */
  readonly state: string;
  /** Equal where the same questions are likely to come. */
  readonly kind: string;
  readonly callCount: bigint;
  readonly questions: readonly string[];
  readonly toParams: (questions: readonly string[]) => readonly unknown[];
}

const ASK = simulatorAbi.selectorOf("ask");
const WORD = 64;
/** A question has an address and its gas before the length of its data, and an answer has nothing. */
const QUESTION_HEAD = 48;
const LENGTH_DIGITS = 4;

/** As many as a simulation asks at once by itself. */
const MOST_AT_ONCE = 600;
const MOST_REMEMBERED = 4_000;
const MOST_KINDS = 16;

function unpack(packed: string, headDigits: number): string[] {
  const items: string[] = [];

  for (let start = 0; start < packed.length;) {
    const data = start + headDigits + LENGTH_DIGITS;
    const end = data + 2 * Number.parseInt(packed.slice(data - LENGTH_DIGITS, data), 16);

    items.push(packed.slice(start, end));
    start = end;
  }

  return items;
}

/** Null for any other `eth_call`. The calls stay encoded, because a proposal can have hundreds. */
export function readSimulatorRequest([call, block, overrides]: readonly unknown[]): SimulatorRequest | null {
  const { data = "0x", ...rest } = call as { readonly data?: Hex };
  if (overrides === undefined || !data.startsWith(ASK)) return null;

  const readWord = (place: number): number => Number.parseInt(data.slice(place, place + WORD), 16);
  const callCount = BigInt(readWord(ASK.length + 2 * readWord(ASK.length)));
  const questionsAt = ASK.length + 2 * readWord(ASK.length + WORD);
  const head = data.slice(0, questionsAt);
  const packed = data.slice(questionsAt + WORD, questionsAt + WORD + 2 * readWord(questionsAt));

  const toParams = (questions: readonly string[]): readonly unknown[] => {
    const digits = questions.join("");
    const padded = digits.padEnd(Math.ceil(digits.length / WORD) * WORD, "0");

    return [{ ...rest, data: head + toWord(digits.length / 2) + padded }, block, overrides];
  };

  return {
    state: hash("sha256", JSON.stringify(toParams([]))),
    kind: [callCount > 0n, ...Object.keys(overrides as object)].join(),
    callCount,
    questions: unpack(packed, QUESTION_HEAD),
    toParams,
  };
}

/** Null unless all calls went through. */
function readAnswers(result: unknown, { callCount }: SimulatorRequest): string[] | null {
  const [returned, , packed = "0x"] =
    simulatorAbi
      .at(ASK)
      .ask([], "0x")
      .decode(result as Hex) ?? [];

  return returned === callCount ? unpack(packed.slice(2), 0) : null;
}

/** Answers each question once, and fills a request up with those that earlier proposals went on to ask. */
export class SharedSimulations {
  readonly #kept: KeptAnswers;
  /** By the kind of request, how often each question was asked. It outlasts the block. */
  readonly #counts = new Map<string, Map<string, number>>();

  constructor(kept: KeptAnswers) {
    this.#kept = kept;
  }

  /** Resolves with what the simulator would return, which may also answer only the first questions. */
  async ask(request: SimulatorRequest, send: Send): Promise<unknown> {
    const { state, questions, callCount, toParams } = request;
    const missing = questions.filter((question) => this.#find(state, question) === undefined);

    const isKnown = missing.length === 0 && this.#kept.get(state) !== undefined;
    if (!isKnown && !(await this.#askAhead(request, missing, send))) {
      const result = await send(toParams(questions));
      const answers = readAnswers(result, request);
      if (answers === null) return result;

      this.#keep(state, questions, answers);
    }

    this.#count(request);

    const answers = questions.map((question) => this.#find(state, question));
    const known = answers.includes(undefined) ? answers.slice(0, answers.indexOf(undefined)) : answers;
    return simulatorAbi.encodeFunctionResult("ask", [callCount, "0x", `0x${known.join("")}`]);
  }

  /** False where there is nothing to add, or where the added questions may have taken gas that the calls need. */
  async #askAhead(request: SimulatorRequest, missing: readonly string[], send: Send): Promise<boolean> {
    const { state, kind, toParams } = request;
    const likely = [...(this.#counts.get(kind) ?? [])]
      .filter(([question]) => this.#find(state, question) === undefined)
      .sort(([, a], [, b]) => b - a)
      .map(([question]) => question);

    if (likely.length === 0) return false;

    const asked = [...new Set([...missing, ...likely])].slice(0, MOST_AT_ONCE);
    const result = await send(toParams(asked)).catch((error: unknown) => {
      if (error instanceof ChainError && ["RPC_REFUSED", "CALL_REVERTED"].includes(error.code)) return null;
      throw error;
    });

    // The calls may have left too little gas for a useful answer.
    const answers = readAnswers(result, request) ?? [];
    if (answers.length < Math.min(2, asked.length)) return false;

    this.#keep(state, asked, answers);
    return true;
  }

  #find(state: string, question: string): string | undefined {
    return this.#kept.get(state + question);
  }

  #keep(state: string, questions: readonly string[], answers: readonly string[]): void {
    for (const [place, answer] of answers.entries()) this.#kept.set(state + (questions[place] ?? ""), answer);

    this.#kept.set(state, "");
  }

  #count({ kind, questions }: SimulatorRequest): void {
    if (this.#counts.size > MOST_KINDS) this.#counts.clear();

    const counts = this.#counts.get(kind) ?? new Map<string, number>();
    for (const question of questions) counts.set(question, (counts.get(question) ?? 0) + 1);

    const remembered =
      counts.size > MOST_REMEMBERED
        ? new Map([...counts].sort(([, a], [, b]) => b - a).slice(0, MOST_REMEMBERED / 2))
        : counts;
    this.#counts.set(kind, remembered);
  }
}
