// Breakwater on an incident's pool, by the commands that a team runs and with no edit of what they write.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Wallet, parseEther } from "ethers";
import type { DeploymentRecord } from "../../../scripts/deploy/engine/record.ts";
import { runBreakwater } from "../../../scripts/fork/commands.ts";
import { addressOf } from "../../../scripts/planning/plan.ts";
import type { Call } from "../../../scripts/planning/plan.ts";
import { makeMembers, memberFileOf, readModels, writeKey } from "../../../scripts/local-chain/members.ts";
import type { Member } from "../../../scripts/local-chain/members.ts";
import type { IPriceHolds } from "../../../types/ethers-contracts/index.ts";
import type { Incident } from "./incident.ts";

// All paths are relative to the incident's folder, which is the working directory.

const MEMBERS = 4;
const PARAMETERS_FILE = "deployments/parameters/pool.json";
const RECORD_FILE = "deployments/pool/deployment.json";
const PROPOSAL_FOLDER = "deployments/pool/proposal";

export interface Installed {
  readonly members: readonly Member[];
  /** What `config` has written for each member. */
  readonly configs: readonly NodeFile[];
  /** Undefined on a protocol without holds. */
  readonly holds: IPriceHolds | undefined;
}

/** The keys of node.json that a replay reads. */
export interface NodeFile {
  readonly chain: { readonly guardian: string };
  readonly hooks: { readonly caps?: string | undefined };
  readonly tripwires: object;
  readonly store: string;
}

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, "utf8"));

async function createMembers({ world }: Incident): Promise<Member[]> {
  const members = await makeMembers(resolve(), readModels(), MEMBERS);

  for (const member of members) {
    const { signer, gasPayer: gas, peer } = member;
    writeFileSync(
      memberFileOf(member),
      JSON.stringify({ signer, gas, publicKey: peer.publicKey, address: peer.address }),
    );
    await world.connection.networkHelpers.setBalance(gas, parseEther("10"));
  }

  return members;
}

/** Runs `deploy`, and executes its proposals in the DAO's name, until it asks for no more. */
async function deploy({ world }: Incident, rpc: readonly string[]): Promise<void> {
  const { ethers, networkHelpers } = world.connection;
  const deployer = Wallet.createRandom();
  await networkHelpers.setBalance(deployer.address, parseEther("100"));

  for (;;) {
    await runBreakwater([
      "deploy",
      "--parameters",
      PARAMETERS_FILE,
      ...rpc,
      "--key",
      writeKey("deployer", deployer),
      "--send",
    ]);
    if (!existsSync(PROPOSAL_FOLDER)) return;

    const { executor, calls } = readJson(join(PROPOSAL_FOLDER, "calls.json")) as {
      executor: string;
      calls: Call[];
    };
    const dao = await ethers.getImpersonatedSigner(executor);
    await networkHelpers.setBalance(executor, 10n ** 30n);
    for (const { to, data } of calls) await dao.sendTransaction({ to, data });

    rmSync(PROPOSAL_FOLDER, { recursive: true });
  }
}

/** @param port of the chain's endpoint */
export async function install(incident: Incident, port: number): Promise<Installed> {
  const [, weth, wbtc] = incident.world.majors;
  const members = await createMembers(incident);
  const files = members.map(memberFileOf);
  const rpc = ["--rpc", `http://127.0.0.1:${port}`];

  // Chainlink's own feeds, which the draft would find, are not on this chain.
  const feeds = ["--feed", `BTC=${addressOf(wbtc.feed)}`, "--feed", `ETH=${addressOf(weth.feed)}`];
  await runBreakwater([
    "assess",
    ...rpc,
    "--pool",
    incident.lender.address,
    ...feeds,
    "--parameters",
    PARAMETERS_FILE,
    ...files,
  ]);
  await deploy(incident, rpc);

  const configure = async ({ name }: Member): Promise<NodeFile> => {
    const out = join(name, "config.json");
    const own = ["--keys", join(name, "keys"), "--out", out];
    await runBreakwater([
      "config",
      "--deployment",
      RECORD_FILE,
      "--rpc",
      `ws://127.0.0.1:${port}`,
      ...own,
      ...files,
    ]);

    return readJson(out) as NodeFile;
  };

  const { contracts } = readJson(RECORD_FILE) as DeploymentRecord;
  const [, adapter] = Object.entries(contracts).find(([id]) => id.endsWith("HoldingAdapter")) ?? [];
  const holds =
    adapter && (await incident.world.connection.ethers.getContractAt("IPriceHolds", adapter.address));

  return { members, configs: await Promise.all(members.map(configure)), holds };
}
