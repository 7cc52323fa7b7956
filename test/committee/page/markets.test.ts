import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { readLentAssets } from "../../../committee/page/markets.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { deployDeleverager } from "../../fixtures/deployDeleverager.ts";
import { NEVER } from "../proposals/chain/aChainOfLogs.ts";

describe("The loans that a guardian's lower rungs stop", () => {
  it("are named by the lending adapter, and are none with the plain one", async () => {
    const connection = await network.create();
    const { ethers } = connection;
    const { aave, dao, tokens } = await deployDeleverager(connection);
    const lending = await ethers.deployContract("AaveV3LendingPauseAdapter", [
      aave.providerAddress,
      dao,
      [tokens.USDC, tokens.DAI],
    ]);
    const plain = await ethers.deployContract("AaveV3PauseAdapter", [aave.providerAddress, dao]);
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());

    const reader = hardhatRpc(connection.provider);
    const at = { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
    const target = lowerHex(await aave.pool.getAddress());

    expect(
      await readLentAssets({ adapter: lowerHex(await lending.getAddress()), target }, at),
    ).to.have.members(["USDC", "DAI"]);
    expect(await readLentAssets({ adapter: lowerHex(await plain.getAddress()), target }, at)).to.deep.equal(
      [],
    );
  });
});
