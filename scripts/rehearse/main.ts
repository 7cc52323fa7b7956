// `breakwater rehearse`: runs each drill on the same fresh deployment, and gives a verdict.
import { writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { isError } from "ethers";
import { messageOf } from "../../committee/lib/errors.ts";
import { keepTalking, say } from "../command-line/terminal.ts";
import { printable } from "../../committee/lib/words.ts";
import { several } from "../report/words.ts";
import { exitAfter } from "../fork/exit.ts";
import type { ForkOptions } from "../fork/options.ts";
import type { Parameters } from "../fork/parameters.ts";
import type { Source } from "../fork/source.ts";
import { countRequests, withSystem } from "../fork/system.ts";
import type { System } from "../fork/system.ts";
import { tryBounds } from "./drills/bounds.ts";
import { passCalmDay } from "./drills/calm-day.ts";
import { passCrash } from "./drills/crash.ts";
import { tryHolds } from "./drills/holds.ts";
import { tryOwnRules } from "./drills/own-rules.ts";
import { takeBackGate, voteOnProposals } from "./drills/proposals.ts";
import { takeBackRoles, takeBackValues } from "./drills/removal.ts";
import { raiseEveryRung } from "./drills/rungs.ts";
import { stickFeeds, triplePrices } from "./drills/wrong-prices.ts";
import { toHtml } from "./html.ts";
import { SAVED_FILE, planReplay, prepareSaving } from "./saved-run.ts";
import type { Plan } from "./saved-run.ts";
import { MissedPrice, isolate } from "./stage.ts";
import { DRILL_NAMES, DRILL_TITLES, notRun } from "./types.ts";
import type { DrillName, DrillReport, Findings, Report } from "./types.ts";
import { judge, judgeDrill, toText } from "./verdict.ts";

const FOLDER = join(".breakwater", "rehearsal");

const DRILLS: Readonly<Record<DrillName, (system: System) => Promise<Findings>>> = {
  "calm-day": passCalmDay,
  crash: passCrash,
  "tripled-price": triplePrices,
  "stuck-feed": stickFeeds,
  bounds: tryBounds,
  holds: tryHolds,
  "own-rules": tryOwnRules,
  rungs: raiseEveryRung,
  proposals: voteOnProposals,
  roles: takeBackRoles,
  values: takeBackValues,
  gate: takeBackGate,
};

interface Input {
  readonly run: ForkOptions | { readonly replay: string; readonly script: string | undefined };
  /** Without any, all are run. */
  readonly drills: readonly DrillName[];
  readonly isJson: boolean;
}

export function main({ run, drills, isJson }: Input): Promise<never> {
  const home = resolve();
  let save: (() => void) | undefined;

  async function carryOut(): Promise<number> {
    const plan: Plan =
      "replay" in run
        ? planReplay(run.replay, run.script, drills)
        : { options: run, drills: drills.length > 0 ? drills : DRILL_NAMES };
    const onInputs = (source: Source, parameters: Parameters | null): void => {
      save = prepareSaving(plan, source, parameters, home);
    };

    const place = { folder: FOLDER, port: 0, answers: plan.answers, onInputs };
    const report = await withSystem(plan.options, place, async (system) => {
      const { source } = system.fork;
      const found = await keepTalking(
        () => rehearse(system, plan.drills),
        () => countRequests(source),
      );

      if (plan.answers !== undefined && source.requests > 0)
        say(
          `${several(source.requests, "request")} had no saved answer and got a refusal, so this run may differ from the saved one.`,
        );
      return found;
    });

    writeReport(report, isJson);
    return report.outcome === "passed" ? 0 : 1;
  }

  return exitAfter(130, carryOut, (code) => {
    if (save === undefined) return;

    save();
    if (code !== 0)
      say(
        `If you think that Breakwater is at fault, attach ${join(FOLDER, SAVED_FILE)} to a bug report. It holds the parameters and the chain's answers, and no URL or key.`,
      );
  });
}

function writeReport(report: Report, isJson: boolean): void {
  const forms = { txt: toText(report), json: `${JSON.stringify(report, null, 2)}\n`, html: toHtml(report) };

  // The run's folder is the working directory by now.
  for (const [ending, text] of Object.entries(forms)) writeFileSync(`report.${ending}`, text);
  process.stdout.write(isJson ? forms.json : forms.txt);
  say(`The report is in ${join(FOLDER, "report.html")}, .json and .txt. The next rehearsal replaces them.`);
}

async function rehearse(system: System, chosen: readonly DrillName[]): Promise<Report> {
  const { fork, parameters, gaps, warnings } = system;
  const { number, hash, time } = fork.source.block;

  const drills: DrillReport[] = [];
  for (const name of DRILL_NAMES)
    drills.push(
      judgeDrill(
        name,
        chosen.includes(name) ? await runDrill(system, name) : notRun("--drill has left it out."),
      ),
    );

  return {
    ...judge(drills, warnings),
    chainId: fork.source.chainId,
    block: { number, hash, time },
    parameters: { file: basename(parameters.file), sha256: parameters.hash, hashed: parameters.hashed },
    gaps,
    warnings,
    drills,
  };
}

/** ethers calls a read that has run out of gas "missing revert data", and keeps the real cause aside. */
function describeError(error: unknown): string {
  const isUnanswered = isError(error, "CALL_EXCEPTION") && error.data === null;
  const cause = isUnanswered
    ? (error.info?.["error"] as { readonly message?: string } | undefined)
    : undefined;

  return cause?.message ?? messageOf(error);
}

/** A drill that cannot end has shown nothing, so it fails. One whose prices the pool did not take says nothing of the policy. */
function describeEnd(name: DrillName, error: unknown): Findings {
  if (error instanceof MissedPrice) {
    const reason = `${error.message} The fork is at fault, so nothing is known about the policy from then on.`;
    const caveats = [`"${DRILL_TITLES[name]}" was not run to its end. ${reason}`];

    return { ...notRun(reason), failures: error.failures, caveats };
  }

  return {
    summary: "The drill could not be finished.",
    failures: [describeError(error).replaceAll(process.cwd(), FOLDER)],
  };
}

async function runDrill(system: System, name: DrillName): Promise<Findings> {
  const start = performance.now();
  const findings = await isolate(system, () => DRILLS[name](system)).catch((error: unknown) =>
    describeEnd(name, error),
  );

  const seconds = Math.round((performance.now() - start) / 1_000);
  say(
    `${DRILL_TITLES[name]}: ${judgeDrill(name, findings).outcome}, after ${seconds} s. ${printable(findings.failures[0] ?? "")}`.trimEnd(),
  );
  return findings;
}
