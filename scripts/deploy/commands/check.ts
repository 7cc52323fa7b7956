import { setTimeout as delay } from "node:timers/promises";
import { messageOf } from "../../../committee/lib/errors.ts";
import { openSubject } from "./check-subject.ts";
import type { Finding } from "../checks/deployment.ts";
import { readNetworkUrl } from "./network.ts";
import type { checkCommand, InputOf } from "./options.ts";
import { describeFaults } from "../checks/known-faults.ts";
import type { KnownFault } from "../checks/known-faults.ts";
import { keepTalking, print } from "../../command-line/terminal.ts";
import { createBudget } from "../engine/events.ts";

type Options = Omit<InputOf<typeof checkCommand>, "allow-unprotected" | "requests" | "network"> & {
  readonly network?: string | undefined;
  readonly "allow-unprotected"?: boolean;
  readonly requests?: number | undefined;
};

const WATCH_MS = 60_000;

const ofRelease = (release: string): string =>
  `, as release ${release} has it: CHANGELOG.md says what is mended since`;

/** Says what differs; with `watch` again and again, but only what changed since. */
export async function main(options: Options): Promise<number> {
  const { parameters, network, from, watch, "allow-unprotected": allowsUnprotected = false } = options;
  const rpc = network === undefined ? options.rpc : await readNetworkUrl(network);
  const budget = createBudget(options.requests);
  let mark = "";
  const subject = await keepTalking(() =>
    openSubject({ file: parameters, url: rpc, from, allowsUnprotected, budget }, (notice) => {
      print(`${mark}NOTE  ${notice}`);
    }),
  );
  for (const sentence of subject.quorums ?? []) print(`NOTE  ${sentence}`);

  const { findDifferences, hasLoweredValues = false, unscored = null } = subject;
  const { compare, compareAgain, faults } = tellChanges(findDifferences, print);
  const { differing, parts } = await keepTalking(compare);
  for (const line of describeFaults([...faults.values()], parameters)) print(line);

  for (const sentence of (await subject.listDefences?.()) ?? []) print(`INFO  ${sentence}`);

  const gaps = budget.describeGaps();
  const isAsReviewed = differing === 0 && gaps === null;
  if (differing > 0) print(`${differing} of ${parts} differ from what was reviewed.`);
  if (gaps !== null) print(`The check is not complete, because only events show some differences. ${gaps}`);
  if (isAsReviewed)
    print(
      `Everything is live as it was reviewed${hasLoweredValues ? ", but for the values that are lowered above" : ""}.`,
    );
  if (unscored !== null) print(`NOTE  ${unscored}`);

  while (watch) {
    await delay(WATCH_MS);
    mark = `${new Date().toISOString()} `;
    await compareAgain(mark);
  }

  return isAsReviewed ? 0 : 1;
}

function toLine({ what, differences, release, lacksEvents = false }: Finding): string {
  if (differences.length > 0) return `DIFF  ${what}: ${differences.join("; ")}`;
  if (lacksEvents) return `OPEN  ${what}: no difference is known, but some events were not read`;

  return `ok    ${what}${release === undefined ? "" : ofRelease(release)}`;
}

/** Writes a line for each part of a deployment, and later, behind a mark, only lines that have changed. */
export function tellChanges(check: () => AsyncIterable<Finding>, write: (line: string) => void) {
  const lines = new Map<string, string>();
  const faults = new Map<string, KnownFault>();
  const say = (what: string, line: string, mark: string): void => {
    if (lines.get(what) !== line) write(`${mark}${line}`);
    lines.set(what, line);
  };
  const compare = async (mark = "") => {
    let [differing, parts] = [0, 0];
    for await (const finding of check()) {
      const { what, differences, fault } = finding;
      if (fault !== undefined) faults.set(what, fault);
      parts += 1;
      if (differences.length > 0) differing += 1;
      say(what, toLine(finding), mark);
    }
    return { differing, parts };
  };
  /** Whether all is as reviewed. An endpoint that is away for a while ends no watch. */
  const compareAgain = async (mark: string): Promise<boolean> => {
    try {
      const { differing } = await compare(mark);
      if (lines.has("endpoint")) say("endpoint", "ok    endpoint", mark);
      return differing === 0;
    } catch (error) {
      say("endpoint", `FAIL  endpoint: ${messageOf(error)}`, mark);
      return false;
    }
  };
  return { compare, compareAgain, faults };
}
