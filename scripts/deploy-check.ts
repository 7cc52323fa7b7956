import { checkCommand, runWith } from "./deploy/commands/options.ts";

await runWith(checkCommand, "scripts/deploy/commands/deploy.ts", () => import("./deploy/commands/check.ts"));
