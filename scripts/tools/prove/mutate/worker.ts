// A process that runs tests on the contracts with all their mutants, one of them chosen, as its parent asks.
import type { Artifact } from "hardhat/types/artifacts";
import type { HardhatRuntimeEnvironment } from "hardhat/types/hre";
import type { NetworkConnection } from "hardhat/types/network";
import Mocha from "mocha";
import { existsSync, globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { CONTRACT_TESTS } from "../../hardhat/test-files.ts";
import { ROOT } from "../solc.ts";
import { builtOf, FOLDER, OURS } from "./build.ts";
import type { Built } from "./build.ts";
import type { Measured, Reply, Request } from "./parent.ts";

process.env["HARDHAT_CONFIG"] = join(import.meta.dirname, "hardhat.config.ts");
const { default: hre } = (await import("hardhat")) as { default: HardhatRuntimeEnvironment };

/** A test that never comes to an end notices something too. */
const TIMEOUT_MS = 120_000;
/** The number in the bytecode whose place the mutant's takes. */
const CHOSEN = /(?:b4ea4a7e7){7}1/g;
const NONE = "0".repeat(64);
/** Has each mutant reported that a test reaches. */
const ALL = "f".repeat(64);

const isMeasuring = process.argv[2] === "measure";
let chosen = NONE;

const built = new Map<string, Built["contracts"]>();

function contractsIn(file: string): Built["contracts"] {
  const known = built.get(file) ?? builtOf(file)?.contracts ?? {};
  built.set(file, known);
  return known;
}

/** A contract's artifact with the chosen mutant; as it was built where no mutant is in it. */
function withMutant(artifact: Artifact): Artifact {
  const compiled = contractsIn(artifact.sourceName)[artifact.contractName];
  if (compiled === undefined) return artifact;
  const { bytecode, deployedBytecode } = compiled.evm;
  return {
    ...artifact,
    bytecode: `0x${bytecode.object.replace(CHOSEN, chosen)}`,
    deployedBytecode: `0x${deployedBytecode.object.replace(CHOSEN, chosen)}`,
    linkReferences: bytecode.linkReferences,
    deployedLinkReferences: deployedBytecode.linkReferences,
  };
}

const readArtifact = hre.artifacts.readArtifact.bind(hre.artifacts);
const solidityFolder = join(FOLDER, `solidity-${process.pid}`);
Object.assign(hre.artifacts, {
  readArtifact: async (name: string) => withMutant((await readArtifact(name)) as unknown as Artifact),
  // Code that the chain recognises takes longer than the tests and helps none of them.
  getAllBuildInfoIds: () => Promise.resolve(new Set()),
});
Object.assign(hre.solidity, { getArtifactsDirectory: () => Promise.resolve(solidityFolder) });

/** Chains that the tests opened when they were loaded, each with its first block. */
const kept: { readonly connection: NetworkConnection; snapshot: unknown }[] = [];
const opened: NetworkConnection[] = [];
const reached = new Set<string>();

const snapshotOf = (connection: NetworkConnection): Promise<unknown> =>
  connection.provider.request({ method: "evm_snapshot" });

/** Fixtures are deployed anew from here on, from an empty chain. */
async function reset(): Promise<void> {
  for (const connection of opened.splice(0)) await connection.close();
  for (const chain of kept) {
    const { provider, networkHelpers } = chain.connection;
    networkHelpers.clearSnapshots();
    await provider.request({ method: "evm_revert", params: [chain.snapshot] });
    chain.snapshot = await snapshotOf(chain.connection);
  }
  reached.clear();
}

hre.hooks.registerHandlers("network", {
  newConnection: async (context, next) => {
    const connection = await next(context);
    opened.push(connection as NetworkConnection);
    return connection;
  },
});
// The chains run slower for it.
if (isMeasuring) {
  hre.hooks.registerHandlers("network", {
    onCoverageData: (_, tags: string[]) => {
      for (const tag of tags) reached.add(tag.slice(-12));
      return Promise.resolve();
    },
  });
}

// Prints nothing, and keeps the tests for the next run.
const mocha = new Mocha({ timeout: TIMEOUT_MS, bail: !isMeasuring, reporter: Mocha.reporters.Base });
mocha.cleanReferencesAfterRun(false);
for (const file of globSync(CONTRACT_TESTS, { cwd: ROOT }))
  if (file.endsWith(".ts")) mocha.addFile(join(ROOT, file));
await mocha.loadFilesAsync();
for (const connection of opened.splice(0)) kept.push({ connection, snapshot: await snapshotOf(connection) });

const nameOf = (test: Mocha.Test): string => `${relative(ROOT, test.file ?? "")}: ${test.fullTitle()}`;
const suites = new Map<Mocha.Suite, readonly Mocha.Test[]>();
(function collect(suite: Mocha.Suite): void {
  suites.set(suite, [...suite.tests]);
  suite.suites.forEach(collect);
})(mocha.suite);

/** Runs some of Mocha's tests until one fails. */
async function runMocha(names: readonly string[], onEnd?: (name: string) => void): Promise<Reply> {
  for (const [suite, tests] of suites) suite.tests = tests.filter((test) => names.includes(nameOf(test)));
  let reply: Reply = {};
  await new Promise<unknown>((resolve) => {
    mocha
      .run(resolve)
      .on("test end", (test) => onEnd?.(nameOf(test)))
      .on("fail", (test, { message }: Error) => {
        reply = reply.killer === undefined ? { killer: nameOf(test), why: message } : reply;
      });
  });
  return reply;
}

/** Runs the fuzzed tests of a file, in Hardhat, on artifacts that are written for the mutant. */
async function runSolidity(file: string): Promise<Reply> {
  mkdirSync(join(solidityFolder, "build-info"), { recursive: true });
  const write = (sourceName: string, contractName: string): void => {
    const path = join(solidityFolder, sourceName, `${contractName}.json`);
    if (existsSync(path)) return;
    const form = {
      // What Hardhat reads of a build's name is the compiler's version.
      _format: "hh3-artifact-1",
      buildInfoId: "solc-0_8_37-00000000",
      contractName,
      sourceName,
      inputSourceName: `${OURS}${sourceName}`,
      abi: contractsIn(sourceName)[contractName]?.abi,
    };
    const artifact = withMutant(form as unknown as Artifact);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, JSON.stringify(artifact));
    // The runner deploys the libraries by itself.
    for (const [library, names] of Object.entries(artifact.linkReferences))
      for (const name of Object.keys(names)) write(library.slice(OURS.length), name);
  };
  for (const [name, { evm }] of Object.entries(contractsIn(file)))
    if (evm.bytecode.object !== "") write(file, name);
  const task = hre.tasks.getTask(["test", "solidity"]);
  const { success } = (await task.run({ testFiles: [file], noCompile: true })) as {
    readonly success: boolean;
  };
  rmSync(solidityFolder, { recursive: true });
  return success ? {} : { killer: file, why: "A Solidity test fails." };
}

