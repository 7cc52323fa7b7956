import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { inRoot, ROOT, say, SetupError } from "./common.mjs";
import { hashFiles, listFilesBelow } from "./files.mjs";

/** What was compiled, by purpose: the fingerprint of the sources at the time. */
const MARKER = inRoot("artifacts", ".breakwater-build");
const FILES = ["hardhat.config.ts", "package-lock.json"];

function fingerprint(purpose) {
  const files = [
    ...FILES,
    ...["contracts", "test", "docs/example/contracts"].flatMap((folder) => listFilesBelow(folder, ".sol")),
    // Which contracts a program or a test deploys is read from its sources.
    ...(purpose === "all" ? ["scripts/tools/hardhat"] : ["scripts", "research", "test"]).flatMap((folder) =>
      listFilesBelow(folder, ".ts"),
    ),
  ];
  return hashFiles(files);
}

function readMarker() {
  try {
    return JSON.parse(readFileSync(MARKER, "utf8"));
  } catch {
    return {};
  }
}

/**
 * Compiles the contracts that a program deploys, Aave v3.6 among them, unless nothing changed since.
 * @param {string} node The Node to run Hardhat with.
 * @param {string} purpose The program's file by its path in the repository; `all` for every contract.
 */
export function compile(node, purpose = "all") {
  const built = readMarker();
  if (built.all === fingerprint("all")) return;

  const print = fingerprint(purpose);
  if (built[purpose] === print) return;

  say(purpose === "all" ? "Compiling the contracts." : "Compiling the contracts that this command deploys.");
  const build = inRoot("scripts", "tools", "hardhat", "build.ts");
  const { status, signal } = spawnSync(node, ["--disable-warning=ExperimentalWarning", build, purpose], {
    cwd: ROOT,
    stdio: ["ignore", "ignore", "inherit"],
    // Types of a part of the contracts would take the place of all contracts' types.
    env: purpose === "all" ? process.env : { ...process.env, HARDHAT_NO_TYPECHAIN: "true" },
  });
  if (signal !== null) throw new SetupError("Interrupted: the next command compiles what is missing.");
  if (status !== 0) throw new SetupError("The contracts do not compile: the compiler's words are above.");
  markCompiled(purpose, print);
}

/** Notes that the contracts of a purpose are compiled from the sources with this fingerprint. */
export function markCompiled(purpose = "all", print = fingerprint(purpose)) {
  mkdirSync(inRoot("artifacts"), { recursive: true });
  writeFileSync(MARKER, JSON.stringify({ ...readMarker(), [purpose]: print }));
}

/** `node scripts/tools/setup/compile.mjs PURPOSE...`: for a program that knows only at its start what it deploys. */
if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    for (const purpose of process.argv.slice(2)) compile(process.execPath, purpose);
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    say(error.message);
    process.exitCode = 1;
  }
}
