// With BREAKWATER_RECORD=FOLDER, the suite rewrites recorded.json. It also leaves all calldata and files in that folder, so
// that two commits can be compared.
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect } from "chai";
import { getCreate2Address, dataSlice, keccak256 } from "ethers";
import { CREATE2_FACTORY } from "../../scripts/planning/create2-factory.ts";
import { DAO } from "../fixtures/anExample.ts";
import { anAavePool } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { startUnsteadyChain } from "./chain.ts";
import type { Disturbance, UnsteadyChain } from "./chain.ts";
import { KINDS, OUTPUT } from "./kinds.ts";
import type { Kind, Story } from "./kinds.ts";
import { TIMELOCK_DELAY } from "./place.ts";

const RECORDED = join(import.meta.dirname, "recorded.json");
const START = Date.parse("2026-01-01T01:00:00Z") / 1_000;

interface Transaction {
  readonly from: string;
  /** The created contract, if the factory is called. */
  readonly to: string;
  readonly data: string;
  readonly creates: boolean;
}

/** What one run has done, with all its repeats. */
interface Outcome {
  readonly exitCode: number;
  /** How many transactions the command itself has sent. */
  readonly sent: number;
  readonly transactions: readonly Transaction[];
  /** The hashes of the code and the storage of each contract that the run has called, or that a file names. */
  readonly state: Readonly<Record<string, string>>;
  readonly files: Readonly<Record<string, string>>;
}

interface Site {
  readonly chain: UnsteadyChain;
  readonly pool: AavePool;
}

async function readTransactions(
  { connection: { ethers } }: UnsteadyChain,
  after: number,
): Promise<Transaction[]> {
  const transactions: Transaction[] = [];

  for (let number = after + 1; number <= (await ethers.provider.getBlockNumber()); number++) {
    const block = await ethers.provider.getBlock(number, true);

    for (const { from, to, data } of block!.prefetchedTransactions) {
      const creates = to === CREATE2_FACTORY;
      const address = creates
        ? getCreate2Address(to, dataSlice(data, 0, 32), keccak256(dataSlice(data, 32)))
        : to;
      transactions.push({ from, to: address ?? CREATE2_FACTORY, data, creates });
    }
  }

  return transactions;
}

/** A Safe's file has the time of day, and the compiler's inputs are long. */
function readFiles({ folder }: Story): Outcome["files"] {
  const entries = globSync("deployments/**/*.*", { cwd: folder })
    .sort()
    .map((file) => {
      const text = readFileSync(join(folder, file), "utf8").replace(/"(createdAt|checksum)":.*/g, "");

      return [file, file.includes("verification") ? keccak256(Buffer.from(text)) : text] as const;
    });

  return Object.fromEntries(entries);
}

async function readState(
  { connection }: UnsteadyChain,
  addresses: readonly string[],
): Promise<Outcome["state"]> {
  const state: Record<string, string> = {};

  for (const address of new Set(addresses)) {
    const proof: unknown = await connection.provider.request({
      method: "eth_getProof",
      params: [address, [], "latest"],
    });
    const { codeHash, storageHash } = proof as { codeHash: string; storageHash: string };
    state[address] = `${codeHash} ${storageHash}`;
  }

  return state;
}

/** Nothing can disturb a run that sends nothing, and leaves the files of the run before it. */
const isIdle = (outcomes: readonly Outcome[], index: number): boolean =>
  outcomes[index]?.transactions.length === 0 &&
  isDeepStrictEqual(outcomes[index].files, outcomes[index - 1]?.files);

/**
 * A killed run is started again until it ends by itself. It is also killed at its last transaction, when the chain has
 * everything and the record nothing of it.
 * @param undisturbed An earlier play, whose idle runs are not repeated.
 */
async function play(
  chain: UnsteadyChain,
  story: Story,
  disturbance: Disturbance,
  undisturbed: readonly Outcome[] = [],
) {
  const { time } = chain.connection.networkHelpers;
  const outcomes: Outcome[] = [];
  let disturbances = 0;

  for (const [index, run] of story.runs.entries()) {
    if (isIdle(undisturbed, index)) {
      outcomes.push(undisturbed[index]!);
      continue;
    }

    await time.increaseTo(START + index * TIMELOCK_DELAY);
    const before = await time.latestBlock();

    let ended;
    let sent = 0;
    do {
      const left = (undisturbed[index]?.sent ?? 0) - sent;
      const killAfter = Math.min(disturbance.killAfter ?? 0, left);

      ended = await chain.disturb(run, story.folder, { ...disturbance, killAfter });
      sent += ended.sent;
      disturbances += Number(ended.isKilled) + ended.undoneBlocks;
    } while (ended.isKilled);

    const transactions = await readTransactions(chain, before);
    const files = readFiles(story);
    const named =
      Object.values(files)
        .join()
        .match(/\b0x[\da-f]{40}\b/gi) ?? [];
    const state = await readState(chain, [...named, ...transactions.map(({ to }) => to)]);
    outcomes.push({ exitCode: ended.exitCode, sent, transactions, state, files });
  }

  return { outcomes, disturbances };
}

