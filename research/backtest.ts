import { backtestCommand } from "./backtest/arguments.ts";
import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";

await runCommand(withTimesOption(backtestCommand), () => import("./backtest/main.ts"));
