// Every kind of deployment, as the runs that its users make.
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { network } from "hardhat";
import { deployOnMarket } from "../../scripts/deploy/breakwater.ts";
import { FILE, SIGNERS } from "../fixtures/aTrial.ts";
import type { KEYS } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import { deployExistingDao } from "../fixtures/anExistingDao.ts";
import { createFunds } from "../fixtures/createFunds.ts";
import { deployFundedLender, describeLender } from "../fixtures/ownLender.ts";
import { runBreakwater } from "../fixtures/runBreakwater.ts";
import { BARE } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import type { UnsteadyChain } from "./chain.ts";

/** Resolves with the exit code. */
export type Run = () => Promise<number>;

export interface Story {
  readonly folder: string;
  /** The timelock's delay passes between two of them. */
  readonly runs: readonly Run[];
}

/** In the story's folder: all that the runs have printed. */
export const OUTPUT = "output.txt";

const GOVERNANCE = "deployments/parameters/localhost.governance.json";

/** A run of `deploy` for each key. With null it only shows the plan. */
function listRuns(
  { url }: UnsteadyChain,
  { folder }: Pick<Story, "folder">,
  ...keys: (keyof typeof KEYS | null)[]
): Story {
  const runs = keys.map((key): Run => async () => {
    const words = ["deploy", "--parameters", FILE, "--rpc", url, "--key", `file://${key ?? "deployer"}.key`];
    const { code, stdout, stderr } = await runBreakwater(folder, key === null ? words : [...words, "--send"]);
    appendFileSync(join(folder, OUTPUT), `${stdout}${stderr}\n`);

    return code;
  });

  return { folder, runs };
}

async function describeCanceller({ connection }: UnsteadyChain) {
  const dao = await deployExistingDao(connection, { version: "5", clock: "seconds" });

  return { governor: await dao.governor.getAddress() };
}

async function describeGate(chain: UnsteadyChain, { write }: AavePool): Promise<void> {
  const committee = { members: SIGNERS.map((signer) => ({ signer })) };

  write(FILE, { chainId: 31_337, canceller: await describeCanceller(chain), committee });
}

function describeDeleverager({ write, reviewed: { addressesProvider } }: AavePool): void {
  write(FILE, { chainId: 31_337, addressesProvider, deleverager: { admin: DAO } });
}

async function prepareOwnLender({ connection, url }: UnsteadyChain, { folder }: AavePool): Promise<Story> {
  const input = await describeLender(connection, await deployFundedLender(connection));

  const run: Run = async () => {
    const home = process.cwd();
    const remote = await network.create({ network: "localhost", override: { url } });
    process.chdir(folder);

    try {
      await deployOnMarket(remote, input);
      return 0;
    } catch (error) {
      appendFileSync(OUTPUT, `${String(error)}\n`);
      return 1;
    } finally {
      process.chdir(home);
      await remote.close();
    }
  };

  return { folder, runs: [run, run] };
}

/** Each brings a chain with a pool, and the folder with that pool's file, to where its runs begin. */
export const KINDS = {
  async "a pool with a gate"(chain, pool) {
    pool.set({ ...BARE, canceller: await describeCanceller(chain) });

    return listRuns(chain, pool, "deployer", "dao", null);
  },

  async "a pool with our governor"(chain, pool) {
    const token = await pool.ethers.deployContract("DemoVotes", ["Votes", "VOTE"]);
    await token.mint(DAO, 10n ** 24n);

    const terms = JSON.parse(readFileSync(GOVERNANCE, "utf8")) as object;
    const governance = { ...terms, token: token.target, treasuryFeed: pool.reviewed.reserves["USDC"]!.feed };
    pool.set({ governance });

    return listRuns(chain, pool, null, "deployer", null, "dao", "deployer");
  },

  async "incentive gates and a treasury"(chain, pool) {
    pool.set(BARE);
    await pool.deployUnchecked();
    pool.set((await createFunds(chain.connection, pool)).sections);

    return listRuns(chain, pool, null, "deployer", "dao", "dao", "deployer");
  },

  async "a gate"(chain, pool) {
    await describeGate(chain, pool);

    return listRuns(chain, pool, null, "deployer", null);
  },

  "a deleverager"(chain, pool) {
    describeDeleverager(pool);

    return listRuns(chain, pool, null, "deployer", null);
  },

  "one's own lender": prepareOwnLender,

  async "a change"(chain, pool) {
    const { steward, guardian, deleverager } = pool.reviewed;
    pool.edit((file) => {
      file.steward["wstETH"] = steward["wstETH"];
      file.guardian["wstETH"] = guardian["wstETH"];
      file.deleverager!["wstETH"] = deleverager!["wstETH"];
    });
    await pool.deployUnchecked();

    pool.edit((file) => {
      file.committee.members[3]!.signer = `0x${"5".repeat(40)}`;
      file.brake = `0x${"6".repeat(40)}`;
      file.lent = ["USDC"];
      for (const section of [file.steward, file.guardian, file.deleverager]) delete section?.["wstETH"];
    });

    return listRuns(chain, pool, null, "deployer", "dao", "dao");
  },

  async "a change that no proposal completes"(chain, pool) {
    await pool.deployUnchecked();
    pool.edit((file) => {
      file.brake = `0x${"6".repeat(40)}`;
      file.ledger["gapLimit"]! += 1;
    });

    return listRuns(chain, pool, "dao", "deployer", null);
  },

  async "a replacement of hooks and ledgers"(chain, pool) {
    await pool.deployUnchecked();
    pool.nameAsReplaced("PauseGuardian", "CollateralSteward", "SkillLedger");

    return listRuns(chain, pool, null, "deployer", "dao", "deployer", null, "dao");
  },

  async "a replacement of a canceller"(chain, pool) {
    await describeGate(chain, pool);
    await pool.networkHelpers.time.increase(60);
    await pool.deploy("deployer");
    pool.nameAsReplaced("RiskCanceller");

    return listRuns(chain, pool, null, "deployer");
  },

  async "a replacement of a deleverager"(chain, pool) {
    describeDeleverager(pool);
    await pool.deploy("deployer");
    pool.nameAsReplaced("Deleverager");

    return listRuns(chain, pool, null, "deployer", "dao");
  },
} satisfies Record<string, (chain: UnsteadyChain, pool: AavePool) => Story | Promise<Story>>;

export type Kind = keyof typeof KINDS;
