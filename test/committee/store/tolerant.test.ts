import { expect } from "chai";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { StoreError } from "../../../committee/store/database.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { openStoreOrMemory, tolerateFailedWrites } from "../../../committee/store/tolerant.ts";
import { Disk } from "../../simulator/disk.ts";

const SENT = { round: 1n, nonce: 7, hash: "0x01", maxFeePerGas: 2n, maxPriorityFeePerGas: 1n } as const;
const CLAIM = { domain: "0x01", signer: "0x02", round: 1n, digest: "0x03", observation: {} } as const;

function aStore() {
  const disk = new Disk();
  const warnings: unknown[] = [];
  const clock = { ms: 0, now: () => clock.ms };
  const log = { ...silentLogger, warn: ({ event }: Record<string, unknown>) => warnings.push(event) };
  const store = disk.open(
    () => true,
    () => undefined,
  );

  return { disk, warnings, clock, ...tolerateFailedWrites({ store, clock, log }) };
}

describe("A store on a full disk", () => {
  it("N5: lets every action go on, warns once, and says why until a later write succeeds", () => {
    const { disk, store, warnings, clock, describeStoreFailure } = aStore();
    expect(describeStoreFailure()).to.equal(null);

    disk.isFull = true;
    store.recordSent(SENT, "home");
    store.keepGrounds(1n, "{}");
    expect(warnings).to.deep.equal(["store.failed"]);

    clock.ms = 3_600_000;
    expect(describeStoreFailure()).to.include("disk that is full");

    disk.isFull = false;
    clock.ms += 60_000;
    store.recordSent(SENT, "home");
    expect([describeStoreFailure(), store.lastSent("home")]).to.deep.equal([null, SENT]);
  });

  it("N5: finds out that there is room again, although the node has nothing to write", () => {
    const { disk, store, clock, describeStoreFailure } = aStore();
    disk.isFull = true;
    store.recordSent(SENT, "home");

    disk.isFull = false;
    expect(describeStoreFailure()).to.include("full");
    clock.ms = 60_000;
    expect(describeStoreFailure()).to.equal(null);
  });

  it("N5: lets no stored cursor pass a borrower whom it could not write", () => {
    const { disk, store } = aStore();
    store.saveBorrowers("0x0a", new Map([["0x01", "{}"]]), 10n);

    disk.isFull = true;
    store.saveBorrowers("0x0a", new Map([["0x02", null]]), 20n);
    store.saveBorrowers("0x0a", new Map([["0x02", "{}"]]), 30n);
    expect(store.borrowersOf("0x0a")?.upTo).to.equal(10n);

    disk.isFull = false;
    store.saveBorrowers("0x0a", new Map(), 40n);
    const { upTo, accounts } = store.borrowersOf("0x0a")!;
    expect([upTo, Object.fromEntries(accounts)]).to.deep.equal([40n, { "0x01": "{}", "0x02": "{}" }]);
  });

  it("N5: blocks a signature of which it can keep no record", () => {
    const { disk, store, describeStoreFailure } = aStore();
    disk.isFull = true;

    expect(() => store.claim(CLAIM)).to.throw(StoreError, "full");
    expect(() => store.claimProposal({ ...CLAIM, marketId: "0x04" })).to.throw(StoreError, "full");
    expect(describeStoreFailure()).to.include("signs no scores");
  });
});

describe("A node that starts", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-store-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("N5: runs in memory where no file can grow, and signs nothing there", () => {
    const program = `
      import { openStoreOrMemory } from ${JSON.stringify(import.meta.resolve("../../../committee/store/tolerant.ts"))};
      const store = openStoreOrMemory(${JSON.stringify(join(folder, "node.sqlite"))});
      store.noteSearched(5n);
      try { store.claim({}); } catch (error) { console.log(Number(store.searchedTo()), error.code); }`;
    const limited = [
      'ulimit -f 0; exec "$0" --no-warnings --input-type=module -e "$1"',
      process.execPath,
      program,
    ];

    expect(execFileSync("sh", ["-c", ...limited], { env: {} }).toString()).to.equal("5 STORE_FULL\n");
  });

  it("N5: still refuses a store that another process holds", () => {
    const file = join(folder, "node.sqlite");
    const held = openSqliteStore(file);

    expect(() => openStoreOrMemory(file)).to.throw(StoreError, "in use by another process");
    held.close();
  });
});
