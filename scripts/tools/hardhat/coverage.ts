import { availableParallelism } from "node:os";
import type { HardhatUserConfig } from "hardhat/config";
import { SCOPES, listContracts } from "../scopes.ts";
import { READS_OWN_BUILD } from "./test-files.ts";

const FOLDER = ".breakwater/prove/coverage";

/** Without the optimiser, a new Comet would cost more gas than the steward leaves for a change. */
const COMET_FACTORIES = [
  "test/mocks/comet/CometConfiguratorDouble.sol",
  "test/mocks/comet/CometNextDouble.sol",
];

/** Hardhat reads the configuration before its options, and gives them to Mocha's processes as variables. */
export const isCoverage = process.argv.includes("--coverage") || process.env["HARDHAT_COVERAGE"] === "true";

interface Compiler {
  readonly version: string;
  readonly settings: object;
}

type Config = Omit<HardhatUserConfig, "solidity"> & {
  readonly solidity: { readonly compilers: Compiler[]; readonly overrides: Record<string, Compiler> };
};

/** With `npm test -- --scope`, only that scope's lines are counted. */
function listOutOfScope(): readonly string[] {
  const chosen = process.env["BREAKWATER_TEST_SCOPE"];
  if (chosen === undefined) return [];

  return ["contracts/testing/**", ...SCOPES.filter(({ name }) => name !== chosen).flatMap(listContracts)];
}

/** The quickest that the compiler offers: the same lines run. */
const quick = (compiler: Compiler): Compiler => ({
  ...compiler,
  settings: {
    ...compiler.settings,
    optimizer:
      "viaIR" in compiler.settings
        ? { enabled: true, runs: 1, details: { yul: true, yulDetails: { optimizerSteps: ":" } } }
        : { enabled: false },
  },
});

/**
 * The project's configuration, for contracts that report which of their lines run. They have a folder of their own, so that no
 * other command finds them, even after an interruption.
 */
export const forCoverage = ({ solidity, ...config }: Config): HardhatUserConfig => ({
  ...config,
  paths: {
    ...config.paths,
    artifacts: `${FOLDER}/artifacts`,
    cache: `${FOLDER}/cache`,
    tests: { solidity: "test/contracts" },
  },
  coverage: { skipFiles: ["test/**", "docs/**", ...listOutOfScope()] },
  typechain: { dontOverrideCompile: true },
  test: {
    mocha: { ...config.test?.mocha, parallel: true, jobs: availableParallelism() },
    solidity: { profiles: { default: { fuzz: { runs: 16 }, fsPermissions: READS_OWN_BUILD } } },
  },
  solidity: {
    ...solidity,
    compilers: solidity.compilers.map(quick),
    overrides: Object.fromEntries([
      ...Object.entries(solidity.overrides).map(([file, one]) => [file, quick(one)] as const),
      ...solidity.compilers
        .slice(0, 1)
        .flatMap((usual) => COMET_FACTORIES.map((file) => [file, usual] as const)),
    ]),
  },
});
