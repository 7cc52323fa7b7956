import { toRunner } from "./command-line/run.ts";
import { withTimesOption } from "./market-data/times-option.ts";
import { startCommand } from "./demo/arguments.ts";

// Hardhat's chain records every step of a call. Its allocator would hand that memory back to the system after each one, and
// getting it again doubles the time of a large call. The allocator reads this when it is loaded.
process.env["MIMALLOC_PURGE_DELAY"] ??= "60000";

export const run = toRunner(withTimesOption(startCommand), () => import("./demo/main.ts"));
