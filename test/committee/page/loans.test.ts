import { expect } from "chai";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { describeKnownShare } from "../../../committee/lib/words.ts";
import { effectOnLoans } from "../../../committee/proposals/simulation/loans.ts";
import type { LoansState } from "../../../committee/page/types.ts";
import { toPoolBook } from "../../../committee/pool/aave/loans.ts";
import { NEVER, aLendingPool } from "../pool/aLendingPool.ts";
import { aCall } from "../proposals/aJudgedCall.ts";

describe("A proposal's effect on the loans of a real Aave market", function () {
  this.timeout(120_000);
  let world: Awaited<ReturnType<typeof aLendingPool>>;
  before(async () => {
    world = await aLendingPool();
  });

  /** New LTV and threshold for WETH, proposed by whoever is the market's admin; in the test that makes calls by itself. */
  const effectOf = async (ltv: number, threshold: number, isWhole = true): Promise<LoansState | null> => {
    const { connection, aave, rpc, read } = world;
    const [admin] = await connection.ethers.getSigners();
    const calldata = aave.configurator.interface.encodeFunctionData("configureReserveAsCollateral", [
      aave.tokens["WETH"]!,
      ltv,
      threshold,
      105_00,
    ] as never) as Hex;
    const target = lowerHex(await aave.configurator.getAddress());
    const action = aCall(target, calldata);
    const multicall = lowerHex(await (await connection.ethers.deployContract("Multicall3")).getAddress());
    const block = await rpc.head(NEVER);
    const pool = lowerHex(await aave.pool.getAddress());
    const reader = {
      config: { pool, protocol: "aave" as const, fromBlock: 0, assets: {}, gasUsd: 10 },
      read: async () => {
        const found = await read();
        const accounts = new Map(found.accounts);
        if (!isWhole) accounts.delete(lowerHex(world.borrowers[0]!.address));

        const book = { ...toPoolBook(pool, { ...found, accounts }), disagreeing: isWhole ? [] : [pool] };
        return { config: reader.config, book, depthsUsd: [] };
      },
    };
    const payload = { actions: [action], timelock: lowerHex(admin!.address), governor: pool };
    return effectOnLoans(payload, reader, block, {
      reader: rpc,
      multicall,
      blockHash: block.hash,
      signal: NEVER,
    });
  };

  it("tells a harm, but no all-clear, from loans that do not add up to the pool's debt", async () => {
    expect(await effectOf(80_00, 83_00, false)).to.equal(null);
    expect((await effectOf(70_00, 75_00, false))?.dueLoans).to.equal(1);
  });

  it("says which share of the debt its figures cover, where a borrower was not found", async () => {
    const { aave, borrowers } = world;
    const accounts = await Promise.all(borrowers.slice(0, 7).map((who) => aave.pool.getUserAccountData(who)));
    const debts = accounts.map(({ totalDebtBase }) => Number(totalDebtBase));
    const share = 1 - debts[0]! / debts.reduce((sum, debt) => sum + debt);

    const { knownBps } = (await effectOf(70_00, 75_00, false))!;

    expect(knownBps).to.be.closeTo(Math.round(10_000 * share), 2);
    expect(describeKnownShare(knownBps)).to.contain(
      `with ${(Math.floor(1_000 * share) / 10).toFixed(1)} % of`,
    );
    expect(await effectOf(70_00, 75_00)).not.to.have.property("knownBps");
  });

  it("finds who could be liquidated at once, and how much less can be borrowed, as the market itself has it afterwards", async () => {
    const foretold = (await effectOf(70_00, 75_00))!;
    const { aave, borrowers, connection } = world;
    const accounts = () => Promise.all(borrowers.slice(0, 7).map((who) => aave.pool.getUserAccountData(who)));
    const room = (all: Awaited<ReturnType<typeof accounts>>) =>
      all.reduce((sum, { availableBorrowsBase }) => sum + Number(availableBorrowsBase) / 1e8, 0);
    const before = await accounts();
    const snapshot = await connection.networkHelpers.takeSnapshot();
    await aave.configurator.configureReserveAsCollateral(aave.tokens["WETH"]!, 70_00, 75_00, 105_00);
    const after = await accounts();
    await snapshot.restore();
    const due = after.filter(({ healthFactor }) => healthFactor < 10n ** 18n);
    expect(due).to.have.length.above(0);
    expect(foretold.dueLoans).to.equal(due.length);
    const owed = due.reduce((sum, { totalDebtBase }) => sum + Number(totalDebtBase) / 1e8, 0);
    expect(foretold.dueUsd).to.be.closeTo(Math.round(owed), 1);
    expect(foretold.borrowableUsd).to.be.closeTo(Math.round(room(after) - room(before)), 2);
  });

  it("finds how much more can be borrowed, and leaves nothing behind", async () => {
    expect((await effectOf(82_00, 84_00))!.borrowableUsd).to.be.above(0);
    expect(await effectOf(80_00, 83_00)).to.include({ loans: 7, dueLoans: 0, dueUsd: 0, borrowableUsd: 0 });
  });

  it("says nothing where the calls revert", async () => {
    expect(await effectOf(99_00, 50_00)).to.equal(null);
  });
});
