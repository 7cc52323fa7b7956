import { basename, join } from "node:path";
import { Wallet, ZeroAddress, computeAddress, dataSlice, formatEther, getAddress } from "ethers";
import type { SigningKey } from "ethers";
import { z } from "zod";
import { readJsonFile } from "../../../../committee/lib/json-file.ts";
import { address, integer } from "../../../../committee/lib/schema.ts";
import type { Committee } from "../../../../types/ethers-contracts/index.ts";
import { aaveMarketAt } from "../../../protocols/aave/deploy.ts";
import { requireAaveVersion } from "../../../protocols/aave/version.ts";
import { createSender, openChain, waitForFinality } from "../../engine/chain.ts";
import { checkCode } from "../../checks/code.ts";
import { eventsOf, hashOf, roleDifferences } from "../../checks/roles.ts";
import { answered, describeOpenReplacement } from "../../checks/deployment.ts";
import type { Finding } from "../../checks/deployment.ts";
import { ensureCreate2Factory } from "../../engine/create2-factory.ts";
import { findOwnMulticall } from "../../test-chain/setup.ts";
import { ParametersError, parseWith } from "../../parameters.ts";
import { Plan, addressOf, carryOut, openSteps } from "../../engine/plan.ts";
import { explainWith, readRecord, writeRecord } from "../../engine/record.ts";
import { readStandingContracts } from "../replacement/standing.ts";
import type { Replacement } from "../replacement/standing.ts";
import { identifyReplaced, listSuccessors } from "../replacement/successors.ts";
import { replacesSchema } from "../../schemas/replaces.ts";
import { say } from "../pool/target.ts";

const account = address
  .transform(getAddress)
  .refine((given) => given !== ZeroAddress, "must not be the zero address");

/** Parameters of a deleverager without a committee. */
const schema = z.strictObject({
  notes: z.record(z.string(), z.string()).optional(),
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  addressesProvider: account,
  replaces: replacesSchema,
  deleverager: z.strictObject({
    /** Holds every role: may disable an asset, and enable it again. */
    admin: account,
    /** May disable besides the admin. */
    brake: account.optional(),
  }),
});

const NO_MARKETS = { markets: [], scoreFeeds: {} };

/** Whether a file of parameters asks for a deleverager, and for nothing of a committee. */
export function isDeleveragerAlone(file: string): boolean {
  const { json } = readJsonFile(file);
  return (
    typeof json === "object" &&
    json !== null &&
    "deleverager" in json &&
    !("committee" in json || "reserves" in json)
  );
}

export type AloneDeployment = Awaited<ReturnType<typeof openAlone>>;

/** Reads the parameters and plans the deleverager on the endpoint's chain. Its address does not depend on who deploys. */
export async function openAlone(file: string, url: string) {
  const source = readJsonFile(file);
  const {
    chainId,
    addressesProvider,
    deleverager,
    replaces = [],
  } = parseWith(schema, () => [], file, source.json, source);
  const chain = await openChain(url);
  if (chainId !== chain.chainId)
    throw new ParametersError(
      `${file} is for chain ${chainId}, the endpoint serves ${chain.chainId}: name another --rpc.`,
    );

  const name = basename(file, ".json");
  const folder = join("deployments", name);
  const record = readRecord(folder, chainId);
  if (record?.contracts["Committee"] !== undefined)
    throw new ParametersError(`${folder}/ records a deployment with a committee: give ${file} another name.`);

  // Borrowers have approved the contract that stands, so it stays unless "replaces" names it.
  const standing = await readStandingContracts(new Plan(chain.provider, name), record);
  const recorded = standing.known["Deleverager"];
  const isLive = recorded !== undefined;
  const plan = new Plan(
    chain.provider,
    `${name} ${addressesProvider}`,
    isLive ? { Deleverager: { ...recorded, isPinned: true } } : {},
  );

  const { pool } = await aaveMarketAt(plan, addressesProvider, { tokens: {}, feeds: {} });
  await requireAaveVersion(plan, addressesProvider, ["deleverager"]);
  const { admin, brake } = deleverager;
  const args = [addressesProvider, ZeroAddress, admin, brake ?? ZeroAddress];
  const contract = plan.create("Deleverager", args);

  const isNamed = identifyReplaced(replaces, standing, false).ids.length > 0;
  const replacing = isNamed
    ? planSuccessor(plan, { installer: admin, replaced: { Deleverager: addressOf(contract) } }, args)
    : null;
  return {
    name,
    folder,
    chain,
    plan,
    contract,
    record,
    isLive,
    replacing,
    admin,
    brake,
    pool: addressOf(pool),
  };
}

