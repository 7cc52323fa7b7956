import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { zeroPadValue } from "ethers";
import { network } from "hardhat";
import type { KeeperState } from "../../../committee/jobs/deleverager/state.ts";
import type { TripwiresState } from "../../../committee/jobs/tripwires/types.ts";
import type { RunningNode } from "../../../committee/node/node.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { deployCommitteeChain, eventually, startMember } from "../../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../../fixtures/committee/memoryHub.ts";
import { aMarket } from "../../fixtures/deployOracle.ts";
import { KEEPER_KEY, deploySelling } from "../jobs/deleverager/aKeeper.ts";
import { pushPrice } from "../pool/aMarketOf.ts";

describe("A node's keeper, while the pool's price of ether is far below its reference", function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), "doubted-price-"));
  let running: RunningNode | undefined;

  after(async () => {
    await running?.close();
    rmSync(folder, { recursive: true });
  });

  it("sells nothing from its start on, whatever becomes of the reference, until an independent one agrees", async () => {
    const connection = await network.create();
    const { ethers, networkHelpers } = connection;
    const kept = await deploySelling(connection);
    const chain = await deployCommitteeChain(connection);

    // The feed of the market stands in where no source is named. It agrees with the pool, as the pool's own would.
    const standIn = chain.feedAddresses[1]!;
    const subject = zeroPadValue(kept.tokens.WETH, 32);
    await chain.oracle.configureMarkets([aMarket(0, { target: kept.pool, subject, referenceFeed: standIn })]);

    const reference = await (await ethers.deployContract("ScriptedAggregator")).getAddress();
    const code = await ethers.provider.getCode(reference);
    await kept.protect();
    await pushPrice(connection, reference, 200);

    const restart = async (feeds: readonly string[]): Promise<void> => {
      await running?.close();

      const config = {
        chain: { ...chain.addresses, guardian: undefined },
        pools: [{ pool: kept.pool, assets: {} }],
        timing: { stallMs: 3_600_000 },
        // The fixture mints its tokens within a second.
        tripwires: { rules: { "supply-jump": "off" }, assets: { [kept.tokens.WETH]: { feeds } } },
        deleverager: { address: kept.address, router: kept.router, keeper: "file://keeper.key" },
      };
      const parts = { keeperKey: KEEPER_KEY, store: openSqliteStore(join(folder, "node.sqlite")) };
      running = await startMember(chain, 0, { hub: createMemoryHub(), config, parts });
    };

    const readStatus = () => running!.status() as { deleverager: KeeperState; tripwires: TripwiresState };
    const countRepayments = async () =>
      (await kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged())).length;

    /** Whether each alert is unresolved, after some blocks in which the keeper has had its chance. */
    const expectNoSale = async (when: string, seconds = 12): Promise<readonly boolean[]> => {
      for (const step of [seconds, 12, 12, 12]) {
        await networkHelpers.time.increase(step);
        const block = await ethers.provider.getBlockNumber();

        await eventually("both have looked", () => {
          const { deleverager, tripwires } = readStatus();
          return Math.min(deleverager.block ?? 0, tripwires.block ?? 0) >= block;
        });
      }

      expect(await countRepayments(), when).to.equal(0);
      return readStatus().tripwires.alerts.map(({ isUnresolved }) => isUnresolved === true);
    };

    // A keeper that has its contract already can sell with its first look.
    await restart([reference]);
    await eventually(
      "it has its contract",
      async () => (await networkHelpers.mine(), Boolean(readStatus().deleverager.executor)),
    );
    await running?.close();
    running = undefined;

    await kept.moveEther(130);
    await pushPrice(connection, standIn, 130);
    await pushPrice(connection, reference, 400);
    await networkHelpers.mine(3, { interval: 12 });
    await restart([reference]);
    expect(await expectNoSale("at the start")).to.deep.equal([false]);

    await networkHelpers.setCode(reference, "0x60006000fd");
    expect(await expectNoSale("after the reference has failed", 700)).to.deep.equal([true]);

    await restart([]);
    expect(await expectNoSale("after the reference was removed")).to.deep.equal([true]);

    await networkHelpers.setCode(reference, code);
    await pushPrice(connection, reference, 130);
    await restart([reference]);
    await eventually(
      "the keeper repays",
      async () => (await networkHelpers.mine(), (await countRepayments()) > 0),
    );
  });
});
