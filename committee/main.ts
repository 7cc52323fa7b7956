import { runNodeCommand } from "./commands/run.ts";
import { runAsProcess } from "./lib/command-line/command.ts";

await runAsProcess(runNodeCommand);
