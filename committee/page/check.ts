import { FAR_OUTPUT, readMemberFile } from "../scoring/inference/model.ts";
import { isHex, lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Json } from "../lib/json.ts";
import type { GateDeps } from "../node/gate-seat.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { Grounds } from "../scoring/scorer.ts";
import { THREE_DAYS } from "../scoring/scores/collateral.ts";
import type { CheckState, GroundsState, PricesState } from "./check-types.ts";
import { newestRoundOf, readScoring, refuse } from "./report.ts";
import type { ReportSource } from "./report.ts";

const LONGEST_MS = 30_000;

const NO_SUCH_PROPOSAL = "This node scores only proposals, and has scored none with this market id.";

type CheckDeps = NodeDeps | GateDeps;

/**
 * What a browser needs to compute a score again: the report as it was sent, who may sign it, and what this node read before
 * it signed. The newest answer for each market is kept, so that a report is read once, however many ask.
 */
export function createCheckReader(deps: CheckDeps): (query: URLSearchParams) => Promise<CheckState | null> {
  const { rpc, config, contexts, store } = deps;
  const kept = new Map<Hex, { readonly round: bigint; readonly answer: Promise<CheckState> }>();
  const read = (marketId: Hex, round: bigint, source: ReportSource): Promise<CheckState> => {
    const answer = readScoring(marketId, round, source).then((report) => ({
      ...report,
      ...readGrounds(marketId, round, deps),
    }));
    kept.set(marketId, { round, answer });
    answer.catch(() => kept.delete(marketId));
    return answer;
  };
  return async (query) => {
    const marketId = lowerHex(query.get("market") ?? "");
    if (contexts.current === null)
      return "model" in deps ? null : refuse("Nothing is scored until the DAO has configured the committee.");

    const marketOracle = findMarketOracle(marketId, deps);
    const isMarket = marketOracle !== undefined;
    const isProposal = store.proposalScore(marketId) !== null;
    const oracle = marketOracle ?? (isProposal ? config.proposals?.oracle : undefined);
    if (oracle === undefined)
      return refuse("model" in deps ? "This node knows no such market." : NO_SUCH_PROPOSAL);
    const { chainId } = config.chain;
    const source = { rpc, chainId, oracle, signal: AbortSignal.timeout(LONGEST_MS) };
    const round = await newestRoundOf(marketId, source);
    const known = kept.get(marketId);
    const answer = known?.round === round ? known.answer : read(marketId, round, source);
    // A proposal is read again in every round, also while its report stays the same.
    return isMarket ? answer : { ...(await answer), ...readGrounds(marketId, round, deps) };
  };
}

/** Undefined unless the committee scores this market. */
function findMarketOracle(marketId: Hex, deps: CheckDeps): Hex | undefined {
  if (!("model" in deps)) return undefined;

  const isListed = deps.contexts.current?.roster.markets.some(({ id }) => id === marketId) === true;
  return isListed ? deps.config.chain.oracle : undefined;
}

/** What this node's own scores rest on, out of its store: it costs no endpoint anything, however many ask. */
export function createGroundsReader(deps: CheckDeps): (query: URLSearchParams) => Promise<GroundsState> {
  return (query) => {
    const [market, round] = [query.get("market"), query.get("round") ?? ""];
    return isHex(market, 32) && /^\d{1,15}$/.test(round)
      ? Promise.resolve(readGrounds(lowerHex(market), BigInt(round), deps))
      : refuse("Name a market and a round: /api/grounds?market=ID&round=N.");
  };
}

function readGrounds(marketId: Hex, round: bigint, deps: CheckDeps): GroundsState {
  const { config, store } = deps;
  const { member } = config;
  const nothing = { member, proposal: null, prices: null, explanations: [], missing: null };
  const forgotten = `Node ${member} does not have what it signed in round ${round}, if it signed anything`;
  if (store.proposalScore(marketId) !== null) {
    const [first, ...later] = store.proposalSnapshots(marketId, round);
    return first?.round === round
      ? { ...nothing, proposal: first.snapshot, later: later.map(({ snapshot }) => snapshot) }
      : {
          ...nothing,
          missing: `${forgotten}: of a proposal it keeps the round that is on chain and the newest three.`,
        };
  }
  if (!("model" in deps)) return { ...nothing, missing: NO_SUCH_PROPOSAL };

  const { model, contexts } = deps;
  const json = store.groundsOf(round);
  if (json === null) return { ...nothing, missing: `${forgotten}: it keeps the newest 1,000 rounds.` };
  const { markets: explanations, hour, modelHash, ...read } = JSON.parse(json) as Json<Grounds>;
  const own = explanations.find((one) => one.marketId === marketId);
  if (own === undefined)
    return { ...nothing, missing: `Node ${member} scored no such market in round ${round}.` };
  if (modelHash !== model.sha256)
    return { ...nothing, explanations, missing: `Node ${member} runs another model than in round ${round}.` };
  const { feed, fallBps, horizonSeconds } = own;
  const prices = { ...read, hour: Number(hour), feed, fallBps, model: readModel(deps, horizonSeconds) };
  if (own.pool === null) return { ...nothing, explanations, prices };
  const inputs = contexts.current?.scorer.inputsOf(round, marketId);
  return { ...nothing, explanations, loans: { prices, ...(inputs === undefined ? {} : { inputs }) } };
}

function readModel({ config, model: { manifest } }: NodeDeps, horizonSeconds: number): PricesState["model"] {
  const { id, steps, strideHours, gridBps, input, output } = manifest;
  const onnx = Buffer.from(readMemberFile(config.model, config, manifest).bytes).toString("base64");
  const name = horizonSeconds === THREE_DAYS ? FAR_OUTPUT : output.name;
  return { id, steps, strideHours, gridBps, input: input.name, output: name, onnx };
}