/** Leaves out the addresses and the code, which change with every contract. */
function summarize(outcomes: readonly Outcome[]): object {
  const records = outcomes.flatMap(({ files }) => Object.values(files)).join();
  const findName = (address: string): string =>
    new RegExp(`"(\\w+)": {\\s+"address": "${address}",\\s+"name"`).exec(records)?.[1] ?? "another address";

  return outcomes.map(({ exitCode, transactions, files }) => ({
    exitCode,
    transactions: transactions.map(({ from, to, data, creates }) => {
      const action = creates ? "creates" : `sends ${data.slice(0, 10)} to`;

      return `${from === DAO ? "The DAO" : "The deployer"} ${action} ${findName(to)}`;
    }),
    files: Object.keys(files).filter((file) => !/verification|parameters/.test(file)),
  }));
}

const readRecorded = (): Record<string, object> =>
  JSON.parse(readFileSync(RECORDED, "utf8")) as Record<string, object>;

function recordIfAsked(kind: Kind, outcomes: readonly Outcome[], output: string): void {
  const folder = process.env["BREAKWATER_RECORD"];
  if (folder === undefined) return;

  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${kind}.json`), JSON.stringify(outcomes, null, 2));
  writeFileSync(join(folder, `${kind}.txt`), output);
  writeFileSync(RECORDED, `${JSON.stringify({ ...readRecorded(), [kind]: summarize(outcomes) }, null, 2)}\n`);
}

/** @param killAfter How many transactions a run sends before it is killed. */
function describeKind(kind: Kind, killAfter: number, open: () => Promise<Site>): void {
  describe(`of ${kind}`, () => {
    let chain: UnsteadyChain;
    let story: Story;
    let restoreStart: () => Promise<void>;
    let undisturbed: readonly Outcome[];

    const readOutput = (): string => {
      const file = join(story.folder, OUTPUT);

      return existsSync(file) ? readFileSync(file, "utf8") : "";
    };

    async function expectSameEnd(disturbance: Disturbance): Promise<void> {
      await restoreStart();
      const { outcomes, disturbances } = await play(chain, story, disturbance, undisturbed);

      expect(disturbances).to.be.above(0);
      expect(summarize(outcomes), readOutput().slice(-2_000)).to.deep.equal(summarize(undisturbed));
      for (const [index, { transactions, state, files }] of undisturbed.entries()) {
        const outcome = outcomes[index]!;

        for (const file of Object.keys({ ...files, ...outcome.files }))
          expect(outcome.files[file], file).to.equal(files[file]);
        expect(outcome.transactions).to.deep.equal(transactions);
        expect(outcome.state).to.deep.equal(state);
      }
    }

    before(async () => {
      const site = await open();
      ({ chain } = site);
      story = await KINDS[kind](chain, site.pool);
      restoreStart = await site.pool.save();

      undisturbed = (await play(chain, story, {})).outcomes;
      recordIfAsked(kind, undisturbed, readOutput());
    });

    it("sends the recorded transactions, and ends with the recorded files and exit codes", () => {
      expect(summarize(undisturbed), readOutput().slice(-2_000)).to.deep.equal(readRecorded()[kind]);
    });

    it("ends with the same chain and record if it is killed again and again", () =>
      expectSameEnd({ killAfter }));

    it("ends with the same chain and record if its last block is undone", () =>
      expectSameEnd({ undoesBlocks: true }));
  });
}

/** @param kills By kind, how many transactions a run sends before it is killed. */
export function describeInterruptions(kills: Partial<Record<Kind, number>>): void {
  describe("The deployment", function () {
    this.timeout(900_000);
    let site: Site;
    let restore: () => Promise<void>;

    before(async () => {
      const chain = await startUnsteadyChain();
      site = { chain, pool: await anAavePool(chain.connection) };
      restore = await site.pool.save();
    });

    after(() => Promise.all([site.chain.close(), site.pool.close()]));

    for (const [kind, killAfter] of Object.entries(kills))
      describeKind(kind as Kind, killAfter, () => restore().then(() => site));
  });
}
