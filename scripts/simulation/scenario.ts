import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { z } from "zod";
import { HOUR } from "../../committee/lib/command-line/values.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import { faultsOf } from "../../committee/lib/schema.ts";
import { FileError } from "../../committee/lib/text-file.ts";
import { BOOK } from "./book.ts";
import { COLLATERALS } from "./price-path.ts";

const sourced = { source: z.string().min(10) };
const positive = z.number().positive();
const share = z.number().min(0).max(1);
const perCollateral = z.record(z.enum(COLLATERALS), positive);

/** What liquidators can sell. */
const economySchema = z.strictObject({
  liquidators: z.strictObject({
    ...sourced,
    /** USD that can be sold within an hour at two per cent of slippage, in a calm and in a stressed market. */
    depthUsd: z.strictObject({ calm: perCollateral, stressed: perCollateral }),
    /** A market is stressed while the asset stands this far below its 24-hour high. */
    stressDrawdown: share,
    gasGwei: z.strictObject({ calm: positive, stressed: positive }),
    gasPerLiquidation: positive,
  }),
});

const hour = z
  .string()
  .transform(HOUR.parse)
  .pipe(z.number({ error: `must be ${HOUR.expected}` }));

const anchors = z
  .array(z.strictObject({ at: hour, level: positive, fact: z.string().min(3) }))
  .min(2)
  .refine((list) => list.every((a, i) => i === 0 || a.at > (list[i - 1]?.at ?? 0)), {
    error: "must be in the order of time",
  });

const scenarioSchema = z
  .strictObject({
    name: z.string().regex(/^[a-z0-9-]+$/),
    title: z.string().min(5),
    source: z.literal("reconstructed"),
    story: z.string().min(20),
    seed: z.number().int().nonnegative(),
    /** The market whose scores the table shows. */
    focus: z.enum(COLLATERALS),
    from: hour,
    to: hour,
    warmupHours: z.number().int().min(1_100).max(2_000),
    /** Hours between two scored rounds: 1, or more where a long quiet window is walked through. */
    stepHours: z.number().int().min(1).max(12),
    correlation: share,
    wstEthPerStEth: positive,
    anchors: z.record(z.enum(["ETH", "BTC", "LINK", "stEthPerEth", "USDC", "DAI"]), anchors),
    /** Standard deviation of an hour's return in basis points, from an hour on. */
    volatilityBps: z
      .array(z.strictObject({ from: hour, ETH: positive, BTC: positive, LINK: positive }))
      .min(1),
    economy: economySchema.transform((own) => ({ ...own, book: BOOK })),
  })
  .refine(({ from, to }) => to > from, { path: ["to"], error: 'must be after "from"' });

export type Scenario = z.infer<typeof scenarioSchema>;
export type Economy = Scenario["economy"];

const FOLDER = join(import.meta.dirname, "scenarios");

/** Names of the embedded scenarios. */
export const scenarioNames = (): string[] =>
  globSync("*.json", { cwd: FOLDER })
    .map((file) => basename(file, ".json"))
    .sort();

/** Reads one embedded scenario. Throws FileError. */
export function loadScenario(name: string): Scenario {
  const file = join(FOLDER, `${name}.json`);
  return checkScenario(readJsonFile(file).json, file);
}

/** The embedded scenario that lies closest in time: its depth and gas stand in for those of a moment. */
export function scenarioNear(moment: number): Scenario {
  const distance = ({ from }: Scenario): number => Math.abs(from - moment);
  return scenarioNames()
    .map(loadScenario)
    .reduce((best, scenario) => (distance(scenario) < distance(best) ? scenario : best));
}

/** Checks a scenario's content. Throws FileError. */
export function checkScenario(content: unknown, file: string): Scenario {
  const { success, error, data } = scenarioSchema.safeParse(content);
  if (success) return data;
  throw new FileError("FILE_INVALID", file, `is wrong: ${faultsOf(error.issues).join("; ")}; mend it there`);
}
