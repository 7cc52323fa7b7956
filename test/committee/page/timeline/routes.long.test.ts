import { expect } from "chai";
import { ZeroHash, toBeHex } from "ethers";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { AlertState, TripwiresState } from "../../../../committee/jobs/tripwires/types.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { startPage } from "../../../../committee/page/listener.ts";
import { recordAlerts } from "../../../../committee/page/timeline/alerts.ts";
import { openTimeline } from "../../../../committee/page/timeline/routes.ts";
import type { TimelineDeps } from "../../../../committee/page/timeline/routes.ts";
import type { TimelineState } from "../../../../committee/page/timeline/types.ts";
import type { LossKind } from "../../../../committee/store/losses.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import type { Store } from "../../../../committee/store/sqlite.ts";
import { makeId } from "../../../../committee/page/timeline/rows.ts";
import { takeBack } from "../../store/takeBack.ts";

const addressOf = (index: number) => lowerHex(toBeHex(index, 20));

function record(store: Store, ...names: string[]): void {
  const alerts = names.map(
    (name, block) =>
      ({
        pool: addressOf(99),
        asset: addressOf(1),
        name,
        rule: "price-gap",
        block,
        time: 0,
        sentence: "$1, not $2.",
      }) as AlertState,
  );
  const state: TripwiresState = { block: 0, problems: [], assets: [], alerts };

  recordAlerts({ store, log: silentLogger }, state);
}

