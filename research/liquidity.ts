import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";

const command = defineCommand({
  call: "npm run liquidity --",
  about: `Replays a pool of USDC and USDT through two depegs and a calm week, with the hook's fee and with fixed ones, and
prints what its liquidity lost and how much was traded.`,
  options: {
    data: { value: FOLDER, required: true, about: "must hold the prices of stablecoins" },
    markdown: { about: "also write a row for each week into docs/results.md" },
  },
  example: "--data data",
  read: (values) => values,
});

await runCommand(command, () => import("./liquidity/main.ts"));
