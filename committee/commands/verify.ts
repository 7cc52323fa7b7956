import { InferenceSession, Tensor } from "../scoring/inference/runtime.ts";
import { findAccepted } from "../consensus/accepted.ts";
import { shortId } from "../jobs/ledger/types.ts";
import type { Hex } from "../lib/hex.ts";
import type { CheckState } from "../page/check-types.ts";
import { judge } from "../page/findings.ts";
import type { Finding, RunModel } from "../page/findings.ts";
import { blocksOf, readReports, refuse } from "../page/report.ts";
import type { ReportSource } from "../page/report.ts";
import type { MarketState, PageState } from "../page/types.ts";
import type { InputOf } from "./arguments.ts";
import { readGrounds, readPage, readState, withChain, withOracle } from "./evidence.ts";
import type { OracleAt } from "./evidence.ts";
import { findChainId } from "./open-rpc.ts";
import { orderIn, verifyOrder } from "./verify-order.ts";
import type { OrderStep } from "./verify-order.ts";

const runModel: RunModel = async (window, { input, output, steps }, onnx) => {
  const session = await InferenceSession.create(onnx);
  const results = await session.run({
    [input]: new Tensor("float32", window, [1, steps, window.length / steps]),
  });
  return results[output]?.data as Float32Array;
};

/** A finding, and what it is about; null where that is the whole report. */
interface Step extends Omit<Finding, "step"> {
  readonly step: Finding["step"] | OrderStep["step"] | "report";
  readonly market: Hex | null;
  readonly name: string | null;
}

/** Who runs the models. */
export const MACHINE = { run: runModel, who: "This machine" };

/**
 * Computes scores again: those that a transaction or a round brought, or the newest ones that a node's page shows. Says a line
 * for each step, or all of them as JSON; resolves with whether nothing differs.
 */
export async function verify(
  { scores, market, json }: InputOf<"verify">,
  say: (line: string) => void,
): Promise<boolean> {
  const isAsked = (id: Hex): boolean => market === undefined || id === market;
  const all = await stepsOf(scores, isAsked);
  const steps: Step[] = [];
  for await (const step of all) {
    steps.push(step);
    if (!json) say(lineOf(step));
  }
  if (steps.every((step) => step.market === null))
    refuse(`There is no score of ${market ?? "any market"} in it.`);
  const isFine = steps.every((step) => step.isFine !== false);
  if (json) say(JSON.stringify({ isFine, steps }, null, 2));
  return isFine;
}

async function stepsOf(
  asked: InputOf<"verify">["scores"],
  isAsked: (id: Hex) => boolean,
): Promise<AsyncIterable<Step>> {
  if ("order" in asked) return ofOrder(asked);
  if (!("oracle" in asked)) return onPage(asked.page, isAsked);
  const { report, rpc } = asked;
  const isOrder =
    typeof report === "string" && (await withChain(rpc, (source) => orderIn(report, source))) !== null;
  return isOrder ? ofOrder({ order: report, rpc }) : ofReports(asked, isAsked);
}

async function* ofOrder({
  order,
  rpc,
}: {
  readonly order: string;
  readonly rpc: readonly string[];
}): AsyncGenerator<Step> {
  // The first endpoint is of the pool's chain. One that does not answer counts as a spare of it.
  const ids = await Promise.all(rpc.map((url) => findChainId([url]).catch(() => null)));
  const others = Map.groupBy(rpc, (_, place) => ids[place] ?? ids[0] ?? 0);
  const own = others.get(ids[0] ?? 0) ?? rpc;

  yield* await withChain(own, (source) => verifyOrder(order, { ...source, others }));
}

export function lineOf({ isFine, name, text }: Omit<Step, "step" | "market">): string {
  const mark = isFine === null ? "skip" : isFine ? "ok  " : "FAIL";
  return `${mark}  ${name === null ? "" : `${name}: `}${text}`;
}

/** A node's markets; the proposals of a node that has none. */
const listScored = ({ markets, votes }: PageState): readonly Pick<MarketState, "id" | "name" | "score">[] =>
  markets.length > 0
    ? markets
    : votes.map(({ marketId, title, score }) => ({ id: marketId, name: title, score }));

/** The newest scores by a node's word alone. */
async function* onPage(page: string, isAsked: (id: Hex) => boolean): AsyncGenerator<Step> {
  const scored = listScored(await readState(page));
  if (scored.length === 0)
    refuse(`${page} shows no market and no proposal, so there is no score to compute again.`);

  for (const { id: market, name, score } of scored.filter(({ id }) => isAsked(id))) {
    if (score === null) {
      yield { step: "report", market, name, isFine: null, text: "Nobody has scored it yet." };
      continue;
    }
    const check = await readPage<CheckState>(page, `/api/check?market=${market}`);
    const findings = judge({ report: check, grounds: check, shown: score, by: "the page", ...MACHINE });
    for await (const finding of findings) yield { ...finding, market, name };
  }
}

interface Reported extends OracleAt {
  /** A transaction or a round. */
  readonly report: Hex | bigint;
  readonly page: string | undefined;
}

const OF_ALL = { market: null, name: null } as const;

/** Reports by the chain, and by what the node behind the page read before it signed. */
async function* ofReports(
  { report, page, ...oracle }: Reported,
  isAsked: (id: Hex) => boolean,
): AsyncGenerator<Step> {
  const found = await withOracle(oracle, async (source) => {
    const txHashes = typeof report === "bigint" ? await findRound(report, source) : [report];
    return (await Promise.all(txHashes.map((txHash) => readReports(txHash, source)))).flat();
  });
  const names = page === undefined ? new Map<Hex, string>() : await readNames(page);
  const asked = found.filter(({ marketId }) => isAsked(marketId));
  for (const [i, one] of asked.entries()) {
    const { marketId: market, txHash, through, header, observations, stored: shown } = one;
    const isNext = asked[i - 1]?.observations !== observations;
    if (isNext) {
      const way = through === null ? "" : `, through ${through}`;
      const text = `The transaction ${txHash} brought the report of round ${header.round}${way}.`;
      yield { step: "report", ...OF_ALL, isFine: true, text };
    }
    const grounds = page === undefined ? null : await readGrounds(page, market, header.round);
    const own = { market, name: names.get(market) ?? shortId(market) };
    for await (const finding of judge({ report: one, grounds, shown, by: "the contract", ...MACHINE })) {
      if (finding.step !== "signatures") yield { ...finding, ...own };
      else if (isNext) yield { ...finding, ...OF_ALL };
    }
  }
  if (page === undefined) {
    const text =
      "No model was run: with --page, the web app of a member's node, its model runs on what it read.";
    yield { step: "score", ...OF_ALL, isFine: null, text };
  }
}

/** What a person calls the markets of a node. */
async function readNames(page: string): Promise<ReadonlyMap<Hex, string>> {
  return new Map(listScored(await readState(page)).map(({ id, name }) => [id, name]));
}

async function findRound(round: bigint, source: ReportSource): Promise<readonly Hex[]> {
  const { rpc, oracle, signal } = source;
  const reports = await findAccepted(rpc, oracle, { ...(await blocksOf(round, source)), round }, signal);
  if (reports.length === 0) refuse(`${oracle} took no report of round ${round}.`);
  return [...new Set(reports.map(({ txHash }) => txHash))];
}
