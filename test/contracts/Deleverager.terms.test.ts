import { expect } from "chai";
import { MaxUint256, Signature, ZeroAddress, ZeroHash, encodeBytes32String, id } from "ethers";
import { network } from "hardhat";
import { REASON, USDC, WETH, deployDeleverager } from "../fixtures/deployDeleverager.ts";

const { ethers, networkHelpers } = await network.create();
const setUp = () => networkHelpers.loadFixture(deployDeleverager);

type World = Awaited<ReturnType<typeof setUp>>;

/** The borrower's signature for an allowance on its aWETH. */
async function permitOf({ aToken, borrower, deleverager, tokens, terms }: World, value: bigint) {
  const held = await aToken("WETH");
  const { chainId } = await ethers.provider.getNetwork();
  const domain = {
    name: await held.name(),
    version: "1",
    chainId,
    verifyingContract: await held.getAddress(),
  };
  const fields = {
    owner: "address",
    spender: "address",
    value: "uint256",
    nonce: "uint256",
    deadline: "uint256",
  };
  const types = { Permit: Object.entries(fields).map(([name, type]) => ({ name, type })) };
  const signed = {
    owner: borrower.address,
    spender: deleverager.target,
    value,
    nonce: 0,
    deadline: terms.expiry,
  };
  const { v, r, s } = Signature.from(await borrower.signTypedData(domain, types, signed));
  return { asset: tokens.WETH, value, deadline: terms.expiry, v, r, s };
}

describe("Deleverager.protect", () => {
  for (const [field, value, least, most] of [
    ["lowTrigger", 100_00, 100_01, 200_00],
    ["lowTrigger", 200_01, 100_01, 200_00],
    ["highTrigger", 114_99, 115_00, 200_00],
    ["highTrigger", 200_01, 115_00, 200_00],
    ["maxFee", 0, 1, 10_00],
    ["maxFee", 10_01, 1, 10_00],
  ] as const) {
    it(`reverts with ValueOutOfRange for a ${field} of ${value}`, async () => {
      const { deleverager, protect } = await setUp();
      await expect(protect({ [field]: value }))
        .to.be.revertedWithCustomError(deleverager, "ValueOutOfRange")
        .withArgs(encodeBytes32String(field), value, least, most);
    });
  }

  it("refuses terms that have expired, and lists of no asset, of nine, or with one that the pool lacks", async () => {
    const { deleverager, borrower, stranger, terms, tokens, time } = await setUp();
    const protect = (changes: object) => deleverager.connect(borrower).protect({ ...terms, ...changes }, []);
    const now = (await time.latest()) + 10;
    await time.setNextBlockTimestamp(now);
    await expect(protect({ expiry: now - 1 }))
      .to.be.revertedWithCustomError(deleverager, "ValueOutOfRange")
      .withArgs(encodeBytes32String("expiry"), now - 1, now, 2n ** 40n - 1n);
    for (const field of ["collaterals", "debts"]) {
      for (const length of [0, 9])
        await expect(protect({ [field]: Array.from({ length }, () => tokens.WETH) }))
          .to.be.revertedWithCustomError(deleverager, "ValueOutOfRange")
          .withArgs(encodeBytes32String(field), length, 1, 8);
      await expect(protect({ [field]: [tokens.WETH, stranger.address] }))
        .to.be.revertedWithCustomError(deleverager, "ReserveUnknown")
        .withArgs(stranger);
    }
  });

  it("D1: stores the caller's terms, and nobody else's", async () => {
    const { deleverager, borrower, stranger, terms, protect, quote } = await setUp();
    await protect({ maxFee: 10_00 }, stranger);
    expect((await quote()).reason).to.equal(REASON.noTerms);
    await expect(protect()).to.emit(deleverager, "Protected").withArgs(borrower, Object.values(terms));
    expect([...(await deleverager.termsOf(borrower))]).to.deep.equal(Object.values(terms));
  });

  it("D1: new terms replace the earlier ones whole, and list the borrower once", async () => {
    const { deleverager, borrower, tokens, protect, quote } = await setUp();
    await protect({ debts: [tokens.DAI, tokens.USDC] });
    await protect({ debts: [tokens.DAI] });
    expect((await quote()).reason).to.equal(REASON.notCovered);
    expect(await deleverager.borrowers(0, 10)).to.deep.equal([borrower.address]);
  });

  it("takes one transaction with the aToken's permit", async () => {
    const world = await setUp();
    const { deleverager, borrower, terms, aToken, setPrice, deleverage } = world;
    await deleverager.connect(borrower).protect(terms, [await permitOf(world, 50n * WETH)]);
    expect(await (await aToken("WETH")).allowance(borrower, deleverager)).to.equal(50n * WETH);
    await setPrice("WETH", 130);
    await expect(deleverage()).to.emit(deleverager, "Deleveraged");
  });

  it("goes through when a stranger has sent the permit first, and reverts for a permit of another amount", async () => {
    const world = await setUp();
    const { deleverager, borrower, stranger, terms, aToken } = world;
    const [permit, held] = [await permitOf(world, MaxUint256), await aToken("WETH")];
    await expect(
      deleverager.connect(borrower).protect(terms, [{ ...permit, value: 1n }]),
    ).to.be.revertedWithCustomError(held, "InvalidSignature");
    const { value, deadline, v, r, s } = permit;
    await held.connect(stranger).permit(borrower, deleverager, value, deadline, v, r, s);
    await expect(deleverager.connect(borrower).protect(terms, [permit])).to.emit(deleverager, "Protected");
  });
});

