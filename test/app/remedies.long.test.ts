import { expect } from "chai";
import { toBeHex } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { formatAmount, parseAmount } from "../../app/loan/amounts.ts";
import { SELECTORS } from "../../app/loan/protect-calls.ts";
import { checkAmount, computeHealth, listAmounts, previewRemedy } from "../../app/loan/remedy-preview.ts";
import { planPayment, sendPayment } from "../../app/loan/send-remedy.ts";
import type { Payment } from "../../app/loan/send-remedy.ts";
import type { RemediesView, RemedyKind } from "../../app/loan/types.ts";
import { describeLoans } from "../../app/loan/view.ts";
import { sentenceOf } from "../../app/transaction.ts";
import type { Transaction } from "../../app/transaction.ts";
import type { LoanState } from "../../committee/page/borrower/types.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { deployKept } from "../committee/jobs/deleverager/aKeeper.ts";
import type { Kept } from "../committee/jobs/deleverager/aKeeper.ts";
import { readPoolView } from "../committee/page/aLoanView.ts";
import { USDC, WETH } from "../fixtures/deployDeleverager.ts";
import { aBorrower } from "./aBorrower.ts";
import { aState } from "./aState.ts";

describe("A typed amount", () => {
  it("keeps every digit, and is refused where it could be misread", () => {
    for (const typed of ["0", "100", "0.000001", "1.2340", "123456789012345678.9"])
      expect(formatAmount(parseAmount(typed, 6)!, 6)).to.equal(typed);
    expect(formatAmount(100n, 0)).to.equal("100");

    for (const typed of ["", ".", "1,5", "1 000", "-1", "1e3", "0x10", "0.0000001"])
      expect(parseAmount(typed, 6), typed).to.equal(null);
    expect(parseAmount("1,500", 0)).to.equal(1_500n);
    expect(() => parseAmount("25.000", 6)).to.throw("can be read in two ways");
  });
});

