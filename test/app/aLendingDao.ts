import { lowerHex } from "../../committee/lib/hex.ts";
import type { PageState } from "../../committee/page/types.ts";
import { aLendingPool } from "../committee/pool/aLendingPool.ts";
import { deployGovernedChain, startGovernedCommittee } from "../fixtures/committee/aGovernedCommittee.ts";

/** The real Aave with seven loans, a gated DAO that is its admin, and five nodes of which the first serves the page. */
export async function aLendingDao() {
  const { connection, aave, borrowers } = await aLendingPool();
  const { ethers } = connection;
  const world = await deployGovernedChain(connection);
  const { addresses, feedAddresses } = world.chain;
  const provider = await ethers.getContractAt(
    ["function getACLManager() view returns (address)"],
    await aave.pool.ADDRESSES_PROVIDER(),
  );
  const acl = await ethers.getContractAt(
    ["function addPoolAdmin(address)"],
    String(await provider["getACLManager"]!()),
  );
  await acl["addPoolAdmin"]!(world.dao.timelock);
  const condition = await ethers.deployContract("ScoreCondition", [addresses.oracle]);
  const weth = aave.tokens["WETH"]!;
  const pools = [
    { pool: await aave.pool.getAddress(), assets: { [weth]: { depthUsd: 1e7, feed: feedAddresses[1] } } },
  ];
  // The example's guardian is a precompile, which burns all gas that it is given.
  const chain = { ...addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined };
  const committee = await startGovernedCommittee(world, [0, 1, 2, 3, 4], (member) => ({
    config: member === 0 ? { chain, pools, page: { listen: "127.0.0.1:0" } } : { pools },
  }));
  const origin = `http://${committee.nodes.get(0)!.pageAddress!}`;
  return {
    ...world,
    aave,
    weth,
    condition,
    committee,
    origin,
    borrower: lowerHex(borrowers[0]!.address),
    stateNow: async () => (await (await fetch(`${origin}/api/state`)).json()) as Partial<PageState>,
  };
}
