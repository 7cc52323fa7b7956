// Imported first, it makes a process one of a machine for which ONNX Runtime has no native build.
import { registerHooks } from "node:module";

registerHooks({
  resolve(specifier, context, next) {
    if (specifier === "onnxruntime-node") throw new Error("Cannot find module 'onnxruntime_binding.node'");
    return next(specifier, context);
  },
});
