import { compileFor } from "./command-line/compile-for.ts";
import { toRunner } from "./command-line/run.ts";
import {
  checkCommand,
  deployCommand,
  draftCommand,
  hoursCommand,
  marketCommand,
  membersCommand,
} from "./deploy/commands/options.ts";

const DEPLOY = "scripts/deploy/commands/deploy.ts";

export const deploy = toRunner(deployCommand, () => {
  compileFor(DEPLOY);
  return import("./deploy/commands/deploy.ts");
});

export const check = toRunner(checkCommand, () => {
  compileFor(DEPLOY);
  return import("./deploy/commands/check.ts");
});

export const draft = toRunner(draftCommand, () => {
  compileFor(DEPLOY);
  return import("./deploy/commands/draft.ts");
});

export const hours = toRunner(hoursCommand, () => {
  compileFor(DEPLOY);
  return import("./deploy/commands/hours.ts");
});

export const market = toRunner(marketCommand, () => {
  compileFor("scripts/deploy/commands/market.ts");
  return import("./deploy/commands/market.ts");
});

export const members = toRunner(membersCommand, () => import("./deploy/commands/members.ts"));
