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

/** Refuses a faulty file before the contracts are compiled and the rest of the command is loaded. */
async function prepareFor(file: string): Promise<void> {
  const source = (await import("../committee/lib/json-file.ts")).readJsonFile(file);

  const { isGateAlone, readGateParameters } = await import("./deploy/schemas/gate.ts");
  const { isDeleveragerAlone } = await import("./deploy/schemas/deleverager.ts");
  const { readNetworkParameters } = await import("./deploy/network-parameters.ts");
  if (isGateAlone(file)) readGateParameters(file);
  else if (!isDeleveragerAlone(file)) readNetworkParameters(file, source);

  compileFor(DEPLOY);
}

export const deploy = toRunner(deployCommand, async ({ parameters }) => {
  await prepareFor(parameters);
  return import("./deploy/commands/deploy.ts");
});

export const check = toRunner(checkCommand, async ({ parameters }) => {
  await prepareFor(parameters);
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
