import { existsSync } from "node:fs";
import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FILE, FOLDER } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../command-line/run.ts";

/** Deprecated: release 0.2.0 read this folder where no --data was given. */
const OLD_DEFAULT = "../shared/data";

const command = defineCommand({
  call: "npm run proposals --",
  about: `Scores a data folder's governance proposals and attacks drawn on the same DAOs, and prints how well the scores tell
them apart. With --explain: scores one proposal from a file and says why.`,
  options: {
    data: {
      value: FOLDER,
      about:
        "must hold governance_proposals.csv.gz and governance_votes.csv.gz; docs/data.md names their source",
    },
    json: {
      about: "one JSON object on standard output instead of tables; its baseline `sequences` is deprecated",
    },
    markdown: {
      value: FILE,
      about: "also write the table of thresholds into a new page, or between the markers of one",
    },
    calibrate: { about: "also write the rules' rates into committee/governance/proposals/calibration.json" },
    explain: { value: FILE, about: "one proposal as JSON; docs/governance.md has the form" },
  },
  example: "--explain committee/proposals/proposal.example.json",
  read: ({ explain, data, json, markdown, calibrate }) => {
    if (explain === undefined) {
      if (data === undefined && !existsSync(OLD_DEFAULT))
        throw new UsageError("--data FOLDER or --explain FILE is needed");
      return { explain, data: data ?? OLD_DEFAULT, json, markdown, calibrate };
    }
    if (data === undefined && markdown === undefined && !calibrate) return { explain, json };
    throw new UsageError("--explain takes no --data, --markdown or --calibrate");
  },
});

export type ProposalsOptions = ReturnType<typeof command.read>;

await runCommand(command, () => import("./proposals/main.ts"));
