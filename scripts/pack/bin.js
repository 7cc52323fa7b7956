#!/usr/bin/env -S node --disable-warning=ExperimentalWarning
// The command `breakwater` of a clone, and of an installation from the repository's URL. A clone runs the sources, after the
// set-up has installed what they need. An installation has only dist/, which npm's script `prepare` has written.
// This file cannot move: npx links to it once, and keeps that link when the clone is upgraded.
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

const [setup, source, packed] = [
  "../tools/setup/run.mjs",
  "../breakwater.ts",
  "../../dist/scripts/breakwater.js",
].map((path) => new URL(path, import.meta.url));
if (existsSync(setup)) {
  process.argv.splice(2, 0, "--demo", "--no-contracts", fileURLToPath(source));
  await import(setup.href);
} else if (existsSync(packed)) await import(packed.href);
else {
  process.stderr
    .write(`These are Breakwater's sources: npm did not run the script that makes the package of them. Let npm run scripts and
install it again, or make the package in a clone and install that here:
  npm run pack:all -- --out FOLDER
  npm install FOLDER/breakwater-[0-9]*.tgz
`);
  process.exitCode = 1;
}
