import { expect } from "chai";
import { network } from "hardhat";
import { aFullPolicy, RAMP } from "../fixtures/aFullPolicy.ts";
import { STATUS } from "../fixtures/aScore.ts";
import { aCollateralState, assetAt, deployHooks, PARAMETER, POOL } from "../fixtures/deployHooks.ts";

const connection = await network.create();
const { networkHelpers } = connection;
const ASSET = assetAt(0);
const [CALM, FIRST_BAND, CRISIS] = [50, 5_00, 30_00];
const ANCHORS = [80_00n, 83_00n, 1_000n, 500n];
const DEEPEST = [60_00n, 77_00n, 400n, 200n];
/** Categories 1 and 2. */
const FOLLOWED = 6n;

/** All four parameters and two eMode categories follow the score. */
const fixture = async () => {
  const hooks = await deployHooks(connection);
  const { adapter, steward, id, time } = hooks;
  const values = async () => [...(await adapter.collateralState(POOL, ASSET)).parameters];
  /** Another admin writes these, and leaves the rest. */
  const write = async (changes: Parameters<typeof aCollateralState>[0]) => {
    const { parameters } = await adapter.collateralState(POOL, ASSET);
    const { supplyCap, borrowCap } = parameters;
    const ratios = {
      ltvBps: Number(parameters.ltvBps),
      liquidationThresholdBps: Number(parameters.liquidationThresholdBps),
    };
    await adapter.setState(ASSET, aCollateralState({ ...ratios, supplyCap, borrowCap, ...changes }));
  };
  await write({ supplyCap: 1_000n, borrowCap: 500n });
  await adapter.setEModes(ASSET, FOLLOWED, 0);
  const eModes = { fromBand: 2, followed: FOLLOWED, left: 0n };
  const policy = { ...aFullPolicy(await adapter.getAddress(), ASSET), eModes };
  await steward.setPolicy(id, policy);
  let round = 0;
  /** Rounds eight hours apart, with every call after each. */
  const rounds = async (count: number, score: number) => {
    for (let i = 0; i < count; ++i) {
      await time.increase(8 * 3_600);
      await hooks.score({ score, round: ++round });
      for (const act of ["tighten", "lowerThreshold", "executeLoosening", "queueLoosening"] as const) {
        await steward[act]([id], { gasLimit: 15_000_000 });
      }
    }
  };
  const withLtvAnchor = (anchor: bigint) => ({
    ...policy,
    rules: policy.rules.with(0, { ...policy.rules[0], anchor, drift: 22_00 }) as typeof policy.rules,
  });
  return { ...hooks, policy, values, write, rounds, withLtvAnchor };
};
const load = () => networkHelpers.loadFixture(fixture);

