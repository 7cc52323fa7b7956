import { assessCommand } from "./assess/command.ts";
import { runCommand } from "./command-line/run.ts";

await runCommand(assessCommand, () => import("./assess/main.ts"));
