import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { FILE, FOLDER, MOMENT, text, whole } from "../committee/lib/command-line/values.ts";
import { toRunner } from "./command-line/run.ts";
import { withTimesOption } from "./market-data/times-option.ts";

const command = defineCommand({
  call: "npx breakwater judge",
  about: `Compares a model with the committee and the best baseline, on hours that none of them was trained on. It prints a verdict,
and writes card.html and card.json. The exit code is 1 if the prices allow no verdict. docs/own-model.md is the guide.`,
  options: {
    model: {
      value: text("MODEL", "a model's folder or the name of a shipped model"),
      required: true,
      about: "a model's folder, or the name of a shipped model",
    },
    prices: {
      value: text("PATH", "a file or a folder"),
      required: true,
      about: "a file or a folder with hourly prices, at least of BTC and ETH",
    },
    asset: { value: text("SYMBOL", "a symbol"), repeats: true, about: "judge only on this asset" },
    from: { value: MOMENT, about: "first day, UTC" },
    to: { value: MOMENT, about: "the day after the last one" },
    parameters: {
      value: FILE,
      about: "a deployment's parameters, which name its committee; otherwise the seven shipped members",
    },
    seat: { value: whole(0, Infinity), about: "the member whose model it would replace; otherwise member 0" },
    out: { value: FOLDER, about: "write the card here, instead of where deploy looks for it" },
  },
  example: "--model gramian-cnn --prices prices",
  read: ({ from = 0, to = Infinity, ...options }) => {
    if (to <= from) throw new UsageError("--to is not after --from");

    return { ...options, from, to };
  },
});

export const run = toRunner(withTimesOption(command), () => import("./judge/main.ts"));
