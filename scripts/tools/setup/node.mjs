import { existsSync, mkdirSync, readlinkSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join, relative } from "node:path";
import { canWrite, inRoot, ROOT, say, SetupError } from "./common.mjs";
import { alone } from "./lock.mjs";
import { npm } from "./npm.mjs";

/** What runs where the machine's own Node is too old. Many later versions lack a package for some Macs. */
const PINNED = "24.18.1";

/** The npm package that holds Node's program for this machine, and needs no install script. */
function packageName() {
  const platform = process.platform === "win32" ? "win" : process.platform;
  const prefix = platform === "darwin" && process.arch === "arm64" ? "node-bin" : "node";
  return `${prefix}-${platform}-${process.arch}`;
}

/** npm's codes for a package or a version that the registry lacks, and for a package of another platform. */
const NO_PACKAGE = /\b(?:E404|ETARGET|EBADPLATFORM)\b/;

const explainNoPackage = (name) =>
  `Node ${process.versions.node} is too old, and npm has no ${name} for this machine (${process.platform}, ${process.arch}). ` +
  "Install Node 22.18 or later, from https://nodejs.org or your system's packages, and run the same command again.";

/** The path of the Node that commands run on: the machine's, or a pinned one where that is too old. Throws SetupError. */
export async function chooseNode() {
  // The sources run with their types stripped. Every Node that does so unasked has `node:sqlite` too, and suits Hardhat.
  if (process.features.typescript) return process.execPath;
  const folder = inRoot(".breakwater", `node-${PINNED}`);
  const program = process.platform === "win32" ? "node.exe" : "node";
  const node = join(folder, "node_modules", packageName(), "bin", program);
  if (existsSync(node)) return node;
  await alone(async (hold) => {
    if (existsSync(node)) return;
    say(
      `Fetching Node ${PINNED} into .breakwater/, since ${process.versions.node} is older than 22.18 (45 MB).`,
    );
    const half = `${folder}.half`;
    rmSync(half, { recursive: true, force: true });
    mkdirSync(half, { recursive: true });
    const what = ["install", "--prefix", half, "--no-save", "--no-package-lock"];
    const name = `${packageName()}@${PINNED}`;
    await npm(process.execPath, [...what, name], half, () => "Fetching Node", hold).catch((error) => {
      throw NO_PACKAGE.test(error.message) ? new SetupError(explainNoPackage(name)) : error;
    });
    rmSync(folder, { recursive: true, force: true });
    renameSync(half, folder);
  });
  return node;
}

/** Makes `node_modules/.bin/node` the chosen Node, where the system allows it. */
export function linkNode(node) {
  const folder = inRoot("node_modules", ".bin");
  const link = join(folder, "node");
  const target = node.startsWith(ROOT) ? relative(folder, node) : node;
  try {
    if (existsSync(link) && readlinkSync(link) === target) return;
    const half = `${link}.${process.pid}`;
    symlinkSync(target, half);
    renameSync(half, link);
  } catch {
    // Windows, or a folder that cannot be written: the PATH leads to the same Node.
  }
}

/** Whether npm and Hardhat can write to the home folder and to what they keep below it. */
function homeIsUsable(env) {
  const home = env.HOME ?? homedir();
  const below = [
    env.npm_config_cache ?? join(home, ".npm"),
    env.XDG_CACHE_HOME ?? join(home, ".cache"),
    env.XDG_CONFIG_HOME ?? join(home, ".config"),
    env.XDG_DATA_HOME ?? join(home, ".local", "share"),
  ];
  return canWrite(home) && below.every((folder) => !existsSync(folder) || canWrite(folder));
}

/**
 * Puts folders below .breakwater/ in the place of a home folder or a TMPDIR that cannot be written, as in containers, for
 * every program that a command starts. Where the repository cannot be written either, nothing changes: what is installed
 * may still run.
 */
export function useWritableFolders(env = process.env) {
  if (!canWrite(ROOT)) return;
  const standIn = (name) => {
    mkdirSync(inRoot(".breakwater", name), { recursive: true });
    return inRoot(".breakwater", name);
  };
  if (!homeIsUsable(env)) {
    for (const name of ["XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"]) delete env[name];
    env.HOME = standIn("home");
    env.npm_config_cache = join(env.HOME, ".npm");
  }
  if (!canWrite(tmpdir())) env.TMPDIR = standIn("tmp");
}
