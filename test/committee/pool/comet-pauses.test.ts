import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { cometControls } from "../../../committee/pool/comet/controls.ts";
import { deployComet } from "../../fixtures/adapters/deployComet.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

const { signal } = new AbortController();

describe("The restrictions of Comet's next version", () => {
  it("include the pauses of lenders, of borrowers and of one collateral", async () => {
    const connection = await network.create();
    const { address, weth } = await deployComet(connection, { version: "next" });
    const { ethers, provider } = connection;
    const market = await ethers.getContractAt("CometNextDouble", address);
    const admin = market.connect(await ethers.getSigner(await market.governor()));
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    const reader = hardhatRpc(provider);

    const read = async (): Promise<string[]> => {
      const at = { reader, multicall, blockHash: (await reader.head(signal)).hash, signal };
      return (await cometControls.readSwitches(lowerHex(address), at, [])).map(
        ({ asset, setting }) => `${asset} ${setting}`,
      );
    };
    expect(await read()).to.deep.equal([]);

    await admin.pauseLendersWithdraw(true);
    await admin.pauseBorrowersWithdraw(true);
    await admin.pauseCollateralAssetSupply(0, true);

    expect(await read()).to.deep.equal(
      [`${address} withdraw-off`, `${address} borrowing-off`, `${weth.address} supply-off`].map((text) =>
        text.toLowerCase(),
      ),
    );
  });
});
