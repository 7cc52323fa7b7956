// A folder in which `deploy` and `check` run, with the steps that its DAO takes on the chain.
import { expect } from "chai";
import { Wallet, computeAddress } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { openDeployment } from "../../scripts/deploy/targets/pool/open.ts";
import { record } from "../../scripts/deploy/targets/pool/record.ts";
import { ensureCreate2Factory } from "../../scripts/planning/create2-factory.ts";
import { carryOut } from "../../scripts/planning/plan.ts";
import type { Call } from "../../scripts/planning/plan.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE, KEYS } from "../fixtures/aTrial.ts";
import type { aFolder } from "../fixtures/aTrial.ts";
import { GREEN } from "../fixtures/anExample.ts";
import type { Calls } from "../fixtures/anExample.ts";
import { saveFolder } from "./save-folder.ts";

export const RECORD = "deployments/trial/deployment.json";
export const TIMELOCK_DELAY = 3 * 86_400;
export const STANDS = "Everything stands as planned";

type Folder = Omit<ReturnType<typeof aFolder<object>>, "command">;

export interface Recorded {
  readonly contracts: Readonly<Record<string, { readonly address: string }>>;
  readonly markets: Readonly<Record<string, { readonly marketId: string; readonly asset: string }>>;
}

/** Names the most gas that a transaction may have, because an estimate would run it twenty times. */
export async function send(wallet: Wallet, { to, data }: Call): Promise<void> {
  await wallet.sendTransaction({ to, data, gasLimit: 2 ** 24 });
}

/** The pool's owner, and the proposer of Breakwater's timelock, is the account of `dao.key`. */
export function aPlace<Given extends Folder>(connection: NetworkConnection, place: Given) {
  const { ethers, networkHelpers } = connection;
  const owner = new Wallet(KEYS.dao, ethers.provider);

  const readRecord = (): Recorded => place.read(RECORD) as Recorded;
  const readAddress = (id: string): string => readRecord().contracts[id]!.address;
  const readCalls = (): Calls["calls"] =>
    (place.read("deployments/trial/proposal/calls.json") as Calls).calls;
  const waitForTimelock = () => networkHelpers.time.increase(TIMELOCK_DELAY);

  /** Sets keys of the parameters. */
  function set(keys: object): void {
    place.edit((file) => Object.assign(file, keys));
  }

  function nameAsReplaced(...ids: readonly string[]): void {
    set({ replaces: ids.map(readAddress) });
  }

  /** Resolves with the titles of the written proposal's calls. */
  async function executeProposal(): Promise<readonly string[]> {
    const calls = readCalls();
    for (const call of calls) await send(owner, call);

    return calls.map(({ title }) => title);
  }

  /** Carries out a change of the file that needs only Breakwater's timelock. Resolves with the words of the first run. */
  async function passTimelock(): Promise<string> {
    const said = await place.deploy("dao");
    await waitForTimelock();
    expect(await place.deploy("deployer")).to.contain(STANDS);

    return said;
  }

  /** Goes up to the proposal that moves the roles. */
  async function appointSuccessors(...ids: readonly string[]): Promise<void> {
    nameAsReplaced(...ids);
    expect(await place.deploy("dao")).to.contain("waits in the timelock");

    await waitForTimelock();
    expect(await place.deploy("deployer")).to.contain("every call goes through");
  }

  /** Resolves with the ids of the contracts that have a new address. */
  async function completeReplacement(): Promise<readonly string[]> {
    const { contracts } = readRecord();
    await executeProposal();
    expect(await place.deploy("deployer")).to.contain(STANDS);

    return Object.keys(contracts).filter((id) => contracts[id]!.address !== readAddress(id));
  }

  async function actAs(id: string) {
    await networkHelpers.setBalance(readAddress(id), 10n ** 20n);

    return ethers.getImpersonatedSigner(readAddress(id));
  }

  /** Resolves with the words in which `deploy` refuses a changed file before it sends anything, and restores the file. */
  async function findRefusal(change: Parameters<Given["edit"]>[0]): Promise<string> {
    const file = place.read(FILE);
    const block = await ethers.provider.getBlockNumber();
    place.edit(change);

    const said = await readRefusal(place.deploy("deployer"));
    expect(await ethers.provider.getBlockNumber(), said).to.equal(block);

    place.write(FILE, file);
    return said;
  }

  /** Resolves with the words of a `check` that passes. */
  async function expectLive(): Promise<string> {
    const said = await place.check();
    expect(said).to.match(GREEN);

    return said;
  }

  /** Deploys a file with both keys, without the simulations and the refusals of `deploy`. */
  async function deployUnchecked(file = FILE): Promise<void> {
    const home = process.cwd();
    process.chdir(place.folder);

    try {
      const deployment = await openDeployment(file, place.url, computeAddress(KEYS.deployer));
      const { plan, chain } = deployment;
      await record(deployment);

      await ensureCreate2Factory(new Wallet(KEYS.deployer, chain.provider));
      for (const wallet of [new Wallet(KEYS.deployer, ethers.provider), owner])
        await carryOut(plan.steps, { address: wallet.address, send: (step) => send(wallet, step) });
    } finally {
      process.chdir(home);
    }
  }

  /** Resolves with what brings the chain and the folder back to this moment. */
  async function save(): Promise<() => Promise<void>> {
    const snapshot = await networkHelpers.takeSnapshot();
    const restoreFolder = saveFolder(place.folder);

    return async () => {
      await snapshot.restore();
      restoreFolder();
    };
  }

  return {
    ...place,
    connection,
    ethers,
    networkHelpers,
    owner,
    readRecord,
    readAddress,
    readCalls,
    set,
    nameAsReplaced,
    executeProposal,
    waitForTimelock,
    passTimelock,
    appointSuccessors,
    completeReplacement,
    actAs,
    findRefusal,
    expectLive,
    deployUnchecked,
    save,
  };
}

export type Place = ReturnType<typeof aPlace<Folder>>;
