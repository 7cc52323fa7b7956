import { runCommand } from "../scripts/command-line/run.ts";
import { withTimesOption } from "../scripts/market-data/times-option.ts";
import { evaluateCommand } from "./evaluate/arguments.ts";

await runCommand(withTimesOption(evaluateCommand), () => import("./evaluate/main.ts"));
