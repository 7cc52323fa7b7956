import { openHistory } from "../../scripts/evaluation/forecast/history.ts";
import { describeLoanChances, studyLoanChances } from "./loan-chances.ts";
import { describeDrift } from "./report.ts";
import { studyDrift } from "./study.ts";
import type { DriftRequest } from "./study.ts";

interface DriftOptions extends DriftRequest {
  readonly data: string;
  readonly json: boolean;
  readonly loans: boolean;
}

export async function main({ data, json, loans, ...request }: DriftOptions): Promise<void> {
  const say = (sentence: string): void => {
    process.stderr.write(`${sentence}\n`);
  };
  const history = openHistory(data);
  for (const notice of history.notices) say(notice);

  if (loans) {
    const ranges = await studyLoanChances(history, request);
    process.stdout.write(`${json ? JSON.stringify(ranges) : describeLoanChances(ranges)}\n`);
    return;
  }

  const models = await studyDrift(history, { ...request, say });
  process.stdout.write(json ? `${JSON.stringify(models)}\n` : describeDrift(models));
}
