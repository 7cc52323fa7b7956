import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";

const ROOT = join(import.meta.dirname, "../..");

const command = defineCommand({
  call: "npm run generate --",
  about: `Writes what follows from the contracts: the node's ABIs, the code that it carries, TypeChain's types, and the released
code that has changed since. committee/README.md lists the steps after a change of a contract.`,
  options: {},
  example: "",
  read: () => null,
});

async function main(): Promise<void> {
  const { buildFor } = await import("./hardhat/build.ts");
  const { listDeployableSources } = await import("./releases/contracts.ts");

  if (!(await buildFor(["scripts/tools/generate.ts", ...listDeployableSources()].join(delimiter)))) {
    process.stderr.write(
      "The contracts do not compile, so nothing was written: the compiler's words are above.\n",
    );
    process.exit(1);
  }

  const { writeDerivedFiles } = await import("./releases/derive.ts");
  writeDerivedFiles();

  const { generateAbi } = await import("./generate/abi.ts");
  const { generateBytecode } = await import("./generate/bytecode.ts");
  const files = { "committee/lib/abi.ts": generateAbi(), "committee/lib/bytecode.ts": generateBytecode() };

  for (const [file, text] of Object.entries(files)) writeFileSync(join(ROOT, file), text);
  process.stdout.write(
    `Wrote ${Object.keys(files).join(", ")}, types/ethers-contracts/ and what follows from deployments/releases/.\n`,
  );
}

await runCommand(command, () => ({ main }));
