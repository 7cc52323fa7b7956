// The files that `init` writes: docs/example, for one of the two tools.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readVersion } from "../../committee/lib/version.ts";

export const ROOT = join(import.meta.dirname, "../..");
export const FORGE = { name: "@foundry-rs/forge", version: "1.7.1" };
/** In a project, and in the package `breakwater`. */
export const CONTRACTS_TARBALL = `vendor/breakwater-contracts-${readVersion()}.tgz`;

const EXAMPLE = join(ROOT, "docs/example");
const FOR_FOUNDRY = ["foundry.toml", "*.cjs", "{contracts,test}/*.sol"];
const FOR_HARDHAT = ["*.{js,ts}", "pearl.json", "{contracts,test}/*.{sol,ts}"];

/** `keys*` are the folders of the tutorial's members. */
const IGNORED = ["node_modules", "artifacts", "cache", "out", "types", ".breakwater", "keys*"];

const SECRETS = ["*.key", ".env", "/node*.json"];

/** A project names forge's builds itself: pnpm hides them behind `FORGE`, and refuses that package's install script. */
const FORGE_PLATFORMS = ["darwin-amd64", "darwin-arm64", "linux-amd64", "linux-arm64", "win32-amd64"];

export const PNPM_FILE = "pnpm-workspace.yaml";
const PNPM_SETTINGS = `# Hardhat's esbuild works without its install script, but pnpm install fails until that is decided.
allowBuilds:
  esbuild: false
# pnpm 9 refuses this file without this key.
packages: ["."]
`;

const FOUNDRY_STEPS =
  "3. Run `npm test` again. `forge.cjs` starts the forge and the compiler that npm has installed.";
const HARDHAT_STEPS = `3. Run \`npx hardhat test solidity\`. The tests in TypeScript and \`deploy.js\` use our lender until you adapt them.
4. To deploy, \`deploy.js\` needs the package \`breakwater\`, which is not on npm. Build it in a clone with \`npm run pack:all\`, and install its tarball.`;

const FOUNDRY_IN_WORKSPACE =
  "In a workspace of npm, plain `forge test` does not find the packages, so use `npm test` there.";
const HARDHAT_IN_WORKSPACE = `pnpm needs \`esbuild: false\` under \`allowBuilds\` in \`${PNPM_FILE}\`. In a workspace, only the root should have that file.`;

const writeReadme = (isFoundry: boolean): string => `# A lender that Breakwater guards

The tests deploy Breakwater's real oracle, steward and guardian. They report a high risk score, and check that the lender's LTV falls and that its market stops.

\`\`\`sh
npm install
npm test
\`\`\`

The same commands work with pnpm, and in a workspace of npm or pnpm. ${isFoundry ? FOUNDRY_IN_WORKSPACE : HARDHAT_IN_WORKSPACE}

To guard your own lender:

1. Put it into \`contracts/\`.
2. Adapt \`contracts/SimpleLenderAdapter.sol\` and \`test/SimpleLender.t.sol\`.
${isFoundry ? FOUNDRY_STEPS : HARDHAT_STEPS}

The tutorial is \`docs/your-own-market.md\` in Breakwater's repository. \`vendor/\` holds the package \`@breakwater/contracts\`, so commit it.
`;

const readExample = (file: string): string => readFileSync(join(EXAMPLE, file), "utf8");

function describePackage(isFoundry: boolean): object {
  const example = JSON.parse(readExample("package.json")) as {
    readonly dependencies: Readonly<Record<string, string>>;
    readonly devDependencies: { readonly solc: string };
  };
  const { dependencies, devDependencies } = example;

  const forgeBuilds = FORGE_PLATFORMS.map(
    (platform) => [`${FORGE.name}-${platform}`, FORGE.version] as const,
  );

  return {
    ...example,
    scripts: { test: isFoundry ? "node forge.cjs test -vv" : "hardhat test" },
    dependencies: { "@breakwater/contracts": `file:${CONTRACTS_TARBALL}`, ...dependencies },
    devDependencies: isFoundry ? { solc: devDependencies.solc } : devDependencies,
    optionalDependencies: isFoundry ? Object.fromEntries(forgeBuilds) : undefined,
  };
}

/** Texts by their paths in the project. */
export function listProjectFiles(isFoundry: boolean): ReadonlyMap<string, string> {
  const copied = globSync(isFoundry ? FOR_FOUNDRY : FOR_HARDHAT, { cwd: EXAMPLE });

  return new Map([
    ["package.json", `${JSON.stringify(describePackage(isFoundry), null, 2)}\n`],
    [".gitignore", `${[...IGNORED.map((name) => `/${name}/`), ...SECRETS].join("\n")}\n`],
    ["README.md", writeReadme(isFoundry)],
    ...(isFoundry ? [] : [[PNPM_FILE, PNPM_SETTINGS] as const]),
    ...copied.map((file) => [file, readExample(file)] as const),
  ]);
}
