import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { BuildOptions } from "esbuild";

const APP = join(import.meta.dirname, "../../app");

/** The page's files by their path, each read when it is first asked for. */
export type Files = ReadonlyMap<string, () => Promise<Uint8Array>>;

/** What the page opens with: a node as it is now, or a run to be played. */
export type Shows = "node" | "run";

/** Bundles the sources in app/: about a second, and nothing is written. The package `breakwater` has them bundled. */
export async function bundlePage(shows: Shows): Promise<Files> {
  // Only a node's page checks scores, and `npm start` does not install the runtime for that.
  const runtime = shows === "node" ? [["/onnxruntime.wasm", readRuntime] as const] : [];

  const packed = readPacked(shows);
  if (packed !== null) return new Map([...packed, ...runtime]);

  const index = (await readFile(join(APP, "index.html"), "utf8")).replace("SHOWS", shows);
  return new Map([
    ["/", () => Promise.resolve(Buffer.from(index))] as const,
    ["/icon.svg", () => readFile(join(APP, "icon.svg"))] as const,
    ...runtime,
    ...(await bundleSources({ main: "main.tsx", style: "style.css" })),
    // Apart, so that the first view does not wait for parts that it shares with the worker.
    ...(shows === "node" ? await bundleSources({ checker: "check/worker.ts" }) : []),
  ]);
}

/** How esbuild bundles the sources in app/. */
export const BUNDLE_OPTIONS = {
  absWorkingDir: APP,
  outdir: APP,
  bundle: true,
  format: "esm",
  // Charts, all tabs but Votes, and the file for a Safe are loaded when they are first needed.
  splitting: true,
  minify: true,
  write: false,
  target: "es2022",
  legalComments: "none",
  logLevel: "silent",
  alias: { "node:crypto": "./check/crypto.ts" },
  // ONNX Runtime asks for these only where it runs on Node.
  external: ["module", "worker_threads"],
} satisfies BuildOptions;

/** @param entryPoints sources in app/, by the names of their bundles */
export async function bundleSources(entryPoints: Readonly<Record<string, string>>): Promise<Files> {
  const { build, stop } = await import("esbuild");
  const { outputFiles } = await build({ ...BUNDLE_OPTIONS, entryPoints });
  // Its helper process would wait for more to build.
  await stop();

  return new Map(
    outputFiles.map(({ path, contents }) => [
      path.slice(APP.length).replaceAll("\\", "/"),
      () => Promise.resolve(contents),
    ]),
  );
}

/** A bundle that the package `breakwater` brings along; null in a clone. */
export function readPacked(bundle: string): Files | null {
  const folder = join(APP, "bundle", bundle);
  if (!existsSync(folder)) return null;

  return new Map(
    readdirSync(folder).map((name) => [
      name === "index.html" ? "/" : `/${name}`,
      () => readFile(join(folder, name)),
    ]),
  );
}

async function readRuntime(): Promise<Uint8Array> {
  const entry = fileURLToPath(import.meta.resolve("onnxruntime-web/wasm"));
  return readFile(join(entry, "../ort-wasm-simd-threaded.wasm"));
}
