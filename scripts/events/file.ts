// The events that earlier runs have found. Nothing of the endpoint is stored.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { z } from "zod";

const text = z.string();

const logSchema = z.object({
  address: text,
  topics: z.array(text).readonly(),
  data: text,
  blockNumber: text,
  blockHash: text,
  logIndex: text,
  transactionHash: text,
});

const contractSchema = z.object({
  /** All logs of these blocks are known. */
  searched: z.array(z.tuple([z.int(), z.int()]).readonly()),
  logs: z.array(logSchema),
});

const anchorSchema = z.object({ number: z.int(), hash: text });

const storedSchema = z.object({
  topics: z.array(text).readonly(),
  /** No searched block is newer. The logs hold for as long as the chain has this block. */
  anchor: anchorSchema.nullable(),
  contracts: z.record(text, contractSchema),
});

/** Release 0.8.0 kept a governor's events in this form. `isFirst` says that the governor has none before `from`. */
const governorSchema = z.object({
  from: z.int(),
  to: z.int(),
  isFirst: z.boolean(),
  anchor: anchorSchema,
  logs: z.array(logSchema.omit({ address: true })),
});

export type StoredLog = z.output<typeof logSchema>;
export type StoredContract = z.output<typeof contractSchema>;
export type StoredEvents = z.output<typeof storedSchema>;

function readJson(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return null;
  }
}

/** Null if there is no such file, or it is damaged, or it holds other events. */
export function loadEvents(file: string, topics: readonly string[]): StoredEvents | null {
  const { data } = storedSchema.safeParse(readJson(file));

  return data?.topics.join() === topics.join() ? data : null;
}

export function migrateGovernorFile(file: string, governor: string): void {
  const { data } = governorSchema.safeParse(readJson(file));
  if (data === undefined || data.to < data.from) return;

  const { from, to, isFirst, anchor } = data;
  const logs = data.logs.map((log) => ({ ...log, address: governor }));
  saveEvents(file, {
    topics: [],
    anchor,
    contracts: { [governor]: { searched: [[isFirst ? 0 : from, to]], logs } },
  });
}

export function saveEvents(file: string, stored: StoredEvents): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(stored));
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // A folder that cannot be written costs the next run its head start, and no more.
  }
}
