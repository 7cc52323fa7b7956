import { expect } from "chai";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { openRpc } from "../../../committee/commands/open-rpc.ts";
import { createPoolReaders } from "../../../committee/pool/pools.ts";
import { readLoans } from "../../../scripts/live-pool/loans.ts";
import { requirePool } from "../../../scripts/live-pool/protocol.ts";
import { readChain } from "../../../scripts/assess/chain/read.ts";
import { savePrices } from "../../../scripts/assess/files.ts";
import { examplePrices } from "../../../scripts/assess/prices.ts";
import { openChain } from "../../../scripts/command-line/chain.ts";
import { aBorrowerStore, NEVER } from "../../committee/pool/aLendingPool.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { aLongChain, aProvider, PROVIDERS } from "../../fixtures/providers.ts";
import type { Limits } from "../../fixtures/providers.ts";
import { aFolder, listenToErrors, optionsOf } from "./assessing.ts";

const TEN_BLOCKS = { blocksOfLogs: 10 };

describe("The borrowers of Core, on a chain as long as Ethereum", function () {
  this.timeout(240_000);
  const [folder, said] = [aFolder(), listenToErrors()];
  let core: Awaited<ReturnType<typeof aLongChain>>;
  let [borrowers, runs]: [string[], number] = [[], 0];
  before(async () => {
    core = await aLongChain(20);
    borrowers = core.loans.map(({ borrower }) => borrower);
    savePrices(folder.path("data"), examplePrices(undefined));
  });

  /** The pool as `assess` reads it, or the sentence with which it ends. */
  async function read(limits: Limits, ...more: string[]) {
    const { url, served, close } = await aProvider(core.request, limits);
    const where = [
      "--rpc",
      url,
      "--pool",
      core.pool,
      "--cache",
      folder.path(`cache-${runs++}`),
      "--data",
      folder.path("data"),
    ];
    const outcome = await readChain(url, optionsOf(...where, ...more)).then(
      ({ pool }) => ({ loans: pool.loans.length, words: pool.flags.join(" ") }),
      (error: unknown) => ({ loans: null, words: (error as Error).message }),
    );
    close();
    return { ...outcome, logs: served.logs };
  }

  for (const name of ["unlimited", "withoutPreMerge"] as const)
    it(`are found with under 100 requests for logs: ${name}`, async () => {
      const { loans, words, logs } = await read(PROVIDERS[name]);
      expect([loans, words]).to.deep.equal([borrowers.length, ""]);
      expect(logs).to.be.below(100);
    });

  it("are found by a node too, whose search begins at block 0, without pre-merge history", async () => {
    const { url, served, close } = await aProvider(core.request, PROVIDERS.withoutPreMerge);
    const rpc = openRpc({ chainId: 31_337, rpcUrls: [url] }, 60_000);
    const config = aConfig({
      chain: { multicall: core.multicall },
      pools: [{ pool: core.pool, protocol: "aave", assets: {} }],
    });
    const [reader] = createPoolReaders({ config, rpc, store: aBorrowerStore(), log: silentLogger });
    const { book, problem } = await reader!.read(await rpc.head(NEVER), NEVER).finally(close);
    expect([problem, book?.loans.length, book?.doubts]).to.deep.equal([undefined, borrowers.length, []]);
    expect(served.logs).to.be.below(100);
  });

  it("are searched within a budget where that cannot finish", async () => {
    const { loans, words, logs } = await read(TEN_BLOCKS, "--requests", "40");
    expect(loans).to.equal(null);
    expect(said.join("")).to.match(/1,04\d,\d{3} requests at 10 blocks each.* with 40 requests/);
    expect(words).to.match(/run this again to search on.* --borrowers.* holders of the debt tokens 0x/);
    expect(logs).to.be.within(40, 80);
  });

  it("are not taken for none where the endpoint has no old logs", async () => {
    const { loans, words } = await read(PROVIDERS.publicNode);
    expect(loans).to.equal(null);
    expect(words).to.match(/no logs before block 26699900: list the borrowers with --borrowers/);
  });

  it("need no logs with a whole list, which may be in several files and name others too", async () => {
    const others = Array.from({ length: 2_000 }, (_, i) => `0x${(i + 1).toString(16).padStart(40, "a")}`);
    const lists = [
      folder.write("a.txt", ...borrowers.slice(5), ...others),
      folder.write("b.txt", ...borrowers.slice(0, 7)),
    ];
    const found = await read({ oldestLogs: Infinity }, ...lists.flatMap((file) => ["--borrowers", file]));
    expect(found).to.deep.equal({ loans: borrowers.length, words: "", logs: 0 });
  });

  it("are completed by a search where the list lacks some, and flagged where none can finish", async () => {
    const list = ["--borrowers", folder.write("short.txt", ...borrowers.slice(1))];
    expect(await read(PROVIDERS.unlimited, ...list)).to.include({ loans: borrowers.length, words: "" });
    const { loans, words, logs } = await read(TEN_BLOCKS, ...list);
    expect(loans).to.equal(borrowers.length - 1);
    expect(words).to.match(/^The borrowers of \$[\d,]+ of .* run this again to search on/);
    expect(logs).to.be.below(200);

    const withoutLogs = await read({ oldestLogs: Infinity }, ...list);
    expect(withoutLogs.loans).to.equal(borrowers.length - 1);
    expect(withoutLogs.words).to.match(/add them to --borrowers\..* The endpoint gives no logs/);
    expect(said.join("")).to.include("The listed borrowers do not owe all of the pool's debt.");
  });

  it("are handed over in part while a long search goes on", async () => {
    const { url, served, close } = await aProvider(core.request, PROVIDERS.unlimited);
    const [chain, partial] = [await openChain(url, undefined), [] as number[]];
    const { book } = await readLoans({
      pool: { pool: core.pool, assets: {} },
      found: await requirePool(core.pool, (await chain.pin()).at),
      chain,
      listed: borrowers.slice(3).map(lowerHex),
      options: { cache: folder.path("paused"), "from-block": undefined },
      otherWays: "",
      onPause: (reading) => Promise.resolve(void partial.push(reading.book.loans.length)),
      now: () => 5_000 * served.logs,
    }).finally(close);
    expect([partial, book.loans.length, book.disagreeing]).to.deep.equal([
      [borrowers.length - 3],
      borrowers.length,
      [],
    ]);
  });
});
