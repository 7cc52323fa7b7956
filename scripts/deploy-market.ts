import { marketCommand, runWith } from "./deploy/commands/options.ts";

await runWith(
  marketCommand,
  "scripts/deploy/commands/market.ts",
  () => import("./deploy/commands/market.ts"),
);
