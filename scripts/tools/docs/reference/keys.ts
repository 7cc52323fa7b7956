import { z } from "zod";
import { configSchema } from "../../../../committee/config.ts";
import { schema as gateSchema } from "../../../deploy/schemas/gate.ts";
import { schema as parametersSchema } from "../../../deploy/network-parameters.ts";
import { ruleSchema } from "../../../planning/schemas/policies.ts";
import { pageTable } from "../block.ts";
import { DEPLOYMENT_SECTIONS, GATE_SECTION } from "./deployment-keys.ts";
import { CANCELLER_SECTION, GOVERNANCE_SECTION } from "./governance-keys.ts";
import { NODE_KEYS } from "./node-keys.ts";
import { renderPage, requireDescribed } from "./page.ts";
import type { Keys } from "./page.ts";
import { POLICY_SECTIONS } from "./policy-keys.ts";

interface JsonSchema {
  readonly type?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly required?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly default?: unknown;
}

interface Leaf extends JsonSchema {
  readonly isRequired: boolean;
}

/** Every key that holds a value, by its path. A map's own keys are written as `SYMBOL`; a list adds nothing to the path. */
function findLeaves(
  schema: JsonSchema,
  isWhole: (path: string) => boolean,
  path = "",
  isRequired = true,
): (readonly [string, Leaf])[] {
  const inner = schema.anyOf?.find(({ type }) => type !== "null") ?? schema.items;
  const entry = typeof schema.additionalProperties === "object" ? schema.additionalProperties : undefined;
  const leaf: readonly [string, Leaf] = [path, { ...schema, isRequired }];

  if (isWhole(path)) return [leaf];
  if (inner !== undefined) return findLeaves(inner, isWhole, path, isRequired);
  if (entry !== undefined) return findLeaves(entry, isWhole, `${path}.SYMBOL`, isRequired);
  if (schema.properties === undefined) return [leaf];

  return Object.entries(schema.properties).flatMap(([name, property]) =>
    findLeaves(
      property,
      isWhole,
      path === "" ? name : `${path}.${name}`,
      schema.required?.includes(name) === true,
    ),
  );
}

const toJsonSchema = (schema: z.ZodType): JsonSchema =>
  z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as JsonSchema;

const UNITS: readonly (readonly [ending: RegExp, unit: string])[] = [
  [/Bps$/, "bps"],
  [/Tokens$/, "whole tokens"],
  [/Usd$/, "USD"],
  [/Ms$/, "ms"],
  [/Hours$/, "hours"],
  [/Blocks?$/, "blocks"],
  [/Gas$/, "gas"],
  [/(Seconds|Delay|Period|Time|Length|Expiry|Notice)$/, "seconds"],
];

function renderBounds({ minimum, maximum }: JsonSchema): string {
  if (minimum === undefined) return "";

  const least = minimum.toLocaleString("en-US");
  const isOpen = maximum === undefined || maximum === Number.MAX_SAFE_INTEGER;
  return isOpen ? `${least} or more` : `${least} to ${maximum.toLocaleString("en-US")}`;
}

function renderKeys(keys: Keys, leaves: ReadonlyMap<string, Leaf>): string {
  const rows = Object.entries(keys).map(([path, described]) => {
    const key = typeof described === "string" ? { meaning: described } : described;
    const leaf = leaves.get(path) ?? { isRequired: true };
    const plain = leaf.default === undefined ? "none" : `\`${JSON.stringify(leaf.default)}\``;

    return [
      `\`${path}\``,
      key.meaning,
      key.unit ?? UNITS.find(([ending]) => ending.test(path))?.[1] ?? "",
      key.bounds ?? renderBounds(leaf),
      key.fallback ?? (leaf.isRequired ? "" : plain),
    ];
  });

  return pageTable(["key", "meaning", "unit", "bounds", "default"], rows);
}

const RULE_KEY = new RegExp(
  `\\.(ltv|liquidationThreshold|supplyCap|borrowCap)\\.(?=(?:${Object.keys(ruleSchema.shape).join("|")})$)`,
);

/** Keys that several parts of a policy share are described once. */
const foldPath = (path: string): string =>
  path
    .replace(RULE_KEY, ".RULE.")
    .replace(/\.(supplyCap|borrowCap)\./, ".CAP.")
    .replace(/\.rungs\.\w+\./, ".rungs.RUNG.")
    .replace(/\.(supply|borrow)\./, ".SIDE.");

