import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { DAY, FOLDER, namesOf, text } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";
import { PANEL } from "../scripts/market-data/panel.ts";

const command = defineCommand({
  call: "npm run drift --",
  about: `Follows every member over a data folder with the node's own code, and prints how often its quantiles were
missed and how often it called itself degraded: in each year, in calm and in each crisis.`,
  options: {
    data: { value: FOLDER, required: true, about: "must hold the hourly prices" },
    from: { value: DAY, default: "2018-01-01", about: "first day, UTC" },
    to: { value: DAY, default: "2023-07-01", about: "the day after the last one" },
    model: { value: text("ID", "a member's name"), about: "one member (default all)" },
    assets: { value: namesOf(PANEL), about: "some assets (default all)" },
    loans: { about: "print instead how often the three-day chances of the tab My loan came true" },
    json: { about: "JSON on standard output, progress on standard error" },
  },
  example: "--data data --from 2022-01-01 --to 2023-01-01 --assets ETH,BTC",
  read: (options) => {
    if (options.to <= options.from) throw new UsageError("--to is not after --from");
    if (options.loans && options.model !== undefined)
      throw new UsageError("--loans judges the whole committee, so it takes no --model");
    return options;
  },
});

await runCommand(withTimesOption(command), () => import("./drift/main.ts"));
