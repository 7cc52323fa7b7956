import { globSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { SolidityCompilerConfig } from "hardhat/types/config";
import type { ConfigHooks, SolidityHooks } from "hardhat/types/hooks";
import type { HardhatPlugin } from "hardhat/types/plugins";
import type { CompilationJob, CompilerInput, CompilerOutput } from "hardhat/types/solidity";
import { NO_CODE, withShippedCode } from "./shipped.ts";
import { compileInThread, endThreads } from "./solc-threads.ts";

/** Tests are run a few times only: the optimiser's dearest steps would take longer than they save. */
const QUICK_OPTIMIZER = {
  enabled: false,
  details: {
    peephole: true,
    jumpdestRemover: true,
    deduplicate: true,
    inliner: false,
    cse: false,
    yul: false,
  },
};

/**
 * Hardhat compiles all files of one setting in one job, on one core. These parts become jobs of their own, so that every
 * core has work.
 */
const PARTS: readonly { readonly files: RegExp; readonly optimizer?: object }[] = [
  { files: /^@aave-dao\// },
  { files: /^test\/mocks\// },
  { files: /^test\//, optimizer: QUICK_OPTIMIZER },
  { files: /^contracts\// },
];

/** While a build runs: by their settings, the sources that its jobs make artifacts of. */
const ROOTS = new Map<SolidityCompilerConfig, Set<string>>();

/** Their packages bring their code. */
const SHIPPED = /^npm\/@(?:uniswap|safe-global)\//;

function noteRoots(jobs: Iterable<CompilationJob>): void {
  for (const { solcConfig, dependencyGraph } of jobs) {
    const roots = ROOTS.get(solcConfig) ?? new Set();
    for (const { inputSourceName } of dependencyGraph.getRoots().values()) roots.add(inputSourceName);
    ROOTS.set(solcConfig, roots);
  }
}

/** Every so many seconds a line says how far a build is. */
const REPORT_S = 10;
let compiled = 0;

const HINT_S = 35;
const NATIVE_HINT =
  "  This compiler is WebAssembly. With BREAKWATER_SOLC=download, Hardhat fetches the faster native one.\n";

/** Says how many of so many jobs have ended, until the function that it returns is called. */
function showProgress(total: number, isSlow: boolean): () => void {
  const [begun, before] = [performance.now(), compiled];
  const report = (): void => {
    const seconds = Math.round((performance.now() - begun) / 1_000);
    process.stderr.write(`  ${compiled - before} of ${total} parts compiled after ${seconds} s\n`);
  };
  const timer = setInterval(report, REPORT_S * 1_000);
  const hint = setTimeout(() => isSlow && process.stderr.write(NATIVE_HINT), HINT_S * 1_000);
  return () => {
    clearTimeout(hint);
    clearInterval(timer);
    if (total > 0) report();
  };
}

/** The symbolic proofs take the compiler many minutes, and only `npm run prove:symbolic` needs them. It compiles them itself. */
export const isProof = (file: string): boolean => /[\\/]test[\\/]symbolic[\\/].*(?<!\.t)\.sol$/.test(file);

const configHooks: Partial<ConfigHooks> = {
  async resolveUserConfig(userConfig, resolveVariable, next) {
    const resolved = await next(userConfig, resolveVariable);
    const ours = globSync("{contracts,test}/**/*.sol", { cwd: resolved.paths.root });
    const files = [...ours, ...resolved.solidity.npmFilesToBuild];
    for (const { compilers, overrides } of Object.values(resolved.solidity.profiles)) {
      const [first] = compilers;
      if (first === undefined) continue;
      // Hardhat merges files into one job when they share the very same object.
      const parts = PARTS.map(({ optimizer, ...part }) => ({
        ...part,
        compiler: optimizer === undefined ? { ...first } : withOptimizer(first, optimizer),
      }));
      for (const file of files) {
        const part = parts.find((candidate) => candidate.files.test(file));
        if (part !== undefined) overrides[file] ??= part.compiler;
      }
    }

    // Ignition and `verify` build with the profile `production`, for which Hardhat would drop our settings.
    const { profiles } = resolved.solidity;
    if (profiles["default"] !== undefined) profiles["production"] = profiles["default"];
    return resolved;
  },
};

const withOptimizer = (compiler: SolidityCompilerConfig, optimizer: object): SolidityCompilerConfig => ({
  ...compiler,
  settings: { ...(compiler.settings as object), optimizer },
});

const AAVE_REMAPPINGS = [
  "openzeppelin-contracts/contracts/=node_modules/@openzeppelin/contracts/",
  "openzeppelin-contracts-upgradeable/contracts/=node_modules/@openzeppelin/contracts-upgradeable/",
  "solidity-utils/contracts/=node_modules/@bgd-labs/solidity-utils/src/contracts/",
];

/** Packages whose sources import through Foundry remappings that npm does not carry. */
const REMAPPINGS: Readonly<Record<string, readonly string[]>> = {
  "@aave-dao/aave-v3-origin": AAVE_REMAPPINGS,
  "@bgd-labs/solidity-utils": AAVE_REMAPPINGS,
};

const solidityHooks: Partial<SolidityHooks> = {
  /** Hardhat would leave one core idle, and say nothing for minutes. */
  async build(context, asked, options, next) {
    const files = asked.filter((file) => !isProof(file));
    const planned = await context.solidity.getCompilationJobs(files, { ...options, quiet: true });
    const jobs = new Set(planned.success ? planned.compilationJobsPerFile.values() : []);
    noteRoots(jobs);

    const endProgress = showProgress(
      jobs.size,
      [...jobs].some(({ solcConfig }) => /soljson\.[jt]s$/.test(solcConfig.path ?? "")),
    );
    try {
      return await next(context, files, { concurrency: availableParallelism(), ...options });
    } finally {
      endProgress();
      ROOTS.clear();
      await endThreads();
    }
  },

  // Deprecated without a successor in Hardhat 3.18.
  // eslint-disable-next-line @typescript-eslint/no-deprecated
  async invokeSolc(context, compiler, input, compilerConfig, next) {
    const asked = codeOf(ROOTS.get(compilerConfig), input);
    const output = compiler.isSolcJs
      ? await compileInThread(compiler.compilerPath, asked)
      : await next(context, compiler, asked, compilerConfig);

    compiled += 1;
    return withShippedCode(withoutCode(output));
  },

  // Deprecated without a successor in Hardhat 3.18; a remappings.txt of ours does not reach into packages.
  // eslint-disable-next-line @typescript-eslint/no-deprecated
  async readNpmPackageRemappings(context, name, version, path, next) {
    const sources = await next(context, name, version, path);
    const remappings = REMAPPINGS[name];
    if (remappings === undefined) return sources;
    return [...sources, { source: join(path, "remappings.txt"), remappings: [...remappings] }];
  },

  /** Of warnings only those of our own contracts count, as they are deployed. */
  async getCompilationJobErrors(context, job, output, next) {
    const deployed = [...job.dependencyGraph.getRoots().keys()].some((file) => file.startsWith("contracts/"));
    const errors = await next(context, job, output);
    return errors.filter(
      ({ severity, formattedMessage }) =>
        severity === "error" || (deployed && formattedMessage?.includes("--> ./contracts/")),
    );
  },
};

/** Asks for the code of these sources only; of what they import the interface is enough. Without a list, for all code. */
function codeOf(roots: ReadonlySet<string> | undefined, input: CompilerInput): CompilerInput {
  const all = input.settings.outputSelection["*"] ?? {};
  const outputSelection = { "*": { "": all[""] ?? [], "*": ["abi", "evm.methodIdentifiers"] } };
  for (const name of Object.keys(input.sources)) {
    if ((roots?.has(name) ?? true) && !SHIPPED.test(name)) Object.assign(outputSelection, { [name]: all });
  }
  return { ...input, settings: { ...input.settings, outputSelection } };
}

/** Hardhat's chain reads the code of every contract: one without code looks like an interface to it. */
function withoutCode(output: CompilerOutput): CompilerOutput {
  for (const contract of Object.values(output.contracts ?? {}).flatMap((byName) => Object.values(byName))) {
    contract.evm = { bytecode: NO_CODE, deployedBytecode: NO_CODE, methodIdentifiers: {}, ...contract.evm };
  }
  return output;
}

/** How this project's contracts are compiled: side by side, with Aave's imports found. */
export const buildPlugin: HardhatPlugin = {
  id: "breakwater-build",
  npmPackage: null,
  hookHandlers: {
    config: () => Promise.resolve({ default: () => Promise.resolve(configHooks) }),
    solidity: () => Promise.resolve({ default: () => Promise.resolve(solidityHooks) }),
  },
};
