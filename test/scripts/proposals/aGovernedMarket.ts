import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Wallet, id, parseEther, zeroPadValue } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { STORIES, aLendingPool } from "../../committee/pool/aLendingPool.ts";
import { deployGovernance } from "../../fixtures/deployGovernance.ts";
import { deployOracle } from "../../fixtures/deployOracle.ts";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";

/** A real Aave market with one loan, its DAO and an oracle that lists WETH, behind an endpoint; and a folder to work in. */
export async function aGovernedMarket() {
  const { connection, aave } = await aLendingPool(STORIES.slice(0, 1));
  const { ethers, networkHelpers } = connection;
  const dao = await deployGovernance(connection);
  await aave.acl.addPoolAdmin(dao.timelock);
  await dao.token.mint(dao.timelock, parseEther("100000"));
  const { oracle, markets } = await deployOracle(ethers);
  const [pool, weth] = [lowerHex(await aave.pool.getAddress()), lowerHex(aave.tokens["WETH"]!)];
  await oracle.configureMarkets([{ ...markets[0]!, kind: 0, target: pool, subject: zeroPadValue(weth, 32) }]);
  const condition = await (await ethers.deployContract("ScoreCondition", [oracle])).getAddress();
  const author = new Wallet(id("author"));
  await networkHelpers.setBalance(author.address, parseEther("1"));
  await dao.token.connect(dao.proposer).delegate(author);
  await dao.token.connect(dao.minnow).delegate(dao.proposer);
  // Until then the review counts all power as newly acquired.
  await networkHelpers.mine(7_201);
  const server = await serveRpc(connection.provider, 0);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-review-"));
  const write = (name: string, content: string | object): string => {
    writeFileSync(join(folder, name), typeof content === "string" ? content : JSON.stringify(content));
    return name;
  };
  return {
    connection,
    aave,
    dao,
    pool,
    weth,
    condition,
    folder,
    write,
    rpc: `http://127.0.0.1:${server.port}`,
    governor: await dao.governor.getAddress(),
    key: `file://${write("author.key", author.privateKey)}`,
    breakwater: (...words: string[]) => runBreakwater(folder, words),
    close: async (): Promise<void> => {
      await server.close();
      rmSync(folder, { recursive: true });
    },
  };
}
