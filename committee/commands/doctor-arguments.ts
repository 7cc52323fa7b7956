import { defineCommand, UsageError } from "../lib/command-line/command.ts";
import { DAY, FILE, FOLDER, text, whole } from "../lib/command-line/values.ts";
import { CONFIG, NODE, PARENT } from "./options.ts";

/** The command line of `doctor`, which examines either a node or a model. */
export const doctor = defineCommand({
  call: `${NODE} doctor`,
  about: `Checks keys, model, chain, roster and peers, a line for each, then ends: with 2 where one fails.
With --model instead of --config, it checks whether nodes can run, explain and verify a model. That needs no key and no chain.
docs/own-model.md is the guide.`,
  options: {
    config: { value: FILE, about: CONFIG.config.about },
    ...PARENT,
    "test-alert": { about: "post one test alert to tripwires.webhook; it may wake somebody" },
    "password-file": {
      value: FILE,
      about: "the keystores' password, where only the running service has keys.passwordFile",
    },
    model: {
      value: text("MODEL", "an ONNX file, a model's folder or the name of a shipped model"),
      about: "an ONNX file, a model's folder, or the name of a shipped model",
    },
    "stride-hours": { value: whole(1, 24), about: "hours between two steps of the ONNX file's window" },
    out: { value: FOLDER, about: "a new folder, which gets the ONNX file and a manifest if all checks pass" },
    architecture: {
      value: text("TEXT", 'the kind of model, such as "logistic regression"', /^\s*[^\s,]/),
      about: "the kind of model, for the manifest; the web app shows it up to the first comma",
    },
    "trained-until": {
      value: DAY,
      about: "the last day of the data that the model was fitted or chosen on, for the manifest",
    },
  },
  example: "--config node.json",
  read: ({
    config,
    "test-alert": testAlert,
    "password-file": passwordFile,
    model,
    "stride-hours": strideHours,
    out,
    architecture,
    "trained-until": trainedUntil,
  }) => {
    if (passwordFile !== undefined && config === undefined)
      throw new UsageError("--password-file needs --config");
    if (trainedUntil !== undefined && out === undefined) throw new UsageError("--trained-until needs --out");

    if (model !== undefined) {
      if (config !== undefined || testAlert)
        throw new UsageError("--model checks a model without a node: leave out --config and --test-alert");
      return { model, strideHours, out: newFolderOf(out, architecture, trainedUntil) };
    }

    if ((strideHours ?? out ?? architecture) !== undefined) throw new UsageError("--model is missing");
    if (config === undefined) throw new UsageError("--config is missing");
    return { config, ...(testAlert && { testAlert }), ...(passwordFile && { passwordFile }) };
  },
});

function newFolderOf(folder?: string, architecture?: string, trainedUntil?: number) {
  if (folder === undefined && architecture === undefined) return undefined;
  if (folder === undefined) throw new UsageError("--architecture needs --out");
  if (architecture === undefined)
    throw new UsageError('--out needs --architecture, such as --architecture "logistic regression"');
  if (trainedUntil === undefined) return { folder, architecture };

  return { folder, architecture, trainedUntil: new Date(trainedUntil * 1_000).toISOString().slice(0, 10) };
}
