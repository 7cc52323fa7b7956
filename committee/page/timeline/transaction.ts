// Turns the events of one transaction into entries: one for each action, however many events it emits.
import { cancellerAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";
import { nameProposal } from "./entry.ts";
import type { Author, EntryPart, EntryDeps } from "./entry.ts";
import type { ChainLog, DecodedEvent } from "./events.ts";
import { describeRewards, describeTreasury } from "./fund-entries.ts";
import { describeHoldEvent } from "./hold-entries.ts";
import { describeHookEvent } from "./hook-entries.ts";
import { describeLoanEvent } from "./loan-entries.ts";
import { describePoolChanges, listValues } from "./pool-entries.ts";
import type { LoggedChange } from "./pool-entries.ts";
import { makeId } from "./rows.ts";
import type { Row } from "./rows.ts";
import { joinTakeovers } from "./takeovers.ts";

export async function describeTransaction(
  events: readonly DecodedEvent[],
  time: number,
  deps: EntryDeps,
): Promise<Row[]> {
  const log = events[0]?.log;
  if (log === undefined) return [];

  const author = findAuthor(events, deps);
  const described = events.map(async (event) => {
    const part = await describeEvent(event, author, deps);
    return part === null ? [] : [{ event, part }];
  });
  const parts = await joinTakeovers((await Promise.all(described)).flat(), deps);
  const changes = (await Promise.all(events.map((event) => readChanges(event, deps)))).flat();

  const byAction = Map.groupBy(
    changes,
    (change) => findAction(change, parts) ?? `${change.pool} ${change.asset}`,
  );
  const rows = [...new Set([...parts, ...byAction.keys()])].map(async (action) => {
    const own = byAction.get(action) ?? [];
    const part =
      typeof action === "string" ? await describePoolChanges(own as [LoggedChange], author, deps) : action;

    return toRow(part, own, log, time, deps);
  });

  return Promise.all(rows);
}

function findAuthor(events: readonly DecodedEvent[], { votes }: EntryDeps): Author {
  const proposals = events
    .filter(({ source }) => source.role === "governor")
    .map(({ address, args }) => nameProposal(address, args["proposalId"] as bigint, votes));

  return proposals.length === 0
    ? { by: "admin", reason: "This node knows of no vote or reason for it." }
    : { by: "dao", reason: `The DAO passed ${proposals.join(" and ")}.` };
}

function findAction(change: LoggedChange, parts: readonly EntryPart[]): EntryPart | undefined {
  const actions = parts.filter(({ pool, includes }) => pool === change.pool && includes?.(change));

  return actions.find(({ assets }) => assets.includes(change.asset)) ?? actions[0];
}

async function readChanges(
  { source, args, log, readChanges: read }: DecodedEvent,
  { at }: EntryDeps,
): Promise<LoggedChange[]> {
  if (source.role !== "pool" || read === undefined) return [];

  const changes = await read(args, source.pool, at);
  return changes.map((change) => ({ ...change, pool: source.pool, logIndex: Number(log.logIndex) }));
}

async function describeEvent(
  event: DecodedEvent,
  author: Author,
  deps: EntryDeps,
): Promise<EntryPart | null> {
  const { source } = event;
  const { role } = source;

  if (role === "holds") return describeHoldEvent(event, source.pool, deps);
  if (role === "pool" || role === "governor") return null;
  if (role === "canceller") return describeCancellation(event, deps);
  if (role === "gate") return describeRewards(event, author, deps);
  if (role === "rebalancer") return describeTreasury(event, author, deps);

  return role === "deleverager"
    ? describeLoanEvent(event, author, deps)
    : describeHookEvent(event, role, author, deps);
}

async function describeCancellation(
  { address, log, args }: DecodedEvent,
  { lookups, votes, at }: EntryDeps,
): Promise<EntryPart> {
  const governor = await lookups.read(cancellerAbi.at(address).governor(), at);
  // Rounded down, so that a near miss never reads as 100 %.
  const shareBps = 10n * ((1_000n * (args["votes"] as bigint)) / ((args["quorumRequired"] as bigint) || 1n));

  return {
    logIndex: Number(log.logIndex),
    kind: "cancellation",
    by: "canceller",
    pool: null,
    assets: [],
    action: `Cancelled ${nameProposal(governor, args["proposalId"] as bigint, votes)}.`,
    reason: `It had ${percent(Number(shareBps))} of the votes that its risk required.`,
  };
}

async function toRow(
  part: EntryPart,
  changes: readonly LoggedChange[],
  log: ChainLog,
  time: number,
  { lookups, at }: EntryDeps,
): Promise<Row> {
  const { kind, by, pool, reason } = part;
  const block = Number(log.blockNumber);

  const touched = new Set(
    [...part.assets, ...changes.map(({ asset }) => asset)].filter((asset) => asset !== pool),
  );
  const assets = await Promise.all([...touched].map((asset) => lookups.name(pool, asset, at)));

  const others = assets.filter(
    ({ asset }) =>
      asset !== part.assets[0] &&
      changes.some((one) => one.asset === asset && one.setting === "borrowing-off"),
  );
  const action =
    others.length === 0
      ? part.action
      : `${part.action} Also stopped new loans of ${others.length > 3 ? `${others.length} other assets` : others.map(({ name }) => name).join(", ")}.`;

  const moved = changes
    .filter((change) => change.setting === "ltv")
    .findLast(({ asset }) => asset === part.assets[0]);
  const ltv = by === "steward" ? part.ltv : moved && { fromBps: moved.fromBps ?? null, toBps: moved.toBps };

  const id = makeId(block, part.logIndex, log.blockHash);
  const txHash = lowerHex(log.transactionHash);
  // A guardian that closes other assets skips those that are closed already.
  const wasOff = ({ asset }: LoggedChange): boolean =>
    part.setsOnlyNewSwitches === true || (by === "guardian" && asset !== pool && asset !== part.assets[0]);

  // Where the pool tells which switches a rung has set, the rung itself adds nothing.
  const ownValues = by === "guardian" && changes.length > 0 ? [] : (part.values ?? []);

  return {
    entry: { id, time, block, txHash, kind, by, pool, assets, action, reason, ...(ltv && { ltv }) },
    blockHash: log.blockHash,
    values: [...changes.flatMap((change) => listValues(change, wasOff(change))), ...ownValues],
  };
}
