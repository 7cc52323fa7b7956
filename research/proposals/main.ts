import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { scoreProposal } from "../../committee/proposals/score.ts";
import { openPage } from "../../scripts/tools/docs/block.ts";
import type { ProposalsOptions } from "../proposals.ts";
import { rebuild } from "./benign.ts";
import { evaluateProposals, shippedCalibration } from "./evaluation.ts";
import { explainProposal, readProposalFile } from "./explain.ts";
import { measuresOf, realReport, realThresholds } from "./real-report.ts";
import { judgeReal, readRealProposals } from "./real.ts";
import { readRecords } from "./records.ts";
import { replayVotes, reportReplay } from "./replay.ts";
import { reportOf, thresholdsForPage } from "./report.ts";

const COMMITTEE = join(import.meta.dirname, "..", "..", "committee");
const CALIBRATION = join(COMMITTEE, "proposals", "calibration.json");
const BEGIN = "<!-- generated: npm run proposals -- --markdown -->";

function explain(file: string, json: boolean): void {
  const snapshot = readProposalFile(file);
  process.stdout.write(json ? `${JSON.stringify(scoreProposal(snapshot))}\n` : explainProposal(snapshot));
}

function evaluate({
  data,
  calls,
  markdown,
  calibrate,
  json,
}: Extract<ProposalsOptions, { explain: undefined }>): void {
  const write = markdown === undefined ? undefined : openPage(markdown, BEGIN);
  const proposals = calls === undefined ? undefined : readRealProposals(calls);
  const real = proposals && judgeReal(proposals);
  const benign = data === undefined ? undefined : rebuild(readRecords(data));
  if (calibrate && benign)
    writeFileSync(CALIBRATION, `${JSON.stringify(shippedCalibration(benign), null, 2)}\n`);
  const result = benign && evaluateProposals(benign);
  const replay = proposals && benign && replayVotes(proposals, benign);
  write?.(real ? realThresholds(real) : thresholdsForPage(result?.views ?? []));
  const tables = [
    real && realReport(real),
    replay && reportReplay(replay),
    result && reportOf(result),
  ].filter((part) => part !== undefined);
  const figures = { ...result, real: real && { ...measuresOf(real), each: real }, replay };
  process.stdout.write(`${json ? JSON.stringify(figures) : tables.join("\n\n")}\n`);
}

/** Judges the scores of governance proposals on benign ones and on drawn attacks, or explains one from a file. */
export function main(options: ProposalsOptions): void {
  if (options.explain === undefined) evaluate(options);
  else explain(options.explain, options.json);
}
