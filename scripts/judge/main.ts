import { accessSync, constants, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { io } from "../../committee/lib/command-line/io.ts";
import { diagnoseModel } from "../../committee/commands/doctor/model/diagnose.ts";
import { readVersion } from "../../committee/lib/version.ts";
import { printable } from "../../committee/lib/words.ts";
import { namesTrainingDates } from "../../committee/scoring/inference/manifest.ts";
import { modelFolder } from "../../committee/scoring/shipped-models.ts";
import { hashOf } from "../../committee/scoring/inference/model.ts";
import { claimFile } from "../command-line/claim.ts";
import { startProgress } from "../command-line/terminal.ts";
import { refuse } from "../evaluation/errors.ts";
import { forecast } from "../evaluation/forecast/forecast.ts";
import type { Forecast } from "../evaluation/forecast/forecast.ts";
import { readForecasters } from "../evaluation/forecast/manifest.ts";
import type { Forecaster } from "../evaluation/forecast/manifest.ts";
import type { Sample } from "../evaluation/sample.ts";
import { readEveryClose } from "../market-data/closes.ts";
import type { MarketCloses } from "../market-data/closes.ts";
import { CARD_KIND, findCardPlace } from "../evaluation/card.ts";
import { chooseHours } from "./hours.ts";
import type { HourRequest } from "./hours.ts";
import { toHtml } from "./html.ts";
import type { FullCard } from "./html.ts";
import { averageChances, measure } from "./measure.ts";
import type { Forecasts } from "./measure.ts";
import { readNamedModel, readSeats } from "../evaluation/models.ts";
import type { NamedModel, Seat } from "../evaluation/models.ts";
import { decide, listWarnings, summarize } from "./verdict.ts";

interface Options extends HourRequest {
  readonly model: string;
  readonly parameters?: string | undefined;
  readonly seat?: number | undefined;
  readonly out?: string | undefined;
}

const say = (line: string): void => void io.stdout.write(`${printable(line)}\n`);

/** `doctor` comes first, because a model that mixes the windows of a batch would see later hours here. */
async function openJudged(name: string): Promise<NamedModel> {
  if (statSync(modelFolder(name), { throwIfNoEntry: false })?.isFile() === true)
    refuse(
      `${name} is a file, and judge needs a model's folder: write one with doctor --model FILE --out FOLDER.`,
    );

  const lines: string[] = [];
  if (!(await diagnoseModel({ model: name }, (line) => lines.push(line))))
    refuse(`No node can run this model:\n${lines.filter((line) => line.startsWith("FAIL")).join("\n")}`);

  return readNamedModel(name);
}

/** A model runs once, however many seats it has. */
async function runModels(
  { history, rows }: Sample,
  model: NamedModel,
  seats: readonly Seat[],
  baselines: readonly Forecaster[],
): Promise<Forecasts> {
  const identify = ({ manifest }: Forecaster): string =>
    JSON.stringify([manifest.kind, manifest.sha256, manifest.strideHours, manifest.gridBps, manifest.output]);
  const distinct = new Map([model, ...seats, ...baselines].map((one) => [identify(one), one]));

  const tell = startProgress(rows.length);
  const all = await forecast(history, rows, [...distinct.values()], {
    progress: (done) => {
      if (baselines.length > 0) tell(rows.length - done, "Running the models");
    },
  });
  const find = (one: Forecaster): Forecast =>
    all[[...distinct.keys()].indexOf(identify(one))] ?? refuse(`${one.id} has not run.`);

  return {
    model: find(model),
    members: seats.map(find),
    weights: seats.map(({ weightBps }) => weightBps),
    baselines: baselines.map(find),
  };
}

/** A card is published, so it names files without their folders. */
function listSources(
  { manifest }: NamedModel,
  seats: readonly Seat[],
  { files, notices, times = [] }: MarketCloses,
): string[] {
  const { title, sha256, trained } = manifest;

  return [
    `Breakwater ${readVersion()} ran "${title}", whose file has the sha256 ${sha256}.`,
    ...(namesTrainingDates(trained)
      ? [`By its manifest, its training data ends on ${trained.range.to}.`]
      : []),
    `The committee: ${seats.map(({ id, weightBps }) => `${id} (${weightBps} bps)`).join(", ")}.`,
    ...files.map((file) => `${basename(file)} has the sha256 ${hashOf(readFileSync(file))}.`),
    ...[...times, ...notices].map((notice) => notice.replaceAll(dirname(files[0] ?? "") + sep, "")),
  ];
}

async function judge(model: NamedModel, seats: readonly Seat[], options: Options): Promise<FullCard> {
  const seat =
    options.seat ??
    Math.max(
      0,
      seats.findIndex(({ hashes }) => hashes.includes(model.manifest.sha256)),
    );
  if (seat >= seats.length)
    refuse(`There is no member ${seat}: give --seat a number from 0 to ${seats.length - 1}.`);

  const prices = readEveryClose(options.prices);
  for (const notice of prices.notices) say(notice);

  const baselines = readForecasters().filter(({ kind }) => kind === "baseline");
  const manifests = [model, ...seats, ...baselines].map(({ manifest }) => manifest);
  const { sample, steady, notices } = chooseHours(prices, manifests, options);
  for (const notice of notices) say(notice);

  const measures = measure(sample, await runModels(sample, model, seats, baselines), seat);
  const steadyChances = averageChances(await runModels(steady, model, seats, []));
  const { verdict, headline } = decide(model.id, measures);

  return {
    kind: CARD_KIND,
    version: 1,
    model: { id: model.id, hashes: model.hashes },
    members: seats.map(({ id, hashes }) => ({ id, hashes })),
    verdict,
    summary: [headline, ...summarize(measures, seats)],
    warnings: listWarnings(measures, steadyChances, model, seats),
    sources: [...listSources(model, seats, prices), ...notices],
    measures,
  };
}

export async function main(options: Options): Promise<number> {
  const seats = readSeats(options.parameters);
  const model = await openJudged(options.model);

  const place = options.out ?? findCardPlace(options.model);
  const html = join(place, "card.html");
  const json = join(place, "card.json");
  mkdirSync(place, { recursive: true });
  accessSync(place, constants.W_OK);
  for (const file of [html, json])
    claimFile(file, (text) => text.includes(CARD_KIND), "move it, or name another folder with --out");

  const card = await judge(model, seats, options);
  const [headline = "", ...points] = card.summary;
  for (const line of [
    "",
    headline,
    ...points.map((point) => `  ${point}`),
    ...card.warnings.map((warning) => `WARNING  ${warning}`),
    "",
  ])
    say(line);

  writeFileSync(html, toHtml(card));
  writeFileSync(json, `${JSON.stringify(card, null, 2)}\n`);
  say(`Wrote ${html}, and card.json beside it.`);

  return card.verdict === "none" ? 1 : 0;
}