describe("Repaying and adding collateral, on the real Aave", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let kept: Kept;

  /** The loan has a health of 1.04, and its owner holds 10,000 USDC and 50 WETH without any allowance. */
  async function deployEndangered(): Promise<Kept> {
    const suite = await deployKept(connection);
    const weth = await suite.token("WETH");
    await weth.mint(suite.borrower, 50n * WETH);
    await weth.connect(suite.borrower).approve(suite.pool, 0);
    await suite.setPrice("WETH", 125);

    return suite;
  }

  before(async () => {
    connection = await network.create();
  });
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deployEndangered);
  });

  async function readRemedies(more: Partial<LoanState> = {}): Promise<RemediesView> {
    const pool = await readPoolView(kept, { deleverager: undefined });
    const answer = { ...aBorrower(), pools: [{ ...pool, loans: [{ ...pool.loans![0]!, ...more }] }] };
    const live = { state: aState(), now: answer.time, trouble: null, isBehind: false, isRun: false };

    return describeLoans({ ...live, answer }).loans[0]!.remedies;
  }

  function prefill(
    { offered, loan, pool, targetHealth }: RemediesView,
    kind: RemedyKind,
    preset = 0,
  ): Payment {
    const remedy = offered.find((one) => one.kind === kind)!;
    const { units } = listAmounts(loan, remedy, targetHealth).at(preset)!;

    return { owner: lowerHex(kept.borrower.address), pool, remedy, units };
  }

  const mine = (transaction: Transaction): Promise<unknown> =>
    connection.provider.request({
      method: "eth_sendTransaction",
      params: [{ from: kept.borrower.address, ...transaction }],
    });

  /** Through the borrower's wallet. Gives the transactions that it was asked for, and how it ended. */
  async function pay(payment: Payment, send = mine): Promise<{ sent: string[]; end: string }> {
    const sent: string[] = [];
    const request = async ({
      method,
      params = [],
    }: {
      method: string;
      params?: readonly unknown[];
    }): Promise<unknown> => {
      if (method === "eth_requestAccounts") return [kept.borrower.address];
      if (method !== "eth_sendTransaction") return connection.provider.request({ method, params });

      const transaction = params[0] as Transaction;
      const [name] = Object.entries(SELECTORS).find(([, selector]) => transaction.data.startsWith(selector))!;
      sent.push(`${name.split("(")[0]!} ${BigInt(`0x${transaction.data.slice(74, 138)}`)}`);

      return send(transaction);
    };
    const end = await sendPayment(payment, {
      chainId: 31_337,
      wallet: { request },
      onState: () => undefined,
    }).then(() => "done", sentenceOf);

    return { sent, end };
  }

  for (const [kind, call] of [
    ["repay", "repay"],
    ["add", "supply"],
  ] as const) {
    it(`reaches the previewed health with an exact approval, even if the wallet speeds it up: ${kind}`, async () => {
      const view = await readRemedies();
      const payment = prefill(view, kind);
      const { remedy, units } = payment;

      expect(await pay(payment, (one) => mine(one).then(() => toBeHex(1, 32)))).to.deep.equal({
        sent: [`approve ${units}`, `${call} ${units}`],
        end: "done",
      });
      expect(await kept.healthOf()).to.be.within(1.1, 1.101);
      expect(Math.abs((await kept.healthOf()) - computeHealth(view.loan, remedy, units, "pool"))).to.be.below(
        1e-6,
      );
    });

    it(`goes by the reference price while the feed is stuck: ${kind}`, async () => {
      const doubted = {
        asset: lowerHex(kept.tokens.WETH),
        name: "WETH",
        rule: "price-gap",
        referenceUsd: 110,
      } as const;
      const view = await readRemedies({
        alarm: { assets: [doubted], atReference: { health: 0.913, debtUsd: 10_000 } },
      });

      for (const { transaction } of planPayment(prefill(view, kind)).steps) await mine(transaction);
      await kept.setPrice("WETH", 110);
      expect(await kept.healthOf()).to.be.within(1.1, 1.101);
    });
  }

  it("resets a smaller allowance to 0 first, as USDT demands, and leaves a larger one alone", async () => {
    const usdc = (await kept.token("USDC")).connect(kept.borrower);
    const payment = { ...prefill(await readRemedies(), "repay"), units: 500n };

    await usdc.approve(kept.pool, 499);
    expect((await pay(payment)).sent).to.deep.equal(["approve 0", "approve 500", "repay 500"]);

    await usdc.approve(kept.pool, 501);
    expect((await pay(payment)).sent).to.deep.equal(["repay 500"]);
  });

  it("repays all, with the interest since the reading", async () => {
    await (await kept.token("USDC")).mint(kept.borrower, 100n * USDC);
    const payment = prefill(await readRemedies(), "repay", -1);
    await kept.time.increase(600);

    await pay(payment);
    expect((await kept.aave.pool.getUserAccountData(kept.borrower)).totalDebtBase).to.equal(0n);
  });

  it("offers only what the supply cap and the wallet allow, and says when that falls short", async () => {
    await kept.aave.configurator.setSupplyCap(kept.tokens.WETH, 1_000_202);
    const view = await readRemedies();
    const payment = prefill(view, "add");

    expect(checkAmount("3", payment.remedy)).to.contain("The supply cap leaves room for 1.9798");
    expect(checkAmount("10000.01", prefill(view, "repay").remedy)).to.contain("The wallet holds 10,000");
    expect(previewRemedy(view.loan, payment.remedy, payment.units, 1.1).warning).to.contain(
      "stays below 1.10",
    );
    expect((await pay(payment)).end).to.equal("done");
    expect((await readRemedies()).refusals).to.deep.equal([
      "WETH cannot be added: its supply cap is reached.",
    ]);
  });

  it("repays during a freeze, and says why nothing else is offered", async () => {
    const { aave, tokens, borrower, stranger } = kept;
    for (const asset of [tokens.WETH, tokens.USDC]) await aave.configurator.setReserveFreeze(asset, true);

    const frozen = await readRemedies();
    expect(frozen.refusals).to.deep.equal(["WETH cannot be added: it is frozen."]);
    expect((await pay(prefill(frozen, "repay"))).end).to.equal("done");

    const usdc = (await kept.token("USDC")).connect(borrower);
    await usdc.transfer(stranger, await usdc.balanceOf(borrower));
    expect((await readRemedies()).refusals).to.include("USDC cannot be repaid: the wallet holds none.");
    expect((await pay(prefill(frozen, "repay"))).sent).to.deep.equal([]);

    await aave.configurator["setReservePause(address,bool)"](tokens.USDC, true);
    const paused = await readRemedies();
    expect([paused.offered, paused.refusals[0]]).to.deep.equal([[], "USDC cannot be repaid: it is paused."]);
  });

  it("sends no deposit if the asset is frozen while its owner approves", async () => {
    const { sent, end } = await pay(prefill(await readRemedies(), "add"), async (transaction) => {
      await kept.aave.configurator.setReserveFreeze(kept.tokens.WETH, true);
      return mine(transaction);
    });

    expect(sent).to.have.length(1);
    expect(end).to.match(/Only the allowance was changed.*Aave would refuse this now/);
  });
});
