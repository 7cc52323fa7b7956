import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { Wallet, ZeroAddress, id, parseEther, zeroPadValue } from "ethers";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import { STORIES, aLendingPool } from "../committee/pool/aLendingPool.ts";
import { beginHourAfter } from "../fixtures/committee/aCommittee.ts";
import { deployGovernedChain, startGovernedCommittee } from "../fixtures/committee/aGovernedCommittee.ts";
import { aMarket } from "../fixtures/deployOracle.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";

const ENTRY = join(import.meta.dirname, "../../scripts/breakwater.ts");

/** The real Aave with one loan, a gated DAO that is its admin, and an oracle that lists its WETH. The whale has not delegated. */
export async function aLendingDao() {
  const { connection, aave, borrowers } = await aLendingPool(STORIES.slice(0, 1));
  const world = await deployGovernedChain(connection);
  const { chain, dao } = world;
  const [pool, weth] = [await aave.pool.getAddress(), aave.tokens["WETH"]!];
  await aave.acl.addPoolAdmin(dao.timelock);
  await dao.token.connect(dao.whale).delegate(ZeroAddress);
  await chain.oracle.configureMarkets([
    aMarket(0, { target: pool, subject: zeroPadValue(weth, 32), referenceFeed: chain.feedAddresses[1]! }),
  ]);
  const condition = await (
    await connection.ethers.deployContract("ScoreCondition", [chain.oracle])
  ).getAddress();
  const author = new Wallet(id("author"));
  await connection.networkHelpers.setBalance(author.address, parseEther("1"));
  await dao.token.connect(dao.proposer).delegate(author);
  await world.settle();
  return {
    ...world,
    borrower: borrowers[0]!.address,
    ltvNow: async () => (await aave.dataProvider.getReserveConfigurationData(weth)).ltv,
    passTo: (time: number | bigint) => beginHourAfter(chain, Number(time)),
    /** Runs `breakwater propose` on a file with this text; gives the proposal's id. */
    propose: async (text: string): Promise<string> => {
      const [server, cwd] = [
        await serveRpc(connection.provider, 0),
        mkdtempSync(join(tmpdir(), "breakwater-propose-")),
      ];
      writeFileSync(join(cwd, "wish.txt"), text);
      writeFileSync(join(cwd, "author.key"), author.privateKey);
      const options = {
        rpc: `http://127.0.0.1:${server.port}`,
        pool,
        governor: await dao.governor.getAddress(),
        condition,
        key: "file://author.key",
        // On this young chain all power is new to the command. The test's nodes look back fewer blocks.
        accept: "Strict",
      };
      const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
      try {
        const { stdout } = await promisify(execFile)(
          process.execPath,
          [ENTRY, "propose", "wish.txt", ...words, "--send"],
          { cwd },
        );
        return /Proposed as (\d+)\./.exec(stdout)![1]!;
      } finally {
        await server.close();
        rmSync(cwd, { recursive: true });
      }
    },
    /** Five nodes, of which the first serves the page. */
    startNodes: () => {
      const pools = [{ pool, assets: {} }];
      // The example's guardian is a precompile, which burns all gas that it is given.
      const own = { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined };
      return startGovernedCommittee(
        world,
        [0, 1, 2, 3, 4],
        (member) => ({
          config: member === 0 ? { chain: own, pools, page: { listen: "127.0.0.1:0" } } : { pools },
        }),
        createMemoryHub({ clock: systemClock }),
      );
    },
  };
}
