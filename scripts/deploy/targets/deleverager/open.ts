import { basename } from "node:path";
import { ZeroAddress, dataSlice, getAddress } from "ethers";
import { readJsonFile } from "../../../../committee/lib/json-file.ts";
import { aaveMarketAt } from "../../../protocols/aave/deploy.ts";
import { requireAaveVersion } from "../../../protocols/aave/version.ts";
import { checkRoles } from "../../checks/roles.ts";
import { eventsOf } from "../../engine/events.ts";
import { answered, checkAllCode, describeOpenReplacement } from "../../checks/deployment.ts";
import type { Finding } from "../../checks/deployment.ts";
import { namesAnyOf, openRecord } from "../../engine/record.ts";
import { ParametersError, parseWith } from "../../../planning/parameters.ts";
import { Plan, addressOf } from "../../../planning/plan.ts";
import { readStandingContracts } from "../replacement/standing.ts";
import type { Replacement } from "../replacement/standing.ts";
import { identifyReplaced, listSuccessors } from "../replacement/successors.ts";
import { deleveragerAloneSchema } from "../../schemas/deleverager.ts";
import type { OpenOptions } from "../../engine/record.ts";

export type AloneDeployment = Awaited<ReturnType<typeof openAlone>>;

/** Reads the parameters and plans the deleverager on the endpoint's chain. Its address does not depend on who deploys. */
export async function openAlone(file: string, url: string, options: OpenOptions = {}) {
  const source = readJsonFile(file);
  const {
    chainId,
    addressesProvider,
    deleverager,
    replaces = [],
  } = parseWith(deleveragerAloneSchema, () => [], file, source.json, source);
  const name = basename(file, ".json");
  const { chain, folder, record } = await openRecord(file, { name, chainId }, url, options);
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
    hasNewSuccessors: namesAnyOf(record, standing.former),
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

/** Compares the deleverager's code, its roles and its assets with what was reviewed, one finding each. */
export async function* checkAlone(deployment: AloneDeployment): AsyncGenerator<Finding> {
  const { chain, plan, contract, record, admin, brake } = deployment;
  const source = { ...chain, fromBlock: record?.fromBlock ?? 0 };

  const compareRoles = (): Promise<readonly string[]> => {
    const holders = {
      DEFAULT_ADMIN_ROLE: [admin],
      CONFIGURATOR_ROLE: [admin],
      DISABLER_ROLE: brake === undefined ? [admin] : [admin, brake],
    };
    return checkRoles(source, plan.at("Committee", addressOf(contract)), holders);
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

  yield* checkAllCode(chain.rpc, plan);
  yield { what: "roles of Deleverager", differences: await answered(compareRoles) };
  yield { what: "assets of the deleverager", differences: await answered(listDisabled) };
  if (deployment.replacing !== null)
    yield { what: "replacements", differences: [describeOpenReplacement(deployment.replacing.replacement)] };
}
