// The fork's committee: real nodes on the node.json that `config` writes, with the waits of a chain on which hours take seconds.
import { existsSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { configure } from "../../committee/commands/config/member.ts";
import type { TripwiresState } from "../../committee/jobs/tripwires/types.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import { SHARING_CORES } from "../local-chain/committee.ts";
import {
  PLAIN_KEYS,
  STALL_MS,
  makeMembers,
  memberFileOf,
  readModels,
  startTogether,
  writeKey,
} from "../local-chain/members.ts";
import type { Member } from "../local-chain/members.ts";
import { HOST } from "../local-chain/ports.ts";
import { DevError } from "../local-chain/errors.ts";
import type { Fork } from "./chain.ts";

/** The waits for other members end as soon as all have spoken. A first round reads the source, which may take minutes. */
export const TIMING = {
  pollMs: 250,
  revealDelayMs: 20_000,
  graceMs: 15_000,
  stageMs: 2_000,
  roundTimeoutMs: 600_000,
  rpcTimeoutMs: 120_000,
  stallMs: STALL_MS,
};
const JOB_STAGE_MS = 100;
/** With less, one node falls behind on a large pool, and a day would look cheaper than it is. */
const LEDGER_GAS = 16_000_000;
const POLL_MS = 20;
const STUCK_MS = 900_000;

export interface ForkMember extends Omit<Member, "model"> {
  /** A name or a folder; undefined for the one that the committee lists. */
  readonly model: string | undefined;
}

export async function createMembers(fork: Fork, models: readonly string[]) {
  const members = await makeMembers(resolve(), readModels(), models.length);

  for (const member of members) {
    const { signer, gasPayer: gas, peer } = member;
    writeFileSync(
      memberFileOf(member),
      JSON.stringify({ signer, gas, publicKey: peer.publicKey, address: peer.address }),
    );

    fork.forget(signer);
    await fork.fund(gas);
  }

  return members.map((member) => ({ ...member, model: models[member.index] ?? "" }));
}

export interface CommitteeSetup {
  readonly recordFile: string;
  readonly members: readonly ForkMember[];
  readonly hasPool: boolean;
  readonly isPastShortened?: boolean;
  /** By token, the reference prices that the tripwires get. */
  readonly references: Readonly<Record<string, { readonly feeds: readonly string[] }>>;
  /** The DAO's own rules that the nodes run. By default none, so that no drill is disturbed by one. */
  readonly ownRules?: readonly object[];
  /** The borrowers that each node knows from its start, by the book that it keeps them in. It searches for no others. */
  readonly borrowers: ReadonlyMap<Hex, readonly Hex[]>;
}

/** What is changed in the node.json that `config` writes. */
type Sections = Readonly<Partial<Record<"hooks" | "ledger" | "tripwires" | "deleverager", object>>> & {
  readonly pools?: readonly object[];
  readonly proposals?: { readonly governors: readonly object[] };
  readonly store: string;
};

function seedStore({ source }: Fork, { borrowers }: CommitteeSetup, file: string): void {
  const store = openSqliteStore(file);

  for (const [book, accounts] of borrowers)
    store.saveBorrowers(book, new Map(accounts.map((one) => [one, null])), BigInt(source.block.number));
  store.close();
}

async function describeNode(fork: Fork, setup: CommitteeSetup, member: ForkMember): Promise<object> {
  const out = join(member.name, "config.json");
  if (!existsSync(out)) {
    await configure({
      deployment: setup.recordFile,
      members: setup.members.map(memberFileOf),
      model: setup.hasPool ? member.model : undefined,
      rpc: [fork.wsUrl],
      keys: join(member.name, "keys"),
      out,
    });
  }

  const config = JSON.parse(readFileSync(out, "utf8")) as Sections;
  const { hooks, ledger, tripwires, deleverager, pools, proposals } = config;
  const isFirst = member.index === 0;
  seedStore(fork, setup, resolve(member.name, config.store));

  return {
    ...config,
    name: member.name,
    keys: PLAIN_KEYS,
    timing: TIMING,
    http: { listen: `${HOST}:${member.httpPort}` },
    // With such short turns, several nodes would send the same calls.
    hooks: isFirst && hooks ? { ...hooks, stageMs: JOB_STAGE_MS } : undefined,
    ledger: ledger && {
      ...ledger,
      keep: isFirst,
      ...(isFirst && { stageMs: JOB_STAGE_MS, maxGas: LEDGER_GAS }),
    },
    tripwires: tripwires && { ...tripwires, assets: setup.references, own: setup.ownRules },
    pools: pools?.map((pool) => ({ ...pool, fromBlock: fork.source.block.number })),
    // Members on the real chain would read the whole past, so a shorter one must not keep a proposal from being Low.
    proposals: proposals && {
      ...proposals,
      governors: proposals.governors.map((one) => ({ ...one, ignoreOlderEvents: setup.isPastShortened })),
    },
    ...(isFirst && {
      page: { listen: `${HOST}:${member.pagePort}` },
      deleverager: deleverager && { ...deleverager, keeper: writeKey("keeper", fork.accounts.keeper) },
    }),
  };
}

export type Committee = Awaited<ReturnType<typeof startCommittee>>;

/** The nodes share one process. The first also serves the page, calls the hooks, keeps the ledger and runs the keeper. */
export async function startCommittee(fork: Fork, setup: CommitteeSetup) {
  const { members } = setup;
  const configs = await Promise.all(members.map((member) => describeNode(fork, setup, member)));
  const nodes = startTogether(members, ({ index }) => configs[index] ?? {}, SHARING_CORES);
  const hasLedger = configs.some((config) => "ledger" in config && config.ledger !== undefined);

  /** Rejects if the nodes have ended. */
  function requireRunning(): void {
    const ended = nodes.find((node) => !node.isAlive());
    if (ended !== undefined)
      throw new DevError(
        `The nodes have ended (${ended.lastWords() || "without a word"}): read ${resolve(ended.logFile)}.`,
      );
  }

  async function waitFor(work: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    const end = performance.now() + STUCK_MS;

    while (!(await isDone())) {
      await delay(POLL_MS);
      requireRunning();
      if (performance.now() > end)
        throw new DevError(
          `The nodes have not finished ${work} in ${STUCK_MS / 60_000} minutes: read ${resolve("node-*")}.`,
        );
    }
  }

  async function readTripwires({ httpPort }: ForkMember): Promise<TripwiresState | undefined> {
    const answer = await fetch(`http://${HOST}:${httpPort}/status`).catch(() => null);

    return ((await answer?.json()) as { readonly tripwires?: TripwiresState } | undefined)?.tripwires;
  }

  await waitFor("their start", () => nodes.every((node) => node.saidLast("node.ready") !== undefined));

  return {
    pageUrl: `http://${HOST}:${members[0]?.pagePort ?? 0}`,
    requireRunning,

    /** Waits until every node has logged the event for this round or a later one. */
    awaitEvent: (event: string, round: number): Promise<void> =>
      waitFor(event, () => nodes.every((node) => Number(node.saidLast(event)?.round) >= round)),

    /** Waits until the first node has called steward and guardian in this round or a later one. */
    awaitHooks: (round: number): Promise<void> =>
      waitFor("calling the hooks", () => Number(nodes[0]?.saidLast("hooks.finished")?.round) >= round),

    /** Waits until the first node has kept the ledger in this round. Rejects if it has failed to. */
    awaitLedger: (round: number): Promise<void> =>
      waitFor("keeping the ledger", () => {
        if (!hasLedger) return true;
        if (nodes[0]?.said(["keeping.failed"], round) !== undefined)
          throw new DevError(`A node could not keep the ledger: read its log in ${resolve("node-0")}.`);

        return nodes[0]?.said(["ledger.kept"], round) !== undefined;
      }),

    /** Waits until every node's tripwires have looked at the block. Resolves with what the first one shows. */
    async awaitLooks(block: number): Promise<TripwiresState> {
      let states: (TripwiresState | undefined)[] = [];
      await waitFor("their look at a block", async () => {
        states = await Promise.all(members.map(readTripwires));
        return states.every((state) => (state?.block ?? 0) >= block);
      });

      return states[0] as TripwiresState;
    },

    /** Keeps the logs under this name, and lets the next start begin with empty stores. */
    async stop(name: string): Promise<void> {
      await nodes[0]?.stop();

      for (const { logFile } of nodes) renameSync(logFile, logFile.replace(/node\.log$/, `${name}.log`));
      for (const file of globSync("node-*/*.sqlite*")) rmSync(file);
    },
  };
}
