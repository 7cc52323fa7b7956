import { expect } from "chai";
import { ZeroAddress, ZeroHash, encodeBytes32String } from "ethers";
import { network } from "hardhat";
import { NO_RULE, REASON, SUPPLY_CAP, UNLIMITED, WETH, deployCaps } from "../fixtures/deployCaps.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const fixture = () => deployCaps(connection);
const load = () => networkHelpers.loadFixture(fixture);
const MOST = (2n ** 36n - 1n) * WETH;

describe("TrailingCaps.setPolicy", () => {
  it("is the DAO's alone, and the brake may only disable", async () => {
    const { caps, brake, stranger, id, wethPolicy, oracle } = await load();
    const refusal = "AccessControlUnauthorizedAccount";
    await expect(caps.connect(brake).setPolicy(id, wethPolicy)).to.be.revertedWithCustomError(caps, refusal);
    await expect(caps.connect(stranger).disable(id)).to.be.revertedWithCustomError(caps, refusal);
    await expect(caps.disable(ZeroHash)).to.be.revertedWithCustomError(caps, "MarketUnknown");
    await expect(
      ethers.deployContract("TrailingCaps", [oracle, ZeroAddress, ZeroAddress, brake]),
    ).to.be.revertedWithCustomError(caps, "ZeroAdmin");
  });

  for (const [part, field, value, least, most] of [
    ["supply", "ceiling", UNLIMITED, WETH, MOST],
    ["supply", "minRoom", 2n * WETH - 1n, 2n * WETH, 2_000n * WETH],
    ["supply", "minRoom", 2_001n * WETH, 2n * WETH, 2_000n * WETH],
    ["supply", "roomBps", 100_01, 0, 100_00],
    ["supply", "refillBps", 0, 1, 100_00],
    ["supply", "refillPeriod", 59, 60, 604_800],
    ["score", "alarm", 20_00, 20_01, 100_00],
    ["score", "leastShare", 0, 1, 100_00],
    ["score", "silentShare", 9_99, 10_00, 100_00],
  ] as const) {
    it(`reverts with ValueOutOfRange when ${field} is ${value}`, async () => {
      const { caps, id, wethPolicy } = await load();
      await expect(caps.setPolicy(id, { ...wethPolicy, [part]: { ...wethPolicy[part], [field]: value } }))
        .to.be.revertedWithCustomError(caps, "ValueOutOfRange")
        .withArgs(encodeBytes32String(field), value, least, most);
    });
  }

  it("refuses a policy that would look like a protection and be none", async () => {
    const { aave, caps, oracle, adapter, id, usdcId, wethPolicy } = await load();
    const set = (change: object) => caps.setPolicy(id, { ...wethPolicy, ...change });
    const following = (marketId: string) => set({ score: { ...wethPolicy.score, marketId } });
    await expect(caps.setPolicy(usdcId, wethPolicy))
      .to.be.revertedWithCustomError(caps, "PolicyOfAnotherMarket")
      .withArgs(usdcId, id);
    await expect(set({ supply: NO_RULE })).to.be.revertedWithCustomError(caps, "NoRule");
    await expect(set({ supply: { ...wethPolicy.supply, ceiling: 100n * WETH + 1n } }))
      .to.be.revertedWithCustomError(caps, "CeilingNotInUnits")
      .withArgs(SUPPLY_CAP, 100n * WETH + 1n, WETH);
    await expect(following(usdcId)).to.be.revertedWithCustomError(oracle, "MarketNotListed");
    await expect(following(ZeroHash)).to.be.revertedWithCustomError(caps, "ValueOutOfRange");
    await aave.acl.removeRiskAdmin(adapter);
    await expect(set({})).to.be.revertedWithCustomError(caps, "NotAdjustable").withArgs(SUPPLY_CAP);
  });

  it("T7 reverts with CapOwnedBySteward for a cap that the steward's policy names", async () => {
    const { caps, steward, stewardPolicy, id, wethPolicy } = await load();
    await steward.setPolicy(id, stewardPolicy);
    await expect(caps.setPolicy(id, wethPolicy))
      .to.be.revertedWithCustomError(caps, "CapOwnedBySteward")
      .withArgs(SUPPLY_CAP);
  });

  it("works without a steward, gives its policy back, and previews what an update would do", async () => {
    const { aave, oracle, dao, brake, id, wethPolicy } = await load();
    const caps = await ethers.deployContract("TrailingCaps", [oracle, ZeroAddress, dao, brake]);
    const adapter = await ethers.deployContract("AaveV3CapAdapter", [aave.providerAddress, caps]);
    await aave.acl.addRiskAdmin(adapter);
    const supplyCap = async () => {
      const [{ next, reason }] = await caps.preview(id);
      return [next, reason];
    };
    expect(await supplyCap()).to.deep.equal([0n, REASON.leftOut]);
    await caps.setPolicy(id, { ...wethPolicy, adapter });
    expect([...(await caps.policyOf(id)).supply]).to.deep.equal([
      2_000n * WETH,
      50n * WETH,
      10_00n,
      50_00n,
      3_600n,
    ]);
    expect(await supplyCap()).to.deep.equal([1_100n * WETH, REASON.none]);
    await caps.disable(id);
    expect(await supplyCap()).to.deep.equal([0n, REASON.disabled]);
  });

  it("lists an asset once, enables it again, and moves no cap", async () => {
    const { caps, id, usdcId, wethPolicy, wethCap } = await load();
    await caps.disable(id);
    await expect(caps.setPolicy(id, wethPolicy)).to.emit(caps, "PolicySet");
    expect(await caps.marketIds()).to.deep.equal([id, usdcId]);
    expect((await caps.stateOf(id)).enabled).to.equal(true);
    expect(await wethCap()).to.equal(10_000n);
  });
});

describe("AaveV3CapAdapter.writeCap", () => {
  it("reverts with OnlyCaps for anyone else", async () => {
    const { adapter, caps, dao, pool, weth } = await load();
    await expect(adapter.writeCap(pool, weth, SUPPLY_CAP, WETH))
      .to.be.revertedWithCustomError(adapter, "OnlyCaps")
      .withArgs(dao.address, caps.target);
  });

  it("T6 writes neither 0, nor unlimited, nor what Aave would round, nor a ratio", async () => {
    const { aave, dao, pool, weth, wethCap } = await load();
    const adapter = await ethers.deployContract("AaveV3CapAdapter", [aave.providerAddress, dao]);
    await aave.acl.addRiskAdmin(adapter);
    const refused = [0n, WETH - 1n, WETH + 1n, MOST + WETH, UNLIMITED].map(
      (cap) => [SUPPLY_CAP, cap] as const,
    );
    for (const [parameter, value] of [...refused, [0n, WETH] as const]) {
      await expect(adapter.writeCap(pool, weth, parameter, value))
        .to.be.revertedWithCustomError(adapter, "CapRefused")
        .withArgs(weth, parameter, value);
    }
    await adapter.writeCap(pool, weth, SUPPLY_CAP, MOST);
    expect(await wethCap()).to.equal(MOST / WETH);
  });
});
