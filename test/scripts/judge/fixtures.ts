import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { hashOf } from "../../../committee/scoring/inference/model.ts";
import { logit } from "../../../scripts/evaluation/metrics/probability.ts";
import type { FullCard } from "../../../scripts/judge/html.ts";
import { readNamedModel } from "../../../scripts/evaluation/models.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";
import {
  TYPES,
  aNode,
  aNumber,
  aValue,
  extendFile,
  intAttribute,
  intsAttribute,
} from "../../committee/commands/doctor/model/fixtures.ts";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";

const HOUR_MS = 3_600_000;

/** About how often each fall follows in the prices of `writePrices`. */
export const USUAL_CHANCES = [0.6, 0.4, 0.25, 0.11, 0.04, 0.012, 0.002, 0.0002, 0.00005];

/**
 * Writes the shipped CNN with its log odds stretched away from those of the usual chances. A factor of 0 makes a constant, and
 * one above 1 an overconfident model. `changes` go into its manifest.
 */
export function writeStretched(
  folder: string,
  factor: number,
  usual: readonly number[] = USUAL_CHANCES,
  changes: object = {},
): string {
  const { manifest, bytes } = readNamedModel("gramian-cnn");
  const offsets = usual.map((chance) => (1 - factor) * logit(chance));
  // Each column becomes the least of itself and those before it, so that no chance rises with the fall.
  const mask = usual.flatMap((_, row) => usual.map((__, column) => Number(column > row)));

  // A name of the same length keeps the file valid, and hides the chances of three days.
  const ofOneDay = Buffer.from(bytes).toString("latin1").replaceAll("probability72", "unused.output");

  const file = extendFile(Buffer.from(ofOneDay, "latin1"), {
    outputs: [aValue("stretched", ["batch", usual.length])],
    constants: [
      ...Object.entries({ least: 1e-7, most: 0.9999, whole: 1, factor }).map(([name, value]) =>
        aNumber(`s.${name}`, value),
      ),
      { name: "s.offsets", type: TYPES.float32, dims: [usual.length], floats: offsets },
      { name: "s.mask", type: TYPES.float32, dims: [usual.length, usual.length], floats: mask },
      { name: "s.axis", type: TYPES.int64, dims: [1], ints: [1] },
    ],
    nodes: [
      aNode("Clip", ["probability", "s.least", "s.most"], "s.chance"),
      aNode("Sub", ["s.whole", "s.chance"], "s.rest"),
      aNode("Div", ["s.chance", "s.rest"], "s.odds"),
      aNode("Log", ["s.odds"], "s.log"),
      aNode("Mul", ["s.log", "s.factor"], "s.scaled"),
      aNode("Add", ["s.scaled", "s.offsets"], "s.moved"),
      aNode("Sigmoid", ["s.moved"], "s.row"),
      aNode("Unsqueeze", ["s.row", "s.axis"], "s.rows"),
      aNode("Add", ["s.rows", "s.mask"], "s.masked"),
      aNode("ReduceMin", ["s.masked"], "stretched", intsAttribute("axes", [2]), intAttribute("keepdims", 0)),
    ],
  });
  const own = {
    id: basename(folder),
    sha256: hashOf(file),
    output: { ...manifest.output, name: "stretched" },
  };

  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, manifest.file), file);
  writeFileSync(join(folder, "manifest.json"), JSON.stringify({ ...manifest, ...own, ...changes }));
  return folder;
}

/** Writes bitcoin and ether as an exchange exports them. Their volatility drifts, so that there is something to forecast. */
export function writePrices(folder: string, from: string, days: number, volatility = 0.006): string {
  const random = createRandom(3);
  const coins = ["BTC", "ETH"].map((symbol) => ({ symbol, price: 2_000, lines: ["open_time,close"] }));
  let logVolatility = 0;

  for (let hour = 0; hour < 24 * days; hour++) {
    logVolatility = 0.997 * logVolatility + 0.04 * random.normal();
    const common = random.normal();

    for (const coin of coins) {
      coin.price *= Math.exp(volatility * Math.exp(logVolatility) * (0.9 * common + 0.44 * random.normal()));
      coin.lines.push(`${Date.parse(from) + hour * HOUR_MS},${coin.price}`);
    }
  }

  mkdirSync(folder, { recursive: true });
  for (const { symbol, lines } of coins)
    writeFileSync(join(folder, `${symbol}USDT-1h.csv`), `${lines.join("\n")}\n`);
  return folder;
}

export async function runJudge(
  cwd: string,
  ...args: readonly string[]
): Promise<{ status: number; text: string }> {
  const { code, stdout, stderr } = await runBreakwater(cwd, ["judge", ...args]);

  return { status: code, text: stderr + stdout };
}

export const readFullCard = (folder: string): FullCard =>
  JSON.parse(readFileSync(join(folder, "card.json"), "utf8")) as FullCard;