async function run(names: readonly string[]): Promise<Reply> {
  await reset();
  const [first = ""] = names;
  return first.endsWith(".t.sol") ? runSolidity(first) : runMocha(names);
}

/** What each test of a file takes and reaches, in one pass. What a shared fixture reaches counts for the first test that loads it. */
async function measure(file: string): Promise<readonly Measured[]> {
  // A fuzzed test reaches what it reaches too often to be told.
  if (file.endsWith(".t.sol")) return [{ name: file, ms: 5_000 }];
  const names = [...suites.values()]
    .flat()
    .map(nameOf)
    .filter((name) => name.startsWith(`${file}:`));
  const found = new Map<string, Measured>();
  chosen = ALL;
  await reset();
  let start = performance.now();
  await runMocha(names, (name) => {
    found.set(name, { name, ms: Math.round(performance.now() - start), reached: [...reached] });
    reached.clear();
    start = performance.now();
  });
  return names.map((name) => found.get(name) ?? { name, ms: 1_000, reached: [...reached] });
}

async function answer({ file, id = "", tests = [] }: Request): Promise<Reply> {
  if (file !== undefined) return { measured: await measure(file) };
  chosen = id.padStart(64, "0");
  return run(tests);
}

// A mutant may leave a promise behind that nobody waits for.
process.on("unhandledRejection", () => undefined);
process.on("message", (request: Request) => {
  void answer(request)
    .catch((error: unknown) => ({ error: error instanceof Error ? error.stack : String(error) }))
    .then((reply) => process.send?.({ ...reply, memory: process.memoryUsage.rss() }));
});
