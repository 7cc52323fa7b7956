import { runCommand } from "./command-line/run.ts";
import { reviewCommand } from "./proposals/commands.ts";

await runCommand(reviewCommand, () => import("./proposals/review-main.ts"));
