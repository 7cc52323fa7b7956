import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";

const ROOT = join(import.meta.dirname, "../..");

const command = defineCommand({
  call: "npm run generate --",
  about: `Writes what follows from the contracts: the node's ABIs, the code that it carries, and TypeChain's types. It compiles only
the contracts that these are read from. committee/README.md lists the steps after a change of a contract.`,
  options: {},
  example: "",
  read: () => null,
});

async function main(): Promise<void> {
  const { buildFor } = await import("./hardhat/build.ts");
  if (!(await buildFor("scripts/tools/generate.ts"))) {
    process.stderr.write(
      "The contracts do not compile, so nothing was written: the compiler's words are above.\n",
    );
    process.exit(1);
  }

  const { generateAbi } = await import("./generate/abi.ts");
  const { generateBytecode } = await import("./generate/bytecode.ts");
  const files = { "committee/lib/abi.ts": generateAbi(), "committee/lib/bytecode.ts": generateBytecode() };

  for (const [file, text] of Object.entries(files)) writeFileSync(join(ROOT, file), text);
  process.stdout.write(`Wrote ${Object.keys(files).join(", ")} and types/ethers-contracts/.\n`);
}

await runCommand(command, () => ({ main }));
