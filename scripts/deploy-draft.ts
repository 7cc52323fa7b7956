import { draftCommand, runWith } from "./deploy/commands.ts";

await runWith(draftCommand, "scripts/deploy/main.ts", () => import("./deploy/draft-main.ts"));
