import type { Dao } from "../../committee/proposals/chain/dao.ts";
import { dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import type { CreatedProposal } from "../../committee/proposals/chain/governor-log.ts";
import { governorAbi } from "../../committee/lib/abi.ts";
import { readOptionalView, readOptionalViews } from "../../committee/chain/views.ts";
import { VOTE_STATES } from "../../committee/page/types.ts";
import { ReviewError } from "./reviewer.ts";

interface Choice {
  readonly chosen: readonly CreatedProposal[];
  /** Why proposals may be under way that are not among these. */
  readonly missing?: string;
  /** The end of "No proposal is under way", where the governor's own count does not confirm that. */
  readonly searched?: string;
}

/** A state that is not known may be an open one. */
const isOver = (state: unknown): boolean =>
  typeof state === "bigint" &&
  /^(canceled|defeated|expired|executed)$/.test(VOTE_STATES[Number(state)] ?? "");

const statesOf = (ids: readonly bigint[], { config, at }: Dao): Promise<readonly unknown[]> =>
  readOptionalViews(
    ids.map((id) => governorAbi.at(config.governor).state(id)),
    at,
  );

const WAY_OUT =
  "Name an earlier --from-block or an endpoint that keeps all logs. If that does not help, the governor announces proposals in a form that Breakwater does not read";

/** The proposal with this id, or all that are under way. */
export async function choose(
  dao: Dao,
  id: bigint | undefined,
  fromBlock: number | undefined,
): Promise<Choice> {
  if (id !== undefined) return { chosen: [await find(id, dao)] };
  const { history, config, at } = dao;
  const { governor } = config;
  const waiting = history.proposals.filter((one) => !history.executed.has(one.id));
  const [states, count] = await Promise.all([
    statesOf(
      waiting.map((one) => one.id),
      dao,
    ),
    readOptionalView(dialectAbi.at(governor).proposalCount(), at),
  ]);
  const chosen = waiting.filter((_, i) => !isOver(states[i]));
  const unfound = await findOthers(count ?? 0n, dao);
  const lost = unfound.flatMap(({ id: other, state }) => (isOver(state) ? [] : other));
  if (lost.length > 0) {
    const which = `${lost.length === 1 ? "proposal" : "proposals"} ${lost.slice(0, 5).join(", ")}`;
    return {
      chosen,
      missing: `${governor} has ${which} under way, whose calls were not found in its events. ${WAY_OUT}.`,
    };
  }
  const isEmpty = count === null ? history.isWhole : count === 0n || unfound.length > 0;
  if (history.proposals.length === 0 && !isEmpty)
    return {
      chosen,
      missing: `No proposal of ${governor} was found, and nothing shows that it has none. ${WAY_OUT}.`,
    };
  if (count !== null || history.isWhole) return { chosen };
  const since = fromBlock ?? history.proposals[0]?.at.blockNumber;
  return {
    chosen,
    searched: ` among those made since block ${since ?? 0}; the governor keeps no count that could show earlier ones`,
  };
}

async function find(id: bigint, dao: Dao): Promise<CreatedProposal> {
  const {
    history,
    config: { governor },
  } = dao;
  const named = history.proposals.findLast((one) => one.id === id);
  if (named !== undefined) return named;
  const [state] = await statesOf([id], dao);
  if (state !== null)
    throw new ReviewError(
      `${governor} has proposal ${id}, but its calls were not found in its events. ${WAY_OUT}.`,
    );
  const newest = history.proposals.at(-1);
  const hint = newest ? `Its newest is ${newest.id}` : "It has none in the blocks that were searched";
  throw new ReviewError(`${governor} has no proposal ${id}. ${hint}: check the id and --from-block.`);
}

/** Of a governor that counts its proposals, so many of the newest are looked for. */
const MOST_COUNTED = 1_000n;

/** Proposals that the governor knows and whose events were not found: by its count, its votes and its unknown events. */
async function findOthers(count: bigint, dao: Dao): Promise<{ id: bigint; state: unknown }[]> {
  const { history, config, at } = dao;
  // Governors number their proposals from 0 or from 1, or list hashes by number.
  const numbers = Array.from(
    { length: Number(count < MOST_COUNTED ? count + 1n : MOST_COUNTED) },
    (_, i) => count - BigInt(i),
  );
  const listed = await readOptionalViews(
    numbers.map((index) => dialectAbi.at(config.governor).proposalDetailsAt(index)),
    at,
  );
  const found = new Set(history.proposals.map(({ id }) => id));
  const named = [
    ...numbers,
    ...listed,
    ...history.votes.map(({ proposalId }) => proposalId),
    ...history.unknown,
  ];
  const ids = [...new Set(named)].filter(
    (id): id is bigint => typeof id === "bigint" && id > 0n && !found.has(id),
  );
  const states = await statesOf(ids, dao);
  return ids.flatMap((id, i) => (states[i] === null ? [] : { id, state: states[i] }));
}
