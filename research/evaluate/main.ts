import type { EvaluateOptions } from "./arguments.ts";
import { openReport } from "./page.ts";
import { renderReport } from "./report.ts";
import { evaluate, writeReference } from "./run.ts";

const say = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

export async function main(options: EvaluateOptions): Promise<void> {
  if (options.chooseAlarm) {
    const { budgets, trainingBase } = await writeReference(options.data);
    process.stdout.write(`${JSON.stringify({ budgets, trainingBase }, null, 2)}\n`);
    return;
  }
  const write = options.markdown === undefined ? undefined : openReport(options.markdown);
  const result = await evaluate({ ...options, say });
  for (const file of write?.(result) ?? []) say(`written: ${file}`);
  process.stdout.write(options.json ? `${JSON.stringify(result)}\n` : `${renderReport(result)}\n`);
}