const PARAMETERS_INTRODUCTION = `These are the keys of the parameters file that [\`deploy\`](../../deployments/README.md) reads. One basis point (bps) is
0.01 %, so 8000 means 80 %. \`SYMBOL\` stands for a key of \`reserves\`, such as \`WETH\`. A key without a default is required
wherever its section is present. The letter f stands for \`committee.faults\`.`;

/** The gate alone has its own schema, which shares the section `canceller`. */
function renderGateKeys(): readonly string[] {
  const { heading, introduction, keys } = GATE_SECTION;
  const described = Object.keys(keys);

  const leaves = new Map(findLeaves(toJsonSchema(gateSchema), (path) => described.includes(path)));
  requireDescribed([...leaves.keys()], described, "scripts/tools/docs/reference/deployment-keys.ts");

  return [`## ${heading}`, introduction, renderKeys(keys, leaves)];
}

export function renderParameters(): string {
  const sections = [...POLICY_SECTIONS, GOVERNANCE_SECTION, CANCELLER_SECTION, ...DEPLOYMENT_SECTIONS];
  const described = sections.flatMap(({ keys }) => Object.keys(keys));

  const found = findLeaves(toJsonSchema(parametersSchema), (path) => described.includes(foldPath(path)));
  const leaves = new Map(found.map(([path, leaf]) => [foldPath(path), leaf]));
  requireDescribed(
    [...leaves.keys()],
    described,
    "scripts/tools/docs/reference/policy-keys.ts, governance-keys.ts or deployment-keys.ts",
  );

  return renderPage("Deployment parameters", "the descriptions in scripts/tools/docs/reference/", [
    PARAMETERS_INTRODUCTION,
    ...sections.flatMap(({ heading, introduction, keys }) => [
      `## ${heading}`,
      introduction,
      renderKeys(keys, leaves),
    ]),
    ...renderGateKeys(),
  ]);
}

const NODE_INTRODUCTION = `[\`npx breakwater config\`](operators.md#start-a-node) writes this file, and \`committee/node.example.json\` shows every
section. The node refuses a key that is unknown or out of bounds, and names its line. Paths are relative to the folder of
node.json. A key without a default is required wherever its section is present.

A node that is [not a member of the committee](operators.md#run-without-a-seat) needs fewer keys. It may have \`version\`, \`name\`, \`store\`, \`logLevel\`, \`dryRun\`, \`http\`, \`page\`,
\`timing\`, \`alerts\`, \`tripwires\`, \`deleverager\`, \`pools\`, and \`proposals\` without its \`oracle\`. From the other sections, it may have only \`chain.chainId\`, \`chain.rpcUrls\`, \`chain.sendUrls\`,
\`chain.multicall\`, \`keys.passwordFile\`, \`keys.signer\`, \`feeds.staleAfterSeconds\`, \`feeds.staleAfterSecondsOf\` and
\`feeds.sequencer\`. If the file has any other key, the node takes it for a member's file, and requires all keys of a member.

[A member of a gate without a pool](existing-dao.md#2-gate-the-votes) has \`member\` and \`proposals.oracle\`, but no \`model\`, \`feeds\` or \`chain.oracle\`. It may have
\`version\`, \`name\`, \`store\`, \`logLevel\`, \`dryRun\`, \`http\`, \`page\`, \`keys\`, \`transport\`, \`timing\`, \`alerts\`, \`proposals\`, and \`chain\` without its \`guardian\`. Its \`chain.multicall\` is optional.

On a node that is not a member, \`chain.multicall\` defaults to Multicall3's usual address, and \`pools.assets\` is optional. Such a node cannot
freeze a market, so it may not set a rule in \`tripwires.rules\` to \`act\`. If you set \`store\` to \`:memory:\`, the node saves nothing to disk.`;

export function renderNodeKeys(): string {
  const described = Object.keys(NODE_KEYS);
  const leaves = new Map(findLeaves(toJsonSchema(configSchema), (path) => described.includes(path)));
  requireDescribed([...leaves.keys()], described, "scripts/tools/docs/reference/node-keys.ts");

  return renderPage("The keys of node.json", "scripts/tools/docs/reference/node-keys.ts", [
    NODE_INTRODUCTION,
    renderKeys(NODE_KEYS, leaves),
    "If a guardian reads the scores, leave `due` at its default so that every round is reported, because the guardian counts consecutive rounds.",
  ]);
}
