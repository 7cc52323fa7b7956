import { rmSync } from "node:fs";
import { expect } from "chai";
import { ZeroHash, id as hashOfText } from "ethers";
import { SUCCESSIONS } from "../../committee/lib/successions.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE, aFolder } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import { withCodeOf } from "../fixtures/releasedCode.ts";
import { anAavePool } from "./aave.ts";
import { STANDS, aPlace, send } from "./place.ts";
import { goLive, usePlace } from "./stages.ts";

const DISABLER_ROLE = hashOfText("DISABLER_ROLE");

describe('npx breakwater deploy with "replaces"', function () {
  this.timeout(600_000);
  const load = usePlace(anAavePool);

  it("refuses a stranger's address, the oracle, and a file that also needs another adapter", async () => {
    const { findRefusal, nameAsReplaced, readAddress } = await load(goLive);

    expect(await findRefusal((file) => (file.replaces = [DAO]))).to.contain(
      "no live contract of this deployment",
    );
    expect(await findRefusal((file) => (file.replaces = [readAddress("RiskOracle")]))).to.contain(
      "names the RiskOracle, but deploy replaces only",
    );

    nameAsReplaced("PauseGuardian");
    expect(await findRefusal((file) => (file.lent = ["WBTC"]))).to.contain("needs a new AaveV3PauseAdapter");
  });

  it("keeps the old guardian in the record during the vote, and takes the appointment back after a rejection", async () => {
    const { readAddress, appointSuccessors, nameAsReplaced, check, passTimelock } = await load(goLive);
    const guardian = readAddress("PauseGuardian");
    await appointSuccessors("PauseGuardian");

    expect(readAddress("PauseGuardian")).to.equal(guardian);
    expect(await readRefusal(check())).to.contain("no successor has taken over from PauseGuardian");

    nameAsReplaced();
    expect(await readRefusal(check())).to.contain("holds SUCCESSOR_ROLE");
    await passTimelock();
  });

  it("U4 lets an outdated proposal fail, and gives no dismissed brake its role back", async () => {
    const { ethers, networkHelpers, owner, set, deploy, appointSuccessors, ...pool } = await load(goLive);
    const dismissed = `0x${"8".repeat(40)}`;
    set({ brake: `0x${"6".repeat(40)}` });
    await appointSuccessors("PauseGuardian");
    const outdated = pool.readCalls().find(({ title }) => title.includes("take over"))!;

    set({ brake: `0x${"7".repeat(40)}` });
    await appointSuccessors("PauseGuardian");
    const successions = await ethers.getContractAt("Successions", SUCCESSIONS);
    await expect(send(owner, outdated)).to.be.revertedWithCustomError(successions, "NotAppointed");

    const timelock = await pool.actAs("TimelockController");
    const guardian = await ethers.getContractAt("PauseGuardian", pool.readAddress("PauseGuardian"), timelock);
    await guardian.grantRole(DISABLER_ROLE, dismissed);
    set({ brake: dismissed });

    // Anybody can work out the creations from the file, and send them after the dismissal.
    const snapshot = await networkHelpers.takeSnapshot();
    const before = await ethers.provider.getBlockNumber();
    await deploy("deployer");
    const { to, data } = (await ethers.provider.getBlock(before + 1, true))!.prefetchedTransactions[0]!;
    await snapshot.restore();

    await guardian.revokeRole(DISABLER_ROLE, dismissed);
    expect(await readRefusal(deploy("dao"))).to.contain(`The brake ${dismissed} was dismissed`);
    await send(owner, { to: to!, data });
    expect(await readRefusal(deploy("dao"))).to.contain(`The brake ${dismissed} was dismissed`);
  });

  it("cancels a scheduled replacement that the file no longer names, and keeps the one that it does", async () => {
    const { ethers, readAddress, nameAsReplaced, deploy } = await load(goLive);
    const timelock = await ethers.getContractAt("TimelockController", readAddress("TimelockController"));
    const from = (await ethers.provider.getBlockNumber()) + 1;
    nameAsReplaced("SkillLedger", "Deleverager");
    await deploy("dao");

    const scheduled = await timelock.queryFilter(timelock.filters.CallScheduled(), from);
    const isPending = (id: string): Promise<boolean> =>
      timelock.isOperationPending(scheduled.find(({ args }) => args.target === readAddress(id))!.args.id);

    nameAsReplaced("SkillLedger");
    await deploy("dao");
    expect([await isPending("Committee"), await isPending("Deleverager")]).to.deep.equal([true, false]);

    nameAsReplaced();
    expect(await deploy("dao")).to.contain(STANDS);
  });

  it("replaces the guardian and the ledger in one pass of a timelock that owns the pool", async () => {
    const { aave, ethers, readAddress, nameAsReplaced, ...pool } = await load(goLive);
    await aave.acl.grantRole(ZeroHash, readAddress("TimelockController"));
    await aave.provider.setACLAdmin(readAddress("TimelockController"));

    const guardian = readAddress("PauseGuardian");
    const ledger = readAddress("SkillLedger");
    nameAsReplaced("PauseGuardian", "SkillLedger");
    pool.edit((file) => (file.ledger["gapLimit"]! += 1));
    await pool.passTimelock();

    const committee = await ethers.getContractAt("Committee", readAddress("Committee"));
    const shadow = await ethers.getContractAt("ShadowLedger", readAddress("ShadowLedger"));
    expect(readAddress("PauseGuardian")).not.to.equal(guardian);
    expect(await committee.hasRole(hashOfText("WEIGHER_ROLE"), ledger)).to.equal(false);
    expect(await shadow.ledger()).to.equal(readAddress("SkillLedger"));

    nameAsReplaced();
    await pool.expectLive();
  });

  it("U2 replaces a deleverager of 0.9.0 that stands alone, and keeps a disabled asset", async () => {
    const { connection, ethers, owner, url, reviewed } = await load();
    const assets = ["WETH", "LINK"].map((symbol) => reviewed.reserves[symbol]!.token);
    const { folder, write, deploy, check, readAddress, ...alone } = aPlace(connection, aFolder<object>(url));
    write(FILE, {
      chainId: 31_337,
      addressesProvider: reviewed.addressesProvider,
      deleverager: { admin: DAO },
    });
    await withCodeOf("0.9.0", () => deploy("deployer"));
    expect(await alone.expectLive()).to.contain("as release 0.9.0 has it");

    const former = await ethers.getContractAt("Deleverager", readAddress("Deleverager"), owner);
    alone.nameAsReplaced("Deleverager");
    expect(await deploy("deployer")).to.contain("every call goes through");
    expect(await readRefusal(check())).not.to.contain("price record");

    await former.disable(assets[1]!);
    expect(await readRefusal(check())).to.contain("If the asset trades far higher");
    await alone.executeProposal();
    await deploy("deployer");

    const next = await ethers.getContractAt("Deleverager", readAddress("Deleverager"));
    expect(await Promise.all(assets.map((asset) => next.isDisabled(asset)))).to.deep.equal([false, true]);
    expect(await Promise.all(assets.map((asset) => former.isDisabled(asset)))).to.deep.equal([true, true]);
    expect(await readRefusal(check()))
      .to.contain("1 of 3 differ")
      .and.contain(`The price record of ${assets[1]!}`)
      .and.not.contain("FAULT");
    rmSync(folder, { recursive: true });
  });
});
