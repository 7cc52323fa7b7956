import type { Dao } from "../../committee/proposals/chain/dao.ts";
import type { CreatedProposal } from "../../committee/proposals/chain/governor-log.ts";
import { adviseOnLostEvents, findUnderWay, readStates } from "../../committee/proposals/chain/under-way.ts";
import type { UnderWay } from "../../committee/proposals/chain/under-way.ts";
import { ReviewError } from "./reviewer.ts";

const OPTION = "--from-block";

/** The governor's state shows a proposal that its events lack. */
export class LostProposalError extends ReviewError {}

/** The proposal with this id, or all that are under way. */
export async function choose(
  dao: Dao,
  id: bigint | undefined,
  fromBlock: number | undefined,
): Promise<UnderWay> {
  return id === undefined ? findUnderWay(dao, fromBlock, OPTION) : { chosen: [await find(id, dao)] };
}

async function find(id: bigint, dao: Dao): Promise<CreatedProposal> {
  const {
    history,
    config: { governor },
  } = dao;
  const named = history.proposals.findLast((one) => one.id === id);
  if (named !== undefined) return named;
  const [state] = await readStates([id], dao);
  if (state !== null)
    throw new LostProposalError(
      `${governor} has proposal ${id}, but its calls were not found in its events. ${adviseOnLostEvents(OPTION)}.`,
    );
  const newest = history.proposals.at(-1);
  const hint = newest ? `Its newest is ${newest.id}` : "It has none in the blocks that were searched";
  throw new ReviewError(`${governor} has no proposal ${id}. ${hint}: check the id and --from-block.`);
}
