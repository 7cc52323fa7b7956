import { backtestCommand } from "./backtest/arguments.ts";
import { runCommand } from "../command-line/run.ts";

await runCommand(backtestCommand, () => import("./backtest/main.ts"));
