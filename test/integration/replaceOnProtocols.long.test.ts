import { expect } from "chai";
import { network } from "hardhat";
import { RUNG } from "../../contracts/testing/worlds.ts";
import { collateralIdData } from "../fixtures/adapters/deployVaultV2.ts";
import { VENUS_NETWORK } from "../fixtures/adapters/deployVenus.ts";
import type { Example } from "../fixtures/anExample.ts";
import {
  anExampleOnComet,
  anExampleOnCompoundV2,
  anExampleOnMetaMorpho,
  anExampleOnVaultV2,
  anExampleOnVenus,
} from "../fixtures/examplesOnProtocols.ts";
import { aReplacing, useCodeOf } from "../fixtures/replacing.ts";

const connection = await network.create(VENUS_NETWORK);
const { ethers } = connection;

const STEWARD = ["CollateralSteward", "StewardActions", "StewardSetup"];
const USDC = 10n ** 6n;

describe("npx breakwater deploy replaces hooks, and keeps a freeze from during the vote,", function () {
  this.timeout(1_800_000);
  let example: Example;
  afterEach(() => example.close());

  const replace = (...ids: string[]) => deployAndReplace(useCodeOf("0.9.0"), ids);

  /** Resolves with all contracts that were replaced, and the proposal's titles. `code` chooses the release that is deployed. */
  async function deployAndReplace(code: string[], ids: string[]) {
    const { propose, complete, readRecord, readAddress, actAs } = aReplacing(connection, example);
    for (const key of ["deployer", "dao"] as const) await example.deploy(key, code);
    await propose(...ids);

    const { marketId } = readRecord().markets["WETH"]!;
    const former = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));
    const { adapter, target, asset } = await former.policyOf(marketId);
    const pauser = await ethers.getContractAt("IPauseAdapter", adapter, await actAs("PauseGuardian"));
    await pauser.raise(target, asset, RUNG.freeze);

    const replaced = await complete();
    const guardian = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));

    expect((await guardian.preview(marketId)).current).to.equal(RUNG.freeze);
    expect((await former.stateOf(marketId)).enabled).to.equal(false);

    return {
      replaced,
      formerPauser: adapter,
      titles: example
        .proposal()
        .calls.map(({ title }) => title)
        .join("\n"),
    };
  }

  it("on a MetaMorpho vault, whose one adapter takes both hooks along", async () => {
    ({ example } = await anExampleOnMetaMorpho(connection));

    const { replaced } = await replace("PauseGuardian");
    expect(replaced).to.have.members([...STEWARD, "PauseGuardian", "MetaMorphoVaultAdapter"]);
  });

  it("U2 on a Vault V2, where a raise from before the freeze can still be revoked", async () => {
    const opened = await anExampleOnVaultV2(connection);
    const { vault, steth, raiseOf } = opened.world;
    example = opened.example;
    await vault.submit(raiseOf(steth, 2_000_000n * USDC));
    await connection.networkHelpers.mine();

    const { formerPauser } = await replace("MorphoVaultV2Adapter");
    expect(await vault.isSentinel(formerPauser)).to.equal(false);

    const adapter = await ethers.getContractAt(
      "SuccessorVaultV2Adapter",
      example.addressOf("MorphoVaultV2Adapter"),
    );
    await expect(adapter.copyLowerings([])).to.be.revertedWithCustomError(adapter, "OnlyInstaller");
    await adapter.revokeRaise(raiseOf(steth, 2_000_000n * USDC));

    const id = ethers.keccak256(collateralIdData(steth));
    const former = await ethers.getContractAt("MorphoVaultV2Adapter", formerPauser);
    expect(await adapter.loweredAt(id), "the freeze counts from the takeover").to.be.above(
      await former.loweredAt(id),
    );

    const later = raiseOf(steth, 3_000_000n * USDC);
    await vault.submit(later);
    await expect(adapter.revokeRaise(later))
      .to.be.revertedWithCustomError(adapter, "NotRevocable")
      .withArgs(later);
  });

  async function openComet() {
    const opened = await anExampleOnComet(connection);
    example = opened.example;

    return opened.world;
  }

  it("on Compound v3, whose cuts then install no other version", async () => {
    const { address, weth, comet, dao, factory } = await openComet();
    const { replaced } = await replace("CometV3CollateralAdapter", "PauseGuardian");
    expect(replaced).to.include.members([...STEWARD, "CometV3CollateralAdapter"]);

    await comet.connect(dao).pause(false, false, false, false, false);

    const steward = await aReplacing(connection, example).actAs("CollateralSteward");
    const adapter = await ethers.getContractAt(
      "CometV3CollateralAdapter",
      example.addressOf("CometV3CollateralAdapter"),
      steward,
    );
    const { liquidationThresholdBps, supplyCap, borrowCap } = (
      await adapter.collateralState(address, weth.address)
    ).parameters;
    const cut = { ltvBps: 79_00, liquidationThresholdBps, supplyCap, borrowCap };

    await adapter.write.staticCall(address, weth.address, cut, 0);
    await factory.setVersion(await ethers.deployContract("CometNextFactoryDouble"));
    await expect(adapter.write(address, weth.address, cut, 0)).to.be.revertedWithCustomError(
      adapter,
      "MarketHeld",
    );
  });

  it("on Compound v3, where the old adapter loses the market admin's role", async () => {
    await openComet();

    const { titles } = await replace("PauseGuardian", "CollateralSteward");
    expect(titles).to.contain("Upgrade the market").and.contain("Revoke the market admin's role");
  });

  it("on Compound v2, where the steward stays", async () => {
    ({ example } = await anExampleOnCompoundV2(connection));

    const { replaced } = await replace("CompoundV2PauseAdapter", "TrailingCaps");
    expect(replaced).to.have.members([
      "PauseGuardian",
      "CompoundV2PauseAdapter",
      "TrailingCaps",
      "CompoundV2CapAdapter",
    ]);
  });

  it("on Venus, where the trailing caps follow the steward", async () => {
    ({ example } = await anExampleOnVenus(connection));
    // Release 0.9.0 has no holds, and so another adapter.
    example.edit((file) => Reflect.deleteProperty(file, "holds"));

    const { replaced, titles, formerPauser } = await replace("VenusPauseAdapter", "CollateralSteward");
    expect(replaced).to.include.members(["TrailingCaps", "VenusCapAdapter"]);
    expect(titles).to.contain(`Revoke the permission for setMintCap(uint256) from ${formerPauser}`);
  });

  it("on Venus, where the right to stop liquidations moves with the holds", async () => {
    ({ example } = await anExampleOnVenus(connection));

    const { replaced, titles, formerPauser } = await deployAndReplace([], ["PauseGuardian"]);
    expect(replaced).to.include.members(["PauseGuardian", "VenusHoldingAdapter"]);
    expect(titles).to.match(
      new RegExp(`Revoke the permission for \\S*setActionsPaused\\S* from ${formerPauser}`),
    );
  });
});
