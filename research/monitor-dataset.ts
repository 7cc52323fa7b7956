import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "node research/monitor-dataset.ts",
  about:
    "Writes the histories of pegs, lending reserves and pools as Parquet, for the training of the monitors.",
  options: {
    data: { value: FOLDER, required: true, about: "must hold the prices of stablecoins" },
    out: {
      value: FOLDER,
      default: "research/training/build/monitor-dataset",
      about: "where they are written",
    },
  },
  example: "--data data",
  read: (values) => values,
});

await runCommand(withTimesOption(command), () => import("./monitors/write-dataset.ts"));
