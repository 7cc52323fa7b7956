#!/usr/bin/env node
// Runs forge and the compiler from npm, and tells forge where a workspace has put the project's dependencies.
const { spawnSync } = require("node:child_process");
const { existsSync } = require("node:fs");
const { join } = require("node:path");
const { dependencies = {} } = require("./package.json");

const arch = process.arch === "x64" ? "amd64" : process.arch;
const forge = require.resolve(`@foundry-rs/forge-${process.platform}-${arch}/bin/forge`);
const args = [...process.argv.slice(2), "--use", require.resolve("./solc.cjs")];

for (const name of Object.keys(dependencies)) {
  const places = (require.resolve.paths(name) ?? []).map((modules) => join(modules, name));
  const place = places.find(existsSync);
  // Forge finds the project's own node_modules by itself.
  if (place === undefined || place === places[0]) continue;

  args.push("--remappings", `${name}/=${place}/`);
  if (name === "@breakwater/contracts") process.env.BREAKWATER_ARTIFACTS = join(place, "testing/artifacts");
}

const { status, error } = spawnSync(forge, args, { stdio: "inherit" });
if (error !== undefined) throw error;

process.exitCode = status ?? 1;
