// Stands in for npm: installs what the lockfile lists, without a registry, and notes how it was called.
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";

const behaviour = process.env.FAKE_NPM ?? "";

function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function installPackage(folder) {
  write(join(folder, "package.json"), "{}");
  if (!folder.endsWith("onnxruntime-node")) return;
  const builds = join(folder, "bin", "napi-v6");
  for (const place of [
    join(process.platform, process.arch),
    join(process.platform, "other"),
    join("other", "x64"),
  ])
    write(join(builds, place, "onnxruntime_binding.node"), "");
  write(join(folder, "index.js"), "");
}

async function main(command, ...args) {
  appendFileSync(process.env.FAKE_NPM_LOG, `${JSON.stringify({ command, args, env: process.env })}\n`);
  if (behaviour === "unpublished") {
    process.stderr.write("npm error code ETARGET\n");
    process.exit(1);
  }
  if (args.includes("--prefix")) {
    const [name] = args.find((argument) => argument.startsWith("node-")).split("@");
    const bin = join(args[args.indexOf("--prefix") + 1], "node_modules", name, "bin");
    mkdirSync(bin, { recursive: true });
    symlinkSync(process.execPath, join(bin, "node"));
    return;
  }
  if (command === "ci") rmSync("node_modules", { recursive: true, force: true });
  const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
  const onlyDemo = args.includes("--omit=dev");
  const folders = Object.keys(packages).filter(
    (path) => path.startsWith("node_modules/") && !(onlyDemo && path.endsWith("/tools")),
  );
  installPackage(folders[0]);
  if (behaviour === "fail") {
    process.stderr.write("npm error ENOSPC\n");
    process.exit(28);
  }
  if (behaviour === "hang") {
    write("hanging", "");
    while (existsSync("hanging")) await new Promise((resolve) => setTimeout(resolve, 20));
  }
  folders.forEach(installPackage);
  write(
    join("node_modules", ".package-lock.json"),
    JSON.stringify({ packages: Object.fromEntries(folders.map((folder) => [folder, packages[folder]])) }),
  );
}

// `npx hardhat test` loads every file below test/.
if (process.argv[1] === import.meta.filename) await main(...process.argv.slice(2));
