import { once } from "node:events";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { messageOf } from "../../committee/lib/errors.ts";
import type { DashboardState } from "../../committee/page/dashboard/types.ts";
import { print } from "../command-line/terminal.ts";
import { skipStackTraces, startChain } from "../local-chain/chain.ts";
import type { LocalChain } from "../local-chain/chain.ts";
import { addressOf } from "../planning/plan.ts";
import { DEVELOPER, VISITOR } from "./accounts.ts";
import { openBook } from "./book.ts";
import { Controls } from "./controls.ts";
import { VISITOR_VOTES, connectContracts, createVotes, openLoans, openVotes } from "./dao.ts";
import type { Contracts } from "./dao.ts";
import { RECORD_FILE, createMarket, deploySuite } from "./deployment.ts";
import { createFunds, fillTreasury } from "./funds.ts";
import { memberFileOf, writeKey } from "../local-chain/members.ts";
import type { Site } from "./deployment.ts";
import { beginEpoch, shadowCandidates } from "./ledger.ts";
import { createMembers, findCrashed, startNodes } from "./nodes.ts";
import type { RunningNode } from "./nodes.ts";
import { HOST } from "../local-chain/ports.ts";
import { DevError } from "../local-chain/errors.ts";
import type { Ports } from "../local-chain/ports.ts";
import { OutsideMarket } from "./prices.ts";
import { startServer } from "./server.ts";

const USUAL_PORT = 8545;
/** The chain begins so long before the present, and quiet hours pass until then. */
const QUIET_S = 10 * 86_400;
const WEEK_S = 7 * 86_400;
/** Tuesday at noon. Unix time began on a Thursday. */
const TIME_OF_WEEK_S = 5.5 * 86_400;
const TICK_MS = 1_000;
const PRELOAD_TRIES = 20;

const PROPOSAL_FILE = "proposal.txt";
const PROPOSAL = "# Raise the LTV of LINK\nLINK's LTV to 67 % if its score is below 30 %\n";

/** The models read the time of the week, so the chain's present is the next Tuesday: every start then has the same scores. */
const findPresent = (): number =>
  TIME_OF_WEEK_S + WEEK_S * Math.ceil((Date.now() / 1_000 - TIME_OF_WEEK_S) / WEEK_S);

