import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { LOOP_MODE, WETH } from "../../../fixtures/deployDeleverager.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { addEmptyOptIns, growDebts, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";
import { deployLargeBook, hideLogs, startCounting } from "./aLargeBook.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const deploy = (): Promise<Selling> => deployLargeBook(connection);

describe("A keeper with many loans", () => {
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploy);
  });

  const start = (tamper?: Tamper) => startCounting(kept, tamper);
  const borrowMore = (): Promise<unknown> => kept.borrow(kept.borrower, "USDC", 5_000);

  it("K13: reads a sixtieth of them in a minute while nothing happens, and one that an event names", async () => {
    const { pass, countDue, warnings } = await start();
    expect(await pass(10, 60)).to.equal(10 * 2);

    await kept.borrow(kept.borrower, "USDC", 1);
    expect(await pass(2)).to.equal(1);
    expect(countDue()).to.equal(0);
    expect(warnings).to.be.empty;
  });

  for (const [second, reads] of [
    [0, 0],
    [1, 2],
  ] as const)
    it(`K13: reads a due loan with ${1 + second} collaterals ${reads} times in two blocks`, async () => {
      if (second > 0) await kept.supply(kept.borrower, "LINK", second);
      await borrowMore();
      const { pass, countDue } = await start();
      await pass(1, 60);

      expect(await pass(2)).to.equal(reads);
      expect(countDue()).to.equal(1);
    });

  const CHANGES: Readonly<Record<string, () => Promise<unknown>>> = {
    "a new debt": borrowMore,
    "a withdrawal": () =>
      kept.aave.pool.connect(kept.borrower).withdraw(kept.tokens.WETH, 35n * WETH, kept.dao),
    "a transferred aToken": async () =>
      (await kept.aToken("WETH")).connect(kept.borrower).transfer(kept.dao, 35n * WETH),
    "a higher trigger": () => kept.protect({ lowTrigger: 170_00, highTrigger: 170_00 }),
    "a lower threshold": () =>
      kept.aave.configurator.configureReserveAsCollateral(kept.tokens.WETH, 50_00, 55_00, 105_00),
    "interest, which has no event": () => growDebts(kept, "USDC", 1.5),
  };

  for (const [name, change] of Object.entries(CHANGES))
    it(`K13: notices in the next block that a loan is due after ${name}`, async () => {
      const { pass, countDue } = await start();
      expect(countDue()).to.equal(0);

      await change();
      await pass();

      expect(countDue()).to.equal(1);
    });

  it("K13: reads a loan before hundreds of empty addresses once the threshold has changed", async () => {
    await addEmptyOptIns(kept, 620n);
    const { pass, countDue, showLoan } = await start();
    await showLoan();
    await pass(1, 900);

    await CHANGES["a lower threshold"]!();
    await pass();

    expect(countDue()).to.equal(1);
  });

  describe("of which one is in an eMode", () => {
    beforeEach(async () => {
      const { aave, tokens, borrower } = kept;
      await aave.configurator.setAssetCollateralInEMode(tokens.WETH, LOOP_MODE, true);
      await aave.configurator.setAssetBorrowableInEMode(tokens.USDC, LOOP_MODE, true);
      await aave.pool.connect(borrower).setUserEMode(LOOP_MODE);
      await borrowMore();
    });

    const MODE_CHANGES: Readonly<Record<string, () => Promise<unknown>>> = {
      "its owner leaves the eMode": () => kept.aave.pool.connect(kept.borrower).setUserEMode(0),
      "the eMode's threshold falls": () =>
        kept.aave.configurator.setEModeCategory(LOOP_MODE, 80_00, 84_00, 101_00, "Ether"),
    };

    for (const [name, change] of Object.entries(MODE_CHANGES))
      it(`K13: notices in the next block that it is due after ${name}`, async () => {
        const { pass, countDue } = await start();
        expect(countDue()).to.equal(0);

        await change();
        await pass();

        expect(countDue()).to.equal(1);
      });
  });

  it("K13: notices a loan that takes the place of one that was revoked", async () => {
    const { pass, countDue } = await start();

    await kept.deleverager.connect(kept.borrower).revoke();
    const [owner] = await openLoans(kept, 1);
    await kept.borrow(owner!, "USDC", 1_000);
    await pass(5);

    expect(countDue()).to.equal(1);
  });

  for (const blocks of [1, 5])
    it(`K13: notices a reorganisation that undoes a top-up which the logs never showed, ${blocks} blocks on`, async () => {
      await borrowMore();
      const before = await networkHelpers.takeSnapshot();
      await kept.supply(kept.borrower, "WETH", 100);
      const { pass, countDue } = await start(hideLogs);
      expect(countDue()).to.equal(0);

      await before.restore();
      await networkHelpers.mine(4 + blocks);
      await pass();

      expect(countDue()).to.equal(1);
    });

  it("K13: notices a reorganisation of a block that it read while the logs failed", async () => {
    let isFailing = false;
    const refusal = new ChainError("RPC_REFUSED", "The service is busy.");
    const { pass, countDue } = await start((method) =>
      isFailing && method === "eth_getLogs" ? Promise.reject(refusal) : undefined,
    );
    await borrowMore();
    await pass();

    isFailing = true;
    await pass();
    isFailing = false;

    const before = await networkHelpers.takeSnapshot();
    await kept.supply(kept.borrower, "WETH", 100);
    await pass();
    expect(countDue()).to.equal(0);

    await before.restore();
    await networkHelpers.mine(6);
    await pass(1, 120);
    expect(countDue()).to.equal(1);
  });

  it("K13: carries a loan forward from the prices of the oracle that it was read with", async () => {
    const { aave, tokens } = kept;
    const provider = await ethers.getContractAt("PoolAddressesProvider", aave.providerAddress);
    const symbols = Object.keys(tokens);
    // This oracle takes USDC for LINK, which costs four dollars.
    const feeds = symbols.map((symbol) => aave.feeds[symbol === "USDC" ? "LINK" : symbol]!);
    const args = [provider, Object.values(tokens), feeds, ZeroAddress, ZeroAddress, 10n ** 8n];
    await provider.setPriceOracle(await ethers.deployContract("AaveOracle", args));
    const { pass, countDue } = await start();

    await provider.setPriceOracle(aave.oracle);
    await pass(7);
    expect(countDue()).to.equal(0);

    await kept.moveEther(130);
    await pass();
    expect(countDue()).to.equal(1);
  });

  it("K13: notices an event whose log comes ten blocks late", async () => {
    let isTrailing = false;
    const { pass, countDue } = await start((...request) => (isTrailing ? hideLogs(...request) : undefined));

    isTrailing = true;
    await borrowMore();
    await pass(10);
    expect(countDue()).to.equal(0);

    isTrailing = false;
    await pass();
    expect(countDue()).to.equal(1);
  });

  it("K13: reads all loans within a minute while the endpoint refuses logs", async () => {
    const refusal = new ChainError("RPC_REFUSED", "eth_getLogs is not available on this plan");
    const { pass, countDue } = await start((method) =>
      method === "eth_getLogs" ? Promise.reject(refusal) : undefined,
    );

    await borrowMore();
    await pass(5);

    expect(countDue()).to.equal(1);
  });

  it("K13: reads a loan again after ten minutes whose debt only a false price made tiny", async () => {
    await borrowMore();
    await kept.setPrice("USDC", 0.0001);
    const { pass, countDue, warnings } = await start();
    expect(countDue()).to.equal(0);

    await kept.setPrice("USDC", 1);
    await pass(1, 600);

    expect(countDue()).to.equal(1);
    expect(warnings).to.be.empty;
  });
});
