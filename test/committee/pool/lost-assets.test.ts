import { expect } from "chai";
import { toBeHex } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { findPool } from "../../../committee/pool/protocols.ts";
import { deployMetaMorpho, morphoPrice } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aLendingPool.ts";

const USDC = 10n ** 6n;

describe("The lost assets of a MetaMorpho vault 1.1", () => {
  it("are a write-off before the vault has noted them, and until they are covered", async () => {
    const connection = await network.create();
    const { ethers } = connection;
    const { morpho, usdc, steth, deployer, allocator, borrow } = await deployMetaMorpho(connection);
    const vault = await ethers.deployContract("MetaMorphoV11Double", [deployer, morpho, 0, usdc]);
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    const reader = hardhatRpc(connection.provider);

    async function readWriteOffs(): Promise<number[]> {
      const at = { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
      const found = await findPool(lowerHex(await vault.getAddress()), at);

      return found!.writeOffs!.map(({ usd }) => Math.round(usd));
    }

    await vault.submitCap(steth.params, 1_000_000n * USDC);
    await vault.acceptCap(steth.params);
    await vault.setSupplyQueue([steth.id]);
    await usdc.mint(deployer, 200_000n * USDC);
    for (const spender of [vault, morpho]) await usdc.approve(spender, ethers.MaxUint256);
    await vault.deposit(100_000n * USDC, deployer);
    await borrow(allocator, { market: steth, held: 100n, owed: 17_000n });
    expect(await readWriteOffs()).to.deep.equal([]);

    await steth.oracle.setPrice(morphoPrice(147n));
    await morpho.connect(deployer).liquidate(steth.params, allocator, 100n * 10n ** 18n, 0, "0x");
    expect([await vault.lostAssets(), await readWriteOffs()]).to.deep.equal([0n, [2_917]]);

    await vault.deposit(2_000n * USDC, toBeHex(1, 20));
    expect([(await vault.lostAssets()) / USDC, await readWriteOffs()]).to.deep.equal([2_917n, [917]]);

    await vault.deposit(1_000n * USDC, toBeHex(1, 20));
    expect(await readWriteOffs()).to.deep.equal([]);
  });
});
