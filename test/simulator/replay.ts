// Sends transactions of the simulation to the real contracts, under the same roster and at the same time.
import { toBeHex, ZeroAddress } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { revertsAbi } from "../../committee/lib/abi.ts";
import { activateModel, SCHEMA_HASH } from "../fixtures/deployOracle.ts";
import type { Mined } from "./chain.ts";
import { AT, CHAIN_ID, DEPLOYER, EMERGENCY_SECONDS, GENESIS, MARKETS, MAX_AGE_SECONDS } from "./state.ts";
import { MIN_MODELS, modelHashOf, MODELS, ROUND_SECONDS, seatsOf, WATCHED } from "./state.ts";
import type { State } from "./state.ts";
import { BLANK } from "../fixtures/blankPolicies.ts";

async function deploy({ ethers, networkHelpers }: NetworkConnection) {
  const admin = await ethers.getImpersonatedSigner(DEPLOYER);
  await ethers.provider.send("hardhat_setBalance", [DEPLOYER, toBeHex(10n ** 24n)]);
  const registry = await ethers.deployContract("ModelRegistry", [admin, admin], admin);
  const committee = await ethers.deployContract("Committee", [registry, ZeroAddress, admin, admin], admin);
  const oracle = await ethers.deployContract(
    "RiskOracle",
    [committee, ROUND_SECONDS, MAX_AGE_SECONDS, admin],
    admin,
  );
  const guardian = await ethers.deployContract("PauseGuardian", [oracle, admin, admin], admin);
  const adapter = await ethers.deployContract("ScriptedPauseAdapter");
  for (let model = 0; model < MODELS; model++)
    await activateModel(registry, modelHashOf(model), SCHEMA_HASH, "card");
  // Contracts know the hashes of 256 blocks, so the simulated ones must lie further back.
  await networkHelpers.mine(100_000, { interval: 0 });
  return { admin, committee, oracle, guardian, adapter };
}

type Contracts = Awaited<ReturnType<typeof deploy>>;

async function bringTo({ setup, ladder }: State, { committee, oracle, guardian, adapter }: Contracts) {
  for (const change of setup.changes) {
    if (change.kind === "markets") await oracle.configureMarkets(MARKETS.slice(0, change.count));
    else if (change.kind !== "weights") await committee[change.kind](change.member);
    else
      await committee.configure(seatsOf(setup.members.length, change.heaviest), setup.faults, MIN_MODELS, 1);
  }
  const unused = { enter: 0, exit: 0, dwell: 0, minContributors: 0 };
  await guardian.setPolicy(WATCHED, {
    ...BLANK.guardian,
    adapter,
    target: AT.pool,
    asset: AT.asset,
    budget: 16,
    budgetPeriod: 86_400,
    silence: 30 * 86_400,
    emergency: { ceiling: 4, signers: setup.quorum, operators: 1, budget: 16, validity: EMERGENCY_SECONDS },
    rungs: [unused, unused, unused, unused],
  });
  for (let nonce = 1n; nonce < ladder.nonce; nonce++) await guardian.voidOrders(WATCHED);
  await adapter.setRung(AT.asset, ladder.rung);
}

/** What a transaction came to in the simulation, in the words of `realOutcome`. */
function simulatedOutcome({ place, result }: Mined): string {
  if (typeof result === "string") return result;
  const fresh = MARKETS.map(({ id }) =>
    result.scores[id] === place.state.scores[id] ? 0 : result.scores[id]!.scoreBps,
  );
  return `scores ${fresh.join()}, rung ${result.ladder.rung}`;
}

async function realOutcome({ to, data }: Mined, { admin, oracle, adapter }: Contracts): Promise<string> {
  try {
    await admin.sendTransaction({ to, data, gasLimit: 5_000_000 });
  } catch (error) {
    return revertsAbi.parseError((error as { data?: string }).data ?? "0x00000000")?.name ?? String(error);
  }
  const scores = await Promise.all(MARKETS.map(async ({ id }) => (await oracle.score(id)).record.score));
  return `scores ${scores.join()}, rung ${await adapter.rungOf(AT.pool, AT.asset)}`;
}

/** For each transaction null, or how the real contracts differ from the simulated ones. */
export async function replay(sample: readonly Mined[]): Promise<readonly (string | null)[]> {
  const initialDate = new Date((GENESIS - 86_400) * 1_000);
  const connection = await network.create({
    override: { chainId: CHAIN_ID, initialDate, allowBlocksWithSameTimestamp: true },
  });
  const contracts = await deploy(connection);
  const deployed = await connection.networkHelpers.takeSnapshot();
  const differences: (string | null)[] = [];
  for (const mined of sample) {
    await deployed.restore();
    await bringTo(mined.place.state, contracts);
    await connection.networkHelpers.time.setNextBlockTimestamp(mined.place.time);
    const [real, simulated] = [await realOutcome(mined, contracts), simulatedOutcome(mined)];
    differences.push(
      real === simulated ? null : `The real contracts give ${real}; the simulated ones ${simulated}.`,
    );
  }
  await connection.close();
  return differences;
}
