import { setTimeout as delay } from "node:timers/promises";
import { pinnedAt } from "../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { Roster } from "../chain/roster.ts";
import { readView } from "../chain/views.ts";
import { committeeAbi, registryAbi } from "../lib/abi.ts";
import { messageOf } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { ModelLabels } from "./model-labels.ts";
import { readRecords } from "./shadow.ts";
import { createTrialEventReader } from "./trial-events.ts";
import type { TrialEvents } from "./trial-events.ts";
import { listOutcomes, weighEvidence } from "./trial-evidence.ts";
import { STAGES } from "./trial-types.ts";
import type { TrialModel, TrialState } from "./trial-types.ts";

type TrialDeps = Pick<NodeDeps, "rpc" | "log" | "shadowModel"> & {
  readonly config: Pick<NodeDeps["config"], "chain" | "ledger">;
};
type Seats = Pick<Roster, "members" | "roundLength">;

const VIEWS_MS = 15_000;
/** For the first reading, where endpoints give few blocks at a time. */
const EVENTS_MS = 600_000;
/** An answer waits no longer for the newest events. */
const PATIENCE_MS = 2_000;
/** A reading that is further behind the chain is not called complete. */
const MOST_LAG_S = 600n;

/**
 * Every candidate model with its evidence. It is read when somebody asks, and once a block however many do. A long reading
 * goes on beside the answers. Never rejects: null says that the registry could not be read.
 */
export function createTrialReader(deps: TrialDeps, labels: ModelLabels) {
  const { rpc, config, log } = deps;
  const shadowLedger = config.ledger?.shadow?.address;
  let registry: Hex | undefined;
  let readEvents: ReturnType<typeof createTrialEventReader> | undefined;
  let events: TrialEvents = { shadowed: [], forecasts: [] };
  let state: TrialState | null = { models: [], outcomes: [] };
  let readAt = 0n;
  let reading: Promise<void> | null = null;
  let triedAt: Hex | null = null;

  const pin = (head: Block): PinnedReader =>
    pinnedAt({ rpc, contracts: config.chain, signal: AbortSignal.timeout(VIEWS_MS) }, head);
  const warn = (error: unknown): null => {
    log.warn({ event: "page.unread", reason: messageOf(error) }, "The page lacks the models on trial.");
    return null;
  };

  const readOn = async (head: Block, roster: Seats): Promise<TrialState> => {
    registry ??= await readView(committeeAbi.at(config.chain.committee).registry(), pin(head));
    readEvents ??= createTrialEventReader(rpc, { registry, shadowLedger, roundLength: roster.roundLength });

    const fresh = await readEvents(head, AbortSignal.timeout(EVENTS_MS)).catch(warn);
    events = fresh ?? events;

    // After a long reading, the endpoints may no longer have the state of the block at which it began.
    const at = pin(await rpc.head(AbortSignal.timeout(VIEWS_MS)));
    return {
      models: await readModels({ registry, events, labels, roster }, deps, at),
      outcomes: listOutcomes(events.forecasts),
      ...(shadowLedger === undefined && { missing: "no-address" }),
      ...(fresh === null && { missing: "unread" }),
    };
  };

  return async (head: Block, roster: Seats): Promise<TrialState | null> => {
    if (reading === null && triedAt !== head.hash) {
      triedAt = head.hash;
      reading = readOn(head, roster)
        .catch(warn)
        .then((read) => {
          state = read;
          readAt = head.timestamp;
          reading = null;
        });
      await Promise.race([reading, delay(PATIENCE_MS, undefined, { ref: false })]);
    }

    const isBehind = head.timestamp - readAt > MOST_LAG_S;
    return state !== null && isBehind ? { missing: "reading", ...state } : state;
  };
}

interface ModelsInput {
  readonly registry: Hex;
  readonly events: TrialEvents;
  readonly labels: ModelLabels;
  readonly roster: Seats;
}

/** The registry has no list, so it is asked about every hash that the events or this node's manifests name. */
async function readModels(
  { registry, events, labels, roster }: ModelsInput,
  { config, shadowModel }: TrialDeps,
  at: PinnedReader,
): Promise<readonly TrialModel[]> {
  const shadowLedger = config.ledger?.shadow?.address;
  const own = shadowModel && lowerHex(shadowModel.sha256);
  const judged = Map.groupBy(events.forecasts, ({ modelHash }) => modelHash);

  const readModel = async (modelHash: Hex): Promise<readonly TrialModel[]> => {
    const entry = await readView(registryAbi.at(registry).modelAt(modelHash), at);
    const stage = STAGES[Number(entry.stage)] ?? "unknown";
    const forecasts = judged.get(modelHash);
    if (stage !== "shadow" && forecasts === undefined && modelHash !== own) return [];

    const evidence = forecasts === undefined ? null : weighEvidence(forecasts);
    const records =
      shadowLedger === undefined ? null : await readRecords(roster, shadowLedger, modelHash, at);
    return [{ ...labels.find(modelHash), stage, cardUri: entry.cardUri, evidence, records }];
  };

  const hashes = new Set([...events.shadowed, ...judged.keys(), ...labels.hashes]);
  return (await Promise.all([...hashes].map(readModel))).flat();
}
