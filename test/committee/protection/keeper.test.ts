import { expect } from "chai";
import { MaxUint256, Wallet, ZeroHash, id, parseEther, toBeHex } from "ethers";
import type { SigningKey } from "ethers";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../committee/chain/errors.ts";
import { deleveragerAbi } from "../../../committee/lib/abi.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { diagnoseDeleverager } from "../../../committee/operator/doctor/deleverager.ts";
import { assembleKeeper } from "../../../committee/protection/assemble.ts";
import type { NodeDeps } from "../../../committee/parts.ts";
import { aCheck } from "../../fixtures/committee/aCheck.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { USDC } from "../../fixtures/deployDeleverager.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { KEEPER, KEEPER_KEY, aKeeper, addEmptyOptIns, deployKept, openLoans } from "./aKeeper.ts";
import type { Kept } from "./aKeeper.ts";

/** The loan of the fixture has a health of 1.08 at this price, and its trigger is 1.15. */
const FALLEN = 130;
const MINUTE = 60_000;

describe("The deleverager's keeper", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let kept: Kept;
  before(async () => {
    connection = await network.create();
  });
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deployKept);
    await kept.protect();
  });
  const send = (method: string, ...params: unknown[]) => connection.ethers.provider.send(method, params);
  const nonce = async (tag = "latest") => Number(await send("eth_getTransactionCount", KEEPER, tag));
  const repayments = () => kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());
  const asKeeper = () => new Wallet(KEEPER_KEY, connection.ethers.provider);
  const keepOnly = async (usdc: bigint) =>
    (await kept.token("USDC")).connect(asKeeper()).transfer(kept.stranger, (100_000n - usdc) * USDC);

  it("K1: leaves a healthy loan alone, repays it after a fall at a gain, and withdraws the collateral", async () => {
    const { look, keeper, metrics } = aKeeper(kept);
    await look();
    expect(await nonce()).to.equal(0);
    await kept.setPrice("WETH", FALLEN);
    await look();
    const [event] = await repayments();
    const { repaid, taken } = event!.args;
    expectNearly(await kept.healthOf(), 1.21, 0.001);
    expect(await (await kept.token("WETH")).balanceOf(KEEPER)).to.be.closeTo(taken, 2);
    const { data } = await event!.getTransaction();
    const [{ minTaken }] = deleveragerAbi.decodeFunctionData("deleverage", data);
    const gasWei = parseEther("10") - (await connection.ethers.provider.getBalance(KEEPER));
    const spentUsd = Number(repaid) / 1e6 + (Number(gasWei) / 1e18) * FALLEN;
    expectNearly((Number(minTaken) / 1e18) * FALLEN * 0.997 - spentUsd, 0.1, 0.1);
    expect(keeper.state).to.deep.include({ borrowers: 1, due: 0, problems: [], failure: null });
    expect(await metrics.text()).to.match(/breakwater_deleverager_total\{outcome="repaid".* 1/);
    await look();
    expect(await nonce(), "approval, repayment, withdrawal").to.equal(3);
  });

  it("K1: sends nothing in a dry run, or while selling or gas cost more than the fee", async () => {
    await kept.setPrice("WETH", FALLEN);
    const dear = (method: string) => (method === "eth_maxPriorityFeePerGas" ? toBeHex(100e9) : undefined);
    // Gas is paid in a currency of USD 8,000.
    const dearGas = { tamper: dear, settings: { gasFeed: kept.aave.feeds.WBTC } };
    for (const options of [{ dryRun: true }, { settings: { sellingCostBps: 200 } }, dearGas]) {
      const { look, keeper } = aKeeper(kept, options);
      await look();
      expect(keeper.state).to.deep.include({ due: 1, failure: null });
      expect(await nonce()).to.equal(0);
    }
    await aKeeper(kept, { tamper: dear }).look();
    expect(await repayments()).to.have.length(1);
  });

  it("K1: repays nothing without a recent price of gas, and says so, as it does of a wrong address", async () => {
    await kept.time.increase(2 * 86_400);
    await kept.setPrice("WETH", FALLEN);
    for (const [settings, sentence] of [
      [{ gasFeed: kept.aave.feeds.WBTC }, "the cost of gas is unknown"],
      [{ gasFeed: kept.multicall }, "the cost of gas is unknown"],
      [{ address: kept.pool }, 'is no Deleverager: correct "deleverager.address"'],
    ] as const) {
      const { look, advice } = aKeeper(kept, { settings });
      await look();
      expect(advice()).to.include(sentence);
    }
    expect(await nonce()).to.equal(0);
  });

  it("repays with all that it has, clears a small allowance first as USDT asks, and then calls for capital", async () => {
    const usdc = await kept.token("USDC");
    await keepOnly(500n);
    await usdc.connect(asKeeper()).approve(kept.address, 1);
    await kept.setPrice("WETH", FALLEN);
    const { look, advice } = aKeeper(kept);
    await look();
    expect((await repayments()).map(({ args }) => args.repaid)).to.deep.equal([500n * USDC]);
    const approvals = await usdc.queryFilter(usdc.filters.Approval(KEEPER));
    expect(approvals.map(({ args }) => args.value)).to.deep.equal([1n, 0n, MaxUint256]);
    await look();
    expect(advice()).to.include("Loans are due that the keeper has too little USDC for");
    await usdc.mint(KEEPER, 10_000n * USDC);
    await look();
    expect([(await repayments()).length, advice()]).to.deep.equal([2, ""]);
  });

  it("says what it holds while the pool cannot pay it out, and withdraws it later", async () => {
    let isDry = true;
    const tamper = (method: string, [call]: readonly unknown[]) => {
      if (isDry && method === "eth_estimateGas" && (call as { to: string }).to === lowerHex(kept.pool))
        throw new ChainError("CALL_REVERTED", "The call reverted.");
    };
    const { look, advice } = aKeeper(kept, { tamper });
    await kept.setPrice("WETH", FALLEN);
    await look();
    await look(MINUTE);
    expect(advice()).to.match(/has \d+\.\d+ WETH in the pool and cannot withdraw/);
    isDry = false;
    await look(MINUTE);
    expect([await (await kept.aToken("WETH")).balanceOf(KEEPER), advice()]).to.deep.equal([0n, ""]);
  });

  describe("with a repayment in flight", () => {
    let store: ReturnType<typeof aKeeper>["store"];
    beforeEach(async () => {
      await (await kept.token("USDC")).connect(asKeeper()).approve(kept.address, MaxUint256);
      await kept.setPrice("WETH", FALLEN);
      await send("evm_setAutomine", false);
      const first = aKeeper(kept);
      await first.look();
      await first.keeper.close();
      store = first.store;
      expect([await nonce(), await nonce("pending")]).to.deep.equal([1, 2]);
    });
    afterEach(() => send("evm_setAutomine", true));

    it("K2: sends nothing behind it after a restart, and goes on once it is mined", async () => {
      const { look } = aKeeper(kept, { store });
      await look();
      expect(await nonce("pending")).to.equal(2);
      await send("evm_mine");
      await send("evm_setAutomine", true);
      await look();
      expect([(await repayments()).length, await nonce()]).to.deep.equal([1, 3]);
    });

    for (const isLost of [false, true])
      it(`K2: calls it off when fees have left it behind, ${isLost ? "without" : "with"} its store`, async () => {
        const { look } = aKeeper(kept, isLost ? {} : { store });
        await send("hardhat_setNextBlockBaseFeePerGas", toBeHex(20e9));
        await send("evm_mine");
        await look();
        await send("evm_mine");
        expect(await nonce(), "it is stuck").to.equal(1);
        await look(MINUTE);
        await send("evm_mine");
        expect([(await repayments()).length, await nonce()]).to.deep.equal([0, 2]);
        await send("evm_setAutomine", true);
        await look();
        expect(await repayments()).to.have.length(1);
      });
  });

  it("K3: starts only with a key that no other job has, and a known currency of gas", () => {
    const [own, other] = [KEEPER_KEY, new Wallet(id("other")).signingKey];
    const start = (keys: object, more = {}) => {
      const config = aConfig({ deleverager: { address: kept.address, keeper: "file://key" }, ...more });
      const deps = {
        ...aKeeper(kept),
        config,
        keeperKey: own,
        gasKey: other,
        reportKey: other,
        hooksKey: null,
      };
      try {
        return assembleKeeper({ ...deps, ...keys } as unknown as NodeDeps, () => [])?.state.account ?? null;
      } catch (error) {
        return messageOf(error);
      }
    };
    expect(start({})).to.equal(lowerHex(KEEPER));
    expect(start({}, { deleverager: { address: kept.address } })).to.equal(null);
    for (const name of ["gasKey", "hooksKey", "reportKey"])
      expect(start({ [name]: own })).to.include("give the keeper a key of its own");
    expect(start({}, { chain: { chainId: 137 } })).to.include('in "deleverager.gasFeed"');
  });

  it("K4: repays a loan behind one that reverts, one without a price and 3,000 empty ones, which it reads in turn", async () => {
    const [unpriced, last] = await openLoans(kept, 2);
    await kept.supply(unpriced!, "LINK", 1);
    // INVALID uses up all gas of the request.
    await send("hardhat_setCode", kept.aave.feeds.LINK, "0xfe");
    await addEmptyOptIns(kept, 3_000n);
    await kept.setPrice("WETH", FALLEN);
    const tamper = (method: string, [call]: readonly unknown[]) => {
      if (
        method === "eth_estimateGas" &&
        JSON.stringify(call).includes(lowerHex(kept.borrower.address).slice(2))
      )
        throw new ChainError("CALL_REVERTED", "The call reverted.", { data: ZeroHash });
    };
    const { look, keeper, advice } = aKeeper(kept, { tamper });
    await look();
    expect((await repayments()).map(({ args }) => args.borrower)).to.deep.equal([last!.address]);
    expect([keeper.state.borrowers, advice()]).to.deep.equal([3_003, ""]);
    await look(MINUTE);
    expect(advice()).to.include(
      `Repaying the loan of ${lowerHex(kept.borrower.address)} fails again and again`,
    );
    await kept.protect({ lowTrigger: 101_00, highTrigger: 101_00 });
    expect(await look(), "requests, of which reading all accounts would take 31").to.be.below(31);
  });

  it("K4: stops quoting a loan that is far too small for the gas, until gas is cheap", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    await openLoans(kept, 1, 1);
    await kept.setPrice("WETH", FALLEN);
    let tip = 100e9;
    const tamper = (method: string) => (method === "eth_maxPriorityFeePerGas" ? toBeHex(tip) : undefined);
    const { look, keeper } = aKeeper(kept, { tamper, settings: { gasFeed: kept.aave.feeds.WBTC } });
    const dueAfter = async (ms: number) => (await look(ms), keeper.state.due);
    expect([await dueAfter(0), await dueAfter(0)]).to.deep.equal([1, 0]);
    tip = 1e8;
    expect([await dueAfter(MINUTE), await dueAfter(0)]).to.deep.equal([0, 1]);
  });

  it("K4: takes at most ten times the requests for ten times the loans", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    const requestsFor = async (count: number) => {
      const snapshot = await connection.networkHelpers.takeSnapshot();
      await openLoans(kept, count);
      const { look } = aKeeper(kept);
      const calm = await look();
      await kept.setPrice("WETH", FALLEN);
      const falling = await look();
      expect(await repayments()).to.have.length(count);
      await snapshot.restore();
      return { calm, falling };
    };
    const [few, many] = [await requestsFor(2), await requestsFor(20)];
    expect(many.calm).to.equal(few.calm);
    expect(many.falling).to.be.at.most(10 * few.falling);
  });

  it("has a doctor that names a wrong address, a pool that the page lacks, a shared key and missing capital", async () => {
    const folder = mkdtempSync(join(tmpdir(), "breakwater-keeper-"));
    writeFileSync(join(folder, "key"), KEEPER_KEY.privateKey);
    const examine = async (section = {}, more = {}, keys: SigningKey[] = []) => {
      const { lines, check } = aCheck();
      const { address, multicall, aave } = kept;
      const deleverager = {
        address,
        keeper: `file://${join(folder, "key")}`,
        gasFeed: aave.feeds.WETH,
        ...section,
      };
      const config = aConfig({ chain: { multicall }, deleverager, ...more });
      await diagnoseDeleverager({ ...aKeeper(kept), config, check, keys }, new AbortController().signal);
      return lines;
    };
    const faultOf = async (...what: Parameters<typeof examine>) =>
      (await examine(...what)).filter((line) => line.startsWith("FAIL")).join();
    try {
      expect([await faultOf(), (await examine()).at(-1)]).to.deep.equal([
        "",
        "ok keeper's capital: 100000.0 USDC",
      ]);
      expect(await faultOf({ address: kept.pool })).to.include("is no Deleverager");
      expect(await faultOf({}, { page: { listen: "127.0.0.1:0" } })).to.include("add its pool");
      expect(await faultOf({}, {}, [KEEPER_KEY])).to.include("a key of its own");
      await keepOnly(0n);
      expect(await faultOf()).to.include("holds none of the pool's assets");
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("K5: holds back while a tripwire has tripped on an asset of the loan, and for no other", async () => {
    await kept.setPrice("WETH", FALLEN);
    const alertOn = (asset: string, isActive: boolean) => ({
      pool: lowerHex(kept.pool),
      asset: lowerHex(asset),
      isActive,
    });
    const { WETH, USDC: usdc, WBTC } = kept.tokens;
    for (const asset of [WETH, usdc]) await aKeeper(kept, { alerts: () => [alertOn(asset, true)] }).look();
    expect(await nonce()).to.equal(0);
    await aKeeper(kept, { alerts: () => [alertOn(WETH, false), alertOn(WBTC, true)] }).look();
    expect(await repayments()).to.have.length(1);
  });
});
