import { defineCommand } from "../committee/lib/command-line/command.ts";
import { FOLDER, HOUR, MARKET, text, whole } from "../committee/lib/command-line/values.ts";
import type { ValueKind } from "../committee/lib/command-line/values.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

/** In bps. */
const FALL: ValueKind<number> = {
  name: "FALL",
  expected: "a fall from 0.0001 to 0.9999",
  parse: (words) => {
    const bps = Math.round(Number(words) * 10_000);
    return bps >= 1 && bps <= 9_999 ? bps : undefined;
  },
};

const command = defineCommand({
  call: "npm run explain --",
  about: `Says why the members gave their scores of one asset at one hour: what each group of features added, and what had
happened to the price.`,
  options: {
    data: { value: FOLDER, required: true, about: "must hold the hourly prices" },
    asset: { value: text("NAME", "an asset such as ETH"), required: true, about: "a column of the prices" },
    at: { value: HOUR, required: true, about: "the hour of the newest price, UTC, such as 2022-06-12T20" },
    model: { value: text("ID", "a member's name"), about: "one member or candidate (default all members)" },
    threshold: { value: FALL, default: "0.05", about: "the fall that the score forecasts" },
    market: { value: MARKET, about: "the market that the leaf is for (default zero)" },
    sanity: { about: "check the method on earlier hours, which takes minutes" },
    windows: { value: whole(1, Infinity), default: "100", about: "how many hours that takes" },
    json: { about: "one JSON object on standard output instead of tables" },
  },
  example: "--data data --asset ETH --at 2022-06-12T20",
  read: ({ threshold: thresholdBps, market, ...rest }) => ({
    ...rest,
    thresholdBps,
    market: market ?? `0x${"0".repeat(64)}`,
  }),
});

export type ExplainOptions = ReturnType<typeof command.read>;

await runCommand(withTimesOption(command), () => import("./explain/main.ts"));
