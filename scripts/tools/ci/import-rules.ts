// Which source may import which. The linter runs these rules, and committee/README.md draws the layers.
import { dirname, join, relative, sep } from "node:path";
import type { Rule } from "eslint";

const ROOT = join(import.meta.dirname, "../../..");

/** The folders of committee/ that hold code, the lowest first. `config.ts` belongs to `config`, and `main` is `main.ts`. */
export const LAYERS = [
  "lib",
  "store",
  "chain",
  "pool",
  "scoring",
  "proposals",
  "proposing",
  "consensus",
  "alerts",
  "jobs",
  "page",
  "config",
  "node",
  "commands",
  "main",
];

/** The folders of scripts/ that hold one command, or a few that belong together. All others hold what commands share. */
const COMMANDS = ["assess", "demo", "deploy/commands", "dev", "init", "judge", "proposals", "rehearse"];

/** All that `scoring/` and `pool/` need of `chain/`. Some other files of that folder open keys or send transactions. */
const CHAIN_READERS =
  /^committee\/chain\/(?:feeds\/|(?:chain-reader|errors|log-cursor|logs|meaning|roster|rounds|rpc|views)\.ts$)/;

/** Both files are named by their paths in the repository. */
interface Import {
  readonly from: string;
  readonly to: string;
  /** False for `import type`, which loads nothing. */
  readonly loadsValues: boolean;
}

const isIn = (file: string, ...folders: readonly string[]): boolean =>
  folders.some((folder) => file.startsWith(`${folder}/`));

const isProduct = (file: string): boolean =>
  isIn(file, "app", "committee", "contracts", "docs", "scripts") && !isIn(file, "scripts/tools");

const isProposalRule = (file: string): boolean =>
  isIn(file, "committee/proposals") &&
  !isIn(file, "committee/proposals/chain", "committee/proposals/simulation");

/** The decoder takes each governor's signature of `propose` from the table, so that a new governor needs only one row. */
const takesProposeSignatures = (from: string, to: string): boolean =>
  from === "committee/proposals/decode/functions.ts" && to === "committee/proposals/chain/governors/table.ts";

const layerOf = (file: string): string => /^committee\/([^/.]+)/.exec(file)?.[1] ?? "";

const jobOf = (file: string): string | undefined => /^committee\/jobs\/([^/]+)/.exec(file)?.[1];

const commandOf = (file: string): string | undefined =>
  COMMANDS.find((folder) => isIn(file, `scripts/${folder}`));

/** The files in scripts/ itself start the commands, and the web app shows a demo's recording and the panel of `dev`. */
const mayImportCommands = (file: string): boolean =>
  dirname(file) === "scripts" || isIn(file, "app", "scripts/tools", "test");

/** The backtests and the study of the bands measure `assess` itself, so they run its code. */
const studiesAssess = (from: string, to: string): boolean =>
  isIn(from, "research") && isIn(to, "scripts/assess");

/** These rules hold for types too. */
function findFaultBetweenParts({ from, to }: Import): string | null {
  if (isProduct(from) && isIn(to, "research", "scripts/tools")) {
    return "The product imports nothing from research/ or scripts/tools/.";
  }
  if (isIn(from, "scripts/tools") && isIn(to, "research")) return "The tools import nothing from research/.";
  if ((isProduct(from) || isIn(from, "scripts", "research")) && isIn(to, "test"))
    return "Only tests import tests.";
  if (isIn(from, "committee") && isIn(to, "scripts")) return "Nothing in committee/ imports scripts/.";
  if (isIn(from, "scripts/protocols", "scripts/planning") && isIn(to, "scripts/deploy"))
    return "scripts/deploy/ imports the protocols, so what they need of it belongs in scripts/planning/.";
  if (isIn(from, "scripts/planning") && isIn(to, "scripts/protocols"))
    return "scripts/planning/ knows no protocol.";

  const command = commandOf(to);
  if (
    command !== undefined &&
    command !== commandOf(from) &&
    !mayImportCommands(from) &&
    !studiesAssess(from, to)
  ) {
    return `Only its own command imports scripts/${command}/: move what others need into a folder that is named for it.`;
  }
  if (
    isProposalRule(from) &&
    !isProposalRule(to) &&
    !takesProposeSignatures(from, to) &&
    !isIn(to, "committee/lib", "committee/scoring/explain")
  ) {
    return "The rules about proposals read no chain: they import only lib/ and scoring/explain/.";
  }

  return null;
}

function findFaultBetweenLayers({ from, to, loadsValues }: Import): string | null {
  if (!isIn(from, "committee") || !isIn(to, "committee")) return null;

  const unknown = [from, to].map(layerOf).find((layer) => !LAYERS.includes(layer));
  if (unknown !== undefined) {
    return `committee/${unknown} is in no layer: move it into one, or add it to LAYERS in scripts/tools/ci/import-rules.ts.`;
  }
  if (!loadsValues) return null;

  if (LAYERS.indexOf(layerOf(to)) > LAYERS.indexOf(layerOf(from))) {
    return `${layerOf(from)}/ imports values only from the layers below it, and ${layerOf(to)} is above it: import a type, or move the value down.`;
  }
  if (jobOf(from) !== undefined && jobOf(to) !== undefined && jobOf(from) !== jobOf(to)) {
    return "No job imports another job's values: move what both need into a layer below jobs/.";
  }
  if (
    isIn(from, "committee/scoring", "committee/pool") &&
    isIn(to, "committee/store", "committee/chain", "committee/lib/keys") &&
    !CHAIN_READERS.test(to)
  ) {
    return "Anybody must be able to compute a score again, so scoring/ and pool/ only read the chain, and use no key or store. If the imported file is in chain/ and only reads, add it to CHAIN_READERS in scripts/tools/ci/import-rules.ts.";
  }
  if (to === "committee/node/node.ts" && from !== "committee/commands/start-node.ts") {
    return "Only commands/start-node.ts starts a member's node, because that loads the models and the peer network.";
  }

  return null;
}

/** What the rule reads of an import, an export from another file, and `import()` as a call or as a type. */
interface ImportNode {
  readonly type: string;
  readonly source?: {
    readonly value?: unknown;
    /** The fixed parts of a template. */
    readonly quasis?: readonly { readonly value: { readonly raw: string } }[];
  } | null;
  readonly importKind?: string;
  readonly exportKind?: string;
}

/** The rule for ESLint. It resolves each path, because the same relative path means different folders in different files. */
export const importRules: Rule.RuleModule = {
  create(context) {
    const inRepository = (file: string): string => relative(ROOT, file).replaceAll(sep, "/");

    const check = (node: Rule.Node): void => {
      const { type, source, importKind, exportKind } = node as ImportNode;
      const path = source?.value ?? source?.quasis?.[0]?.value.raw;
      if (typeof path !== "string" || !path.startsWith(".")) return;

      const found = {
        from: inRepository(context.filename),
        to: inRepository(join(dirname(context.filename), path)),
        loadsValues: type !== "TSImportType" && (importKind ?? exportKind) !== "type",
      };
      const message = findFaultBetweenParts(found) ?? findFaultBetweenLayers(found);
      if (message !== null) context.report({ node, message });
    };

    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportAllDeclaration: check,
      ExportNamedDeclaration: check,
      TSImportType: check,
    };
  },
};
