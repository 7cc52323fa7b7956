import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { ask } from "../../../committee/pool/gauge.ts";
import { readListings } from "../../../committee/jobs/tripwires/listings.ts";
import { morphoPrice } from "../../fixtures/adapters/deployMetaMorpho.ts";
import { collateralIdData, deployVaultV2 } from "../../fixtures/adapters/deployVaultV2.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aLendingPool.ts";

const connection = await network.create();
const { ethers, provider, networkHelpers } = connection;

/** The vault has lent against wstETH, and nothing against LINK. */
async function aVault() {
  const world = await deployVaultV2(connection);
  await world.lend(world.steth, 10n ** 9n);
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  /** One node's reader: the prices by collateral, and what it says to be missing. */
  const aReader = (tamper?: Tamper) => {
    const reader = hardhatRpc(provider, undefined, tamper);
    return async (named?: readonly Hex[]) => {
      const at = { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
      const { assets, problems } = await readListings(lowerHex(world.address), at, named);
      const answers = await ask([assets.flatMap(({ price }) => price.calls)], at);
      const prices = assets
        .slice(1)
        .map(({ asset, price }) => [asset, Math.round(price.read(answers))] as const);
      return { prices: Object.fromEntries(prices), problems };
    };
  };
  const [stethToken, linkToken] = [world.steth, world.link].map(({ params }) =>
    lowerHex(params.collateralToken),
  ) as [Hex, Hex];
  return { ...world, aReader, stethToken, linkToken };
}

const filterOf = (params: readonly unknown[]) => params[0] as Record<"fromBlock" | "toBlock", string>;

describe("The collaterals that the tripwires watch on a Vault V2", () => {
  it("are all that have a cap, at the highest price of any market that has one", async () => {
    const { aReader, steth, stethToken, linkToken, vault, addMarketLike, capIdData } =
      await networkHelpers.loadFixture(aVault);
    const read = aReader();
    expect(await read()).to.deep.equal({ prices: { [stethToken]: 210, [linkToken]: 4 }, problems: [] });
    const unused = await addMarketLike(steth);
    await unused.oracle.setPrice(morphoPrice(300n));
    expect((await read()).prices[stethToken]).to.equal(300);
    await vault.decreaseAbsoluteCap(capIdData(unused), 0);
    expect((await read()).prices[stethToken]).to.equal(210);
  });

  it("leave out one whose cap is 0 unless it is named, and anything that was only submitted", async () => {
    const { aReader, link, stethToken, linkToken, vault, raiseOf } = await networkHelpers.loadFixture(aVault);
    await vault.decreaseAbsoluteCap(collateralIdData(link), 0);
    await vault.submit(raiseOf(link, 1n));
    await vault.submit(raiseOf(link, 1n).slice(0, 100));
    const read = aReader();
    expect(await read()).to.deep.equal({ prices: { [stethToken]: 210 }, problems: [] });
    expect((await read([linkToken])).prices[linkToken]).to.equal(4);
  });

  it("say so where events are refused or left out, and list a named one without a price", async () => {
    const { aReader, stethToken, linkToken, usdc } = await networkHelpers.loadFixture(aVault);
    const refuse = () => {
      throw new Error("No logs here.");
    };
    for (const answer of [refuse, () => []]) {
      let isBroken = true;
      const read = aReader((method) => (isBroken && method === "eth_getLogs" ? answer() : undefined));
      const { prices, problems } = await read([linkToken, lowerHex(await usdc.getAddress())]);
      expect(prices).to.deep.equal({ [stethToken]: 210, [linkToken]: NaN });
      expect(problems?.join()).to.contain("may go unwatched");
      isBroken = false;
      expect(await read()).to.deep.equal({ prices: { [stethToken]: 210, [linkToken]: 4 }, problems: [] });
    }
  });

  it("are searched for in parts on a long chain, and no old block twice", async () => {
    const { aReader, linkToken } = await networkHelpers.loadFixture(aVault);
    const first = await ethers.provider.getBlockNumber();
    await networkHelpers.mine(2_500_000);
    let blocks = 0;
    const read = aReader((method, params) => {
      if (method !== "eth_getLogs") return undefined;
      const { fromBlock, toBlock } = filterOf(params);
      blocks += Number(toBlock) - Number(fromBlock) + 1;
      return Number(fromBlock) > first ? [] : undefined;
    });
    let found = await read();
    expect(found.problems?.join()).to.contain("the search goes on");
    expect(found.prices).to.not.have.property(linkToken);
    for (let calls = 0; calls < 10; calls++) found = await read();
    expect([found.prices[linkToken], found.problems]).to.deep.equal([4, []]);
    expect(blocks).to.be.within(2_500_000, 2_502_000);
  });
});
