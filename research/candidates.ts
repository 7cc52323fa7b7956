import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { FOLDER, MOMENT } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "npm run candidates --",
  about: `Compares the CNN and the Transformer with the LSTMs and the best baseline. It also judges a committee in which they
replace two LSTMs. Nothing is trained.`,
  options: {
    data: { value: FOLDER, required: true, about: "must hold the hourly prices" },
    from: { value: MOMENT, default: "2023-07-01", about: "first day, UTC; training ended there" },
    to: { value: MOMENT, default: "2024-07-01", about: "the day after the last one" },
  },
  example: "--data data-later --from 2024-07-01 --to 2026-05-16",
  read: (options) => {
    if (options.to <= options.from) throw new UsageError("--to is not after --from");
    return options;
  },
});

await runCommand(withTimesOption(command), () => import("./candidates/main.ts"));
