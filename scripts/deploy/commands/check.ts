import { setTimeout as delay } from "node:timers/promises";
import { messageOf } from "../../../committee/lib/errors.ts";
import { openSubject } from "./check-subject.ts";
import type { Finding } from "../checks/deployment.ts";
import type { checkCommand, InputOf } from "./options.ts";
import { describeFaults } from "../checks/known-faults.ts";
import type { KnownFault } from "../checks/known-faults.ts";

type Options = Omit<InputOf<typeof checkCommand>, "allow-unprotected"> & {
  readonly "allow-unprotected"?: boolean;
};

const WATCH_MS = 60_000;

const ofRelease = (release: string): string =>
  `, as release ${release} has it: CHANGELOG.md says what is mended since`;

/** Says what differs; with `watch` again and again, but only what changed since. */
export async function main(options: Options): Promise<void> {
  const { parameters, rpc, from, watch, "allow-unprotected": allowsUnprotected = false } = options;
  const write = (line: string): void => {
    process.stdout.write(`${line}\n`);
  };
  let mark = "";
  const subject = await openSubject({ file: parameters, url: rpc, from, allowsUnprotected }, (notice) => {
    write(`${mark}NOTE  ${notice}`);
  });
  for (const sentence of subject.quorums ?? []) write(`NOTE  ${sentence}`);

  const { findDifferences, hasLoweredValues = false, unscored = null } = subject;
  const { compare, compareAgain, faults } = tellChanges(findDifferences, write);
  const { differing, parts } = await compare();
  for (const line of describeFaults([...faults.values()], parameters)) write(line);
  process.exitCode = differing === 0 ? 0 : 1;
  write(
    differing === 0
      ? `Everything is live as it was reviewed${hasLoweredValues ? ", but for the values that are lowered above" : ""}.`
      : `${differing} of ${parts} differ from what was reviewed.`,
  );
  if (unscored !== null) write(`NOTE  ${unscored}`);
  while (watch) {
    await delay(WATCH_MS);
    mark = `${new Date().toISOString()} `;
    process.exitCode = (await compareAgain(mark)) ? 0 : 1;
  }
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
    for await (const { what, differences, release, fault } of check()) {
      if (fault !== undefined) faults.set(what, fault);
      const isSame = differences.length === 0;
      parts += 1;
      if (!isSame) differing += 1;
      say(
        what,
        isSame
          ? `ok    ${what}${release === undefined ? "" : ofRelease(release)}`
          : `DIFF  ${what}: ${differences.join("; ")}`,
        mark,
      );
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
