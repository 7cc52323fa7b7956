import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { ALL_COLLATERAL } from "../../../committee/chain/roster.ts";
import { RECORD } from "../place.ts";
import { testLife } from "./life.ts";
import { PROTOCOLS } from "./table.ts";

describe("A deployment on Compound v2", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.compoundV2);

  it("makes its adapters both guardians, and names a market that lends without a trailing cap", async () => {
    const { world, readAddress, configure, expectLive } = await loadLive();

    expect(await world.read("pauseGuardian")).to.equal(readAddress("CompoundV2PauseAdapter"));
    expect(await world.read("borrowCapGuardian")).to.equal(readAddress("CompoundV2CapAdapter"));
    expect(await expectLive()).to.match(/NOTE .* without a trailing borrow cap.* vWBTC/);
    expect((await configure()).hooks?.caps).to.equal(readAddress("TrailingCaps").toLowerCase());
  });

  it("refuses a file that would take a guardian's power away", async () => {
    const { world, findRefusal } = await loadNew();

    expect(
      await findRefusal(({ compoundV2 }) =>
        Reflect.deleteProperty(compoundV2 as object, "borrowCapGuardian"),
      ),
    ).to.contain(
      `The pool's borrow cap guardian is ${world.multisig.address}: review that, then set compoundV2.borrowCapGuardian`,
    );
  });

  it("scores the pool's bad debt, but no write-offs", async () => {
    const { world, edit, deploy, read } = await loadNew();
    edit(({ pool }) => Object.assign(pool as object, { allCollateral: true }));
    await deploy("deployer");

    const { pools } = read(RECORD) as { pools: [{ markets: object }] };
    expect(pools[0].markets).to.have.keys(
      world.weth.asset,
      world.usdc.asset,
      world.bnb.asset,
      ALL_COLLATERAL,
    );
  });

  it("keeps the owner's lower cap, and replaces the cap adapter when one more market gets a trailing cap", async () => {
    const { world, ethers, owner, edit, deploy, executeProposal, readAddress, ...place } = await loadNew();
    const { pool, usdc, wbtc, read } = world;
    await pool.comptroller.connect(owner).getFunction("_setMarketBorrowCaps")(
      [usdc.address],
      [usdc.units(500_000)],
    );
    expect(await deploy("deployer")).to.contain("The borrow cap of USDC is 500,000, below its ceiling");
    await deploy("dao");

    const before = readAddress("CompoundV2CapAdapter");
    edit(({ caps }) => Object.assign(caps as object, { WBTC: (caps as { WETH: object }).WETH }));
    await deploy("deployer");
    await executeProposal();
    expect(await read("borrowCapGuardian")).to.equal(before);

    await place.waitForTimelock();
    await deploy("deployer");
    expect(await executeProposal()).to.include("Make the cap adapter the borrow cap guardian");
    await deploy("deployer");
    expect(await place.expectLive())
      .to.contain("The borrow cap of USDC is limited to 500,000, below its ceiling")
      .and.not.contain("without a trailing borrow cap");

    const caps = await ethers.getContractAt("TrailingCaps", readAddress("TrailingCaps"));
    await caps.update([...(await caps.marketIds())]);
    expect(await read("borrowCaps", wbtc.address)).to.equal(wbtc.units(50) + 1n);
    expect(await read("borrowCapGuardian")).to.not.be.oneOf([before, ZeroAddress]);
  });
});
