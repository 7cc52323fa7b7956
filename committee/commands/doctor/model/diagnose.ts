import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { messageOf } from "../../../lib/errors.ts";
import type { UncheckedSession } from "../../../scoring/inference/builds.ts";
import type { ModelManifest } from "../../../scoring/inference/manifest.ts";
import { hashOf } from "../../../scoring/inference/model.ts";
import { diagnoseAsNode } from "./as-node.ts";
import { findFolderFaults, readReferenceManifest, writeFolder } from "./folder.ts";
import type { NewFolder } from "./folder.ts";
import { diagnoseLoading } from "./loading.ts";
import { beginReport, keepFaults } from "./report.ts";
import type { Report } from "./report.ts";
import { diagnoseResults } from "./results.ts";
import { readSource } from "./source.ts";
import type { ModelSource } from "./source.ts";
import { diagnoseTensors } from "./tensors.ts";
import type { Tensors } from "./tensors.ts";
import { buildExtremeWindows, buildMarketWindows } from "./windows.ts";

/** What `doctor --model` is given. */
export interface ModelRequest {
  /** An ONNX file, a model's folder, or the name of a shipped model. */
  readonly model: string;
  readonly strideHours?: number | undefined;
  readonly out?: NewFolder | undefined;
}

const DAY = 86_400;

/**
 * Checks whether nodes can run, explain and verify a model, and says a line for each check. If all pass, it writes the folder
 * that was asked for. Resolves with whether all was well.
 */
export async function diagnoseModel(request: ModelRequest, say: (line: string) => void): Promise<boolean> {
  const report = beginReport(say);
  let source: ModelSource;
  try {
    source = readSource(request.model);
  } catch (error) {
    return report.judge("file", [messageOf(error)]);
  }

  const { path, bytes, manifest } = source;
  report.judge("file", [], `${path}, ${bytes.length} bytes, sha256 ${hashOf(bytes)}`);
  if (manifest !== null) report.judge("manifest", findManifestFaults(manifest, request));

  const sessions = await diagnoseLoading(bytes, report);
  const tensors = await diagnoseSessions(sessions, source, request, report).finally(() =>
    Promise.all(sessions.map((session) => session.close())),
  );

  if (tensors !== null && report.isWell()) await tryAsNode(source, tensors, report);
  if (request.out !== undefined && manifest === null)
    finishFolder(request.out, bytes, tensors, request, report);

  if (report.isWell())
    report.skip(
      "accuracy",
      "doctor cannot judge it, and a node does not limit what a model forecasts. Run judge on its folder.",
    );
  return report.isWell();
}

/** What the manifest's schema lets through, and options that would contradict it. */
function findManifestFaults(manifest: ModelManifest, { strideHours, out }: ModelRequest): readonly string[] {
  const { gridBps, horizonSeconds } = manifest;
  const faults: string[] = [];

  if (strideHours !== undefined || out !== undefined)
    faults.push("this model has one already. --stride-hours and --out are for an ONNX file alone.");
  if (gridBps.some((fall, i) => fall <= (gridBps[i - 1] ?? 0)))
    faults.push(
      "gridBps must rise from the smallest fall to the largest. Order it and the model's columns so.",
    );
  if (horizonSeconds !== DAY)
    faults.push(
      `horizonSeconds is ${horizonSeconds}, but nodes read the output as the chances within ${DAY} seconds. Train for that horizon.`,
    );

  return faults;
}

/** Checks the tensors of a loaded file, and then its results. Returns null if it could not be run. */
async function diagnoseSessions(
  sessions: readonly UncheckedSession[],
  { bytes, manifest }: ModelSource,
  { strideHours }: ModelRequest,
  report: Report,
): Promise<Tensors | null> {
  const [session, ...others] = sessions;
  if (session === undefined) {
    report.skip("input, output and results", "they cannot be checked until the file loads.");
    return null;
  }

  const { gridBps, baselineRow } = manifest ?? readReferenceManifest();
  const declared = manifest ?? { gridBps, strideHours };
  const tensors = diagnoseTensors(session, declared, report);
  // Each build infers the shapes anew, and a node goes by what its own build says.
  const fitsOn = (other: UncheckedSession): boolean =>
    diagnoseTensors(other, declared, keepFaults(report)) !== null;
  if (tensors === null || !others.every(fitsOn)) {
    report.skip("results", "they cannot be checked until the input, the window and the output fit.");
    return null;
  }

  const windows = [...buildMarketWindows(tensors), ...buildExtremeWindows(tensors.steps, baselineRow)];
  await diagnoseResults({ bytes, sessions, tensors, windows }, report);
  return tensors;
}

/** A node loads only folders, so a file alone gets one for the time of the check. */
async function tryAsNode(
  { path, bytes, manifest }: ModelSource,
  tensors: Tensors,
  report: Report,
): Promise<void> {
  const windows = buildMarketWindows(tensors);
  if (manifest !== null) return diagnoseAsNode(path, windows, report);

  const parent = mkdtempSync(join(tmpdir(), "breakwater-doctor-"));
  try {
    const folder = join(parent, "on-trial");
    writeFolder({ folder, architecture: "unknown" }, bytes, tensors);
    await diagnoseAsNode(folder, windows, report);
  } finally {
    rmSync(parent, { recursive: true });
  }
}

function finishFolder(
  out: NewFolder,
  bytes: Uint8Array,
  tensors: Tensors | null,
  { strideHours }: ModelRequest,
  report: Report,
): void {
  report.judge("folder", findFolderFaults(out.folder));
  if (tensors !== null && tensors.steps > 1 && strideHours === undefined)
    report.judge("folder", [
      "its manifest must say how many hours lie between two steps. Add --stride-hours.",
    ]);

  if (tensors === null || !report.isWell()) {
    report.skip("folder", "nothing was written.");
    return;
  }

  try {
    writeFolder(out, bytes, tensors);
  } catch (error) {
    report.judge("folder", [`${out.folder} cannot be written (${messageOf(error)}). Name another place.`]);
    return;
  }

  const borrowed = `Its calm row and its bounds for the flag outOfDistribution are those of ${readReferenceManifest().id}.`;
  report.judge("folder", [], `wrote ${out.folder}. ${borrowed}`);
}
