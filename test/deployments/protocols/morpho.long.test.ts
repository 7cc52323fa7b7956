import { expect } from "chai";
import { keccak256 } from "ethers";
import { collateralIdData } from "../../fixtures/adapters/deployVaultV2.ts";
import { addUnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import { connectToGuardian, deployPreviousCode, replaceAcrossFreeze } from "../earlier.ts";
import { STANDS } from "../place.ts";
import { testLife } from "./life.ts";
import { PROTOCOLS } from "./table.ts";

const USDC = 10n ** 6n;

describe("A deployment on a MetaMorpho vault", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.metaMorpho);

  it("takes a new adapter for another market, and leaves the old one curator until the new policies are due", async () => {
    const { world, set, edit, deploy, readAddress, ...place } = await loadLive();
    const first = readAddress("MetaMorphoVaultAdapter");
    set({ metaMorpho: { vault: world.address, markets: { WETH: world.steth.id, WBTC: world.link.id } } });
    edit(({ guardian }) => (guardian["WBTC"] = guardian["WETH"]));

    expect(await deploy("dao")).to.contain("waits in the timelock until");
    expect(await world.vault.curator()).to.equal(first);

    await place.waitForTimelock();
    await deploy("dao");
    await place.expectLive();
    expect(await world.vault.curator())
      .to.equal(readAddress("MetaMorphoVaultAdapter"))
      .and.not.equal(first);
  });

  it("names the right market where the file has another collateral's", async () => {
    const { world, findRefusal } = await loadNew();
    const metaMorpho = { vault: world.address, markets: { WETH: world.link.id } };

    expect(await findRefusal((file) => Object.assign(file, { metaMorpho }))).to.contain(
      `that collateral: name ${world.steth.id}.`,
    );
  });
});

describe("A deployment on a Vault V2", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.vaultV2);

  it("asks the owner for one role, counts the cap in what the vault lends, and leaves the curator", async () => {
    const { world, titles, ethers, readAddress, readRecord } = await loadLive();
    const steward = await ethers.getContractAt("CollateralSteward", readAddress("CollateralSteward"));
    const { rules } = await steward.policyOf(readRecord().markets["WETH"]!.marketId);

    expect(titles).to.deep.equal(["Make the adapter a sentinel of the vault", "Set the policies of WETH"]);
    expect(rules.map(({ anchor }) => anchor)).to.deep.equal([0n, 0n, 1_000_000n * USDC, 0n]);
    expect(await world.vault.curator()).to.equal(world.dao.address);
  });

  it("refuses an anchor above the vault's cap, and adds a collateral with the same adapter", async () => {
    const { findRefusal, edit, passTimelock, expectLive } = await loadLive();
    expect(await findRefusal(({ steward }) => (steward["WBTC"] = steward["WETH"]))).to.contain(
      "The vault's cap on WBTC is 400000 USDC",
    );

    edit(({ guardian }) => (guardian["WBTC"] = guardian["WETH"]));
    expect(await passTimelock()).not.to.contain("MorphoVaultV2Adapter");
    await expectLive();
  });

  it("says how to revoke a raise that would undo a freeze", async () => {
    const place = await loadLive();
    const { vault, steth, raiseOf, deployer } = place.world;
    await vault.submit(raiseOf(steth, 2_000_000n * USDC));
    await (await connectToGuardian(place, place.readRecord())).freeze();

    const [, data, to] = /by sending (\w+) to (\w+)/.exec(await readRefusal(place.check())) ?? [];
    await deployer.sendTransaction({ to: to!, data: data! });
    await place.expectLive();
  });

  it("fails the check while a route cannot be read, which leaves deploy nothing to do", async () => {
    const { connection, world, check, deploy, expectLive } = await loadLive();
    const { address, empty } = await addUnreadRoute(connection, world, "burns all gas");

    expect(await readRefusal(check())).to.contain(`${address.toLowerCase()} is unprotected`);
    expect(await deploy("deployer")).to.contain(STANDS);

    await empty();
    await expectLive();
  });

  it("U2 gets a successor with which a raise from before the freeze can still be revoked", async () => {
    const place = await loadNew();
    const { world, ethers, readAddress } = place;
    const { vault, steth, raiseOf } = world;
    const earlier = raiseOf(steth, 2_000_000n * USDC);
    await world.lendThroughFirst(steth, 100_000n * USDC);
    await vault.submit(earlier);
    await place.networkHelpers.mine();
    await deployPreviousCode(place);

    const { formerPauser } = await replaceAcrossFreeze(place, ["MorphoVaultV2Adapter", "SkillLedger"]);
    expect(await vault.isSentinel(formerPauser)).to.equal(false);

    const former = await ethers.getContractAt("MorphoVaultV2Adapter", formerPauser);
    const adapter = await ethers.getContractAt(
      "SuccessorVaultV2Adapter",
      readAddress("MorphoVaultV2Adapter"),
    );
    await expect(adapter.copyLowerings([])).to.be.revertedWithCustomError(adapter, "OnlyInstaller");
    await adapter.revokeRaise(earlier);
    await adapter.withdrawIdle(world.address, steth.token);
    expect(await world.usdc.balanceOf(world.address)).to.equal(100_000n * USDC);

    const id = keccak256(collateralIdData(steth));
    expect(await adapter.loweredAt(id), "the freeze counts from the takeover").to.be.above(
      await former.loweredAt(id),
    );

    const later = raiseOf(steth, 3_000_000n * USDC);
    await vault.submit(later);
    await expect(adapter.revokeRaise(later))
      .to.be.revertedWithCustomError(adapter, "NotRevocable")
      .withArgs(later);
  });

  it("has a loss feed of 0.9.0, whose fault check names and replaces mends", async () => {
    const place = await loadNew();
    const { readAddress, deploy, expectLive } = place;
    await deployPreviousCode(place);
    await place.appointSuccessors("PauseGuardian", "SkillLedger");
    await place.completeReplacement();

    const feed = readAddress("MorphoVaultV2LossFeed");
    expect(await expectLive())
      .to.contain(`FAULT MorphoVaultV2LossFeed at ${feed}, of release 0.9.0`)
      .and.contain(`add "${feed}" to the list "replaces"`);

    place.nameAsReplaced("MorphoVaultV2LossFeed");
    await deploy("deployer");
    expect(await readRefusal(place.check())).to.contain("referenceFeed");
    expect(await place.passTimelock()).to.contain("Change the list of markets");
    expect(await expectLive()).not.to.contain("FAULT");
  });
});
