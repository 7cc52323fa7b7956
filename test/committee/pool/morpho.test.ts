import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { Simulation } from "../../../committee/scoring/scores/pool/simulate.ts";
import { deployMetaMorpho, morphoPrice } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aReadPool } from "./aReadPool.ts";

const USDC = 10n ** 6n;
const TOKEN = 10n ** 18n;

/** A vault with three borrowers in two markets, at 210 USD a wstETH and 4 a LINK. */
async function aVault() {
  const connection = await network.create();
  const { ethers } = connection;
  const world = await deployMetaMorpho(connection);
  const { morpho, steth, link, usdc, address, borrow, deposit } = world;
  await deposit(1_200_000n * USDC);
  const [, , , liquidator, ...borrowers] = await ethers.getSigners();
  const stories = [
    { market: steth, held: 100n, owed: 17_000n },
    { market: steth, held: 50n, owed: 5_000n },
    { market: link, held: 5_000n, owed: 14_000n },
  ];
  for (const [i, story] of stories.entries()) await borrow(borrowers[i]!, story);
  await usdc.mint(liquidator!, 100_000n * USDC);
  await usdc.connect(liquidator).approve(morpho, 100_000n * USDC);
  const read = (await aReadPool(connection, address, "morpho")).startNode();
  return { ...world, liquidator: liquidator!, borrowers, read };
}

describe("The loans of a MetaMorpho vault", () => {
  it("are those of its markets, and are liquidated in a simulation as by Morpho itself", async () => {
    const { morpho, steth, link, usdc, liquidator, borrowers, read } = await aVault();
    const before = await read();
    const tokens = [usdc, steth.token, link.token];
    expect(before.assets.map(({ asset }) => asset)).to.deep.equal(
      await Promise.all(tokens.map(async (token) => lowerHex(await token.getAddress()))),
    );
    expect(
      before.loans.map(({ borrower, collateral, debt }) => [
        borrower,
        collateral[0]!.asset,
        collateral[0]!.usd,
        Math.round(debt[0]!.usd),
      ]),
    ).to.deep.equal([
      [lowerHex(borrowers[0]!.address), 1, 21_000, 17_000],
      [lowerHex(borrowers[1]!.address), 1, 10_500, 5_000],
      [lowerHex(borrowers[2]!.address), 2, 20_000, 14_000],
    ]);

    const everybody = before.assets.map(() => ({ depthUsd: 1e15, gasUsd: 0 }));
    const day = new Simulation(before.loans, everybody, before.calls).run(Float64Array.from([1, 0.7, 0.8]));

    const lent = async () =>
      Promise.all(
        [steth, link].map(async ({ id }) => Number((await morpho.market(id)).totalSupplyAssets) / 1e6),
      );
    const lentBefore = await lent();
    await steth.oracle.setPrice(morphoPrice(147n));
    await link.oracle.setPrice(morphoPrice(32n) / 10n);
    const desk = morpho.connect(liquidator);
    const healthy = desk.liquidate(steth.params, borrowers[1]!, TOKEN, 0, "0x");
    await expect(healthy).to.be.revertedWith("position is healthy");
    await desk.liquidate(steth.params, borrowers[0]!, 100n * TOKEN, 0, "0x");
    const { borrowShares } = await morpho.position(link.id, borrowers[2]!);
    await desk.liquidate(link.params, borrowers[2]!, 0, borrowShares, "0x");
    const seized = await link.token.balanceOf(liquidator);
    // Lenders lose what Morpho writes off, and nothing else.
    const lost = (await lent()).map((usd, i) => lentBefore[i]! - usd);

    expectNearly(day.liquidatedUsd[1], 14_700, 1e-3);
    expectNearly(day.liquidatedUsd[2], Number(seized) * 3.2e-18, 1e-3);
    expect(lost[0]).to.be.greaterThan(2_000);
    expectNearly(day.writtenOffUsd[1], lost[0]!, 1e-3);
    expect([day.writtenOffUsd[2], lost[1]]).to.deep.equal([0, 0]);

    const after = await read();
    expect(after.disagreeing).to.deep.equal([]);
    expect(after.loans.map(({ borrower }) => borrower)).to.deep.equal([lowerHex(borrowers[1]!.address)]);
  });
});
