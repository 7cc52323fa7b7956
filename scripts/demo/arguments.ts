import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FOLDER, HOUR, text, whole } from "../../committee/lib/command-line/values.ts";
import { STORIES } from "./incident/stories.ts";

const DEFAULT_SCENARIO = "black-thursday";
/** A DAO's proposals instead of a crisis: scripts/governance. */
export const GOVERNANCE = "governance";
export const MEMBERS = 7;

export const startCommand = defineCommand({
  call: "npx breakwater start",
  about: `Replays a crisis on two identical Aave v3.6 markets: one guarded by Breakwater, one left alone.
With --scenario ${GOVERNANCE}: six proposals on two DAOs, one behind the gate, one without it.
With --scenario ${[...STORIES.keys()].join(", ")}: a known loss, block by block, against the tripwires.

Exit codes: 0 done; 1 the run failed; 2 a wrong option; 3 a scenario, data folder or model that cannot be used;
4 the machine refused (port, disk); 130 interrupted.`,
  options: {
    scenario: {
      value: text("NAME", "the name of a scenario"),
      about: `an embedded, reconstructed scenario, or ${GOVERNANCE} (default ${DEFAULT_SCENARIO})`,
    },
    quick: { about: "plays only the 16 hours around the steepest fall" },
    data: { value: FOLDER, about: "real hourly prices instead; needs --from and --to" },
    from: { value: HOUR, about: "first scored hour, UTC, such as 2020-03-11T00" },
    to: { value: HOUR, about: "last scored hour, UTC" },
    kill: {
      value: whole(0, MEMBERS),
      default: "0",
      about: `how many of the ${MEMBERS} nodes to kill while it runs`,
    },
    "kill-at": { value: HOUR, about: "when to kill them (default a third of the way)" },
    hours: { value: whole(1, 10_000), about: "stop after so many scored hours (default all of them)" },
    port: {
      value: whole(0, 65_535),
      default: "0",
      about: "where the chain listens on loopback, or the web app of a --recording; 0 for a free one",
    },
    out: { value: FOLDER, default: ".breakwater", about: "where runs are written" },
    recording: {
      value: text("FILE", "a run's file, such as run.jsonl"),
      about: "shows a recorded run on the web app, and starts nothing else",
    },
    json: { about: "one JSON object on standard output, progress on standard error" },
  },
  example: "--scenario ust-steth-2022 --kill 2",
  read: ({ scenario, data, from, to, "kill-at": killAt, ...rest }) => {
    if (data === undefined && (from !== undefined || to !== undefined)) {
      throw new UsageError("--from and --to belong to --data: name the data folder too, or leave them away");
    }
    if (data !== undefined && scenario !== undefined) {
      throw new UsageError("--scenario and --data exclude each other: leave one away");
    }
    if (rest.recording !== undefined && (rest.json || data !== undefined || scenario !== undefined)) {
      throw new UsageError("--recording shows what was run: leave --scenario, --data and --json away");
    }
    if (scenario === GOVERNANCE && rest.hours !== undefined) {
      throw new UsageError(`--hours belongs to the crises; ${GOVERNANCE} ends with its last proposal`);
    }
    if (STORIES.has(scenario ?? "") && rest.hours !== undefined) {
      throw new UsageError(`--hours belongs to the crises; ${scenario ?? ""} is told block by block`);
    }
    if (
      rest.quick &&
      (scenario === GOVERNANCE || STORIES.has(scenario ?? "") || rest.recording !== undefined)
    ) {
      throw new UsageError("--quick shortens the replay of a crisis: leave it away");
    }
    const window = data === undefined ? undefined : windowOf(data, from, to);
    return { scenario: scenario ?? DEFAULT_SCENARIO, data: window, killAt, ...rest };
  },
});

/** What a person asked for. */
export type DemoOptions = ReturnType<typeof startCommand.read>;

function windowOf(folder: string, from: number | undefined, to: number | undefined) {
  if (from === undefined || to === undefined) {
    throw new UsageError("--data needs --from and --to, hours in UTC such as 2020-03-11T00");
  }
  if (to <= from) throw new UsageError("--to is not after --from");
  return { folder, from, to };
}
