import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { runCommand } from "../command-line/run.ts";
import { recordDerived } from "./setup/derived.mjs";

const ROOT = join(import.meta.dirname, "../..");

const command = defineCommand({
  call: "npm run generate --",
  about: `Writes what follows from the contracts: the node's ABIs, the code that it carries, TypeChain's types, and the released
code that has changed since. Every command does this first if contracts/ or hardhat.config.ts has changed. Run it
yourself after you change a generator, a mock or a package.`,
  options: {},
  example: "",
  read: () => null,
});

async function writeAll(): Promise<void> {
  const { buildFor } = await import("./hardhat/build.ts");
  const { listDeployableSources } = await import("./releases/contracts.ts");

  if (!(await buildFor(["scripts/tools/generate.ts", ...listDeployableSources()].join(delimiter))))
    throw new BreakwaterError(
      "GENERATE_REFUSED",
      "The contracts do not compile, so nothing was written: the compiler's words are above.",
    );

  const { writeDerivedFiles } = await import("./releases/derive.ts");
  writeDerivedFiles();

  const { generateAbi } = await import("./generate/abi.ts");
  const { generateBytecode } = await import("./generate/bytecode.ts");
  const files = { "committee/lib/abi.ts": generateAbi(), "committee/lib/bytecode.ts": generateBytecode() };

  for (const [file, text] of Object.entries(files)) writeFileSync(join(ROOT, file), text);
  process.stdout.write(
    `Wrote ${Object.keys(files).join(", ")}, types/ethers-contracts/ and what follows from deployments/releases/.\n`,
  );

  const { requirePolicyFields } = await import("./generate/policy-fields.ts");
  requirePolicyFields();
}

await runCommand(command, () => ({ main: () => recordDerived(writeAll) }));