/** Runs the local system until a signal ends it, or a node does. */
export async function main(ports: Ports): Promise<void> {
  // Two systems have different ports, so neither replaces the other's files.
  const folder = join(".breakwater", ports.port === USUAL_PORT ? "dev" : `dev-${ports.port}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });

  const stop = new AbortController();
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(name, () => {
      stop.abort();
    });

  skipStackTraces();
  const present = findPresent();
  const site = { chain: await startChain(present - QUIET_S, ports.port), present, signal: stop.signal };
  const nodes: RunningNode[] = [];
  process.chdir(folder);

  try {
    await Promise.race([run(site, ports, folder, nodes), once(stop.signal, "abort")]);
  } catch (error) {
    // Ctrl-C reaches the nodes and the commands too, and they may end first.
    await delay(100);
    if (!stop.signal.aborted) {
      process.stderr.write(`${messageOf(error)}\n`);
      process.exitCode = 1;
    }
  }

  stop.abort();
  await Promise.all(nodes.map((node) => node.stop()));
  // The chain and both servers are in this process, and hold nothing that could be lost.
  process.exit();
}

/** @param nodes takes the nodes as soon as they run, so that the caller can stop them */
async function run(site: Site, ports: Ports, folder: string, nodes: RunningNode[]): Promise<never> {
  const { chain } = site;
  const { members, contracts, market, time } = await prepareChain(site);

  print("Starting four nodes, a keeper and the web app.");
  const { USDC = "", DAI = "" } = contracts.deployment.input.protocol.tokens;
  const { nodes: started, pageUrl } = await startNodes(chain, members, market.router, [USDC, DAI]);
  nodes.push(...started);

  const controls = new Controls({ chain, contracts, market, pageUrl, nodes });
  const serve = async (): Promise<never> => {
    await controls.awaitRound(time);
    await controls.reachHalfHour();
    await preloadMarkets(pageUrl);
    await startServer({ port: ports.pagePort, pageUrl, rpcUrl: chain.httpUrl, controls });

    writeFileSync(PROPOSAL_FILE, PROPOSAL);
    writeKey("visitor", VISITOR);
    print(describeSystem(chain, contracts, ports, folder));

    for (;;) {
      await delay(TICK_MS);
      await controls.keepAlive().catch((error: unknown) => process.stderr.write(`${messageOf(error)}\n`));
    }
  };

  return Promise.race([serve(), watchNodes(nodes)]);
}

async function prepareChain(site: Site) {
  const { chain } = site;

  print("Putting Aave v3.6 and Uniswap v3 on a new chain.");
  const token = await createVotes(chain);
  const members = await createMembers();
  const pool = await createMarket(site, members.map(memberFileOf));
  const market = await OutsideMarket.open(chain, pool);

  print("Deploying Breakwater and its governor.");
  const funds = await createFunds(chain, pool);
  const deployment = await deploySuite(site, pool, { token, secondFeeds: market.secondFeeds, funds });
  await fillTreasury(chain, funds, addressOf(deployment.breakwater.timelock));
  const contracts = await connectContracts(chain, deployment);

  print("Opening the loans and two votes, and taking the candidate models into shadow.");
  await market.pass(deployment.chain.provider, site.present);
  await beginEpoch(chain, deployment);
  await shadowCandidates(chain, deployment);
  await openLoans(contracts, await chain.now());
  await openBook(chain, contracts, market);
  return { members, contracts, market, time: await openVotes(contracts, market) };
}

/** A node reads the pool at the first visit, and calls its risk unknown until it has. */
async function preloadMarkets(pageUrl: string): Promise<void> {
  await (await fetch(`${pageUrl}/api/timeline`)).text();

  for (let tries = 0; tries < PRELOAD_TRIES; tries++) {
    const { pools } = (await (await fetch(`${pageUrl}/api/dashboard`)).json()) as Partial<DashboardState>;
    if (pools?.every(({ totals, loans }) => totals.last !== null && loans.last !== null)) return;

    await delay(TICK_MS);
  }
}

/** Rejects as soon as a node has crashed. */
async function watchNodes(nodes: readonly RunningNode[]): Promise<never> {
  for (;;) {
    const ended = findCrashed(nodes);
    if (ended !== undefined)
      throw new DevError(
        `${ended.name} has ended (${ended.lastWords() || "without a word"}): read ${resolve(ended.logFile)}.`,
      );

    await delay(TICK_MS);
  }
}

function describeSystem(
  { httpUrl, chainId }: LocalChain,
  contracts: Contracts,
  ports: Ports,
  folder: string,
): string {
  const { pool, governor, condition } = contracts;

  return `
Ready after ${Math.round(process.uptime())} s. Ctrl-C stops everything.

  Page      http://${HOST}:${ports.pagePort}/
  Endpoint  ${httpUrl} (chain ${chainId})
  Record    ${join(folder, RECORD_FILE)}
  Logs      ${join(folder, "node-*/node.log")}

The ledger rates every round here, so that the tab Record fills quickly. The example deployments rate one round a day.

Funded accounts. Everybody knows their keys, so never use them on another chain.

  ${VISITOR.address} has ${VISITOR_VOTES.toLocaleString("en")} votes and a protected loan. The web app offers it.
    key ${VISITOR.privateKey}
  ${DEVELOPER.address} is Hardhat's first account, for your own scripts.
    key ${DEVELOPER.privateKey}

The web app has a form for proposals. To propose from a terminal instead, edit ${join(folder, PROPOSAL_FILE)} and run:

  npx breakwater propose ${join(folder, PROPOSAL_FILE)} --rpc ${httpUrl} --pool ${addressOf(pool)} --governor ${addressOf(governor)} --condition ${addressOf(condition)} --key file://${join(folder, "visitor.key")} --send
`;
}
