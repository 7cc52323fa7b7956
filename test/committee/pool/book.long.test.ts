import { expect } from "chai";
import { id } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { SnapshotTaker } from "../../../committee/scoring/snapshot.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createPoolReaders, withPools } from "../../../committee/pool/pools.ts";
import type { PoolReading } from "../../../committee/scoring/snapshot.ts";
import { openNotes } from "../../../committee/pool/store.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { aLendingPool, NEVER, units } from "./aLendingPool.ts";

describe("A pool's book", () => {
  it("follows the chain: newcomers, debts that end, a reorg, a restart", async () => {
    const { aave, connection, read, borrowers, mint } = await aLendingPool();
    const { provider } = connection;
    const [first, , , , , , , newcomer] = borrowers;
    const before = await read();
    expect(before.accounts.size).to.equal(7);
    const snapshot: unknown = await provider.request({ method: "evm_snapshot" });

    await mint("WETH", newcomer!, units("WETH", 10));
    await aave.pool.connect(newcomer).supply(aave.tokens["WETH"]!, units("WETH", 10), newcomer!, 0);
    await aave.pool.connect(newcomer).borrow(aave.tokens["DAI"]!, units("DAI", 100), 2, 0, newcomer!);
    await mint("USDC", first!, units("USDC", 20_000));
    await aave.pool.connect(first).repay(aave.tokens["USDC"]!, 2n ** 256n - 1n, 2, first!);
    const after = await read();
    expect(after.accounts.size).to.equal(7);
    expect(after.accounts.has(lowerHex(newcomer!.address))).to.equal(true);
    expect(after.accounts.has(lowerHex(first!.address))).to.equal(false);
    expect(after.disagreeing).to.deep.equal([]);

    await provider.request({ method: "evm_revert", params: [snapshot] });
    await provider.request({ method: "hardhat_mine", params: ["0x3"] });
    const reverted = await read();
    expect([...reverted.accounts.keys()].sort()).to.deep.equal([...before.accounts.keys()].sort());
    expect(reverted.disagreeing).to.deep.equal([]);
  });

  it("goes on after a restart, and after an interruption, from what was stored", async () => {
    const { aave, connection, read, openReader, borrowers, mint, store } = await aLendingPool();
    const pool = lowerHex(await aave.pool.getAddress());
    await read();
    await connection.networkHelpers.mine(100);
    await read();
    const before = await read();
    const settled = store.borrowersOf(pool)!;
    expect([...before.accounts.keys()].filter((one) => settled.accounts.get(one) === null)).to.deep.equal([]);

    const [first, second] = borrowers;
    await mint("USDC", first!, units("USDC", 20_000));
    await aave.pool.connect(first).repay(aave.tokens["USDC"]!, 2n ** 256n - 1n, 2, first!);
    const after = await read(openReader());
    expect(after.disagreeing).to.deep.equal([]);
    expect(after.accounts.size).to.equal(6);
    expect(after.accounts).to.deep.equal((await read()).accounts);

    store.saveBorrowers(pool, new Map([[lowerHex(second!.address), null]]), settled.upTo);
    expect((await read(openReader())).accounts).to.deep.equal(after.accounts);
  });

  it("finishes a search from the first block that an earlier release has begun", async () => {
    const { aave, connection, read, openReader, store } = await aLendingPool();
    const pool = lowerHex(await aave.pool.getAddress());
    await connection.networkHelpers.mine(200);
    openNotes<bigint>(store, pool, "first block").put(new Map([[pool, 0n]]));
    store.saveBorrowers(pool, new Map(), 5n);
    const { accounts, disagreeing } = await read(openReader());
    expect([accounts.size, disagreeing]).to.deep.equal([7, []]);
  });

  it("goes back to an earlier block, and on again", async () => {
    const { aave, read, borrowers, mint, connection } = await aLendingPool();
    const before = await read();
    const number = BigInt(await connection.ethers.provider.getBlockNumber());
    await mint("USDC", borrowers[0]!, units("USDC", 20_000));
    await aave.pool.connect(borrowers[0]).repay(aave.tokens["USDC"]!, 2n ** 256n - 1n, 2, borrowers[0]!);
    await connection.networkHelpers.mine(100);
    const after = await read();
    expect((await read(undefined, number)).accounts).to.deep.equal(before.accounts);
    expect((await read()).accounts).to.deep.equal(after.accounts);
  });
});

describe("A pool's reading", () => {
  it("signs what sells of each asset", async () => {
    const { aave, connection, rpc, store } = await aLendingPool();
    const multicall = lowerHex(await (await connection.ethers.deployContract("Multicall3")).getAddress());
    const pool = lowerHex(await aave.pool.getAddress());
    const ether = lowerHex(aave.tokens["WETH"]!);
    const prices = { take: () => Promise.resolve({ root: id("prices") }) } as unknown as SnapshotTaker;
    const snapshotWith = async (depthUsd: number) => {
      const pools = [{ pool, assets: { [ether]: { depthUsd } } }];
      const config = aConfig({ chain: { ...aConfig().chain, multicall }, pools });
      const taker = withPools(prices, createPoolReaders({ config, rpc, store, log: silentLogger }));
      return taker.take(await rpc.head(NEVER), NEVER);
    };
    const [deep, thin] = [await snapshotWith(5e6), await snapshotWith(1e6)];
    const [{ book, depthsUsd }] = thin.pools as [PoolReading];
    const expected = book!.assets.map(({ asset }) => (asset === ether ? 1e6 : 0));
    expect(depthsUsd).to.deep.equal(expected);
    expect(thin.root).not.to.equal(deep.root);
  });
});
