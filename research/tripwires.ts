import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER, MOMENT } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "npm run tripwires --",
  about: `Chooses the tripwires' thresholds on one data folder and judges them on a later one: what they catch, what they miss,
and how often they trip falsely. Also says how much borrowing trailing caps would have delayed, and chooses and
judges their adaptive headroom in the same way. Takes a few minutes.`,
  options: {
    data: { value: FOLDER, required: true, about: "the thresholds are chosen on it" },
    later: { value: FOLDER, about: "they are judged on it; nothing is chosen on it" },
    from: { value: MOMENT, default: "2024-07-01", about: "first day of --later, UTC; --data ends before it" },
    json: { about: "one JSON object on standard output instead of tables" },
  },
  example: "--data data --later data-later",
  read: (values) => values,
});

await runCommand(withTimesOption(command), () => import("./tripwires/main.ts"));
