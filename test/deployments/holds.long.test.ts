import { expect } from "chai";
import { anAavePool } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { connectToGuardian } from "./earlier.ts";
import { usePlace } from "./stages.ts";

async function readLiveAdapter(pool: AavePool) {
  const { adapter } = await connectToGuardian(pool, pool.readRecord());

  return pool.ethers.getContractAt("IPriceHolds", adapter);
}

/** The old adapter keeps its roles until the new one's policies are due. */
async function changeHolds(
  { set, deploy, waitForTimelock, expectLive }: AavePool,
  holds: object | undefined,
): Promise<void> {
  set({ holds });
  await deploy("dao");
  await waitForTimelock();
  await deploy("dao");

  await expectLive();
}

async function addHoldsLater(pool: AavePool): Promise<object> {
  await pool.deployUnchecked();
  await changeHolds(pool, { hoursPerWeek: 6 });

  return {};
}

describe("npx breakwater deploy with holds", function () {
  this.timeout(600_000);
  const load = usePlace(anAavePool);

  it("adds them to a live deployment", async () => {
    const adapter = await readLiveAdapter(await load(addHoldsLater));

    expect(await adapter.holdBudget()).to.equal(6 * 3_600);
  });

  it("changes their budget, but not to one that the adapter would refuse", async () => {
    const pool = await load(addHoldsLater);
    expect(await pool.findRefusal((file) => Object.assign(file, { holds: { hoursPerWeek: 25 } }))).to.contain(
      "holds.hoursPerWeek",
    );

    await changeHolds(pool, { hoursPerWeek: 3 });
    expect(await (await readLiveAdapter(pool)).holdBudget()).to.equal(3 * 3_600);
  });

  it("begins the proposal that replaces the guardian with the check that no hold stands", async () => {
    const pool = await load(addHoldsLater);
    const former = await readLiveAdapter(pool);
    await pool.appointSuccessors("PauseGuardian");

    expect(pool.readCalls()[0]).to.include({
      to: former.target,
      data: former.interface.encodeFunctionData("requireNoHold"),
    });
    expect(await pool.completeReplacement()).to.include("AaveV3HoldingAdapter");
    await pool.expectLive();
  });

  it("takes them away", async () => {
    const pool = await load(addHoldsLater);
    await changeHolds(pool, undefined);

    await expect((await readLiveAdapter(pool)).holdBudget()).to.revert(pool.ethers);
  });
});
