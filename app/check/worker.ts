import type { Answer, RunModel } from "../../committee/page/findings.ts";
import type { CallChain } from "./chain.ts";
import { checkShown } from "./steps.ts";
import type { CheckRequest } from "./steps.ts";

/** A finding, why the check cannot go on, a question for the wallet with the port for its answer, or null at the end. */
export type CheckerMessage =
  Answer | { readonly obstacle: string } | { readonly to: string; readonly data: string } | null;

const run: RunModel = async (window, { input, output, steps }, onnx) => {
  // Here and not above: a proposal's check needs no model.
  const { env, InferenceSession, Tensor } = await import("onnxruntime-web/wasm");
  env.wasm.numThreads = 1;
  env.wasm.wasmBinary = await (await fetch("/onnxruntime.wasm")).arrayBuffer();
  const session = await InferenceSession.create(onnx);
  const results = await session.run(
    { [input]: new Tensor("float32", window, [1, steps, window.length / steps]) },
    [output],
  );
  return results[output]?.data as Float32Array;
};

/** Only the page's own thread can reach the wallet. */
const call: CallChain = (to, data) =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data: answer }: MessageEvent<string | null>) => {
      resolve(answer);
    };
    postMessage({ to, data } satisfies CheckerMessage, { transfer: [port2] });
  });

// A worker of its own, since its file alone may compile WebAssembly.
addEventListener("message", ({ data: request }: MessageEvent<CheckRequest>) => {
  void (async () => {
    try {
      for await (const finding of checkShown(request, run, call)) postMessage(finding);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      postMessage({ obstacle: `The check could not be ended: ${why}` } satisfies CheckerMessage);
    }
    postMessage(null);
  })();
});
