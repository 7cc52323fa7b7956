import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import { addTrailingCaps, aPoolWithALoan, FIFTY_MARKETS } from "../../fixtures/adapters/compoundV2World.ts";
import type { CompoundV2Market } from "../../fixtures/adapters/deployCompoundV2.ts";
import { BORROW_CAP, HOUR, REASON } from "../../fixtures/deployCaps.ts";

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;

describe("TrailingCaps on Venus's bytecode, without nodes", () => {
  /** Each market has 10,000 USD of headroom or a little less. The attacker has 100 WETH, half of that market, as collateral. */
  async function poolWithAttacker() {
    const world = await aPoolWithALoan(connection);
    const { pool, weth, wbtc, usdc, bnb } = world;
    const trailing = await addTrailingCaps(connection, world, [
      [weth, 5],
      [wbtc, 0.25],
      [usdc, 10_000],
      [bnb, 33],
    ]);

    const attacker = await ethers.deployContract("GreedyBorrower");
    await weth.token!.mint(attacker, weth.units(100));
    for (const [contract, name, args] of [
      [weth.token!, "approve", [weth.address, MaxUint256]],
      [weth.shares, "mint", [weth.units(100)]],
      [pool.comptroller, "enterMarkets", [[weth.address]]],
    ] as const)
      await attacker.call(contract, (await contract.getFunction(name).populateTransaction(...args)).data);

    /** What one transaction takes, in USD at the true prices. */
    const borrowAll = async (ids: readonly string[]): Promise<number> => {
      const markets = [usdc, wbtc, bnb, weth].map(({ address }) => address);
      await attacker.borrowAll(markets, trailing.caps, [...ids], { gasLimit: 16_000_000 });

      let usd = 0;
      for (const [market, price] of [
        [weth, 2_000],
        [wbtc, 40_000],
        [usdc, 1],
        [bnb, 300],
      ] as const) {
        const debt = (await market.shares.getFunction("borrowBalanceStored")(attacker)) as bigint;
        usd += (Number(debt) / 10 ** market.decimals) * price;
      }
      return usd;
    };

    return { ...world, ...trailing, borrowAll };
  }
  const load = () => networkHelpers.loadFixture(poolWithAttacker);

  const INFLATIONS: Readonly<Record<string, (weth: CompoundV2Market) => Promise<unknown>>> = {
    "a tripled price": (weth) => weth.setPrice(6_000),
    "a gift that triples the exchange rate": (weth) => weth.token!.mint(weth.address, weth.units(420)),
  };

  for (const [name, inflate] of Object.entries(INFLATIONS)) {
    it(`lets one transaction borrow at most the summed headroom after ${name}`, async () => {
      const { weth, caps, ids, borrowAll } = await load();
      await caps.update(ids);
      await networkHelpers.time.increase(HOUR);
      await inflate(weth);

      expect(await borrowAll(ids)).to.be.within(20_000, 39_900);
    });

    it(`loses more than the collateral is worth after ${name}, where no cap is set`, async () => {
      const { weth, borrowAll } = await load();
      await inflate(weth);

      expect(await borrowAll([])).to.be.above(400_000);
    });
  }

  it("T4 moves no cap in a block in which a stranger has accrued interest, and moves it in the next", async () => {
    const { usdc, caps, ids, stranger, read } = await load();
    const usdcId = ids[2]!;

    await provider.request({ method: "evm_setAutomine", params: [false] });
    await usdc.shares.connect(stranger).getFunction("accrueInterest")({ gasLimit: 500_000 });
    const held = await caps.connect(stranger).update([usdcId], { gasLimit: 2_000_000 });
    await networkHelpers.mine();
    await provider.request({ method: "evm_setAutomine", params: [true] });

    await expect(held).to.emit(caps, "CapSkipped").withArgs(usdcId, BORROW_CAP, REASON.unsettled);
    expect(await read("borrowCaps", usdc.address)).to.equal(0n);
    await caps.update([usdcId]);
    expect(await read("borrowCaps", usdc.address)).to.be.closeTo(usdc.units(20_000), usdc.units(1));
  });

  it("T8 moves a cap in a pool of 50 markets with a third of the gas for one asset", async () => {
    const world = await aPoolWithALoan(connection, FIFTY_MARKETS);
    const { caps, ids } = await addTrailingCaps(
      connection,
      world,
      world.pool.markets.map((market) => [market, 1]),
    );

    const update = await caps.update(ids.slice(-1));

    await expect(update).to.emit(caps, "CapMoved");
    expect((await update.wait())!.gasUsed).to.be.below((await caps.MARKET_GAS()) / 3n);
  });
});