describe("The timeline's routes", function () {
  this.timeout(60_000);
  let store: Store;
  let page: Awaited<ReturnType<typeof startPage>>;

  const get = (rest: string) => fetch(`http://${page.address}/api/timeline${rest}`);
  const read = async (rest = "") => (await (await get(rest)).json()) as TimelineState;

  before(async () => {
    const deps: Partial<TimelineDeps> = {
      store: { openTimeline: () => store.openTimeline() },
      listMarkets: () => undefined,
    };
    page = await startPage({
      listen: "127.0.0.1:0",
      shows: "node",
      routes: openTimeline(deps as TimelineDeps).routes,
    });
  });
  beforeEach(() => {
    store = openSqliteStore(":memory:");
  });
  after(() => page.close());

  it("answers a bad value with a sentence", async () => {
    for (const query of ["asset=WETH", "pool=", "from=-1", "before=x", "limit=0", "limit=2001"]) {
      const response = await get(`?${query}`);

      expect(response.status, query).to.equal(400);
      expect(await response.text()).to.include("must be");
    }
  });

  it("keeps an alert once, across a restart", async () => {
    const folder = mkdtempSync(join(tmpdir(), "timeline-"));
    const file = join(folder, "store.db");
    store = openSqliteStore(file);
    record(store, "WETH");
    record(store, "WETH");
    store.close();

    store = openSqliteStore(file);
    const { entries } = await read();
    store.close();
    rmSync(folder, { recursive: true });

    expect(entries.map(({ reason }) => reason)).to.deep.equal(["$1, not $2."]);
  });

  it("keeps text as text in the CSV", async () => {
    record(store, "=1+1", " @A", 'a",\r\nb', "a;-1");
    const response = await get(".csv");
    const text = await response.text();

    expect(response.headers.get("content-disposition")).to.equal(
      'attachment; filename="timeline-incomplete.csv"',
    );
    expect(text.trimEnd().split("\n")).to.have.length(5);
    for (const cell of [`"'=1+1"`, `"' @A"`, `"a"",\uFFFD\uFFFDb"`, `"a;'-1"`])
      expect(text).to.include(`,${cell},`);
  });

  it("sums each hour's liquidations, links the largest, and lists each hour once across pages", async () => {
    const losses = Array.from({ length: 30 }, (_, block) => ({
      id: makeId(block, 0, ZeroHash),
      pool: addressOf(99),
      kind: "liquidation" as const,
      block,
      time: block * 1_200,
      txHash: toBeHex(block, 32),
      assets: [{ asset: addressOf(1), name: "WETH" }],
      unit: null,
      ...[
        { amount: 100, cost: 5 },
        { amount: 300, cost: 15 },
        { amount: null, cost: null },
      ][block % 3]!,
    }));
    store.openTimeline().losses.add(losses);

    const first = await read("?limit=6");
    const second = await read(`?limit=6&before=${first.next!}`);

    expect([...first.entries, ...second.entries].map(({ txHash }) => Number(txHash))).to.deep.equal([
      28, 25, 22, 19, 16, 13, 10, 7, 4, 1,
    ]);
    expect(first.entries[0]).to.include({
      action: "Liquidated 3 times in this hour, for at least USD 400 of debt. That cost borrowers USD 20.",
      reason: "The amount of 1 of them could not be read. The transaction has the largest, of USD 300.",
    });
    expect((await read(`?asset=${addressOf(2)}`)).entries).to.deep.equal([]);

    const { hour, count } = first.entries[1]!.folded!;
    const { entries } = await read(`?hour=${hour}`);
    expect([count, entries.map(({ txHash }) => Number(txHash))]).to.deep.equal([3, [26, 25, 24]]);
    expect(entries.map(({ action, reason }) => action + reason).slice(0, 2)).to.deep.equal([
      "Liquidated a loan.Its amount could not be read.",
      "Liquidated USD 300 of debt. That cost the borrower USD 15.",
    ]);
  });

  it("has every liquidation and write-off in the CSV once, with its own transaction", async () => {
    const losses = Array.from({ length: 900 }, (_, block) => ({
      id: makeId(block, 0, ZeroHash),
      pool: addressOf(99),
      kind: block % 7 === 0 ? ("write-off" as const) : ("liquidation" as const),
      block,
      time: block * 12,
      txHash: toBeHex(block, 32),
      assets: [{ asset: addressOf(1 + (block % 2)), name: "TOKEN" }],
      unit: null,
      amount: 100,
      cost: 5,
    }));
    store.openTimeline().losses.add(losses);

    const listHashes = async (query: string) =>
      (await (await get(`.csv?${query}`)).text()).match(/0x\w{64}/g);
    const hashes = losses.map(({ txHash }) => txHash).reverse();

    expect(await listHashes("")).to.deep.equal(hashes);
    expect(await listHashes("from=1200")).to.deep.equal(hashes.slice(0, 800));
    expect(await listHashes(`pool=${addressOf(99)}&asset=${addressOf(2)}`)).to.deep.equal(
      hashes.filter((hash) => Number(hash) % 2 === 1),
    );
  });

  it("lists a write-off that an earlier release has stored under its collateral too", async () => {
    const folder = mkdtempSync(join(tmpdir(), "timeline-"));
    const file = join(folder, "store.db");
    const aLoss = (place: number, kind: LossKind, assets: readonly number[]) => ({
      id: makeId(1, place, ZeroHash),
      pool: addressOf(99),
      kind,
      block: 1,
      time: 12,
      txHash: ZeroHash,
      assets: assets.map((index) => ({ asset: addressOf(index), name: `TOKEN-${index}` })),
      unit: null,
      amount: 100 + place,
      cost: 0,
    });

    store = openSqliteStore(file);
    store
      .openTimeline()
      .losses.add([
        aLoss(0, "liquidation", [1, 3]),
        aLoss(1, "write-off", [3]),
        aLoss(2, "liquidation", [2, 3]),
        aLoss(3, "write-off", [3]),
      ]);
    store.close();
    takeBack(file, 12);

    store = openSqliteStore(file);
    const listWriteOffs = async (index: number) =>
      (await read(`?asset=${addressOf(index)}`)).entries.flatMap(({ kind, action }) =>
        kind === "write-off" ? action : [],
      );
    const found = [await listWriteOffs(1), await listWriteOffs(2), await listWriteOffs(3)];
    store.close();
    rmSync(folder, { recursive: true });

    expect(found).to.deep.equal([[], ["Wrote off USD 101 of debt."], ["Wrote off USD 204 of debt."]]);
  });

  it("pages, filters and downloads a year of entries", async () => {
    const rows = Array.from({ length: 30_000 }, (_, block) => ({
      entry: {
        id: makeId(block, 0, ZeroHash),
        block,
        time: block * 1_000,
        txHash: ZeroHash,
        pool: addressOf(99),
        assets: [{ asset: addressOf(block % 30) }],
      },
      blockHash: ZeroHash,
      values: [],
    }));
    store.openTimeline().transact(() => {
      store.openTimeline().add(rows);
    });

    const first = await read(`?asset=${addressOf(7)}&limit=500`);
    const second = await read(`?asset=${addressOf(7)}&limit=500&before=${first.next!}`);

    expect(new Set([...first.entries, ...second.entries].map(({ id }) => id)).size).to.equal(1_000);
    expect(second.next).to.equal(undefined);
    expect((await read("?from=29998000")).entries.map(({ block }) => block)).to.deep.equal([29_999, 29_998]);
    expect((await read(`?pool=${addressOf(98)}`)).entries).to.deep.equal([]);
    expect((await (await get(".csv")).text()).trimEnd().split("\n")).to.have.length(30_001);
  });
});
