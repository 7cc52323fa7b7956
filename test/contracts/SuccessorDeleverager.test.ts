import { expect } from "chai";
import { MaxUint256, id as hashOfText } from "ethers";
import { network } from "hardhat";
import { deployDeleverager } from "../fixtures/deployDeleverager.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

type World = Awaited<ReturnType<typeof deployDeleverager>>;

async function aProtectedLoan(): Promise<World> {
  const world = await deployDeleverager(connection);
  await world.protect();

  return world;
}

/** It is appointed, and the borrower has opted in. */
async function createSuccessor({
  aave,
  oracle,
  dao,
  brake,
  deleverager,
  borrower,
  keeper,
  terms,
  aToken,
  token,
}: World) {
  const succession = {
    successions: await ethers.deployContract("Successions"),
    predecessor: deleverager,
    installer: dao,
  };
  const next = await ethers.deployContract("SuccessorDeleverager", [
    aave.providerAddress,
    oracle,
    dao,
    brake,
    succession,
  ]);
  for (const role of ["SUCCESSOR_ROLE", "DISABLER_ROLE"]) await deleverager.grantRole(hashOfText(role), next);

  await (await aToken("WETH")).connect(borrower).approve(next, MaxUint256);
  await next.connect(borrower).protect(terms, []);
  await (await token("USDC")).connect(keeper).approve(next, MaxUint256);

  return next;
}

describe("SuccessorDeleverager", () => {
  it("U1 repays nothing before its takeover, and then what its predecessor would have", async () => {
    const world = await networkHelpers.loadFixture(aProtectedLoan);
    const next = await createSuccessor(world);
    await world.setPrice("WETH", 125);

    await expect(next.connect(world.keeper).deleverage(world.request)).to.be.revertedWithCustomError(
      next,
      "NothingToRepay",
    );

    await next.takeOver();
    await expect(next.connect(world.keeper).deleverage(world.request)).to.emit(next, "Deleveraged");
  });

  it("U2 D6 records no price of an asset that its predecessor has disabled", async () => {
    const world = await networkHelpers.loadFixture(aProtectedLoan);
    const { borrower, tokens } = world;
    await world.supply(borrower, "LINK", 5_000);
    await world.borrow(borrower, "USDC", 5_500);
    await world.deleverager.connect(world.brake).disable(tokens.LINK);
    await world.setPrice("LINK", 0.004);
    const { reason: refusal } = await world.quote();

    const next = await createSuccessor(world);
    await next.takeOver();

    expect(await next.highestPriceOf(tokens.LINK)).to.equal(0n);
    expect(await next.highestPriceOf(tokens.WETH)).to.be.above(0n);
    expect((await next.quote(borrower, tokens.WETH, tokens.USDC, MaxUint256)).reason).to.equal(refusal);
  });
});
