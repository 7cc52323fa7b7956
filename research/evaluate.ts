import { runCommand } from "../scripts/command-line/run.ts";
import { evaluateCommand } from "./evaluate/arguments.ts";

await runCommand(evaluateCommand, () => import("./evaluate/main.ts"));
