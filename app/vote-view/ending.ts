import { span } from "../format.ts";
import type { Ending } from "../run.ts";

/** Of a recording: what came of a proposal, with the gate and without. */
export const describeEnding = ({ gated, ungated }: Ending): readonly string[] => [
  `Here, where riskier proposals need more votes: ${describeOutcome(gated.outcome)}.`,
  `In an equal DAO without that rule: ${describeOutcome(ungated.outcome)}.`,
];

function describeOutcome(outcome: Ending["ungated"]["outcome"]): string {
  switch (outcome.end) {
    case "executed":
      return `passed, and executed after ${span(outcome.hours * 3600)}`;
    case "defeated":
      return outcome.missingVotes > 0
        ? `defeated, ${outcome.missingVotes.toLocaleString("en-US")} votes short`
        : "defeated by the votes against it";
    case "waiting":
      return `passed, but not executed: ${outcome.why}`;
  }
}
