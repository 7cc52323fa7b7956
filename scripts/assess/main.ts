import { statSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { io } from "../../committee/lib/command-line/io.ts";
import { modelFolder, modelNames } from "../../committee/scoring/shipped-models.ts";
import { loadModel } from "../../committee/scoring/inference/model.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { keepTalking, say, startProgress } from "../command-line/terminal.ts";
import { printable } from "../../committee/lib/words.ts";
import { assess, depthsFor } from "./assessment.ts";
import { readBook } from "./book.ts";
import type { AssessOptions } from "./command.ts";
import { checkTargets, saveBook, savePrices, saveReport } from "./files.ts";
import { asHtml } from "./html.ts";
import { checkSettings, seriesIn, withOptions, withPrices } from "./links.ts";
import { examplePrices, forecastersOf, readPrices } from "./prices.ts";
import type { Prices } from "./prices.ts";
import type { Subject } from "./subject.ts";
import { asJson, asText } from "./text.ts";
import type { Assessment } from "./types.ts";

const EXAMPLE = join(import.meta.dirname, "example.csv");

/** From this size of a book on, garbage is collected sooner. V8 would let the heap grow to four times what is in use. */
const LARGE_BOOK_BYTES = 2 ** 21;

export async function main(options: AssessOptions): Promise<void> {
  if ((statSync(options.book ?? EXAMPLE, { throwIfNoEntry: false })?.size ?? 0) > LARGE_BOOK_BYTES)
    setFlagsFromString("--heap-growing-percent=20 --semi-space-growth-factor=1");
  try {
    if (options.parameters !== undefined) {
      const { draft } = await import("./draft/main.ts");
      const file = options.parameters;
      io.stdout.write((await keepTalking(() => draft(file, options))).text);
      return;
    }
    if (options.bands !== undefined) {
      const { draftAsset } = await import("./draft/asset.ts");
      const { describeDraft } = await import("./draft/asset-report.ts");
      const draft = await draftAsset(options.bands, options);
      io.stdout.write(
        options.json ? `${JSON.stringify(draft, null, 2)}\n` : describeDraft(options.bands, draft),
      );
      return;
    }
    const assessments = await (options.rpc === undefined ? run(options) : keepTalking(() => run(options)));
    io.stdout.write(options.json ? `${JSON.stringify(asJson(assessments), null, 2)}\n` : asText(assessments));
  } catch (error) {
    // A refusal may quote a book or an endpoint.
    if (error instanceof BreakwaterError) error.message = printable(error.message);
    throw error;
  }
}

/** Reads and assesses what the options name, and writes the files that they ask for. */
export async function run(options: AssessOptions): Promise<Assessment[]> {
  checkTargets(options);
  const { pools, prices } = await read(options);
  checkSettings(
    pools.flatMap(({ assets }) => assets),
    options,
  );
  const subjects = pools.map((pool) => withPrices(pool, prices, options));
  const { html, "save-book": book, "save-data": data } = options;
  if (book !== undefined) for (const pool of pools) saveBook(book, pool);
  if (data !== undefined) savePrices(data, prices);
  const assessments = await assessAll(subjects, prices, options);
  if (html !== undefined) saveReport(html, asHtml(assessments));
  return assessments;
}

async function read(options: AssessOptions): Promise<{ pools: readonly Subject[]; prices: Prices }> {
  const { rpc, book, data, at } = options;
  if (rpc !== undefined) {
    // A book needs nothing of what reads a chain.
    const { readChain } = await import("./chain/read.ts");
    const { pool, prices } = await readChain(rpc, options, async (found) => {
      const [first] = await assessAll([withPrices(found.pool, found.prices, options)], found.prices, options);
      say(printable(`On the loans found so far: ${first?.verdict ?? ""}`));
    });
    return { pools: [pool], prices };
  }
  const pools = readBook(book ?? EXAMPLE, options).map((pool) => ({
    ...pool,
    ...(book === undefined && { origin: "The loans are made up." }),
    assets: pool.assets.map((asset) => withOptions(asset, options)),
  }));
  const wanted = seriesIn(pools.flatMap(({ assets }) => assets));
  return { pools, prices: data === undefined ? examplePrices(at) : readPrices(data, wanted, at) };
}

async function assessAll(
  subjects: readonly Subject[],
  prices: Prices,
  options: AssessOptions,
): Promise<Assessment[]> {
  const models = await Promise.all(modelNames().map((name) => loadModel(modelFolder(name))));
  try {
    const forecasters = forecastersOf(prices, models);
    let left = subjects.reduce(
      (sum, one) => sum + one.loans.length * depthsFor(one, options).length * models.length,
      0,
    );
    const tell = startProgress(left);
    const assessments: Assessment[] = [];
    for (const subject of subjects) {
      const onJudged = () => {
        tell((left -= subject.loans.length), `Judging the loans of ${subject.name}`);
      };
      assessments.push(await assess(subject, options, { prices, forecasters, onJudged }));
    }
    return assessments;
  } finally {
    await Promise.all(models.map((model) => model.close()));
  }
}
