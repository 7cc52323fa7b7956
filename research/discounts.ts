import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

const command = defineCommand({
  call: "npm run discounts --",
  about: `Measures how often staked ether fell against ether within a day, in calm and under stress. Prints the table by which a
pool's score gives every linked asset a discount.`,
  options: {
    data: {
      value: FOLDER,
      required: true,
      about: "must hold hourly prices and steth_eth_ratio_hourly.csv.gz",
    },
  },
  example: "--data data",
  read: (values) => values,
});

await runCommand(withTimesOption(command), () => import("./discounts/main.ts"));
