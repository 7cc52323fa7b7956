// Every kind of deployment, as the runs that its users make.
import { execFile } from "node:child_process";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { network } from "hardhat";
import { deployOnMarket } from "../../scripts/deploy/breakwater.ts";
import { ENTRY, FILE, SIGNERS, aFolder, aTrial } from "../fixtures/aTrial.ts";
import type { KEYS } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import { deployExistingDao } from "../fixtures/anExistingDao.ts";
import { createFunds } from "../fixtures/createFunds.ts";
import { deployFundedLender, describeLender } from "../fixtures/ownLender.ts";
import { aReplacing } from "../fixtures/replacing.ts";
import type { UnsteadyChain } from "./chain.ts";

/** Resolves with the exit code. */
export type Run = (signal: AbortSignal) => Promise<number>;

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
  const runs = keys.map((key): Run => (signal) => {
    const words = ["deploy", "--parameters", FILE, "--rpc", url, "--key", `file://${key ?? "deployer"}.key`];
    const args = [ENTRY, ...words, ...(key === null ? [] : ["--send"])];

    return new Promise((resolve) => {
      execFile(
        process.execPath,
        args,
        { cwd: folder, signal, killSignal: "SIGKILL" },
        (error, stdout, stderr) => {
          appendFileSync(join(folder, OUTPUT), `${stdout}${stderr}\n`);
          resolve(error === null ? 0 : Number(error.code));
        },
      );
    });
  });

  return { folder, runs };
}

async function deployPool({ url }: UnsteadyChain) {
  const trial = await aTrial(url);
  await trial.deploy("deployer");
  await trial.deploy("dao");

  return trial;
}

async function describeCanceller({ connection }: UnsteadyChain) {
  const dao = await deployExistingDao(connection, { version: "5", clock: "seconds" });

  return { governor: await dao.governor.getAddress() };
}

async function describeGate(chain: UnsteadyChain) {
  const place = aFolder<object>(chain.url);
  const committee = { members: SIGNERS.map((signer) => ({ signer })) };
  place.write(FILE, { chainId: 31_337, canceller: await describeCanceller(chain), committee });

  return place;
}

async function describeDeleverager({ url }: UnsteadyChain) {
  const trial = await aTrial(url);
  const { addressesProvider } = trial.reviewed;
  trial.write(FILE, { chainId: 31_337, addressesProvider, deleverager: { admin: DAO } });

  return trial;
}

async function prepareOwnLender({ connection, url }: UnsteadyChain): Promise<Story> {
  const { folder } = aFolder(url);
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

/** Each brings a new chain to where its runs begin. */
export const KINDS = {
  "a pool": async (chain) =>
    listRuns(chain, await aTrial(chain.url), null, "deployer", null, "dao", "deployer"),

  async "a pool with a gate"(chain) {
    const trial = await aTrial(chain.url);
    const canceller = await describeCanceller(chain);
    trial.edit((file) => Object.assign(file, { canceller }));

    return listRuns(chain, trial, "deployer", "dao", null);
  },

  async "a pool with our governor"(chain) {
    const trial = await aTrial(chain.url);
    const token = await chain.connection.ethers.deployContract("DemoVotes", ["Votes", "VOTE"]);
    await token.mint(DAO, 10n ** 24n);

    const terms = JSON.parse(readFileSync(GOVERNANCE, "utf8")) as object;
    const governance = { ...terms, token: token.target, treasuryFeed: trial.reviewed.reserves["USDC"]!.feed };
    trial.edit((file) => Object.assign(file, { governance }));

    return listRuns(chain, trial, "deployer", "dao", null);
  },

  async "incentive gates and a treasury"(chain) {
    const trial = await deployPool(chain);
    const { sections } = await createFunds(chain.connection, trial);
    trial.edit((file) => Object.assign(file, sections));

    return listRuns(chain, trial, null, "deployer", "dao", "dao", "deployer");
  },

  "a gate": async (chain) => listRuns(chain, await describeGate(chain), null, "deployer", null),

  "a deleverager": async (chain) => listRuns(chain, await describeDeleverager(chain), null, "deployer", null),

  "one's own lender": prepareOwnLender,

  async "a change"(chain) {
    const trial = await deployPool(chain);
    trial.edit((file) => {
      file.committee.members[3]!.signer = `0x${"5".repeat(40)}`;
      file.brake = `0x${"6".repeat(40)}`;
      file.lent = ["USDC"];
      delete file.steward["wstETH"];
      delete file.guardian["wstETH"];
      delete file.deleverager!["wstETH"];
    });

    return listRuns(chain, trial, null, "deployer", "dao", "dao");
  },

  async "a change that no proposal completes"(chain) {
    const trial = await deployPool(chain);
    trial.edit((file) => {
      file.brake = `0x${"6".repeat(40)}`;
      file.ledger["gapLimit"]! += 1;
    });

    return listRuns(chain, trial, "dao", "deployer", null);
  },

  async "a replacement of hooks and ledgers"(chain) {
    const trial = await deployPool(chain);
    aReplacing(chain.connection, trial).name("PauseGuardian", "CollateralSteward", "SkillLedger");

    return listRuns(chain, trial, null, "deployer", "dao", "deployer", null, "dao");
  },

  async "a replacement of a canceller"(chain) {
    const place = await describeGate(chain);
    await chain.connection.networkHelpers.time.increase(60);
    await place.deploy("deployer");
    aReplacing(chain.connection, place).name("RiskCanceller");

    return listRuns(chain, place, null, "deployer");
  },

  async "a replacement of a deleverager"(chain) {
    const place = await describeDeleverager(chain);
    await place.deploy("deployer");
    aReplacing(chain.connection, place).name("Deleverager");

    return listRuns(chain, place, null, "deployer", "dao");
  },
} satisfies Record<string, (chain: UnsteadyChain) => Promise<Story>>;

export type Kind = keyof typeof KINDS;
