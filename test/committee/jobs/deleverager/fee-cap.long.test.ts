import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import { network } from "hardhat";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { readPoolView } from "../../page/aLoanView.ts";
import { aFeeCap } from "./aFeeCap.ts";
import { KEEPER, aKeeper, deploySelling, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { GWEI } from "./aMempool.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("A keeper behind a client's cap on fees", function () {
  this.timeout(300_000);
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await networkHelpers.setBalance(KEEPER, parseEther("100"));
    await kept.supply(kept.dao, "USDC", 1e7);
  });

  async function mineAt(gwei: bigint): Promise<void> {
    await ethers.provider.send("hardhat_setNextBlockBaseFeePerGas", [toQuantity(gwei * GWEI)]);
    await networkHelpers.mine();
  }

  /** Loans of USD 50,000, and a keeper that has its executor. Ether then falls. */
  async function start(count: number) {
    const owners = await openLoans(kept, count, 500);
    const cap = aFeeCap();
    const logged: object[] = [];
    const log = { ...silentLogger, debug: (fields: object) => void logged.push(fields) };
    const node = aKeeper(kept, { tamper: cap.tamper, log });
    await node.look();
    await kept.moveEther(130);
    return { ...node, cap, owners, logged };
  }

  for (const [gwei, least] of [
    [100n, 13],
    [200n, 6],
    [800n, 1],
  ] as const)
    it(`K11: repays ${least} or more of 24 loans in the first look at ${gwei} gwei`, async () => {
      await kept.ether.add(50, 400, 1e8);
      const { look, keeper } = await start(24);
      await mineAt(gwei);

      await look();

      expect(keeper.state.repayments).to.be.within(least, 23);
      expect(keeper.state).to.deep.include({ failureGas: 0, failure: null, problems: [] });
    });

  it("K11: gives the only place to the loan that is nearest to its liquidation", async () => {
    const { look, owners } = await start(4);
    await kept.setPrice("WETH", 200);
    await kept.borrow(owners[2]!, "USDC", 3_000);
    await kept.setPrice("WETH", 130);
    await mineAt(800n);

    await look();

    const repaid = await kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());
    expect(repaid.map(({ args }) => args.borrower)).to.deep.equal([owners[2]!.address]);
  });

  it("K11, K12: names the cap where no repayment fits, protects no loan, and goes on once the cap is raised", async () => {
    const { look, keeper, advice, cap, logged } = await start(1);
    await kept.supply(kept.borrower, "WETH", 5_000);
    await kept.borrow(kept.borrower, "USDC", 300_000);
    await kept.protect();
    const readHealthy = async () => (await readPoolView(kept, { keeper })).protection!;

    await mineAt(1_200n);
    await look();
    expect(keeper.state.repayments).to.equal(0);
    expect(logged.at(-1)).to.include({ event: "deleverager.looked", overCap: 1 });
    expect(advice()).to.include("One repayment takes about").and.include("--rpc.txfeecap");
    expect(await readHealthy()).to.nested.include({ isProtected: false, "keeper.stoppage": "FeeCap" });

    cap.wei = parseEther("10");
    await mineAt(1_200n);
    await look(12_000);
    await look(12_000);
    expect([keeper.state.repayments, advice()]).to.deep.equal([1, ""]);
    expect(logged.at(-1)).to.include({ event: "deleverager.looked", overCap: 0 });
    expect((await readHealthy()).isProtected).to.equal(true);
  });
});
