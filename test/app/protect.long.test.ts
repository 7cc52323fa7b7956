import { expect } from "chai";
import { MaxUint256, toBeHex } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { YEAR, encodeClearing, encodeRevocation } from "../../app/loan/protect-calls.ts";
import { clear, protect } from "../../app/loan/protect.ts";
import { isRefusal, mayBeRefusal } from "../../app/refusal.ts";
import { planOne, planProtection } from "../../app/loan/safe-batch.ts";
import type { Batch } from "../../app/loan/safe-batch.ts";
import { writeSafeFile } from "../../app/loan/safe-file.ts";
import { sentenceOf } from "../../app/transaction.ts";
import type { Sending, Transaction } from "../../app/transaction.ts";
import { readPoolView } from "../committee/page/aLoanView.ts";
import { deployKept } from "../committee/jobs/deleverager/aKeeper.ts";
import type { Kept } from "../committee/jobs/deleverager/aKeeper.ts";
import { deploySafe } from "../fixtures/deploySafe.ts";

describe("A wallet's no", () => {
  it("is heard by its code or its words, however deep it is wrapped", () => {
    const refusals = [
      { code: 4001 },
      { code: 5000, message: "" },
      { code: "ACTION_REJECTED" },
      { code: -32603, data: { originalError: { code: 4001 } } },
      new Error("Failed", { cause: new Error("User denied message signature.") }),
      { message: "Request cancelled" },
      "Rejected by user",
    ];

    for (const refusal of refusals)
      expect(sentenceOf(refusal), JSON.stringify(refusal)).to.equal("You cancelled. Nothing was sent.");
  });

  it("is not put into the owner's mouth, and a missing method is none", () => {
    const ofEndpoint = new Error("The node rejected it: insufficient funds.");

    expect([isRefusal(ofEndpoint), mayBeRefusal(ofEndpoint)]).to.deep.equal([false, true]);
    for (const error of [{ code: 5101, message: "Unsupported methods." }, { code: 4200 }, null])
      expect(mayBeRefusal(error)).to.equal(false);
  });
});

describe("Changing a protection, on the real Aave", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let kept: Kept;
  before(async () => {
    connection = await network.create();
  });
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deployKept);
  });

  const read = async (who?: string) => (await readPoolView(kept, {}, who)).protection!;
  const chooseOffered = async (who?: string) => ({
    ...(await read(who)).offer!,
    expiry: (await kept.time.latest()) + YEAR,
  });
  const locate = (owner: string) => ({
    owner: owner.toLowerCase(),
    pool: kept.pool,
    deleverager: kept.address,
  });
  const askChain = (method: string, ...params: readonly unknown[]): Promise<unknown> =>
    connection.provider.request({ method, params });

  /** The borrower's wallet, which passes on what `own` does not answer. */
  function aSending(own: (method: string, first: unknown) => unknown = () => undefined): Sending {
    const request = async ({ method, params = [] }: { method: string; params?: readonly unknown[] }) =>
      method === "eth_requestAccounts"
        ? [kept.borrower.address]
        : ((await own(method, params[0])) ?? askChain(method, ...params));

    return { chainId: 31_337, wallet: { request }, onState: () => undefined };
  }
  const tryProtecting = async (sending: Sending): Promise<string> =>
    protect(locate(kept.borrower.address), await chooseOffered(), sending).then(() => "done", sentenceOf);

  it("asks for no transaction after a permit was declined", async () => {
    const asked: string[] = [];
    const sending = aSending((method) => {
      if (method.startsWith("eth_s")) asked.push(method);
      if (method === "eth_signTypedData_v4") throw Object.assign(new Error("No."), { code: 5000 });
    });

    expect(await tryProtecting(sending)).to.equal("You cancelled. Nothing was sent.");
    expect(asked).to.deep.equal(["eth_signTypedData_v4"]);
  });

  /** A wallet that gives one hash and mines another transaction with the same nonce. */
  async function aReplacing(replace: (sent: unknown) => unknown, isPublic: boolean): Promise<Sending> {
    const from = kept.borrower.address;
    const nonce = await askChain("eth_getTransactionCount", from, "latest");

    return aSending(async (method, first) => {
      if (method === "eth_getTransactionByHash" && isPublic) return { from, nonce };
      if (method !== "eth_sendTransaction") return undefined;
      await askChain(method, replace(first));
      return toBeHex(1, 32);
    });
  }

  it("says that a cancelled transaction protects nothing, and goes on waiting where no mempool shows it", async () => {
    const cancel = () => ({ from: kept.borrower.address, to: kept.borrower.address });

    expect(await tryProtecting(await aReplacing(cancel, true))).to.equal(
      "The transaction was cancelled or replaced in your wallet. The loan is not protected.",
    );

    const stop = new AbortController();
    const onState: Sending["onState"] = (state, words) => {
      if (state === "unknown") stop.abort(new Error(words));
    };
    const sending = { ...(await aReplacing(cancel, false)), onState, signal: stop.signal };
    expect(await tryProtecting(sending)).to.include("may have been cancelled or replaced");
  });

  it("takes a transaction that was sped up for a success", async () => {
    expect(await tryProtecting(await aReplacing((sent) => sent, true))).to.equal("done");
    expect((await read()).isProtected).to.equal(true);
  });

  it("switches a collateral off, but not after the loan has come to depend on it", async () => {
    await kept.supply(kept.borrower, "WBTC", 1);
    await kept.protect();
    const clearing = (await read()).clearings![0]!;
    const tryClearing = () =>
      clear(locate(kept.borrower.address), clearing, aSending()).then(() => "done", sentenceOf);

    await kept.setPrice("WETH", 130);
    expect(await tryClearing()).to.include("The loan has lost health since it was read.");
    expect((await read()).isProtected).to.equal(false);

    await kept.setPrice("WETH", 200);
    expect(await tryClearing()).to.equal("done");
    expect((await read()).isProtected).to.equal(true);
  });

  it("lets a real Safe protect its loan, switch a collateral off and revoke, from the files alone", async () => {
    const { aave, tokens, stranger } = kept;
    const { safe, call } = await deploySafe(connection, stranger);
    const owner = await safe.getAddress();
    const place = locate(owner);
    const time = await kept.time.latest();
    const execute = async (batch: Batch) => {
      const file = JSON.parse(writeSafeFile(batch, { owner, chainId: 31_337, time })) as {
        chainId: string;
        transactions: Transaction[];
      };
      expect(file.chainId).to.equal("31337");
      for (const { to, data, value } of file.transactions) await call(to, data, BigInt(value));
    };

    for (const symbol of ["WETH", "LINK"] as const) {
      const token = await kept.token(symbol);
      await token.mint(stranger, 10n ** 19n);
      await token.connect(stranger).approve(aave.pool, MaxUint256);
      await aave.pool.connect(stranger).supply(tokens[symbol], 10n ** 19n, owner, 0);
    }
    await call(
      kept.pool,
      aave.pool.interface.encodeFunctionData("borrow", [tokens.USDC, 10n ** 9n, 2, 0, owner]),
    );

    await execute(planProtection(place, await chooseOffered(owner)));
    expect((await read(owner)).isProtected).to.equal(true);

    await kept.deleverager.disable(tokens.LINK);
    const { isProtected, clearings } = await read(owner);
    expect(isProtected).to.equal(false);
    await execute(planOne("Switch LINK off", encodeClearing(place, clearings![0]!.asset)));
    expect((await read(owner)).isProtected).to.equal(true);

    await execute(planOne("End the protection", encodeRevocation(place)));
    expect(await read(owner)).to.include({ terms: null, isProtected: false });
  });
});
