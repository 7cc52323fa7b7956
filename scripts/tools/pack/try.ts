import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { freePorts } from "../../local-chain/members.ts";
import { AS_IN_A_TERMINAL, INSTALL, installExample } from "./example.ts";
import { main as pack } from "./main.ts";
import { Project } from "./project.ts";
import { read, ROOT } from "./sources.ts";

const CLIENT = `import { readScore } from "@breakwater/contracts";
import { JsonRpcProvider } from "ethers";
import { createPublicClient, http } from "viem";

const url = "http://127.0.0.1:8545";
export const chains = [new JsonRpcProvider(url), createPublicClient({ transport: http(url) })] as const;

export async function scoreOf(market: string, chain: (typeof chains)[number]): Promise<number | undefined> {
  const score = await readScore(chain, "0x", market);
  // @ts-expect-error: an old score has no value.
  if (score.status === "stale") return score.scoreBps;
  return score.status === "fresh" ? score.scoreBps : undefined;
}
`;

/** The example of the package's manual, as its reader would type it, for a chain at this port. */
const exampleOf = (manual: string, port: number): string => {
  const [example = ""] = /## Try it on a local chain[\s\S]*?(?=\n## )/.exec(manual) ?? [];
  const commands = [...example.matchAll(/```bash\n([\s\S]*?)```/g)]
    .map(([, block = ""]) => block)
    .join("")
    .replaceAll("127.0.0.1:8545", `127.0.0.1:${port}`)
    .replaceAll(/breakwater (?:market|deploy|check|hours)/g, `$& --rpc http://127.0.0.1:${port}`)
    // The deployment is killed, and begun again.
    .replace(/^.* --key file:\/\/deployer.key --send$/m, (deploy) => {
      const seconds = (3 + 4 * Math.random()).toFixed(1);
      return `echo "Killed after ${seconds} s."; timeout --signal=KILL ${seconds} ${deploy} || true\n${deploy}`;
    });
  return `${AS_IN_A_TERMINAL}\n${commands}`;
};

const versionOf = (name: string): string =>
  `${name}@${(JSON.parse(read(`node_modules/${name}/package.json`)) as { version: string }).version}`;

interface Result {
  readonly committee: { readonly reportsAccepted: number };
}

/** npm 12 installs nothing from a git URL without it; earlier ones need no such setting, and ignore it. */
const FROM_GIT = ["--allow-git=root"];

const STRICT = ["--strict", "--noEmit", "--skipLibCheck", "--module", "nodenext", "--target", "es2022"];

/** A protocol's developer: the manual's example, and a program that reads a score. */
function develop(folder: string, contracts: string): void {
  const tools = ["viem@2", ...["typescript", "@types/node"].map(versionOf)];
  const developer = installExample(folder, "developer", contracts, ...tools);
  developer.write({ "client.ts": CLIENT });
  developer.run("Test with Hardhat", "hardhat", "test");
  developer.run("Test with Foundry", "./forge.cjs", "test");
  developer.run("Check the client's types", "tsc", ...STRICT, "client.ts");
}

/** Somebody who runs Breakwater: it is installed, and a pool is assessed. */
function operate(folder: string, from: string, breakwater: string): Project {
  const operator = new Project(folder, `operator-${from}`, {});
  operator.run(`Install breakwater from its ${from}`, "npm", ...INSTALL, ...FROM_GIT, breakwater);
  process.stdout.write(`breakwater takes ${operator.sizeInMb()} MB with its dependencies.\n`);
  const assessed = operator.run(
    "breakwater assess",
    "breakwater",
    "assess",
    "--example",
    "--shock",
    "wstETH=-20",
    "--json",
  );
  if ((JSON.parse(assessed) as { readonly scoreBps: number }).scoreBps < 9_000)
    throw new Error("breakwater assess gives a low score to loans under water.");
  return operator;
}

function playDemo(operator: Project): void {
  const result = JSON.parse(
    operator.run("breakwater start", "breakwater", "start", "--hours", "2", "--json"),
  ) as Result;
  if (result.committee.reportsAccepted === 0) throw new Error("breakwater start accepted no report.");
}

/** A deployment by the package's manual: a lower LTV, then a new key and a new market that the nodes take up. */
async function followManual(operator: Project, geth: string | undefined): Promise<void> {
  if (geth === undefined) operator.run("Install a chain", "npm", ...INSTALL, "@foundry-rs/anvil@1.7.1");
  const [port = 0] = await freePorts(1);
  const manual = operator.read("node_modules/breakwater/deployments/README.md");
  const [, ofGeth = ""] = /`geth (--dev .*?)`/.exec(manual) ?? [];
  const stopChain =
    geth === undefined
      ? operator.start("anvil", "--silent", "--port", String(port))
      : operator.start(resolve(geth), ...ofGeth.split(" "), "--ipcdisable", "--http.port", String(port));
  let said: string;
  try {
    await listening(port);
    said = operator.run("Follow the manual", "bash", "-ec", exampleOf(manual, port));
  } finally {
    stopChain();
  }
  const ratios = [...said.matchAll(/^ {2}WETH .* LTV ([\d.]+) %$/gm)].map(([, ltv]) => Number(ltv));
  if (!((ratios.at(-1) ?? 80) < 80)) throw new Error(`The manual leads to no lower LTV:\n${said}`);
  if (said.match(/^Everything is live as it was reviewed\.$/gm)?.length !== 3)
    throw new Error(`The manual's three checks do not all pass:\n${said}`);
  const countsOf = (log: string): readonly number[] =>
    [...operator.read(log).matchAll(/"round\.signed".*"scores":\[(.*?)\]/g)].map(
      ([, scores = ""]) => scores.split(",").length,
    );
  const [[before = 0], after] = [countsOf("node1.log"), countsOf("node5.log").at(-1)];
  if (after !== before + 1)
    throw new Error(`The node with the new key signs for ${String(after)} markets, not ${before + 1}.`);
}

async function listening(port: number): Promise<void> {
  for (let tries = 0; tries < 120; tries++) {
    if (await fetch(`http://127.0.0.1:${port}`).then(Boolean, () => false)) return;
    await delay(500);
  }
  throw new Error("The local chain did not start within a minute.");
}

export async function main({
  geth,
  tarballs,
  manual,
}: {
  readonly geth: string | undefined;
  readonly tarballs: boolean;
  readonly manual: boolean;
}): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-packages-"));
  try {
    await pack({ out: folder });
    const [contracts = "", breakwater = ""] = ["breakwater-contracts-*.tgz", "breakwater-[0-9]*.tgz"].map(
      (name) => join(folder, globSync(name, { cwd: folder })[0] ?? ""),
    );
    const operator = operate(folder, "tarball", breakwater);
    await followManual(operator, geth);
    if (manual) return;
    playDemo(operator);
    develop(folder, contracts);
    if (tarballs) return;
    // What the last commit has.
    playDemo(operate(folder, "URL", `git+${pathToFileURL(ROOT).href}`));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
