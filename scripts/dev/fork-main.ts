// `breakwater dev --fork`: runs the forked system until a signal ends it.
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { messageOf } from "../../committee/lib/errors.ts";
import { usdIn } from "../../committee/pool/loan.ts";
import { count } from "../report/words.ts";
import { keepTalking, print } from "../command-line/terminal.ts";
import { printable } from "../../committee/lib/words.ts";
import { HOST } from "../local-chain/ports.ts";
import type { Ports } from "../local-chain/ports.ts";
import { startServer } from "./server.ts";
import { startNodes } from "../fork/clock.ts";
import { ForkControls } from "./fork-controls.ts";
import { exitAfter } from "../fork/exit.ts";
import type { ForkOptions } from "../fork/options.ts";
import { addOwnRules } from "../fork/own-rules.ts";
import { countRequests, withSystem } from "../fork/system.ts";
import type { System } from "../fork/system.ts";

const USUAL_PORT = 8545;
const TICK_MS = 1_000;

export function main(options: ForkOptions, ports: Ports): Promise<never> {
  // Two systems have different ports, so neither replaces the other's files.
  const folder = join(".breakwater", ports.port === USUAL_PORT ? "fork" : `fork-${ports.port}`);

  return exitAfter(0, () =>
    withSystem(options, { folder, port: ports.port }, (system) => run(addOwnRules(system), ports, folder)),
  );
}

async function run(system: System, ports: Ports, folder: string): Promise<never> {
  const { fork, committee } = system;

  print(`Starting ${committee.members.length} nodes and the web app.`);
  const clock = await keepTalking(
    () => startNodes(system),
    () => countRequests(fork.source),
  );
  const controls = new ForkControls(system, clock);
  const { pageUrl } = clock.committee;
  await startServer({
    port: ports.pagePort,
    pageUrl,
    rpcUrl: fork.httpUrl,
    controls,
    visitor: fork.accounts.visitor.address,
    readTime: fork.now,
  });
  print(describeSystem(system, ports, folder));

  for (;;) {
    await delay(TICK_MS);
    clock.committee.requireRunning();
    await controls.keepAlive().catch((error: unknown) => process.stderr.write(`${messageOf(error)}\n`));
  }
}

function describeSystem(
  { fork, parameters, recordFile, book, dao, gaps, warnings }: System,
  ports: Ports,
  folder: string,
): string {
  const { source, accounts, httpUrl, chainId } = fork;
  const page = `http://${HOST}:${ports.pagePort}/`;
  const [largest] = book?.loans.toSorted((a, b) => usdIn(b.debt) - usdIn(a.debt)) ?? [];

  const places = [
    `Page        ${page}`,
    ...(largest === undefined ? [] : [`A loan      ${page}#/loan/${largest.borrower}`]),
    `Endpoint    ${httpUrl} (chain ${chainId}, a fork of chain ${source.chainId} at block ${count(source.block.number)})`,
    `Parameters  ${parameters.file}`,
    `Record      ${join(folder, recordFile)}`,
    `Logs        ${join(folder, "node-*/node.log")}`,
  ];

  return [
    ...[...gaps, ...warnings].map(printable),
    `\nReady after ${Math.round(process.uptime())} s. Ctrl-C stops everything.\n`,
    ...places.map((line) => `  ${line}`),
    `\nThe web app offers the account ${accounts.visitor.address}, which has gas money${dao === null ? "" : " and the votes of a normal quorum"}.`,
    "Nothing that is signed or sent here reaches the real chain.",
  ].join("\n");
}
