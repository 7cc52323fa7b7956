import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER, MOMENT } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "npm run cover --",
  about: `Replays sales of one-day cover on the real CoverPool, priced by the committee, by a constant and by an EWMA. Prints
what an informed buyer wins against each. Takes a few minutes.`,
  options: {
    data: {
      value: FOLDER,
      required: true,
      about: "hourly prices on which the buyer and the EWMA are fitted",
    },
    later: { value: FOLDER, required: true, about: "hourly prices to replay; may be the same folder" },
    from: { value: MOMENT, default: "2024-07-01", about: "first day of --later, UTC; --data ends before it" },
  },
  example: "--data data --later data-later",
  read: (values) => values,
});

await runCommand(withTimesOption(command), () => import("./cover/main.ts"));
