// Submits every contract of a deployment to the network's Etherscan, through Hardhat's own plugin:
//   DEPLOYMENT=deployments/NAME npx hardhat run verify.js --network NETWORK
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { network } from "hardhat";

const folder = process.env.DEPLOYMENT;
if (folder === undefined) throw new Error("Name the deployment's folder in the variable DEPLOYMENT.");

const readJson = (file) => JSON.parse(readFileSync(join(folder, file), "utf8"));
const { etherscan } = (await network.create()).verification;

async function submit({ address, name, compiler, constructorArguments, input }) {
  if (await etherscan.isVerified(address)) return { success: true, message: "verified before" };

  const guid = await etherscan.verify({
    contractAddress: address,
    contractName: name,
    compilerInput: readJson(input),
    compilerVersion: compiler,
    constructorArguments,
  });
  return etherscan.pollVerificationStatus(guid, address, name);
}

// Voters read a successor's source before it takes over.
const record = readJson("deployment.json");
const contracts = [record, ...(record.replacements ?? [])].flatMap((one) => Object.entries(one.contracts));

for (const [id, contract] of contracts) {
  const { success, message } = await submit(contract).catch((error) => ({
    success: false,
    message: error.message,
  }));

  console.log(`${success ? "ok  " : "FAIL"}  ${id}: ${message}`);
  if (!success) process.exitCode = 1;
}
