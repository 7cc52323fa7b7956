// `breakwater rehearse`: runs each drill on the same fresh deployment, and gives a verdict.
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { isError } from "ethers";
import { messageOf } from "../../committee/lib/errors.ts";
import { printable, say } from "../command-line/terminal.ts";
import { exitAfter } from "../fork/exit.ts";
import type { ForkOptions } from "../fork/options.ts";
import { withSystem } from "../fork/system.ts";
import type { System } from "../fork/system.ts";
import { passCalmDay } from "./drills/calm-day.ts";
import { passCrash } from "./drills/crash.ts";
import { takeBackGate, voteOnProposals } from "./drills/proposals.ts";
import { takeBackRoles, takeBackValues } from "./drills/removal.ts";
import { raiseEveryRung } from "./drills/rungs.ts";
import { stickFeeds, triplePrices } from "./drills/wrong-prices.ts";
import { toHtml } from "./html.ts";
import { isolate } from "./stage.ts";
import { DRILL_NAMES, DRILL_TITLES, notRun } from "./types.ts";
import type { DrillName, DrillReport, Findings, Report } from "./types.ts";
import { judge, judgeDrill, toText } from "./verdict.ts";

const FOLDER = join(".breakwater", "rehearsal");

const DRILLS: Readonly<Record<DrillName, (system: System) => Promise<Findings>>> = {
  "calm-day": passCalmDay,
  crash: passCrash,
  "tripled-price": triplePrices,
  "stuck-feed": stickFeeds,
  rungs: raiseEveryRung,
  proposals: voteOnProposals,
  roles: takeBackRoles,
  values: takeBackValues,
  gate: takeBackGate,
};

interface Input {
  readonly options: ForkOptions;
  readonly drills: readonly DrillName[];
  readonly isJson: boolean;
}

export function main({ options, drills, isJson }: Input): Promise<never> {
  return exitAfter(130, async () => {
    const report = await withSystem(options, { folder: FOLDER, port: 0 }, (system) =>
      rehearse(system, drills),
    );
    const forms = { txt: toText(report), json: `${JSON.stringify(report, null, 2)}\n`, html: toHtml(report) };

    // The run's folder is the working directory by now.
    for (const [ending, text] of Object.entries(forms)) writeFileSync(`report.${ending}`, text);
    process.stdout.write(isJson ? forms.json : forms.txt);
    say(`The report is in ${join(FOLDER, "report.html")}, .json and .txt. The next rehearsal replaces them.`);

    return report.outcome === "passed" ? 0 : 1;
  });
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

/** ethers calls every failed read "missing revert data", also one that got no answer, and keeps the real cause aside. */
function describeError(error: unknown): string {
  const isUnanswered = isError(error, "CALL_EXCEPTION") && error.data === null;
  const cause = isUnanswered
    ? (error.info?.["error"] as { readonly message?: string } | undefined)
    : undefined;

  return cause?.message ?? messageOf(error);
}

/** A drill that cannot end has shown nothing, so it fails. */
async function runDrill(system: System, name: DrillName): Promise<Findings> {
  const start = performance.now();
  const findings = await isolate(system, () => DRILLS[name](system)).catch((error: unknown) => ({
    summary: "The drill could not be finished.",
    failures: [describeError(error).replaceAll(process.cwd(), FOLDER)],
  }));

  const seconds = Math.round((performance.now() - start) / 1_000);
  say(
    `${DRILL_TITLES[name]}: ${judgeDrill(name, findings).outcome}, after ${seconds} s. ${printable(findings.failures[0] ?? "")}`.trimEnd(),
  );
  return findings;
}
