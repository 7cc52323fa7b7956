import { runCommand } from "./command-line/run.ts";
import { proposeCommand } from "./proposals/commands.ts";

await runCommand(proposeCommand, () => import("./proposals/propose-main.ts"));
