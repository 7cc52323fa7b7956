import { BrowserProvider, resolveAddress } from "ethers";
import type { AddressLike } from "ethers";
import { network } from "hardhat";
import { keepOpen } from "../../../../../scripts/tools/hardhat/chains.ts";
import { Plan } from "../../../../../scripts/planning/plan.ts";
import { planGate } from "../../../../../scripts/deploy/targets/funds/incentives.ts";
import { planRebalancer } from "../../../../../scripts/deploy/targets/funds/treasury.ts";
import { deployAaveIncentives } from "../../../../fixtures/deployIncentives.ts";

const connection = keepOpen(await network.create());
export const { ethers, networkHelpers } = connection;

const LEVELS = { market: "WETH", enterBps: 20_00, exitBps: 10_00, dwell: 2, maxScoreAge: 7_200 };
const LIMITS = { calmDwell: 3, minContributors: 3, maxLossBps: 10, referenceAge: 600, minMoveTokens: 1 };

/** The same chain, behind an endpoint that fails every call with state overrides. */
export const WITHOUT_OVERRIDES = new BrowserProvider({
  request: ({ method, params = [] }: { method: string; params?: unknown[] }) =>
    method === "eth_call" && params.length > 2
      ? Promise.reject(new Error("Unable to complete request at this time."))
      : connection.provider.request({ method, params }),
});

/** Aave's rewards and two sound vaults, of which nobody has shares. Neither gate nor rebalancer of the plans exists. */
export async function aDaoWithFunds() {
  const incentives = await deployAaveIncentives(connection);
  const { dao, oracle, id, scripted, manager, asset, reward } = incentives;
  const token = await ethers.deployContract("DemoToken", ["Dollar", "USD", 6]);
  const normal = await ethers.deployContract("HaltingVault", [token]);
  const refuge = await ethers.deployContract("HaltingVault", [token]);

  const ofAave = {
    emissionManager: await manager.getAddress(),
    asset: await asset.getAddress(),
    reward: await reward.getAddress(),
  };

  const tryGate = async (distributor?: AddressLike, provider: Plan["provider"] = ethers.provider) =>
    planGate(
      new Plan(provider, "funds"),
      "Rewards",
      { ...LEVELS, ...(distributor ? { distributor: await resolveAddress(distributor) } : ofAave) },
      { oracle, marketId: id, dao: dao.address },
    );

  const tryEdge = async ({
    to = refuge,
    holder = dao,
    provider = ethers.provider,
  }: { to?: AddressLike; holder?: AddressLike; provider?: Plan["provider"] } = {}) => {
    const vaults = { from: await normal.getAddress(), refuge: await resolveAddress(to) };
    const edges = [{ ...vaults, ...LEVELS, ...LIMITS, dailyCapTokens: 500 }];

    return planRebalancer(
      new Plan(provider, "funds"),
      "USD",
      { holder: await resolveAddress(holder), dailyCapTokens: 500, edges },
      {
        oracle,
        timelock: scripted,
        token: await token.getAddress(),
        decimals: 6,
        brake: dao.address,
        dao: dao.address,
        scoreIds: new Map([["WETH", id]]),
      },
    );
  };

  const giveShares = async (holder: AddressLike): Promise<void> => {
    await token.mint(dao, 100e6);
    await token.approve(normal, 100e6);
    await normal.deposit(100e6, holder);
  };

  return { ...incentives, token, normal, refuge, tryGate, tryEdge, giveShares };
}