describe("Deleverager.revoke", () => {
  it("D1: ends the terms at once, although the allowance stands", async () => {
    const { deleverager, borrower, protect, setPrice, deleverage } = await setUp();
    await protect();
    await setPrice("WETH", 130);
    await expect(deleverager.connect(borrower).revoke()).to.emit(deleverager, "Revoked").withArgs(borrower);
    await expect(deleverage())
      .to.be.revertedWithCustomError(deleverager, "NothingToRepay")
      .withArgs(REASON.noTerms);
    await expect(deleverager.connect(borrower).revoke()).not.to.emit(deleverager, "Revoked");
  });

  it("takes the caller alone off the list that keepers read in pages", async () => {
    const { deleverager, borrower, stranger, keeper, protect } = await setUp();
    for (const who of [borrower, stranger, keeper]) await protect({}, who);
    await deleverager.connect(borrower).revoke();
    expect(await deleverager.borrowerCount()).to.equal(2);
    expect(await deleverager.borrowers(0, 1)).to.deep.equal([keeper.address]);
    expect(await deleverager.borrowers(1, 100)).to.deep.equal([stranger.address]);
    expect(await deleverager.borrowers(5, 100)).to.deep.equal([]);
  });
});

describe("Deleverager, within the terms", () => {
  it("D1: repays in the last second of the terms, and not after it", async () => {
    const { deleverager, terms, time, protect, setPrice, deleverage } = await setUp();
    await protect();
    await setPrice("WETH", 130);
    await time.setNextBlockTimestamp(terms.expiry);
    await expect(deleverage({ maxRepay: USDC })).to.emit(deleverager, "Deleveraged");
    await expect(deleverage())
      .to.be.revertedWithCustomError(deleverager, "NothingToRepay")
      .withArgs(REASON.expired);
  });

  it("D1: takes no asset that the terms do not name, and repays no other debt", async () => {
    const { deleverager, borrower, tokens, aToken, supply, borrow, protect, setPrice, quote } = await setUp();
    await supply(borrower, "LINK", 10);
    await (await aToken("LINK")).connect(borrower).approve(deleverager, MaxUint256);
    await borrow(borrower, "DAI", 10);
    await protect();
    await setPrice("WETH", 130);
    expect((await quote()).reason).to.equal(REASON.none);
    expect((await quote({ collateral: tokens.LINK })).reason).to.equal(REASON.notCovered);
    expect((await quote({ debt: tokens.DAI })).reason).to.equal(REASON.notCovered);
  });

  it("D1: takes no deposit that is not collateral, and repays nothing that is not owed", async () => {
    const { aave, borrower, tokens, supply, protect, setPrice, quote } = await setUp();
    await supply(borrower, "LINK", 10);
    await aave.pool.connect(borrower).setUserUseReserveAsCollateral(tokens.LINK, false);
    await protect({ collaterals: [tokens.WETH, tokens.LINK], debts: [tokens.USDC, tokens.DAI] });
    await setPrice("WETH", 130);
    expect((await quote({ collateral: tokens.LINK })).reason).to.equal(REASON.notInLoan);
    expect((await quote({ debt: tokens.DAI })).reason).to.equal(REASON.notInLoan);
  });

  it("D1: takes no more than the allowance", async () => {
    const { deleverager, borrower, aToken, protect, setPrice, deleverage, quote } = await setUp();
    const held = await aToken("WETH");
    await protect();
    await held.connect(borrower).approve(deleverager, WETH);
    await setPrice("WETH", 130);
    await deleverage();
    expect(await held.balanceOf(borrower)).to.be.within(99n * WETH, 99n * WETH + WETH / 1_000_000n);
    await held.connect(borrower).approve(deleverager, 0);
    expect((await quote()).reason).to.equal(REASON.noAllowance);
  });
});

