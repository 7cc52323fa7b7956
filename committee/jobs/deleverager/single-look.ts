import { NOBODY } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { systemClock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { assessLoan as assessWithMemory } from "./assess.ts";
import { Backlog } from "./backlog.ts";
import { planBatch as planWithRules } from "./batch-plan.ts";
import type { Desk } from "./desk.ts";
import { createSimulator } from "./executor.ts";
import { Failures } from "./failures.ts";
import { readBlockOf } from "./looks.ts";
import { createOutletReader } from "./outlets.ts";
import { packBatch } from "./packing.ts";
import type { Plan } from "./planner.ts";
import { surveyLoans as surveyWithMemory } from "./survey.ts";
import type { Survey } from "./survey.ts";
import { Trials } from "./trials.ts";
import { Turns } from "./turns.ts";

// Release 0.6.0 exported the steps of a look as functions of the chain alone. A program that calls them so gets a keeper
// that remembers nothing, from here. The package forwards the released paths to this file, and no node imports it.

export * from "./assess.ts";
export * from "./batch-plan.ts";
export * from "./packing.ts";
export * from "./survey.ts";

type AssessArguments = Parameters<typeof assessWithMemory>;
type SurveyArguments = Parameters<typeof surveyWithMemory>;

export const createFreshRules = () => ({
  failures: new Failures(undefined, systemClock),
  sellers: null,
  isFirstReserved: false,
});

async function createFreshMemory({ at }: Desk, account: Hex = NOBODY) {
  const rpc = at.reader as Rpc;
  const { failures } = createFreshRules();
  const readOutlets = createOutletReader({ account, rpc, clock: systemClock, failures });
  const block = (await readBlockOf(at, rpc))?.number ?? 0n;

  return { account, block, failures, readOutlets, turns: new Turns(), backlog: new Backlog(systemClock) };
}

export async function assessLoan(
  borrower: Hex,
  terms: AssessArguments[1],
  desk: Desk,
  given?: AssessArguments[3],
): ReturnType<typeof assessWithMemory> {
  const memory = given ?? { ...(await createFreshMemory(desk)), findMostGas: () => null };

  return assessWithMemory(borrower, terms, desk, memory);
}

export async function surveyLoans(
  loans: SurveyArguments[0],
  given: SurveyArguments[1] | { readonly account: Hex },
  desk: Desk,
): Promise<Survey> {
  const surveyor = "block" in given ? given : await createFreshMemory(desk, given.account);

  return surveyWithMemory(loans, surveyor, desk);
}

export const planBatch = (
  survey: Survey,
  desk: Desk,
  rejected: ReadonlySet<string> = new Set(),
  rules: Parameters<typeof planWithRules>[3] = createFreshRules(),
): Plan[] => planWithRules(survey, desk, rejected, rules);

/** Plans, simulates and packs the batch of a survey, for an endpoint without a cap on fees. */
export async function buildBatch(
  survey: Survey,
  desk: Desk,
  sender: Parameters<typeof createSimulator>[0],
  rpc: Rpc,
) {
  const rules = createFreshRules();
  const simulate = createSimulator(sender, rpc, desk.at);
  const tried = await new Trials(survey, desk, rules).run(planBatch(survey, desk), simulate);

  const batch = await packBatch(tried, { ...rules, survey, desk, mostGas: Infinity }, simulate);
  return (
    batch && { ...batch, orders: batch.orders.map(({ order }) => order), gasLimit: BigInt(batch.gasLimit) }
  );
}
