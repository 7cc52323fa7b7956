import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Wallet, getAddress, parseUnits } from "ethers";
import type { SigningKey } from "ethers";
import { io } from "../../../committee/lib/command-line/io.ts";
import { UsageError } from "../../../committee/lib/command-line/command.ts";
import { assignModels, readMemberFiles } from "../members.ts";
import type { ListedMember } from "../members.ts";
import { claimFile } from "../../command-line/claim.ts";
import { planAaveMarket } from "../aave-market.ts";
import type { AaveMarket } from "../aave-market.ts";
import { handOverSteps } from "../../protocols/aave/roles.ts";
import { fitToCommittee } from "../bounds.ts";
import { createSender, openChain, readKey } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { isLocal } from "../engine/finality.ts";
import { readNetworkKey, readNetworkUrl } from "./network.ts";
import type { InputOf, marketCommand } from "./options.ts";
import { ensureCreate2Factory } from "../../planning/create2-factory.ts";
import { planDemoAssets } from "../demo-assets.ts";
import { fund, provideMulticall } from "../test-chain/setup.ts";
import { readParameters } from "../parameters.ts";
import type { DeploymentParameters } from "../../planning/parameters.ts";
import { Plan, callOf, carryOut, openSteps, stepOf } from "../../planning/plan.ts";
import { explainWith } from "../engine/reverts.ts";
import { planPrices } from "../test-chain/prices.ts";

const SEPOLIA = 11_155_111;

type Options = Omit<InputOf<typeof marketCommand>, "network"> & { readonly network?: string | undefined };

async function readPayer({ key, network, ...args }: Options): Promise<SigningKey> {
  if (key !== undefined) return readKey(key, args["password-file"]);

  const found = network === undefined ? undefined : await readNetworkKey(network);
  if (found === undefined)
    throw new UsageError("--key is missing: name who pays, or a --network with an account.");

  return found;
}

export async function main(args: Options): Promise<void> {
  io.stdout.write(await createTestMarket(args, await readParameters("localhost")));
}

/** Puts the market there, and writes the parameters of a Breakwater for it. Resolves with what to tell the user. */
export async function createTestMarket(args: Options, parameters: DeploymentParameters): Promise<string> {
  const withoutNodes = (args.signers ?? []).map((signer) => ({ signer: getAddress(signer.toLowerCase()) }));
  const members = assignModels([...withoutNodes, ...readMemberFiles(args.memberFiles)]);
  if (new Set(members.map(({ signer }) => signer)).size < Math.max(4, members.length))
    throw new DeployError("A committee takes four different members or more: name the member.json of each.");
  const file = join("deployments/parameters", `${args.name}.json`);
  // A copy of what the last run wrote tells whether somebody has edited the file since.
  const copy = join(".breakwater", "markets", `${args.name}.json`);
  const isOurs = (text: string): boolean => existsSync(copy) && readFileSync(copy, "latin1") === text;
  claimFile(file, isOurs, "delete it, or give another --name");
  const key = await readPayer(args);
  const chain = await openChain(args.network === undefined ? args.rpc : await readNetworkUrl(args.network));
  const canFund = await isLocal(chain);
  if (!canFund && chain.chainId !== SEPOLIA) {
    throw new DeployError(
      `Chain ${chain.chainId} is no local chain, and not Sepolia: its tokens and feeds would be worth nothing.`,
    );
  }
  const { provider } = chain;
  const wallet = new Wallet(key, provider);
  if (canFund) await fund(provider, wallet.address);
  await ensureCreate2Factory(wallet);
  const plan = new Plan(provider, args.name);
  const sender = createSender(key, chain, explainWith(plan));
  const assets = planDemoAssets(plan, parameters, wallet.address);
  // The first block of `geth --dev` has the time 0, and another follows only if the account had to be funded.
  const now = (await provider.getBlock("latest"))?.timestamp || Math.floor(Date.now() / 1_000) - 1;
  planPrices(plan, assets.feeds, now);
  planTokens(plan, parameters, assets.tokens, wallet.address);
  const market = planAaveMarket(plan, { id: args.name, ...assets, parameters }, wallet.address);
  // A handover ends the payer's rights, so there is none if the payer is the owner.
  const roles = { deployer: wallet.address, timelock: getAddress(args.owner) };
  const handOver = roles.timelock === roles.deployer ? [] : handOverSteps(market, roles);
  const steps = [...plan.steps, ...handOver];
  // Where the last step is done, all are. The owner may have changed the market since, so no other is looked at.
  if ((await openSteps(steps.slice(-1))).length > 0) await carryOut(steps, sender);
  const owner = await market.provider.getACLAdmin();
  await carryOut(await provideMulticall(provider), sender);
  if (canFund)
    for (const account of [owner, ...members.flatMap(({ node }) => node?.gas ?? [])])
      await fund(provider, account);
  const text = fileFor(parameters, market, { chainId: chain.chainId, owner, members });
  for (const path of [file, copy]) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${JSON.stringify(text, null, 2)}\n`);
  }
  return `The market at ${market.providerAddress} is ${owner}'s. ${file} deploys Breakwater on it.\n`;
}

/** What the members' bonds take, and as much USDC for a draft with `--bond USDC`. */
const planTokens = (
  plan: Plan,
  { bonds, reserves }: DeploymentParameters,
  tokens: Readonly<Record<string, string>>,
  holder: string,
): void => {
  for (const symbol of new Set([bonds.token, "USDC"])) {
    const token = plan.at("DemoToken", tokens[symbol] ?? "");
    const amount = parseUnits(String(31 * bonds.minimumBond), reserves[symbol]?.decimals);
    const isDone = async () => (await token.balanceOf(holder)) > 0n;
    plan.steps.push(stepOf(`Mint ${symbol}`, null, callOf(token, "mint", [holder, amount]), 0, isDone));
  }
};

/** The reviewed policies on this market, with thresholds that a committee of this size can reach. */
const fileFor = (
  reviewed: DeploymentParameters,
  { providerAddress, tokens, feeds }: AaveMarket,
  about: { readonly chainId: number; readonly owner: string; readonly members: readonly ListedMember[] },
): object => {
  const { chainId, owner, members } = about;
  const { reserves, committee, timelock, ...policies } = fitToCommittee(reviewed, members.length);
  const terms = Object.entries(reserves).map(([symbol, reserve]) => {
    const { decimals, ltvBps, liquidationThresholdBps, depthUsd, depthSource } = reserve;
    const own = { decimals, ltvBps, liquidationThresholdBps, depthUsd, depthSource };
    return [symbol, { token: tokens[symbol], feed: feeds[symbol], ...own, blind: true }];
  });
  return {
    chainId,
    addressesProvider: providerAddress,
    reserves: Object.fromEntries(terms) as object,
    committee: { ...committee, members },
    timelock: { ...timelock, proposers: [owner] },
    brake: owner,
    ...policies,
  };
};
