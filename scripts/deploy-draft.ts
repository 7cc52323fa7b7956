import { draftCommand, runWith } from "./deploy/commands/options.ts";

await runWith(draftCommand, "scripts/deploy/commands/deploy.ts", () => import("./deploy/commands/draft.ts"));
