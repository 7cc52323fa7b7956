import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { findFirstBlock } from "../../../scripts/live-pool/first-block.ts";
import { NEVER } from "../../committee/pool/aLendingPool.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";

describe("The first block of a pool", () => {
  it("is found by its code, else by its first event, else by the protocol's age", async () => {
    const connection = await network.create();
    const { ethers, networkHelpers, provider } = connection;
    await networkHelpers.mine(20_000);
    const notBefore = await networkHelpers.time.latest();
    await networkHelpers.mine(5_000);
    const root = lowerHex(
      await (await ethers.deployContract("Morpho", [`0x${"11".repeat(20)}`])).getAddress(),
    );
    await networkHelpers.mine(5_000);
    const find = async (tamper: Tamper) => {
      const rpc = hardhatRpc(provider, 31_337, tamper);
      return findFirstBlock({ root, notBefore }, await rpc.head(NEVER), { rpc, signal: NEVER });
    };
    const isPruned = (method: string, params: readonly unknown[]) =>
      method === "eth_getCode" && Number(params[1]) < 29_000;
    const isLong = (method: string, params: readonly unknown[]) =>
      method === "eth_getLogs" && (params[0] as { readonly fromBlock: string }).fromBlock === "0x0";
    // Hardhat keeps no state of blocks that it mines in bulk.
    const archive: Tamper = (method, params) =>
      method === "eth_getCode" ? (Number(params[1]) > 25_000 ? "0x60" : "0x") : undefined;
    expect(await find((...request) => (isLong(...request) ? [] : archive(...request)))).to.equal(25_001n);
    expect(await find((...request) => (isPruned(...request) ? "0x" : undefined))).to.equal(25_001n);
    expect(
      await find((...request) => (isPruned(...request) ? "0x" : isLong(...request) ? [] : undefined)),
    ).to.equal(20_000n);
  });
});
