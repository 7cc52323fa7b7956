import { assessCommand } from "./assess/command.ts";
import { toRunner } from "./command-line/run.ts";
import { withTimesOption } from "./market-data/times-option.ts";

export const run = toRunner(withTimesOption(assessCommand), () => import("./assess/main.ts"));
