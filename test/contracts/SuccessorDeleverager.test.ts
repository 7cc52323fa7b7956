import { expect } from "chai";
import { MaxUint256, id as hashOfText } from "ethers";
import { network } from "hardhat";
import { deployDeleverager } from "../fixtures/deployDeleverager.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const EIGHT_DAYS = 8 * 86_400;

type World = Awaited<ReturnType<typeof deployDeleverager>>;

async function aProtectedLoan(): Promise<World> {
  const world = await deployDeleverager(connection);
  await world.protect();

  return world;
}

async function aLoanWithLink(): Promise<World> {
  const world = await networkHelpers.loadFixture(aProtectedLoan);
  await world.supply(world.borrower, "LINK", 5_000);
  await world.borrow(world.borrower, "USDC", 5_500);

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

  it("U2 D6 sells nothing beside a disabled asset's broken price, in whatever order things have happened", async () => {
    const listOrders = (steps: readonly string[]): string[][] =>
      steps.length === 0
        ? [[]]
        : steps.flatMap((first) =>
            listOrders(steps.filter((step) => step !== first)).map((rest) => [first, ...rest]),
          );

    for (const order of listOrders(["create", "break", "disable", "wait"])) {
      const world = await networkHelpers.loadFixture(aLoanWithLink);
      const { borrower, tokens, deleverager } = world;
      let next: Awaited<ReturnType<typeof createSuccessor>> | undefined;

      for (const step of order) {
        if (step === "create") next = await createSuccessor(world);
        if (step === "break") await world.setPrice("LINK", 0.004);
        if (step === "disable") await deleverager.connect(world.brake).disable(tokens.LINK);
        if (step === "wait") await networkHelpers.time.increase(EIGHT_DAYS);
      }

      const before = await world.quote();
      await next!.takeOver();
      const after = await next!.quote(borrower, tokens.WETH, tokens.USDC, MaxUint256);

      expect([after.reason, after.taken], order.join()).to.deep.equal([before.reason, 0n]);
      expect(await next!.highestPriceOf(tokens.LINK), order.join()).to.equal(4n * 10n ** 8n);
    }
  });

  it("U2 keeps an asset disabled that the brake has disabled on it before the takeover", async () => {
    const world = await networkHelpers.loadFixture(aProtectedLoan);
    const next = await createSuccessor(world);
    await next.connect(world.brake).disable(world.tokens.WETH);

    await next.takeOver();

    expect([
      await next.isDisabled(world.tokens.WETH),
      await next.isDisabled(world.tokens.USDC),
    ]).to.deep.equal([true, false]);
  });
});
