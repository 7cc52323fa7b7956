import type { Execution, ProposalSnapshot } from "../snapshot.ts";
import { ETHER } from "./called.ts";
import type { Weighed } from "./called.ts";

/** Why the listed calls may not be those that run, in words that begin with a verb; null if nothing speaks for that. */
export function describeDoubt({ verdict, contract }: Execution): string | null {
  switch (verdict) {
    case "other":
      return contract === undefined
        ? "makes the governor order other calls than the listed ones"
        : `is queued, but the timelock ${contract} does not hold the listed calls, so other calls may wait there`;
    case "module":
      return `may run other calls than the listed ones, because the governor relies on the hook or module ${contract ?? ""}`;
    case "unfollowed":
      return "may run other calls than the listed ones, because the governor could not be made to execute it in a simulation";
    default:
      return null;
  }
}

/** Calls that may be replaced are as good as hidden, whatever they are. */
export function weighExecution({ execution, accounts }: ProposalSnapshot): Weighed[] {
  const sentence = execution && describeDoubt(execution);
  if (sentence == null) return [];

  const target = accounts?.governor ?? ETHER;
  return [{ kind: "unread", call: null, target, to: null, severity: 1, isDecisive: true, sentence }];
}
