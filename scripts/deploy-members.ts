import { runCommand } from "./command-line/run.ts";
import { membersCommand } from "./deploy/commands/options.ts";

await runCommand(membersCommand, () => import("./deploy/commands/members.ts"));
