import { spawnSync } from "node:child_process";
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { io } from "../../committee/lib/command-line/io.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { printable } from "../../committee/lib/words.ts";
import { CONTRACTS_TARBALL, PNPM_FILE, ROOT, listProjectFiles } from "./project.ts";

const OTHER_FILES =
  "Try them with npx hardhat test solidity, because the tests in TypeScript and deploy.js still use our lender.\n";

interface Options {
  readonly folder: string;
  readonly foundry: boolean;
}

/** Only a clone has these. */
const SETUP = join(ROOT, "scripts/tools/setup/run.mjs");
const PACKER = join(ROOT, "scripts/tools/pack/contracts.ts");

/** A link counts, even one that leads nowhere. So does a file in the place of one of the path's folders. */
function findObstacle(path: string): string | undefined {
  const folder = dirname(path);
  if (!existsSync(`${folder}/`)) return findObstacle(folder);

  return lstatSync(path, { throwIfNoEntry: false }) && path;
}

function requireFree(folder: string, files: readonly string[]): void {
  const obstacles = new Set(files.flatMap((file) => findObstacle(join(folder, file)) ?? []));
  const [first] = obstacles;
  if (first === undefined) return;

  const subject = obstacles.size === 1 ? `${first} exists` : `${first} and ${obstacles.size - 1} more exist`;
  throw new BreakwaterError(
    "INIT_REFUSED",
    `${printable(subject)} already, so nothing was written: name a new folder.`,
  );
}

/** The package `breakwater` carries the tarball. A clone packs its own contracts, so a fork's project tests the fork. */
function readContractsTarball(): Buffer {
  if (!existsSync(SETUP)) return readFileSync(join(ROOT, CONTRACTS_TARBALL));

  const place = mkdtempSync(join(tmpdir(), "breakwater-init-"));
  io.stderr.write("Packing @breakwater/contracts. The first time, that compiles the oracle and its hooks.\n");

  try {
    const { status } = spawnSync(process.execPath, [SETUP, "--no-contracts", PACKER, place], {
      cwd: ROOT,
      stdio: ["ignore", "ignore", "inherit"],
    });
    if (status !== 0)
      throw new BreakwaterError(
        "INIT_REFUSED",
        "The contracts could not be packed, so no file was written: the reason is above.",
      );

    return readFileSync(join(place, basename(CONTRACTS_TARBALL)));
  } finally {
    rmSync(place, { recursive: true });
  }
}

/** The nearest file of pnpm's settings, in this absolute folder or above it. */
function findPnpmFile(folder: string): string | undefined {
  const path = join(folder, PNPM_FILE);
  if (existsSync(path)) return path;

  return dirname(folder) === folder ? undefined : findPnpmFile(dirname(folder));
}

/** The files that give way to the user's own, each with the sentence that says so. */
function listSkipped({ folder, foundry }: Options): ReadonlyMap<string, string> {
  const skipped = new Map<string, string>();

  // A new repository often has one.
  if (findObstacle(join(folder, "README.md")) !== undefined)
    skipped.set("README.md", "README.md exists already, so ours was not written.\n");

  // A second file would take the project out of its workspace.
  const pnpmFile = foundry ? undefined : findPnpmFile(resolve(folder));
  if (pnpmFile !== undefined)
    skipped.set(
      PNPM_FILE,
      `Before pnpm install, put "esbuild: false" under allowBuilds in ${printable(pnpmFile)}, unless esbuild is listed there.\n`,
    );

  return skipped;
}

export function main({ folder, foundry }: Options): void {
  const skipped = listSkipped({ folder, foundry });
  const texts = new Map([...listProjectFiles(foundry)].filter(([file]) => !skipped.has(file)));
  requireFree(folder, [...texts.keys(), CONTRACTS_TARBALL]);

  mkdirSync(folder, { recursive: true });
  accessSync(folder, constants.W_OK);

  for (const [file, content] of [...texts, [CONTRACTS_TARBALL, readContractsTarball()] as const]) {
    const path = join(folder, file);
    const isProgram = typeof content === "string" && content.startsWith("#!");

    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { flag: "wx", mode: isProgram ? 0o777 : 0o666 });
  }

  io.stdout
    .write(`Wrote a project for ${foundry ? "Foundry" : "Hardhat"} to ${printable(folder)}. Run these there${foundry ? "" : ", with Node 22.18 or later"}:

  npm install
  npm test

Then put your own lender into contracts/, and adapt contracts/SimpleLenderAdapter.sol and test/SimpleLender.t.sol.
${foundry ? "" : OTHER_FILES}If your lender is pinned to another version of Solidity, run npm install --save-dev --save-exact solc@VERSION.
${[...skipped.values()].join("")}`);
}
