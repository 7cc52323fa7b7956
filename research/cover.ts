import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER, MOMENT, whole } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";
import { EVERY_HOURS } from "./cover/settings.ts";

const command = defineCommand({
  call: "npm run cover --",
  about: `Replays sales of one-day cover on the real CoverPool, priced by the committee, by a constant and by an EWMA. Prints
what an informed buyer wins against each. Takes about three minutes for each sample.`,
  options: {
    data: {
      value: FOLDER,
      required: true,
      about: "hourly prices on which the buyer and the EWMA are fitted",
    },
    later: { value: FOLDER, required: true, about: "hourly prices to replay; may be the same folder" },
    from: { value: MOMENT, default: "2024-07-01", about: "first day of --later, UTC; --data ends before it" },
    samples: {
      value: whole(1, EVERY_HOURS),
      default: String(EVERY_HOURS),
      about: "how many replays, each an hour later than the last; the default covers every hour",
    },
  },
  example: "--data data --later data-later",
  read: (values) => values,
});

await runCommand(withTimesOption(command), () => import("./cover/main.ts"));
