import tseslint from "typescript-eslint";

/** The steps of a round, in the order of the flow. */
const STEPS = [
  "market",
  "features",
  "inference",
  "calibration",
  "explain",
  "report",
  "network",
  "quorum",
  "chain",
];

/** What runs the steps: each may use all steps, and those before it. */
const RUNNERS = ["round", "keeping", "tripwires", "protection", "governance", "page", "operator"];

const FOLDERS = [...STEPS, ...RUNNERS];

/** Formats, formulas and readers that the steps share. All else a step takes from another as a type. */
const SHARED = [
  "market/views",
  "features/schema",
  "inference/score",
  "report/observation",
  "report/scores",
  "report/verify",
];

const NO_SCRIPTS = { regex: "scripts/|test/", message: "Nothing in committee/ imports scripts or tests." };

const NO_RESEARCH = { regex: "/research(?:/|$)", message: "Nothing outside research/ imports it." };
const NO_TESTS = { regex: "/test/", message: "Scripts import no tests." };
const NO_DEMO = { regex: "/demo(?:/|$)", message: "What the demo shares stands in scripts/simulation/." };

/** What these files may not import. Of several rules for a file the last one holds. */
const imports = (files, ...patterns) => ({
  files: [files],
  rules: { "@typescript-eslint/no-restricted-imports": ["error", { patterns }] },
});

const up = (names) => `^(?:\\.\\./)+(?:${names.join("|")})(?:/|\\.ts$)`;

/** The imports that a folder of committee/ may not have. */
function forbiddenIn(folder) {
  const later = FOLDERS.slice(FOLDERS.indexOf(folder) + 1);
  const earlier = STEPS.slice(0, STEPS.indexOf(folder));
  return [
    NO_SCRIPTS,
    {
      regex: up([...later, "main", "node"]),
      message: `committee/${folder} imports nothing that comes after it: main -> node -> ${FOLDERS.toReversed().join(" -> ")}.`,
    },
    {
      regex: up(folder === "operator" ? ["parts"] : ["config", "parts"]),
      allowTypeImports: true,
      message: "The parts and the configuration are handed over: take their types.",
    },
    ...(STEPS.includes(folder)
      ? [
          {
            regex: `^\\.\\./(?!(?:${SHARED.join("|")})\\.ts$)(?:${earlier.join("|")})/`,
            allowTypeImports: true,
            message: "A step takes types from the steps before it; what it works on is handed over.",
          },
        ]
      : []),
  ];
}

/** Node runs the sources with types stripped; TypeChain's output is exempt, so the compiler flag cannot say it. */
const SYNTAX = [
  { selector: "TSEnumDeclaration", message: "Node strips types only: use a union of literals." },
  { selector: "TSParameterProperty", message: "Node strips types only: assign the field." },
  {
    selector: "TSModuleDeclaration:not([declare=true])",
    message: "Node strips types only: use a module.",
  },
  { selector: "ExportDefaultDeclaration", message: "Export by name." },
  {
    selector: ":matches(SpreadElement, JSXSpreadAttribute) > :matches(ObjectExpression, ArrayExpression)",
    message: "List these in place.",
  },
];

const CALL_BY_STRING = {
  selector: "CallExpression > MemberExpression[property.name=/^(encodeFunctionData|decodeFunctionResult)$/]",
  message: "Call through abi.at(address) of committee/lib/calls.ts, where the compiler checks the call.",
};

export default tseslint.config(
  {
    ignores: [
      "node_modules/",
      "artifacts/",
      "cache/",
      "types/",
      "coverage/",
      "dist/",
      "committee/training/",
      ".breakwater/",
      "reports/",
    ],
  },
  {
    files: ["**/*.{ts,tsx}"],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      "@typescript-eslint/restrict-template-expressions": [
        "error",
        { allowNumber: true, allowBoolean: true },
      ],
      "@typescript-eslint/no-unused-expressions": "off",
      "no-restricted-syntax": ["error", ...SYNTAX],
    },
  },
  {
    files: ["{app,committee,scripts}/**/*.{ts,tsx}"],
    // The coders themselves, calls that a user has written, and what has TypeChain's types or is frozen.
    ignores: [
      "committee/lib/{abi-decoder,calls}.ts",
      "scripts/deploy/plan.ts",
      "scripts/proposals/draft-file.ts",
      "scripts/{demo,research}/**",
    ],
    rules: { "no-restricted-syntax": ["error", ...SYNTAX, CALL_BY_STRING] },
  },
  {
    // Hardhat asks for a default export here.
    files: ["**/hardhat.config.ts", "scripts/hardhat/**/*.ts"],
    rules: { "no-restricted-syntax": "off" },
  },
  {
    files: ["{test,contracts/testing,docs/example}/**/*.ts"],
    rules: { "@typescript-eslint/no-non-null-assertion": "off" },
  },
  imports("test/{contracts,fixtures}/**/*.ts", {
    regex: "/types/ethers-contracts/",
    allowTypeImports: true,
    message: "scripts/prove/mutate.ts runs these on Node alone, which finds no code there: take types.",
  }),
  imports("contracts/testing/*.ts", {
    regex: "^\\.\\./",
    allowTypeImports: true,
    message: "These are packed alone, with the contracts' types, for projects outside this repository.",
  }),
  imports("scripts/**/*.ts", NO_RESEARCH, NO_TESTS),
  imports("scripts/simulation/**/*.ts", NO_RESEARCH, NO_TESTS, NO_DEMO),
  imports("scripts/research/**/*.ts", NO_TESTS, NO_DEMO),
  imports("committee/*.ts", NO_SCRIPTS, {
    regex: "^\\./(?:main|node)\\.ts$",
    message: "Only main.ts starts a node, once it has to.",
  }),
  ...FOLDERS.map((folder) => imports(`committee/${folder}/**/*.ts`, ...forbiddenIn(folder))),
  imports(
    "committee/scores/**/*.ts",
    NO_SCRIPTS,
    {
      regex: up(["network", "quorum", "chain", ...RUNNERS, "store", "main", "node", "parts"]),
      message: "Scoring needs no oracle, key or committee.",
    },
    {
      regex: up(["report", "config"]),
      allowTypeImports: true,
      message: "What a score needs is handed over.",
    },
  ),
  {
    ...imports("committee/pool/**/*.ts", NO_SCRIPTS, {
      regex: up(["scores", "report", ...RUNNERS, "main", "node", "parts"]),
      message: "Reading a protocol's loans is apart from judging them.",
    }),
    ignores: ["committee/pool/{forecast,score}.ts"],
  },
  // The scorer joins the steps from prices to an explained score.
  imports("committee/report/{scorer,engine-keeper}.ts", NO_SCRIPTS),
  ...["*", "*/*"].map((files, depth) =>
    imports(`committee/governance/proposals/${files}.ts`, NO_SCRIPTS, {
      regex: `^(?:\\.\\./){${depth + 1}}(?!\\.\\./(?:lib|explain)/)`,
      message: "The rules about proposals read no chain: they import lib/ and explain/ alone.",
    }),
  ),
  imports("committee/{lib,store}/**/*.ts", NO_SCRIPTS, {
    regex: up([...FOLDERS, "main", "node", "parts", "config"]),
    message: "lib/ and store/ stand below the steps and import none of them.",
  }),
);
