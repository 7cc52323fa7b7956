import type { Block } from "../chain/chain-reader.ts";
import { LogCursor } from "../chain/log-cursor.ts";
import { topicOf } from "../chain/logs.ts";
import type { RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import { findSnapshotBlock } from "../chain/rounds.ts";
import { wordsOf } from "../chain/views.ts";
import { OUTCOME } from "../jobs/ledger/ledger.ts";
import { registryAbi, shadowAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { JudgedForecast } from "./trial-evidence.ts";

/** What the registry and `ShadowLedger` have logged. */
export interface TrialEvents {
  /** Models that were taken into shadow. */
  readonly shadowed: readonly Hex[];
  /** Those of the last 30 days. */
  readonly forecasts: readonly JudgedForecast[];
}

interface Sources {
  readonly registry: Hex;
  readonly shadowLedger: Hex | undefined;
  readonly roundLength: bigint;
}

/** As far back as the page reads the oracle's scores. */
const MONTH = 30n * 86_400n;

const SHADOWED = topicOf(registryAbi, "ModelShadowed");
const ACCOUNTED = topicOf(shadowAbi, "ShadowAccounted");

/** Each reading goes on where the one before has ended, even if that one failed. */
export function createTrialEventReader(rpc: Rpc, { registry, shadowLedger, roundLength }: Sources) {
  const address = shadowLedger === undefined ? [registry] : [registry, shadowLedger];
  const query = { address, topics: [[SHADOWED, ACCOUNTED]] };
  let cursor: LogCursor | null = null;
  let known: TrialEvents = { shadowed: [], forecasts: [] };

  const add = ({ shadowed, forecasts }: TrialEvents, logs: readonly RawLog[], since: bigint): TrialEvents => {
    const taken = logs.filter(({ topics }) => topics[0] === SHADOWED).map(({ topics }) => topics[1] ?? "");
    const judged = logs
      .filter(({ topics }) => topics[0] === ACCOUNTED)
      .map((log) => decode(log, roundLength));

    return {
      shadowed: [...shadowed, ...taken.map(lowerHex)],
      forecasts: [...forecasts, ...judged].filter(({ time }) => time >= Number(since)),
    };
  };

  return async (head: Block, signal: AbortSignal): Promise<TrialEvents> => {
    const since = head.timestamp - MONTH;
    cursor ??= new LogCursor((await findSnapshotBlock(rpc, head, since, signal)).number);

    const newest: RawLog[] = [];
    for await (const { settled, unsettled } of cursor.read(rpc, query, head.number, signal)) {
      if (settled.length > 0) known = add(known, settled, since);
      newest.push(...unsettled);
    }

    return add(known, newest, since);
  };
}

/** Decoded by hand, since a month has tens of thousands of these events. */
function decode({ topics, data }: RawLog, roundLength: bigint): JudgedForecast {
  const [, modelHash = "", signer = "", marketId = ""] = topics;
  const [round = 0n, score, median, outcome] = wordsOf(lowerHex(data));

  return {
    modelHash: lowerHex(modelHash),
    signer: lowerHex(`0x${signer.slice(-40)}`),
    marketId: lowerHex(marketId),
    time: Number(round * roundLength),
    scoreBps: Number(score),
    medianBps: Number(median),
    fell: Number(outcome) === OUTCOME.Yes,
  };
}
