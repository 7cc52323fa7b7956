import { deployCommand, runWith } from "./deploy/commands/options.ts";

await runWith(
  deployCommand,
  "scripts/deploy/commands/deploy.ts",
  () => import("./deploy/commands/deploy.ts"),
);
