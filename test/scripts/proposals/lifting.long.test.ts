import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Interface, parseEther } from "ethers";
import type { Ended } from "../../fixtures/runBreakwater.ts";
import { RUNGS } from "../../../committee/page/types.ts";
import { aGovernedMarket } from "./aGovernedMarket.ts";

const RUNBOOK = readFileSync(join(import.meta.dirname, "../../../docs/runbook.md"), "utf8");
const RECIPE = /### Aave\n[^]*?```text\n([^]*?)```/.exec(RUNBOOK)![1]!;
const VARIABLE_RATE = 2;
/** The pool's libraries throw it, so the pool's own ABI lacks it. */
const AAVE_ERRORS = { interface: new Interface(["error BorrowingNotEnabled()"]) };

describe("Lifting the guardian's freeze of WETH on the real Aave", function () {
  this.timeout(300_000);
  let world: Awaited<ReturnType<typeof aGovernedMarket>>;
  let snapshot: { restore(): Promise<void> };

  before(async () => {
    world = await aGovernedMarket();
    const { aave, connection, pool, weth } = world;
    const [admin] = await connection.ethers.getSigners();

    const adapter = await connection.ethers.deployContract("AaveV3PauseAdapter", [aave.provider, admin, []]);
    await aave.acl.addRiskAdmin(adapter);
    await adapter.raise(pool, weth, RUNGS.indexOf("frozen"));

    snapshot = await connection.networkHelpers.takeSnapshot();
  });

  afterEach(() => snapshot.restore());
  after(() => world.close());

  async function propose(text: string): Promise<Ended> {
    const [admin] = await world.connection.ethers.getSigners();
    const file = world.write("lift.txt", text);

    return world.breakwater(
      "propose",
      file,
      "--rpc",
      world.rpc,
      "--pool",
      world.pool,
      "--safe",
      admin!.address,
      "--condition",
      world.condition,
    );
  }

  /** Proposes a text and makes its calls. Resolves with the review that was printed. */
  async function carryOut(text: string): Promise<string> {
    const { code, stdout, stderr } = await propose(text);
    expect(code, stderr).to.equal(0);

    const [admin] = await world.connection.ethers.getSigners();
    const written = readFileSync(join(world.folder, "proposal/calls.json"), "utf8");
    for (const call of (JSON.parse(written) as { calls: object[] }).calls) await admin!.sendTransaction(call);

    return stdout;
  }

  /** A new borrower deposits WETH, and borrows WETH against it. */
  async function borrowEther(): Promise<bigint> {
    const { aave, connection, weth } = world;
    const borrower = (await connection.ethers.getSigners()).at(-1)!;
    const token = await connection.ethers.getContractAt("DemoToken", weth);
    const pool = aave.pool.connect(borrower);

    await token.mint(borrower, parseEther("10"));
    await token.connect(borrower).approve(pool, parseEther("10"));
    await pool.supply(weth, parseEther("10"), borrower, 0);
    await pool.borrow(weth, parseEther("1"), VARIABLE_RATE, 0, borrower);

    return token.balanceOf(borrower);
  }

  it("reopens the market with the runbook's lines", async () => {
    const review = await carryOut(RECIPE);

    expect(review)
      .to.contain("Allows deposits and loans of WETH again.")
      .and.contain("Lets WETH be borrowed.");
    expect(await borrowEther()).to.equal(parseEther("1"));
  });

  it("says that loans stay impossible if no line switches borrowing on", async () => {
    const review = await carryOut("unfreeze WETH\nrestore WETH's LTV");

    expect(review).to.contain(
      "Allows deposits of WETH again, but no loans: its borrowing stays switched off.",
    );
    expect(review).not.to.contain("loans of WETH again");
    await expect(borrowEther()).to.be.revertedWithCustomError(AAVE_ERRORS, "BorrowingNotEnabled");
  });

  it("refuses to switch borrowing on while the reserve stays frozen", async () => {
    const { code, stderr } = await propose("switch on borrowing of WETH");

    expect(stderr).to.contain('it needs "unfreeze WETH"');
    expect(code).to.equal(1);
  });
});
