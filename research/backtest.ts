import { backtestCommand } from "./backtest/arguments.ts";
import { runCommand } from "../scripts/command-line/run.ts";

await runCommand(backtestCommand, () => import("./backtest/main.ts"));