describe("Deleverager, as the DAO sets it", () => {
  it("refuses a deployment without an admin", async () => {
    const { deleverager, aave, oracle } = await setUp();
    await expect(
      ethers.deployContract("Deleverager", [aave.providerAddress, oracle, ZeroAddress, ZeroAddress]),
    ).to.be.revertedWithCustomError(deleverager, "ZeroAdmin");
  });

  it("lets the timelock alone set a policy, and the brake too disable", async () => {
    const { deleverager, brake, stranger, tokens, policy } = await setUp();
    await expect(deleverager.connect(brake).setPolicy(tokens.WETH, policy))
      .to.be.revertedWithCustomError(deleverager, "AccessControlUnauthorizedAccount")
      .withArgs(brake, id("CONFIGURATOR_ROLE"));
    await expect(deleverager.connect(stranger).disable(tokens.WETH))
      .to.be.revertedWithCustomError(deleverager, "AccessControlUnauthorizedAccount")
      .withArgs(stranger, id("DISABLER_ROLE"));
    await expect(deleverager.connect(brake).disable(tokens.WETH))
      .to.emit(deleverager, "AssetDisabled")
      .withArgs(tokens.WETH);
    await expect(deleverager.setPolicy(tokens.WETH, policy))
      .to.emit(deleverager, "PolicySet")
      .withArgs(tokens.WETH, Object.values(policy));
    expect(await deleverager.isDisabled(tokens.WETH)).to.equal(false);
    expect(await deleverager.policyOf(tokens.WETH)).to.deep.equal(Object.values(policy));
  });

  it("refuses an asset or a market that is not listed", async () => {
    const { deleverager, oracle, stranger, tokens, policy } = await setUp();
    for (const call of [() => deleverager.setPolicy(stranger, policy), () => deleverager.disable(stranger)])
      await expect(call()).to.be.revertedWithCustomError(deleverager, "ReserveUnknown").withArgs(stranger);
    await expect(deleverager.setPolicy(tokens.WETH, { ...policy, marketId: id("other") }))
      .to.be.revertedWithCustomError(oracle, "MarketNotListed")
      .withArgs(id("other"));
  });

  for (const [changes, field, value, least, most] of [
    [{ alarm: 100_01 }, "alarm", 100_01, 1, 100_00],
    [{ calm: 0, alarm: 0 }, "alarm", 0, 1, 100_00],
    [{ calm: 60_00 }, "calm", 60_00, 0, 59_99],
    [{ marketId: ZeroHash }, "alarm", 60_00, 0, 0],
    [{ marketId: ZeroHash, alarm: 0 }, "calm", 20_00, 0, 0],
  ] as const) {
    it(`refuses a policy with ${JSON.stringify(changes)}`, async () => {
      const { deleverager, tokens, policy } = await setUp();
      await expect(deleverager.setPolicy(tokens.WETH, { ...policy, ...changes }))
        .to.be.revertedWithCustomError(deleverager, "ValueOutOfRange")
        .withArgs(encodeBytes32String(field), value, least, most);
    });
  }
});
