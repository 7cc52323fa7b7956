import { expect } from "chai";
import { ZeroAddress, id as hashOfText } from "ethers";
import type { AddressLike, BaseContract } from "ethers";
import { network } from "hardhat";
import { isCoverage } from "../../scripts/tools/hardhat/coverage.ts";
import { anOrder, signedBy } from "../fixtures/anOrder.ts";
import { deployAdaptiveCaps } from "../fixtures/deployCaps.ts";
import { QUORUM, deployEmergency } from "../fixtures/deployEmergency.ts";
import { POOL, RUNG, assetAt, deployHooks } from "../fixtures/deployHooks.ts";
import { deployStewardLibraries } from "../fixtures/deploySteward.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const DAY = 86_400;

async function aSuccession(predecessor: BaseContract, installer: AddressLike) {
  return { successions: await ethers.deployContract("Successions"), predecessor, installer };
}

async function appoint(predecessor: BaseContract, successor: AddressLike): Promise<void> {
  for (const role of ["SUCCESSOR_ROLE", "DISABLER_ROLE"])
    await predecessor.getFunction("grantRole")(hashOfText(role), successor);
}

describe("SuccessorGuardian", () => {
  async function fixture() {
    const world = await deployEmergency(connection);
    const { guardian, oracle, admin, brake, pauseAdapter } = world;
    const succession = await aSuccession(guardian, admin);
    const deployNext = () => ethers.deployContract("SuccessorGuardian", [oracle, admin, brake, succession]);

    const next = await deployNext();
    await appoint(guardian, next);
    // Nothing is raised in this double, as after the DAO has lifted every rung.
    const nextAdapter = await ethers.deployContract("ScriptedPauseAdapter");

    return {
      ...world,
      ...succession,
      next,
      nextAdapter,
      deployNext,
      takeOver: () => next.takeOver(pauseAdapter, nextAdapter),
    };
  }

  it("U1 takes over only for its installer, only if it is appointed, and only as the first", async () => {
    const { guardian, next, successions, stranger, admin, pauseAdapter, id, deployNext, takeOver } =
      await networkHelpers.loadFixture(fixture);
    const rival = await deployNext();

    await expect(next.connect(stranger).takeOver(pauseAdapter, pauseAdapter))
      .to.be.revertedWithCustomError(next, "OnlyInstaller")
      .withArgs(stranger, admin);
    await expect(rival.takeOver(pauseAdapter, pauseAdapter))
      .to.be.revertedWithCustomError(successions, "NotAppointed")
      .withArgs(rival, guardian);
    expect(await successions.successorOf(guardian, guardian)).to.equal(ZeroAddress);

    await expect(takeOver()).to.emit(successions, "Replaced").withArgs(guardian, guardian, next);
    expect((await guardian.stateOf(id)).enabled).to.equal(false);

    await expect(takeOver())
      .to.be.revertedWithCustomError(successions, "AlreadyReplaced")
      .withArgs(guardian, next);
  });

  it("reverts with ForeignAdapter while an enabled policy names another adapter", async () => {
    const { next, nextAdapter, pauseAdapter, id } = await networkHelpers.loadFixture(fixture);

    await expect(next.takeOver(nextAdapter, nextAdapter))
      .to.be.revertedWithCustomError(next, "ForeignAdapter")
      .withArgs(id, pauseAdapter);
  });

  it("U2 takes the policy of that moment, and not the one that was prepared", async () => {
    const { guardian, next, nextAdapter, id, policy, takeOver } = await networkHelpers.loadFixture(fixture);
    await next.prepare(id, nextAdapter);
    expect((await next.policyOf(id)).adapter).to.equal(ZeroAddress);

    await guardian.setPolicy(id, { ...(await policy()), budget: 5 });
    await takeOver();

    expect([...(await next.policyOf(id))]).to.deep.equal([
      nextAdapter.target,
      ...(await guardian.policyOf(id)).slice(1),
    ]);
  });

  it("U2 keeps rows, spent rungs, the silence and a disabled market, and repeats no rung that was lifted", async () => {
    const { guardian, next, nextAdapter, id, ids, score, takeOver } =
      await networkHelpers.loadFixture(fixture);
    for (const round of [1, 2]) {
      await score({ round, score: 45_00 });
      await guardian.trigger([id]);
    }
    await guardian.disable(ids[1]!);
    const read = (hook: typeof guardian | typeof next) =>
      Promise.all(ids.flatMap((one) => [hook.stateOf(one), hook.authorityUntil(one)]));
    const before = await read(guardian);

    await takeOver();
    expect(await read(next)).to.deep.equal(before);

    for (const [round, rung] of [
      [3, RUNG.none],
      [4, RUNG.freeze],
    ] as const) {
      await score({ round, score: 65_00 });
      await next.trigger([id]);
      expect(await nextAdapter.rungOf(POOL, assetAt(0))).to.equal(rung);
    }
    expect((await next.stateOf(id)).raisesLeft).to.equal(0);
  });

  it("U2 announces every policy that it takes, and as disabled only those that were", async () => {
    const { guardian, next, ids, takeOver } = await networkHelpers.loadFixture(fixture);
    await guardian.disable(ids[1]!);

    await takeOver();

    const taken = await next.queryFilter(next.filters.PolicySet());
    const disabled = await next.queryFilter(next.filters.PolicyDisabled());
    expect(taken.map(({ args }) => args.marketId)).to.deep.equal(ids);
    expect(disabled.map(({ args }) => args.marketId)).to.deep.equal([ids[1]]);
  });

  it("U2 G5 counts an earlier order until it would have left the predecessor's budget", async () => {
    const { next, signing, id, time, raise, takeOver } = await networkHelpers.loadFixture(fixture);
    const ofNext = { ...signing, guardian: await ethers.getContractAt("PauseGuardian", next) };
    const raiseNext = async () => {
      const order = await anOrder(ofNext, id);
      return next.emergencyRaise(order, await signedBy(ofNext, order, QUORUM));
    };

    await raise();
    await time.increase(6 * DAY);
    await takeOver();
    await expect(raiseNext()).to.be.revertedWithCustomError(next, "EmergencyBudgetSpent").withArgs(id, 1);

    await time.increase(DAY);
    await expect(raiseNext()).to.emit(next, "EmergencyRaised");
  });
});

