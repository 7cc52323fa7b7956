// Nodes rate a proposal Strict unless they can follow its governor, and a DAO should learn that before it installs a gate.
import { BreakwaterError } from "../../../../../committee/lib/errors.ts";
import { foreseeExecution } from "../../../../../committee/proposals/chain/execution.ts";
import { describeDoubt } from "../../../../../committee/proposals/effects/execution.ts";
import type { ProposalAction } from "../../../../../committee/proposals/snapshot.ts";
import type { Chain } from "../../../engine/chain.ts";
import { readDaoAt } from "./reader.ts";
import type { ExistingDao } from "./check-governor.ts";

const HARMLESS: ProposalAction = {
  target: "0x000000000000000000000000000000000000dead",
  value: 0n,
  signature: null,
  calldata: "0x",
  encoding: "selector",
  delegatecall: false,
};

const UNTRIED =
  "It could not be tried whether nodes can follow this governor to a proposal's execution. If they cannot, they rate every " +
  "proposal Strict. Try `review` on one of its proposals, with an endpoint that takes state overrides.";

/** A sentence if nodes would rate every proposal of the governor Strict, or if that could not be tried. Null if all is well. */
export async function findRehearsalNotice(chain: Chain, dao: ExistingDao): Promise<string | null> {
  try {
    const execution = await foreseeExecution([HARMLESS], "A harmless draft", await readDaoAt(chain, dao));
    if (execution.verdict === "untried") return UNTRIED;

    const doubt = describeDoubt(execution);
    return doubt && `Nodes would rate every proposal of this governor Strict: even a harmless one ${doubt}.`;
  } catch (error) {
    if (error instanceof BreakwaterError) return UNTRIED;
    throw error;
  }
}
