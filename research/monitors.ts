import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { FOLDER, MOMENT } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "npm run monitors --",
  about: "Judges the shipped monitors of pegs, lending and liquidity on a data folder. Nothing is trained.",
  options: {
    data: { value: FOLDER, required: true, about: "must hold the prices of stablecoins" },
    from: { value: MOMENT, default: "2023-07-01", about: "first day, UTC; training ended there" },
    to: { value: MOMENT, default: "2100-01-01", about: "the day after the last one" },
    json: { about: "one JSON object on standard output instead of tables" },
    write: { about: "also write reports/monitors.md, which git ignores" },
    "out-of-fold": {
      value: FOLDER,
      about: "judge the forecasts that training left here; --write then sets the alarm thresholds too",
    },
  },
  example: "--data data --from 2024-01-01 --to 2024-03-01",
  read: ({ from, to, "out-of-fold": outOfFold, ...rest }) => {
    if (to <= from) throw new UsageError("--to is not after --from");
    return { ...rest, range: { from, to }, outOfFold };
  },
});

await runCommand(withTimesOption(command), () => import("./monitors/main.ts"));
