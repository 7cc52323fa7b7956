import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inRoot, ROOT, say } from "./common.mjs";
import { alone } from "./lock.mjs";
import { npm } from "./npm.mjs";

const MARKER = inRoot("node_modules", ".breakwater-install");
/** npm writes it when an installation has ended. */
const RECORD = inRoot("node_modules", ".package-lock.json");
const LOCKFILE = inRoot("package-lock.json");
const BEGUN = "begun";

/** What a command can need, each with all before it, and how npm is asked for it. NODE_ENV=production would leave out the tools. */
const LEVELS = {
  replay: ["--omit=dev", "--include-workspace-root", "--workspace=contracts", "--workspace=scripts/demo"],
  demo: ["--omit=dev"],
  everything: ["--include=dev"],
};
const listFrom = (level) => Object.keys(LEVELS).slice(Object.keys(LEVELS).indexOf(level));

const libcHere = () =>
  process.report.getReport().header.glibcVersionRuntime === undefined ? "musl" : "glibc";

/** Elsewhere the models run on the WebAssembly build of ONNX Runtime, which a replay would leave out. */
const hasNativeRuntime = () =>
  process.platform === "linux"
    ? libcHere() === "glibc" && ["x64", "arm64"].includes(process.arch)
    : process.platform === "darwin" && process.arch === "arm64";

const read = (path) => (existsSync(path) ? readFileSync(path, "utf8") : "");
const packagesIn = (lockfile) => Object.entries(JSON.parse(lockfile).packages);

/** What an installation depends on: the lockfile, the machine's kind, and whether the tools were asked for. */
const fingerprint = (needs) =>
  `${needs} ${createHash("sha256").update(readFileSync(LOCKFILE)).update(`${process.platform} ${process.arch}`).digest("hex")}`;

const fits = (allowed, here) =>
  allowed === undefined ||
  allowed.includes(here) ||
  (allowed[0].startsWith("!") && !allowed.includes(`!${here}`));

/** The locked packages that npm installs on this machine, by their folders: what only tests and checks need is "dev". */
function locked(needs) {
  const ownLibc = libcHere();
  return packagesIn(read(LOCKFILE)).filter(
    ([path, { os, cpu, libc, dev }]) =>
      path.includes("node_modules/") &&
      fits(os, process.platform) &&
      fits(cpu, process.arch) &&
      fits(libc, ownLibc) &&
      !(dev && needs !== "everything"),
  );
}

/** Those that have their package by now. */
const present = (packages) => packages.filter(([path]) => existsSync(inRoot(path, "package.json")));

/** Whether every package that npm says it installed is still there. */
function isWhole() {
  const record = read(RECORD);
  if (record === "") return false;
  const packages = packagesIn(record);
  return present(packages).length === packages.length;
}

/** Somebody may have called npm by hand, as npm does itself when it installs from a git URL. */
function isInstalledByHand(needs) {
  const versions = new Map(packagesIn(read(RECORD)).map(([path, { version }]) => [path, version]));
  return locked(needs).every(([path, { version }]) => versions.has(path) && versions.get(path) === version);
}

function isInstalled(needs) {
  if (!isWhole()) return false;
  const marker = read(MARKER);
  return marker === "" ? isInstalledByHand(needs) : listFrom(needs).map(fingerprint).includes(marker);
}

/** Removes ONNX Runtime's builds for other systems: 240 MB of its 290. */
function removeForeignRuntimes() {
  const builds = inRoot("node_modules", "onnxruntime-node", "bin", "napi-v6");
  if (!existsSync(join(builds, process.platform, process.arch))) return;
  const remove = (folder, kept) =>
    readdirSync(folder)
      .filter((name) => name !== kept)
      .forEach((name) => rmSync(join(folder, name), { recursive: true }));
  remove(builds, process.platform);
  remove(join(builds, process.platform), process.arch);
}

async function runNpm(node, needs, hold) {
  // What is there is added to, since a command may run on it; what was left half done is made anew.
  const marker = read(MARKER);
  const add = isWhole() && marker !== BEGUN;
  const had = Object.keys(LEVELS).find((level) => marker.startsWith(level)) ?? "everything";
  const all = add && listFrom(needs).includes(had) ? had : needs;
  mkdirSync(inRoot("node_modules"), { recursive: true });
  writeFileSync(MARKER, BEGUN);
  const packages = locked(all);
  const what = [...(add ? ["install", "--no-save"] : ["ci"]), ...LEVELS[all], "--include=optional"];
  // The lockfile does not say which packages a replay leaves out.
  const total = all === "replay" ? "" : ` of ${packages.length}`;
  await npm(node, what, ROOT, () => `${present(packages).length}${total} packages`, hold);
  removeForeignRuntimes();
  writeFileSync(MARKER, fingerprint(all));
}

/**
 * Installs the locked dependencies that a command needs, unless they are there already. Throws SetupError.
 * @param {string} node The Node that will use them.
 * @param {"replay" | "demo" | "everything"} asked `replay` lacks the check of a score in the browser. `everything` has the
 * tools of tests and checks, too.
 */
export async function install(node, asked) {
  const needs = asked === "replay" && !hasNativeRuntime() ? "demo" : asked;
  if (isInstalled(needs)) return;
  await alone(async (hold) => {
    if (isInstalled(needs)) return;
    say("Installing the locked dependencies.");
    await runNpm(node, needs, hold);
  });
}
