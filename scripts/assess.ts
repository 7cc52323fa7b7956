import { assessCommand } from "./assess/command.ts";
import { runCommand } from "./command-line/run.ts";
import { withTimesOption } from "./market-data/times-option.ts";

await runCommand(withTimesOption(assessCommand), () => import("./assess/main.ts"));
