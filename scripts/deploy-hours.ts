import { hoursCommand, runWith } from "./deploy/commands/options.ts";

await runWith(hoursCommand, "scripts/deploy/commands/deploy.ts", () => import("./deploy/commands/hours.ts"));
