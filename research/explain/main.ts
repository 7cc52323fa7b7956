import { GROUPS } from "../../committee/scoring/explain/explain.ts";
import { table } from "../../scripts/report/markdown.ts";
import { weightedMedian } from "../../committee/consensus/quorum/aggregate.ts";
import { readManifest } from "../../committee/scoring/inference/manifest.ts";
import { readVerifiedModel } from "../../committee/scoring/inference/model.ts";
import type { ExplainOptions } from "../explain.ts";
import {
  explainMember,
  memberFolders,
  withModel,
  readAssetPrices,
  situationAt,
  sampleWindows,
  iso,
} from "./members.ts";
import type { MemberExplanation, AssetPrices } from "./members.ts";
import { checkSanity, timeExplanation } from "./sanity.ts";
import type { Sanity } from "./sanity.ts";

/** Explains the members' scores of one asset at one hour of a data folder, as their nodes would have. */
export async function main(options: ExplainOptions): Promise<void> {
  const folders = memberFolders(options.model);
  const prices = readAssetPrices(options.data, options.asset);
  for (const notice of prices.notices) process.stderr.write(`${notice}\n`);
  const situation = situationAt(prices, options.at);
  const members: MemberExplanation[] = [];
  for (const folder of folders) {
    members.push(await withModel(folder, (model) => explainMember(model, situation, options)));
  }
  const committeeBps = weightedMedian(members.map(({ scoreBps }) => ({ value: scoreBps, weight: 1 })));
  const checks = options.sanity ? await checkAll(folders, prices, options) : [];
  if (options.json) {
    const { asset, at, thresholdBps } = options;
    const sanity = options.sanity ? { sanity: checks } : {};
    process.stdout.write(
      `${JSON.stringify({ asset, at, thresholdBps, committeeBps, members, ...sanity })}\n`,
    );
    return;
  }
  process.stdout.write(describeMembers(members, committeeBps, options));
  if (options.sanity) process.stdout.write(`\n${describeSanity(checks)}`);
}

async function checkAll(
  folders: readonly string[],
  prices: AssetPrices,
  { at, windows: count, thresholdBps }: ExplainOptions,
): Promise<MemberSanity[]> {
  const checks: MemberSanity[] = [];
  for (const folder of folders) {
    const manifest = readManifest(folder);
    process.stderr.write(`${manifest.id}: checking ${count} windows.\n`);
    const windows = sampleWindows(prices, manifest, at, count);
    const bytes = readVerifiedModel(folder, manifest);
    const check = await withModel(folder, async (model) => ({
      model: model.id,
      explainMs: await timeExplanation(model, windows),
      ...(await checkSanity({ model, bytes, windows, thresholdBps })),
    }));
    checks.push(check);
  }
  return checks;
}

/** A member's checks and what its explanation costs. */
export interface MemberSanity extends Sanity {
  readonly model: string;
  readonly explainMs: number;
}

const percent = (bps: number): string => `${(bps / 100).toFixed(2)} %`;
const signed = (bps: number): string => `${bps > 0 ? "+" : bps < 0 ? "-" : ""}${percent(Math.abs(bps))}`;

/** The hour's score, group by group, with a column for each member. */
export function describeMembers(
  members: readonly MemberExplanation[],
  committeeBps: number,
  { asset, at, thresholdBps }: Pick<ExplainOptions, "asset" | "at" | "thresholdBps">,
): string {
  const rows = [
    ["calm baseline", ...members.map(({ baselineBps }) => percent(baselineBps))],
    ...GROUPS.map(({ name }, g) => [
      name,
      ...members.map(({ attributions }) => signed(attributions[g]?.bps ?? NaN)),
    ]),
    ["score", ...members.map(({ scoreBps }) => percent(scoreBps))],
    ["out of distribution", ...members.map(({ outOfDistribution }) => (outOfDistribution ? "yes" : "no"))],
  ];
  const event = `${asset} falls ${(thresholdBps / 100).toString()} % or more within 24 h of ${iso(at)} UTC`;
  return [
    `${event}: ${percent(committeeBps)} by the median of ${members.length}.`,
    `${members[0]?.situation ?? ""}.`,
    "",
    table(["group", ...members.map(({ model }) => model)], rows),
    "",
    ...members.map(({ model, sentence }) => `${model}: ${sentence}.`),
    "",
    ...members.map(({ model, leaf }) => `${model}: leaf ${leaf}`),
    "",
  ].join("\n");
}

/** The checks, with a column for each member. */
export function describeSanity(checks: readonly MemberSanity[]): string {
  const row = (name: string, of: (check: MemberSanity) => string): string[] => [name, ...checks.map(of)];
  const two = (value: number): string => value.toFixed(2);
  const rows = [
    row("windows, moved ones", ({ windows, movedWindows }) => `${windows}, ${movedWindows}`),
    row("error of the sum, bps", ({ sumErrorBps }) => String(sumErrorBps)),
    row("error against exact Shapley, bps", ({ meanErrorBps }) => two(meanErrorBps)),
    row("the same, relative", ({ relativeError }) => `${(100 * relativeError).toFixed(1)} %`),
    row("deletion area", (check) => two(check.deletionArea)),
    row("deletion area of random orders", (check) => two(check.randomDeletionArea)),
    row("insertion area", (check) => two(check.insertionArea)),
    row("insertion area of random orders", (check) => two(check.randomInsertionArea)),
    row("top group moves most", (check) => `${(100 * check.topMovesMost).toFixed(0)} %`),
    row("rank correlation, random weights", (check) => two(check.randomWeightsCorrelation)),
    row("ms a market", ({ explainMs }) => two(explainMs)),
  ];
  return `${table(["check", ...checks.map(({ model }) => model)], rows)}\n`;
}
