import { readJsonFile } from "../../committee/lib/json-file.ts";
import { describeCalls } from "../../committee/proposals/effects/list.ts";
import { RULES_VERSION, nameRules } from "../../committee/proposals/rules-hash.ts";
import {
  describeContribution,
  describeScore,
  describeSimulation,
  readProposal,
  scoreProposal,
  speakingIn,
} from "../../committee/proposals/score.ts";
import { parseSnapshot } from "../../committee/proposals/snapshot.ts";
import type { ProposalSnapshot } from "../../committee/proposals/snapshot.ts";

/** Reads a proposal from a JSON file. Throws FileError or ProposalError with a sentence. */
export function readProposalFile(path: string): ProposalSnapshot {
  const source = readJsonFile(path);
  return parseSnapshot(source.json, source);
}

/** A proposal's score, why, and what its actions do, for a DAO member. */
export function explainProposal(snapshot: ProposalSnapshot): string {
  const score = scoreProposal(snapshot);
  const { calls } = readProposal(snapshot);
  const raised = speakingIn(score);
  const quiet = score.contributions.filter(({ bps, severity }) => bps === 0 && severity !== null);
  const blind = score.contributions.filter(({ severity }) => severity === null);
  const lines = [
    `${snapshot.dao}, proposal ${snapshot.id}: ${describeScore(score)}.`,
    `This is by ${nameRules(RULES_VERSION)}.${snapshot.rulesVersion === RULES_VERSION ? "" : ` If a node has stored this file, its score was by ${nameRules(snapshot.rulesVersion)}, and may differ.`}`,
    "",
    "What raises the score, in bps:",
    ...raised.map((one) => `  +${one.bps.toLocaleString("en-US")}  ${describeContribution(one)}.`),
    ...(raised.length === 0 ? ["  nothing."] : []),
    "",
    "What does not:",
    ...quiet.map((one) => `  ${describeContribution(one)}.`),
    ...blind.map(({ name }) => `  ${name}: the file lacks what this rule needs.`),
    "",
    "What its actions do:",
    ...(calls === null ? ["  not recorded."] : describeCalls(snapshot).map((line) => `  ${line}`)),
    ...describeSimulation(snapshot).map((line) => `  ${line}.`),
  ];
  return `${lines.join("\n")}\n`;
}
