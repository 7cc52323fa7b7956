// Compiles the contracts that a program or a test deploys, or all: `node scripts/tools/hardhat/build.ts scripts/demo/run.ts`.
import hre from "hardhat";
import { FileBuildResultType } from "hardhat/types/solidity";
import { contractsNamedBy, everyContract } from "./contracts-named-by.ts";

export async function buildFor(purpose: string): Promise<boolean> {
  const files = purpose === "all" ? await everyContract() : await contractsNamedBy(purpose);
  const result = await hre.solidity.build([...files], { quiet: true });
  if (!hre.solidity.isSuccessfulBuildResult(result)) throw new Error(result.formattedReason);
  // A contract whose file has moved would be there twice, and could not be found by its name.
  await hre.solidity.cleanupArtifacts(await hre.solidity.getRootFilePaths());
  return [...result.values()].every(({ type }) => type !== FileBuildResultType.BUILD_FAILURE);
}

if (import.meta.main) process.exit((await buildFor(process.argv[2] ?? "all")) ? 0 : 1);
