import { useFastCrypto } from "../../../committee/lib/fast-crypto.ts";
import { DEADLINES } from "./judge.ts";
import type { Action, Judge } from "./judge.ts";
import { deployMarket } from "./market.ts";
import { loadNodeCode } from "./node.ts";
import { describePlan, drawPlan } from "./plan.ts";
import { playCrash } from "./story.ts";

export interface Options {
  readonly seed: number;
  readonly seeds: number;
  readonly root: string;
  readonly verbose: boolean;
}

const say = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

export async function main({ seed: first, seeds, root, verbose }: Options): Promise<void> {
  useFastCrypto();
  const code = await loadNodeCode(root);
  const market = await deployMarket();
  const write = verbose ? (line: string) => void process.stderr.write(`${line}\n`) : undefined;

  const judges: Judge[] = [];
  for (let seed = first; seed < first + seeds; seed++) {
    const plan = drawPlan(seed);
    const judge = await playCrash({ plan, market, code, write });
    judges.push(judge);

    say(`${judge.violations.length === 0 ? "ok  " : "FAIL"}  seed ${seed}: ${describePlan(plan)}`);
    for (const [kind, [one, ...more]] of Map.groupBy(judge.violations, (violation) => violation.kind))
      say(
        `        ${kind}${more.length > 0 ? ` (and ${more.length} more)` : ""}, block ${one!.block}: ${one!.sentence}`,
      );
  }

  summarise(judges);
  await market.connection.close();
  if (judges.some(({ violations }) => violations.length > 0)) process.exitCode = 1;
}

function summarise(judges: readonly Judge[]): void {
  const failed = judges.filter(({ violations }) => violations.length > 0);
  say(`\n${failed.length} of ${judges.length} crashes broke the property.`);

  const kinds = failed.flatMap(({ violations }) => [...new Set(violations.map(({ kind }) => kind))]);
  for (const [kind, { length }] of Map.groupBy(kinds, (one) => one)) say(`  ${kind}: in ${length}`);

  for (const action of Object.keys(DEADLINES) as Action[]) {
    const served = judges.flatMap((judge) => judge.served.get(action) ?? []);
    const count = served.reduce((sum, one) => sum + one.count, 0);
    const most = Math.max(0, ...served.map(({ mostBlocks }) => mostBlocks));
    say(
      `${action}: ${count} were due and ended, the slowest after ${most} blocks of ${DEADLINES[action]} allowed.`,
    );
  }
}
