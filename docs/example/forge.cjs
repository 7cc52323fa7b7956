#!/usr/bin/env node
// Runs forge and the compiler from npm. That package's own command `forge` exits with 0 even if tests fail.
const { spawnSync } = require("node:child_process");

const arch = process.arch === "x64" ? "amd64" : process.arch;
const forge = require.resolve(`@foundry-rs/forge-${process.platform}-${arch}/bin/forge`);
const args = [...process.argv.slice(2), "--use", require.resolve("./solc.cjs")];

const { status, error } = spawnSync(forge, args, { stdio: "inherit" });
if (error !== undefined) throw error;

process.exitCode = status ?? 1;