describe("CollateralSteward, beside another admin", () => {
  for (const [what, theirs] of [
    ["lower", { ltvBps: 74_00, liquidationThresholdBps: 81_00, supplyCap: 500n, borrowCap: 300n }],
    ["higher", { ltvBps: 82_00, liquidationThresholdBps: 85_00, supplyCap: 5_000n, borrowCap: 600n }],
  ] as const) {
    it(`H1 keeps ${what} values in calm, tightens them in a crisis, and returns to them`, async () => {
      const { values, write, rounds } = await load();
      const expected = Object.values(theirs).map(BigInt);
      await write(theirs);
      await rounds(3, CALM);
      expect(await values()).to.deep.equal(expected);
      await rounds(34, CRISIS);
      expect(await values()).to.deep.equal(DEEPEST);
      await rounds(20, CALM);
      expect(await values()).to.deep.equal(expected);
    });
  }

  it("H1 says so once, also without a score, and says nothing of its own writes", async () => {
    const { steward, id, write, score } = await load();
    await write({ ltvBps: 77_00 });
    await expect(steward.tighten([id]))
      .to.emit(steward, "OutsideValueAdopted")
      .withArgs(id, PARAMETER.ltv, 80_00, 77_00);
    await score({ score: CRISIS });
    await steward.tighten([id]);
    await steward.tighten([id]);
    expect(await steward.queryFilter(steward.filters.OutsideValueAdopted())).to.have.length(1);
    expect([...(await steward.baselinesOf(id))[0]]).to.deep.equal([77_00n, 72_00n]);
  });

  it("H1 leaves a value below every band, a cap of 0 too, where it is", async () => {
    const { values, write, rounds } = await load();
    await write({ ltvBps: 40_00, supplyCap: 0n });
    await rounds(3, CRISIS);
    await rounds(6, CALM);
    expect(await values()).to.deep.equal([40_00n, 83_00n, 0n, 500n]);
  });

  it("H1 takes a raise not back in a band that asks nothing of that parameter", async () => {
    const { steward, id, values, write, rounds } = await load();
    await write({ liquidationThresholdBps: 85_00 });
    await rounds(9, FIRST_BAND);
    expect(await values()).to.deep.equal([75_00n, 85_00n, 800n, 400n]);
    expect((await steward.stateOf(id)).rampTo).to.equal(0);
  });

  for (const theirs of [55_00, 66_00]) {
    it(`H1 returns to ${theirs} bps that were written while it held the market tight`, async () => {
      const { ltv, write, rounds } = await load();
      await rounds(5, CRISIS);
      await write({ ltvBps: theirs });
      await rounds(2, CRISIS);
      expect(await ltv()).to.equal(Math.min(theirs, 60_00));
      await rounds(6, CALM);
      expect(await ltv()).to.equal(theirs);
    });
  }

  it("H1 H2 drops a loosening that was queued before their write", async () => {
    const { steward, id, ltv, write, rounds, time } = await load();
    await rounds(1, CRISIS);
    await rounds(1, CALM);
    await write({ ltvBps: 76_00 });
    await time.increase(6 * 3_600);
    await expect(steward.executeLoosening([id]))
      .to.emit(steward, "LooseningCancelled")
      .withArgs(id, PARAMETER.ltv, steward);
    expect(await ltv()).to.equal(76_00);
    expect((await steward.stateOf(id)).parameters[0].executableAt).to.equal(0);
  });

  it("H7 gives a new notice for a threshold that was raised during a ramp, and none for a lowered one", async () => {
    for (const [theirs, expected] of [
      [84_00, 84_00],
      [82_00, 81_50],
    ] as const) {
      const { steward, id, values, write, rounds, time } = await load();
      await rounds(2, CRISIS);
      await time.increase(RAMP.notice);
      await write({ liquidationThresholdBps: theirs });
      await steward.lowerThreshold([id]);
      expect((await values())[1]).to.equal(expected);
      expect((await steward.stateOf(id)).rampTo).to.equal(theirs > 83_00 ? 0 : 77_00);
      await rounds(4, CALM);
      expect((await values())[1]).to.equal(theirs);
    }
  });

  it("H7 ends a ramp whose threshold was raised, also while the score is stale", async () => {
    const { steward, id, write, rounds, score } = await load();
    await rounds(2, CRISIS);
    await score({ score: CRISIS, round: 3 }, { status: STATUS.stale });
    await write({ liquidationThresholdBps: 84_00 });

    await expect(steward.tighten([id]))
      .to.emit(steward, "RampEnded")
      .withArgs(id);

    expect((await steward.stateOf(id)).rampTo).to.equal(0);
  });

  it("H6 takes neither the guardian's LTV 0 nor its lifting for an admin's value", async () => {
    const { steward, values, write, rounds } = await load();
    await rounds(1, CRISIS);
    await write({ ltvBps: 0, held: true });
    await rounds(2, CRISIS);
    await write({ ltvBps: 75_00 });
    await rounds(4, CALM);
    expect(await values()).to.deep.equal(ANCHORS);
    expect(await steward.queryFilter(steward.filters.OutsideValueAdopted())).to.have.length(0);
  });

  it("H1 finds what was written while the market was held, or its score stale", async () => {
    const { steward, id, values, write, rounds, score } = await load();
    await write({ supplyCap: 700n, held: true });
    await score({}, { status: STATUS.stale });
    await steward.tighten([id]);
    await write({ borrowCap: 300n });
    await rounds(3, CALM);
    expect(await values()).to.deep.equal([80_00n, 83_00n, 700n, 300n]);
  });

  it("H1 a new anchor replaces the old one, and never their value", async () => {
    for (const [theirs, isSeen, expected] of [
      [80_00, true, 81_00],
      [76_00, true, 76_00],
      [76_00, false, 76_00],
    ] as const) {
      const { steward, id, ltv, write, rounds, withLtvAnchor } = await load();
      await write({ ltvBps: theirs });
      if (isSeen) await rounds(1, CALM);
      await steward.setPolicy(id, withLtvAnchor(81_00n));
      await rounds(3, CALM);
      expect(await ltv()).to.equal(expected);
    }
  });
});

describe("CollateralSteward.adopt", () => {
  it("reverts for whoever is no canceller, and where nothing named is tight", async () => {
    const { steward, id, stranger, rounds } = await load();
    await rounds(1, FIRST_BAND);
    await expect(steward.connect(stranger).adopt(id, 1, 0))
      .to.be.revertedWithCustomError(steward, "AccessControlUnauthorizedAccount")
      .withArgs(stranger, await steward.CANCELLER_ROLE());
    await expect(steward.adopt(id, 14, FOLLOWED))
      .to.be.revertedWithCustomError(steward, "NothingToAdopt")
      .withArgs(id);
  });

  it("H1 keeps the steward's own tight value and a closed category, and gives the rest back", async () => {
    const { steward, adapter, id, brake, values, rounds } = await load();
    await rounds(2, CRISIS);
    await expect(steward.connect(brake).adopt(id, 1 << PARAMETER.supplyCap, 0))
      .to.emit(steward, "OutsideValueAdopted")
      .withArgs(id, PARAMETER.supplyCap, 800, 800);
    await expect(steward.connect(brake).adopt(id, 0, 2))
      .to.emit(steward, "EModesForgotten")
      .withArgs(id, 2);
    await rounds(7, CALM);
    expect(await values()).to.deep.equal([80_00n, 83_00n, 800n, 500n]);
    expect(await adapter.closedOf(ASSET)).to.equal(2);
  });
});
