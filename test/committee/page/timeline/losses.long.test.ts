// test/protocols/write-offs.long.test.ts has the figures of every protocol. Here the endpoint or the node's past is unkind.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Rpc } from "../../../../committee/chain/rpc.ts";
import { fromJson, toJson } from "../../../../committee/lib/json.ts";
import type { TimelineDeps } from "../../../../committee/page/timeline/routes.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { takeBack } from "../../store/takeBack.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { openRow } from "../../../protocols/suite.ts";
import type { WorldOf } from "../../../protocols/suite.ts";
import { HELD_USD, LEFT_USD, OWED_USD, WRITE_OFFS } from "../../../protocols/write-offs.ts";
import type { Way } from "../../../protocols/write-offs.ts";
import { aPoolConfig, aTimelineReader } from "./aTimelineReader.ts";

const DEFICIT = "a liquidation that leaves a deficit";
const PRUNED = new ChainError("RPC_REFUSED", "missing trie node");

async function aBadLoan(name: "aave" | "metaMorpho") {
  const guarded = await openRow(name);
  const { connection, pool } = guarded;
  const [collateral] = pool.collaterals;
  const borrower = await connection.ethers.provider.getSigner(10);

  await collateral.supply(borrower, HELD_USD);
  await collateral.borrow(borrower, OWED_USD);
  await collateral.setPrice((collateral.usd * LEFT_USD) / HELD_USD);

  const ways: Readonly<Record<string, Way<never>>> = WRITE_OFFS[name];
  const pools = aPoolConfig(pool.address, name === "aave" ? "aave" : "morpho");

  async function readWriteOffs(overrides: Partial<TimelineDeps> = {}) {
    const timeline = await aTimelineReader(connection, { pools }, overrides);
    const { losses } = await timeline.read();
    await timeline.close();

    return losses![0]!.writeOffs;
  }

  /** An endpoint that answers each call of an old block with the next of these errors, if there is one. */
  function failOldCalls(nextError: () => Error | undefined): TimelineDeps["rpc"] {
    const rpc = hardhatRpc(connection.provider);
    const send: Rpc["send"] = (method, params, signal) => {
      const error = method === "eth_call" && typeof params[1] === "string" ? nextError() : undefined;
      return error === undefined ? rpc.send(method, params, signal) : Promise.reject(error);
    };

    return { send, head: rpc.head.bind(rpc), block: rpc.block.bind(rpc), call: rpc.call.bind(rpc) };
  }

  return {
    connection,
    pools,
    world: pool.world as WorldOf<"metaMorpho">,
    lose: (way: string) => ways[way]!(pool.world as never, { ...guarded, collateral, borrower }),
    readWriteOffs,
    failOldCalls,
  };
}

describe("The timeline's write-offs", function () {
  this.timeout(180_000);

  for (const [name, way] of [
    ["aave", DEFICIT],
    ["metaMorpho", "the market's forced removal"],
  ] as const)
    it(`of ${name} get their amount once the endpoint gives old state again, also after a restart`, async () => {
      const { connection, pools, lose, failOldCalls } = await aBadLoan(name);
      const { uncovered, settled = uncovered } = await lose(way);
      let error: Error | undefined = PRUNED;

      await connection.networkHelpers.mine(300);
      const node = { store: openSqliteStore(":memory:"), rpc: failOldCalls(() => error) };

      let timeline = await aTimelineReader(connection, { pools }, node);
      const readSum = async () => (await timeline.read()).losses![0]!.writeOffs;
      const { writeOffs, uncheckedOfDay } = (await timeline.read()).losses![0]!;
      expect([writeOffs.amount, writeOffs.unvalued + uncheckedOfDay!]).to.deep.equal([0, 1]);

      await timeline.close();
      timeline = await aTimelineReader(connection, { pools }, node);
      expect((await readSum()).amount).to.equal(0);

      error = undefined;
      await connection.networkHelpers.mine(100, { interval: 12 });
      await eventually("the write-off is valued", async () => (await readSum()).amount > 0);

      const { count, amount } = await readSum();
      expect([count, Math.round(amount / 10)]).to.deep.equal([1, Math.round(settled! / 10)]);
      expect((await timeline.read()).losses![0]!.unchecked).to.equal(0);
      await timeline.close();
    });

  for (const [name, way] of [
    ["aave", DEFICIT],
    ["metaMorpho", "a liquidation with bad debt"],
  ] as const)
    it(`of ${name} are listed under each asset of their liquidation`, async () => {
      const { connection, pools, lose } = await aBadLoan(name);
      await lose(way);

      const timeline = await aTimelineReader(connection, { pools });
      const { assets } = (await timeline.read()).entries.find(({ kind }) => kind === "liquidation")!;
      const filtered = await Promise.all(assets.map(({ asset }) => timeline.ask(`asset=${asset}`)));
      await timeline.close();

      expect(filtered.map(({ entries }) => entries.some(({ kind }) => kind === "write-off"))).to.deep.equal([
        true,
        true,
      ]);
    });

  it("are read back where the store has gone on without them", async () => {
    const { connection, lose, readWriteOffs } = await aBadLoan("aave");
    const file = join(mkdtempSync(join(tmpdir(), "breakwater-losses-")), "node.sqlite");
    const before = openSqliteStore(file);
    expect((await readWriteOffs({ store: before })).count).to.equal(0);

    await lose(DEFICIT);
    await connection.networkHelpers.mine(300);
    const next = BigInt(await connection.ethers.provider.getBlockNumber()) - 100n;
    const progress = toJson({ ...(fromJson(before.openTimeline().readProgress()!) as object), next });
    before.close();
    takeBack(file, 11, (db) => {
      db.exec("CREATE TABLE timeline_progress (id INTEGER PRIMARY KEY, json TEXT NOT NULL)");
      db.prepare("INSERT INTO timeline_progress VALUES (0, ?)").run(progress);
    });

    const store = openSqliteStore(file);
    expect((await readWriteOffs({ store })).count).to.equal(1);
    store.close();
    rmSync(dirname(file), { recursive: true });
  });

  it("stay when a vault has left the market", async () => {
    const { lose, readWriteOffs } = await aBadLoan("metaMorpho");
    const badDebt = await lose("a liquidation with bad debt");
    const removed = await lose("the market's forced removal");

    const { count, amount } = await readWriteOffs();
    expect(count).to.equal(2);
    expect(Math.round(amount)).to.be.closeTo(Math.round(badDebt.settled! + removed.settled!), 1);
  });

  it("gain none by a new order of a vault's markets, also on a pruned endpoint", async () => {
    const { world, readWriteOffs, failOldCalls } = await aBadLoan("metaMorpho");
    await world.vault.updateWithdrawQueue([1, 0, 2, 3]);

    expect((await readWriteOffs({ rpc: failOldCalls(() => PRUNED) })).count).to.equal(0);
  });
});
