import tseslint from "typescript-eslint";
import { importRules } from "./scripts/tools/ci/import-rules.ts";

/** What these files may not import. Of several rules for a file the last one holds. */
const imports = (files, ...patterns) => ({
  files: [files],
  rules: { "@typescript-eslint/no-restricted-imports": ["error", { patterns }] },
});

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

/** Rewording a message must not change what a deployment does. */
const SENTENCE = "/^(title|reason|what|tried|sentence)$/";
const DECISION_BY_SENTENCE = {
  selector: [
    `MemberExpression[property.name=/^(includes|startsWith|endsWith|match)$/]:matches([object.name=${SENTENCE}], [object.property.name=${SENTENCE}])`,
    `CallExpression[callee.property.name="test"] > :matches([name=${SENTENCE}], [property.name=${SENTENCE}])`,
    'BinaryExpression[operator=/==/][right.raw!="null"]:matches([left.name="title"], [left.property.name="title"])',
  ].join(),
  message: "Decide by a step's kind or by a typed result, never by a sentence.",
};

/** The names of the rows in committee/pool/protocols.ts. */
const PROTOCOL = "/^(aave|comet|compoundV2|venus|morpho)$/";
const BRANCH_ON_PROTOCOL = {
  selector: `:matches(BinaryExpression, SwitchCase, CallExpression[callee.property.name="includes"]) > Literal[value=${PROTOCOL}], MemberExpression[object.name="PROTOCOLS"][property.name=${PROTOCOL}]`,
  message: "Only a protocol's own folder knows its name: give its interface a field for this difference.",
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
      "*/training/.venv/",
      ".breakwater/",
      "reports/",
    ],
  },
  {
    files: ["**/*.{ts,tsx}"],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    plugins: { breakwater: { rules: { imports: importRules } } },
    rules: {
      "breakwater/imports": "error",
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
      "scripts/planning/plan.ts",
      "scripts/local-chain/exchange.ts",
      "committee/proposing/file/call.ts",
      "scripts/demo/**",
    ],
    rules: { "no-restricted-syntax": ["error", ...SYNTAX, CALL_BY_STRING, BRANCH_ON_PROTOCOL] },
  },
  {
    files: ["scripts/{deploy,planning}/**/*.ts"],
    ignores: ["scripts/planning/plan.ts"],
    rules: {
      "no-restricted-syntax": ["error", ...SYNTAX, CALL_BY_STRING, DECISION_BY_SENTENCE, BRANCH_ON_PROTOCOL],
    },
  },
  {
    files: ["{scripts/protocols,committee/pool/*}/**/*.ts"],
    rules: { "no-restricted-syntax": ["error", ...SYNTAX, CALL_BY_STRING, DECISION_BY_SENTENCE] },
  },
  {
    files: ["{committee,scripts}/**/*.ts"],
    rules: {
      "no-restricted-properties": [
        "error",
        { object: "AbortSignal", property: "any", message: "It leaks on Node 22: use withSignals." },
      ],
    },
  },
  {
    // Hardhat asks for a default export here.
    files: ["**/hardhat.config.ts", "scripts/tools/hardhat/**/*.ts"],
    rules: { "no-restricted-syntax": "off" },
  },
  {
    files: ["{test,contracts/testing,docs/example}/**/*.ts"],
    rules: { "@typescript-eslint/no-non-null-assertion": "off" },
  },
  imports("test/{contracts,fixtures}/**/*.ts", {
    regex: "/types/ethers-contracts/",
    allowTypeImports: true,
    message: "scripts/tools/prove/mutate.ts runs these on Node alone, which finds no code there: take types.",
  }),
  imports("contracts/testing/*.ts", {
    regex: "^\\.\\./",
    allowTypeImports: true,
    message: "These are packed alone, with the contracts' types, for projects outside this repository.",
  }),
);
