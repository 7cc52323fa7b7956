import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const APP = join(import.meta.dirname, "../../app");

/** The page's files by their path, each read when it is first asked for. */
export type Files = ReadonlyMap<string, () => Promise<Uint8Array>>;

/** What the page opens with: a node as it is now, or a run to be played. */
export type Shows = "node" | "run";

/** Bundles the sources in app/: about a second, and nothing is written. The package `breakwater` has them bundled. */
export async function bundlePage(shows: Shows): Promise<Files> {
  const packed = join(APP, "bundle", shows);
  if (existsSync(packed)) return packedPage(packed);
  const { build, stop } = await import("esbuild");
  const { outputFiles } = await build({
    absWorkingDir: APP,
    entryPoints: { main: "main.tsx", plot: "plot.ts", checker: "check/worker.ts", style: "style.css" },
    outdir: APP,
    bundle: true,
    format: "esm",
    minify: true,
    write: false,
    target: "es2022",
    legalComments: "none",
    logLevel: "silent",
    alias: { "node:crypto": "./check/crypto.ts" },
    // ONNX Runtime asks for the first two only where it runs on Node. The third is loaded with the first chart.
    external: ["module", "worker_threads", "./plot.js"],
  });
  // Its helper process would wait for more to build.
  await stop();
  const index = (await readFile(join(APP, "index.html"), "utf8")).replace("SHOWS", shows);
  return new Map([
    ["/", () => Promise.resolve(Buffer.from(index))] as const,
    ["/icon.svg", () => readFile(join(APP, "icon.svg"))] as const,
    ["/onnxruntime.wasm", readRuntime] as const,
    ...outputFiles.map(
      ({ path, contents }) =>
        [path.slice(APP.length).replaceAll("\\", "/"), () => Promise.resolve(contents)] as const,
    ),
  ]);
}

const packedPage = (folder: string): Files =>
  new Map([
    ...readdirSync(folder).map((name) => {
      const path = name === "index.html" ? "/" : `/${name}`;
      return [path, () => readFile(join(folder, name))] as const;
    }),
    ["/onnxruntime.wasm", readRuntime] as const,
  ]);

async function readRuntime(): Promise<Uint8Array> {
  const entry = fileURLToPath(import.meta.resolve("onnxruntime-web/wasm"));
  return readFile(join(entry, "../ort-wasm-simd-threaded.wasm"));
}
