import { expect } from "chai";
import { ZeroHash } from "ethers";
import { network } from "hardhat";
import { UNREAD_ROUTES, addUnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import type { UnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import { guardedVaultV2 } from "../../fixtures/adapters/vaultV2World.ts";
import { RUNG } from "../../fixtures/deployHooks.ts";

const USDC = 10n ** 6n;
const connection = await network.create();
const { networkHelpers } = connection;

async function fixture() {
  const { world, deployed, guardian, target, asset, borrower } = await guardedVaultV2(connection);

  return {
    world,
    deployed,
    asset,
    borrower,
    freeze: async () => {
      await deployed.connect(guardian).raise(target, asset, RUNG.freeze);
      return deployed.withdrawIdle(target, asset, { gasLimit: 4_500_000 });
    },
    report: () => deployed.withdrawIdle.staticCall(target, asset),
    readSaved: () => world.usdc.balanceOf(target),
  };
}

describe("MorphoVaultV2Adapter, with each kind of route,", () => {
  it("M1 empties the collateral's market behind Morpho's first adapter, and reports what is lent", async () => {
    const { world, borrower, freeze, report, readSaved } = await networkHelpers.loadFixture(fixture);
    await world.lendThroughFirst(world.link, 50_000n * USDC);
    await world.lendThroughFirst(world.steth, 100_000n * USDC);
    await world.borrow(borrower, { market: world.steth, held: 1_000n, owed: 17_000n });

    await freeze();

    const { left, failures } = await report();
    expect([await readSaved(), left / USDC, failures]).to.deep.equal([83_000n * USDC, 17_000n, 0n]);
  });

  it("M1 asks for no shares that were burnt", async () => {
    const { world, freeze, report, readSaved } = await networkHelpers.loadFixture(fixture);
    await world.lend(world.steth, 100_000n * USDC);
    await world.burnShares(world.steth);
    await world.lend(world.steth, 5_000n * USDC);

    await freeze();

    expect([await readSaved(), (await report()).failures]).to.deep.equal([5_000n * USDC, 0n]);
  });

  for (const kind of Object.keys(UNREAD_ROUTES) as UnreadRoute[])
    it(`M3 reports a route that ${kind} until it is empty, and saves the rest`, async () => {
      const { world, deployed, asset, freeze, report, readSaved } = await networkHelpers.loadFixture(fixture);
      const { address, empty } = await addUnreadRoute(connection, world, kind);
      await world.addRoute(world.toV1);
      await world.lend("v1", 20_000n * USDC);
      await world.lendThroughFirst(world.steth, 100_000n * USDC);

      const isSilent = kind === "reverts" || kind === "burns all gas";
      const cause = isSilent ? "0x" : deployed.interface.encodeErrorResult("UnreadRoute", [address, 1_000]);
      await expect(freeze()).to.emit(deployed, "WithdrawalFailed").withArgs(asset, address, ZeroHash, cause);
      expect([await readSaved(), (await report()).failures]).to.deep.equal([120_000n * USDC, 1n]);

      await empty();
      expect((await report()).failures).to.equal(0n);
    });
});
