import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { extname } from "node:path";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { FILE } from "../../../committee/lib/command-line/values.ts";
import { percent } from "../../../committee/lib/words.ts";
import { runCommand } from "../../command-line/run.ts";
import type { DaoResult, GovernanceResult, ProposalResult } from "../../demo/governance/result.ts";
import { ended, lostInWords, passedInWords, votesInWords } from "../../demo/governance/words.ts";
import { count } from "../../demo/screen.ts";
import { pageTable, withBlock } from "./block.ts";
import { runDemo } from "./run-demo.ts";

const PAGE = "docs/governance.md";

const command = defineCommand({
  call: "node scripts/tools/setup/run.mjs scripts/tools/docs/governance.ts",
  about: `Runs the scenario of the DAO's six proposals and writes what came of it into ${PAGE}, with its picture.
Takes two to three minutes.`,
  options: { run: { value: FILE, about: "the JSON object of a run that is done, instead of a new run" } },
  example: "--run run.json",
  read: (values) => values,
});

function main({ run }: { readonly run: string | undefined }): void {
  const json = run === undefined ? runDemo(["--scenario", "governance"]) : readFileSync(run, "utf8");
  // The scenario's own output, of the same release.
  const result = JSON.parse(json) as GovernanceResult;
  writeFileSync(PAGE, withBlock(PAGE, `<!-- generated: ${command.call} -->`, governanceTable(result)));
  spawnSync("prettier", ["--write", "--log-level", "warn", PAGE], { stdio: "inherit" });
  for (const file of result.files) copyFileSync(file, `docs/pictures/governance${extname(file)}`);
}

const HEAD = [
  "proposal",
  "score",
  "class",
  "last score",
  "votes for / needed, with the gate",
  "needed without",
  "with the gate",
  "without the gate",
];

/** A run as the table of docs/governance.md: what came of each proposal, and what the treasuries lost. */
export function governanceTable({ proposals, gated, ungated }: GovernanceResult): string {
  const passed = proposals.filter(({ hostile, gated: { outcome } }) => hostile && outcome.end === "executed");
  return [
    pageTable(HEAD, proposals.map(rowOf)),
    "",
    lossLine("With the gate", gated),
    lossLine("Without the gate", ungated),
    ...passed.map((proposal) => `- **${proposal.title}** ${passedInWords(proposal)}.`),
  ].join("\n");
}

function rowOf({ title, gated, ungated }: ProposalResult): readonly string[] {
  return [
    title,
    gated.scoreBps === null ? "none" : percent(gated.scoreBps),
    gated.riskClass ?? "open",
    gated.hindsight === null ? "none" : percent(gated.hindsight.scoreBps),
    votesInWords(gated),
    ungated.quorumVotes === null ? "" : count(ungated.quorumVotes),
    ended(gated.outcome),
    ended(ungated.outcome),
  ];
}

const lossLine = (name: string, { losses, ratio }: DaoResult): string =>
  `- ${name} the treasury lost ${lostInWords(losses)}. The LTV of WETH ended at ${percent(ratio.ltvBps)}.`;

if (import.meta.main) await runCommand(command, () => ({ main }));
