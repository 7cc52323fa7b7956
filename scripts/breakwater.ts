#!/usr/bin/env -S node --disable-warning=ExperimentalWarning
import { existsSync } from "node:fs";
import module from "node:module";
import { join } from "node:path";
import { runAsProcess } from "../committee/lib/command-line/command.ts";
import { runWords } from "./commands.ts";

/** The first Node with everything that the commands use. */
const OLDEST = [22, 18] as const;

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major < OLDEST[0] || (major === OLDEST[0] && minor < OLDEST[1])) {
  process.stderr.write(
    `Node ${process.versions.node} is too old: install Node ${OLDEST.join(".")} or later. Then delete node_modules and run npm install again, because npm skips some binaries on an old Node.\n`,
  );
  process.exit(1);
}

// Beside the sources, since anybody can write to the usual temporary folder. Where that is not allowed, nothing is cached.
module.enableCompileCache(join(import.meta.dirname, "../.breakwater/compiled"));

// The chain of the demo is configured by the clone or the package, wherever the command is called.
const config = join(import.meta.dirname, "../hardhat.config");
process.env["HARDHAT_CONFIG"] = existsSync(`${config}.ts`) ? `${config}.ts` : `${config}.js`;

await runAsProcess(runWords);
