import { toRunner } from "./command-line/run.ts";
import { proposeCommand } from "./proposals/commands.ts";

export const run = toRunner(proposeCommand, () => import("./proposals/propose-main.ts"));
