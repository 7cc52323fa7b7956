import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { modelFields, readManifest, readManifestOf } from "../../../committee/scoring/inference/manifest.ts";
import { readVerifiedModel } from "../../../committee/scoring/inference/model.ts";
import { EvaluationError } from "../errors.ts";

export type ForecasterKind = "member" | "baseline" | "challenger";

const range = z.object({ from: z.iso.date(), to: z.iso.date() });

/** Of any rank: a challenger may read all assets of an hour together. The runtime checks it against the file. */
const tensor = z.object({ name: z.string(), dims: z.array(z.union([z.int(), z.string()])) });

/** What the evaluation reads of a model's manifest. Baselines and challengers have more of their own, but sign nothing. */
const manifestSchema = z.object({
  ...modelFields,
  input: tensor,
  output: tensor,
  trained: z.object({
    range,
    embargoHours: z.number(),
    /** Crises that it has not seen. */
    withheld: z.array(range.extend({ name: z.string() })).default([]),
    /** Ranges held back from the fit of the weights, which its calibration was fitted on; a baseline has none. */
    calibration: z.array(range).default([]),
  }),
});

export type ForecastManifest = Readonly<z.infer<typeof manifestSchema>> & { readonly kind: ForecasterKind };

/** Reads the manifest of a model folder. Throws ModelError. */
export function readForecastManifest(folder: string, kind: ForecasterKind): ForecastManifest {
  if (kind === "member") return readManifest(folder);
  return readManifestOf(manifestSchema.extend({ kind: z.literal(kind) }), folder);
}

const ROOT = join(import.meta.dirname, "../../..");
export const MEMBERS_FOLDER: string = join(ROOT, "committee", "models");
export const CANDIDATES_FOLDER: string = join(ROOT, "committee", "candidates");
export const BASELINES_FOLDER: string = join(ROOT, "research", "models", "baselines");
export const CHALLENGERS_FOLDER: string = join(ROOT, "research", "models", "challengers");

/** A model whose bytes have the sha256 that its manifest says, not yet loaded. */
export interface Forecaster {
  readonly id: string;
  readonly kind: ForecasterKind;
  readonly manifest: ForecastManifest;
  readonly bytes: Uint8Array;
}

/**
 * Reads and verifies every member, the baselines unless their folder is null, and the challengers where their folder is
 * named. Throws ModelError or EvaluationError: a missing folder or a changed model is refused, never left out in silence.
 */
export function readForecasters(
  members = MEMBERS_FOLDER,
  baselines: string | null = BASELINES_FOLDER,
  challengers?: string,
): Forecaster[] {
  const found = [
    ...readFolder(members, "member"),
    ...(baselines === null ? [] : readFolder(baselines, "baseline")),
    ...(challengers === undefined ? [] : readFolder(challengers, "challenger")),
  ];
  if (found.some(({ kind }) => kind === "member")) return found;
  throw new EvaluationError(
    "FORECAST_NO_MODELS",
    `There is no model in ${members}: restore it from the repository or train the members.`,
    { members },
  );
}

function readFolder(folder: string, kind: ForecasterKind): Forecaster[] {
  if (!existsSync(folder)) {
    const message = `There is no model in ${folder}: restore it from the repository or train the ${kind}s.`;
    throw new EvaluationError("FORECAST_NO_MODELS", message, { folder });
  }

  const ids = readdirSync(folder).filter((id) => existsSync(join(folder, id, "manifest.json")));
  return ids.sort().map((id) => {
    const manifest = readForecastManifest(join(folder, id), kind);
    if (manifest.id !== id) {
      const message = `The manifest in ${join(folder, id)} says that it is ${manifest.id}: rename the folder or restore it.`;
      throw new EvaluationError("FORECAST_MANIFEST_INVALID", message, { id });
    }
    return { id, kind, manifest, bytes: readVerifiedModel(join(folder, id), manifest) };
  });
}
