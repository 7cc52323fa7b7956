import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { Past } from "../../../committee/pool/past.ts";
import { findRate, readGrowthBps } from "../../../scripts/assess/draft/bounds/rates.ts";
import type { Chain } from "../../../scripts/command-line/chain.ts";
import type { Reserve } from "../../../scripts/protocols/draft.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

const { ethers, networkHelpers, provider } = await network.create();
const { signal } = new AbortController();

/** Its shares have 18 decimals, and what it holds has 6. */
async function aVault() {
  const [owner] = await ethers.getSigners();
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const held = await ethers.deployContract("DemoToken", ["Dollar", "USD", 6]);
  const vault = await ethers.deployContract("ScriptedVault", [held, 12]);
  await held.mint(owner!, 1_000e6);
  await held.approve(vault, 1_000e6);
  await vault.deposit(1_000e6, owner!);
  await networkHelpers.time.increase(60);

  const token = lowerHex(await vault.getAddress());
  const rpc = hardhatRpc(provider);

  async function draft(price: number) {
    const block = await rpc.head(signal);
    const at = { reader: rpc, multicall, blockHash: block.hash, signal };
    const asset = { reserve: { token, decimals: 18 } as Reserve, feed: token };

    const found = await findRate(
      asset,
      (value) => Math.abs(value / price - 1) < 0.004,
      { rpc } as unknown as Chain,
      at,
    );
    const growthBps =
      found &&
      (await readGrowthBps({ ...found, feed: token }, { past: new Past(rpc, block, at), block, at }));
    return { rate: found?.rate, growthBps };
  }

  return { draft, earn: (amount: number) => held.mint(vault, amount) };
}

describe("The rate of a drafted bound", () => {
  it("is a vault's own, and its line grows by last year's yield", async () => {
    const { draft, earn } = await networkHelpers.loadFixture(aVault);
    await networkHelpers.time.increase(365 * 86_400);
    await earn(70e6);

    const { rate, growthBps } = await draft(1.07);

    expect(rate).to.include({
      call: "convertToAssets(uint256)",
      argument: String(parseEther("1")),
      decimals: 6,
    });
    expect(growthBps).to.equal(7_00);
  });

  it("has no known yield where the token is younger, and is none where it does not fit the price", async () => {
    const { draft } = await networkHelpers.loadFixture(aVault);

    expect((await draft(1)).growthBps).to.equal(null);
    expect((await draft(1.1)).rate).to.equal(undefined);
  });
});