describe("SuccessorSteward", () => {
  async function fixture() {
    const world = await deployHooks(connection, 3);
    const { steward, oracle, admin, brake, ids, id } = world;
    for (const index of [0, 1]) await steward.setPolicy(ids[index]!, await world.stewardPolicy(index));

    const args = [oracle, admin, brake, await aSuccession(steward, admin)];
    const next = await ethers.deployContract("SuccessorSteward", args, {
      libraries: await deployStewardLibraries(connection),
    });
    await appoint(steward, next);

    await world.score({ round: 1, score: 5_00 });
    await steward.tighten([id]);
    await world.score({ round: 2, score: 0 });
    return { ...world, next };
  }

  it("U2 keeps the spent budget and a disabled market, and gives back what its predecessor took", async () => {
    const { steward, next, adapter, id, ids, time, ltv } = await networkHelpers.loadFixture(fixture);
    await steward.queueLoosening([id]);
    await steward.disable(ids[1]!);
    const before = await steward.stateOf(id);

    await next.takeOver(adapter, adapter);
    expect(await next.stateOf(id)).to.deep.equal(before);
    expect(before.parameters[0].budgetLeft).to.equal(7_00);
    expect((await next.stateOf(ids[1]!)).enabled).to.equal(false);
    expect((await next.policyOf(ids[2]!)).adapter).to.equal(ZeroAddress);

    await time.increase(DAY / 4);
    await steward.executeLoosening([id]);
    expect(await ltv()).to.equal(75_00);
    await next.executeLoosening([id]);
    expect(await ltv()).to.equal(77_50);
  });

  it("reverts with ForeignAdapter while an enabled policy names another adapter", async () => {
    const { next, adapter, id } = await networkHelpers.loadFixture(fixture);

    await expect(next.takeOver(ZeroAddress, adapter))
      .to.be.revertedWithCustomError(next, "ForeignAdapter")
      .withArgs(id, adapter);
  });

  it("U2 H1 never gives back what an admin has kept tight", async () => {
    const { steward, next, adapter, id } = await networkHelpers.loadFixture(fixture);
    await steward.adopt(id, 1, 0);
    await next.takeOver(adapter, adapter);

    await expect(next.queueLoosening([id])).not.to.emit(next, "LooseningQueued");
  });
});

describe("A takeover of 30 prepared markets", () => {
  it("takes no more gas than deploy plans with", async () => {
    const world = await deployHooks(connection, 30);
    const { oracle, admin, brake, ids } = world;
    const libraries = await deployStewardLibraries(connection);

    for (const [name, hook, adapter, readPolicy, options, mostGas] of [
      ["SuccessorSteward", world.steward, world.adapter, world.stewardPolicy, { libraries }, 12_000_000],
      ["SuccessorGuardian", world.guardian, world.pauseAdapter, world.guardianPolicy, {}, 4_500_000],
    ] as const) {
      const next = await ethers.deployContract(
        name,
        [oracle, admin, brake, await aSuccession(hook, admin)],
        options,
      );
      await appoint(hook, next);

      for (const [index, id] of ids.entries()) {
        await (hook as BaseContract).getFunction("setPolicy")(id, await readPolicy(index));
        await next.getFunction("prepare")(id, adapter);
      }

      const gas = await next.getFunction("takeOver").estimateGas(adapter, adapter);
      // Counting lines costs gas.
      if (!isCoverage) expect(gas).to.be.below(mostGas);
    }
  });
});

describe("SuccessorCaps", () => {
  it("U2 T3 keeps the limit, the refill, the adaptive headroom and a disabled asset", async () => {
    const { caps, adapter, oracle, steward, dao, brake, id, usdcId, update } =
      await deployAdaptiveCaps(connection);
    const next = await ethers.deployContract("SuccessorCaps", [
      oracle,
      steward,
      dao,
      brake,
      await aSuccession(caps, dao),
    ]);
    await appoint(caps, next);
    await update();
    await expect(next.takeOver(ZeroAddress, adapter)).to.be.revertedWithCustomError(next, "ForeignAdapter");

    const read = (hook: typeof caps | typeof next) =>
      Promise.all(
        [id, usdcId].flatMap((one) => [
          hook.policyOf(one),
          hook.stateOf(one),
          hook.adaptiveRulesOf(one),
          hook.estimatesOf(one),
        ]),
      );
    const before = await read(caps);
    await next.takeOver(adapter, adapter);

    expect(await read(next)).to.deep.equal(before);
    const [supply] = await next.preview(usdcId);
    expect(supply.limit).to.be.above(supply.cap);
    expect((await caps.stateOf(usdcId)).enabled).to.equal(false);
  });
});
