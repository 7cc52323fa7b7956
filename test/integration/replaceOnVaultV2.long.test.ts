import { expect } from "chai";
import { network } from "hardhat";
import { RUNG } from "../../contracts/testing/worlds.ts";
import { deployVaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import { addUnreadRoute } from "../fixtures/adapters/unreadRoutes.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { GREEN, anExample, vaultReserves } from "../fixtures/anExample.ts";
import type { Example } from "../fixtures/anExample.ts";
import { TIMELOCK_DELAY, aReplacing, useCodeOf } from "../fixtures/replacing.ts";

const USDC = 10n ** 6n;
const REPLACED = ["MorphoVaultV2Adapter", "MorphoVaultV2LossFeed"] as const;

describe("A deployment of 0.9.0 on a Vault V2", function () {
  this.timeout(1_800_000);
  let example: Example;
  after(() => example.close());

  it("has faults that check names and replaces mends, and fails the check with an unread route", async () => {
    const connection = await network.create();
    const { ethers, networkHelpers } = connection;
    const world = await deployVaultV2(connection);
    example = await anExample(connection, "morpho-vault-v2", {
      morphoVaultV2: { vault: world.address },
      reserves: await vaultReserves(connection, world),
    });
    const { propose, executeProposal, readAddress, actAs } = aReplacing(connection, example);
    for (const key of ["deployer", "dao"] as const) await example.deploy(key, useCodeOf("0.9.0"));

    const said = await example.check();
    expect(said)
      .to.contain(`FAULT MorphoVaultV2LossFeed at ${readAddress("MorphoVaultV2LossFeed")}, of release 0.9.0`)
      .and.contain(`"${readAddress("MorphoVaultV2LossFeed")}"`);

    await world.lendThroughFirst(world.steth, 100_000n * USDC);

    await propose(...REPLACED);
    await executeProposal();
    expect(await readRefusal(example.check())).to.contain("referenceFeed");
    expect(await example.deploy("dao")).to.contain("Change the list of markets");
    await networkHelpers.time.increase(TIMELOCK_DELAY);
    expect(await example.deploy("deployer")).to.contain("Everything stands as planned");
    const mended = await example.check();
    expect(mended).to.match(GREEN);
    expect(mended.match(/^FAULT \w+/gm)).to.deep.equal(["FAULT ShadowLedger"]);

    const adapter = await ethers.getContractAt(
      "MorphoVaultV2Adapter",
      readAddress(REPLACED[0]),
      await actAs("PauseGuardian"),
    );
    await adapter.raise(world.address, world.steth.token, RUNG.freeze);
    await adapter.withdrawIdle(world.address, world.steth.token);
    expect(await world.usdc.balanceOf(world.address)).to.equal(100_000n * USDC);

    const { address, empty } = await addUnreadRoute(connection, world, "burns all gas");
    expect(await readRefusal(example.check())).to.contain(`${address.toLowerCase()} is unprotected`);
    expect(await example.deploy("deployer")).to.contain("Everything stands as planned");
    await empty();
    expect(await example.check()).to.match(GREEN);
  });
});
