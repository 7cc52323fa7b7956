import { toRunner } from "./command-line/run.ts";
import { reviewCommand } from "./proposals/commands.ts";

export const run = toRunner(reviewCommand, () => import("./proposals/review-main.ts"));