function planSuccessor({ provider }: Plan, replacement: Replacement, args: readonly unknown[]) {
  const plan = new Plan(provider, "successor", listSuccessors([replacement]));
  plan.create("Deleverager", args);
  plan.create("Successions");

  return { plan, replacement };
}

/** Shows the plan, and with a key carries it out. */
export async function deployAlone(deployment: AloneDeployment, key: SigningKey | undefined): Promise<void> {
  const { name, folder, chain, plan, contract, admin, pool } = deployment;
  const address = addressOf(contract);
  const [step] = await openSteps(plan.steps);
  say(`${name} on chain ${chain.chainId}: a deleverager alone at ${address}, for the pool ${pool}.`);

  if (step === undefined) {
    const { isLive, record } = deployment;
    if (!isLive) await recordAlone(deployment, ZeroAddress, 0);
    else if (record?.replacements !== undefined)
      await recordAlone(deployment, record.deployer, record.fromBlock);
    say(
      `It stands already, and this command changes nothing of it. ${folder}/ has the address. Compare it: npx breakwater check.`,
    );
    return;
  }

  const price = BigInt((await chain.provider.send("eth_gasPrice", [])) as string);
  say(
    `One transaction of ${step.gas.toLocaleString("en")} gas, about ${formatEther(BigInt(step.gas) * price)} of the chain's currency.`,
  );
  say(`It has no oracle, and can never be given one: every loan is repaid at its lower trigger.`);
  say(`Nothing stops it automatically when a price is wrong: its admin ${admin} must disable the asset.`);
  if (key === undefined) {
    say("Nothing was sent. Add --send and --key to carry the plan out.");
    return;
  }

  await recordAlone(deployment, computeAddress(key), await chain.provider.getBlockNumber());
  await ensureCreate2Factory(new Wallet(key, chain.provider));
  const sender = createSender(key, chain, explainWith(plan));
  // A reorganisation may undo it.
  while ((await openSteps(plan.steps)).length > 0) {
    await carryOut(plan.steps, sender);
    say("It is mined. Waiting until the chain cannot undo it.");
    await waitForFinality(chain);
  }
  say(
    `The deleverager is live. ${folder}/ has its address and what explorers need. Now run npx breakwater check.`,
  );
  say(`A keeper: npx breakwater keeper --rpc URL --deleverager ${address} --key FILE`);
}

async function recordAlone(
  { folder, chain, plan, pool, isLive }: AloneDeployment,
  deployer: string,
  fromBlock: number,
): Promise<void> {
  const multicall = await findOwnMulticall(chain.provider);
  const about = { chainId: chain.chainId, deployer, fromBlock, multicall, pools: [{ pool, assets: {} }] };
  writeRecord(folder, plan, NO_MARKETS, about, isLive);
}

/** Compares the deleverager's code, its roles and its assets with what was reviewed, one finding each. */
export async function* checkAlone(deployment: AloneDeployment): AsyncGenerator<Finding> {
  const { chain, plan, contract, record, admin, brake } = deployment;
  const source = { rpc: chain.rpc, fromBlock: record?.fromBlock ?? 0 };

  const compareRoles = async (): Promise<readonly string[]> => {
    const holders = {
      DEFAULT_ADMIN_ROLE: [admin],
      CONFIGURATOR_ROLE: [admin],
      DISABLER_ROLE: brake === undefined ? [admin] : [admin, brake],
    };
    const names = new Map(Object.keys(holders).map((role) => [hashOf(role), role]));
    const found = await roleDifferences(
      source,
      plan.connect<Committee>(addressOf(contract), contract.interface),
      holders,
    );
    return found.map(
      ({ role, holder, holds }) =>
        `${holder} ${holds ? "holds" : "does not hold"} ${names.get(role) ?? role}`,
    );
  };
  const listDisabled = async (): Promise<readonly string[]> => {
    // Tells a contract that is missing from one without events.
    await contract.borrowerCount();
    const logs = await eventsOf(source, addressOf(contract), "AssetDisabled(address)");
    const assets = new Set(logs.map(({ topics }) => getAddress(dataSlice(topics[1] ?? "", 12))));
    const found = await Promise.all(
      [...assets].map(async (asset) => ((await contract.isDisabled(asset)) ? [`${asset} is disabled`] : [])),
    );
    return found.flat();
  };

  for (const planned of plan.contracts)
    yield {
      what: `code of ${planned.id} at ${planned.address}`,
      ...(await checkCode(chain.rpc, planned, plan)),
    };
  yield { what: "roles of Deleverager", differences: await answered(compareRoles) };
  yield { what: "assets of the deleverager", differences: await answered(listDisabled) };
  if (deployment.replacing !== null)
    yield { what: "replacements", differences: [describeOpenReplacement(deployment.replacing.replacement)] };
}
