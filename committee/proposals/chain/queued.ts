// A governor may have queued other calls than it would order today, so only the real timelock shows what waits.
import { AbiCoder, ZeroHash, keccak256, toBeHex } from "ethers";
import { readOptionalViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { listCalls } from "../simulation/governor/rehearse.ts";
import type { Rehearsed } from "../simulation/governor/rehearse.ts";
import type { Execution, ProposalAction } from "../snapshot.ts";
import type { Dao } from "./dao.ts";
import type { Ask } from "./governors/governor.ts";

/** Of a `TimelockController`, and of Compound's timelock. */
const queueAbi = new Abi([
  "function getTimestamp(bytes32 id) view returns (uint256)",
  "function queuedTransactions(bytes32 id) view returns (bool)",
]);

export const isCompoundTimelock = async (timelock: Hex, ask: Ask): Promise<boolean> =>
  (await ask(queueAbi.at(timelock).queuedTransactions(ZeroHash))) !== null;

/** The timestamp of an operation that was executed. */
const DONE = 1n;

/** Null where the timelock is of neither kind. */
async function isWaiting(id: Hex, timelock: Hex, { at }: Dao): Promise<boolean | null> {
  const views = [
    queueAbi.at(timelock).getTimestamp(id),
    queueAbi.at(timelock).queuedTransactions(id),
  ] as const;
  const [readyAt, isQueued] = await readOptionalViews(views, at);

  return readyAt === null ? isQueued : readyAt > DONE;
}

/** OpenZeppelin 4 takes the description's hash for the salt. Version 5 mixes the governor's address into it. */
function listUsualIds(actions: readonly ProposalAction[], descriptionHash: Hex, governor: Hex): Hex[] {
  const types = ["address[]", "uint256[]", "bytes[]", "bytes32", "bytes32"];
  const salts = [descriptionHash, toBeHex((BigInt(governor) << 96n) ^ BigInt(descriptionHash), 32)];

  return salts.map(
    (salt) =>
      keccak256(AbiCoder.defaultAbiCoder().encode(types, [...listCalls(actions), ZeroHash, salt])) as Hex,
  );
}

/** The verdict on a proposal that is queued. The ids come from the governor's own orders, so any salt will do. */
export async function compareWithTimelock(
  rehearsed: Rehearsed,
  actions: readonly ProposalAction[],
  descriptionHash: Hex,
  dao: Dao,
): Promise<Execution> {
  const { timelock, config } = dao;
  const { verdict, awaited = [], isRefused } = rehearsed;
  if (timelock === null) return rehearsed;

  const ask = (ids: readonly Hex[]) => Promise.all(ids.map((id) => isWaiting(id, timelock, dao)));

  // A governor that refuses the execution does not show its salt, so a miss proves nothing.
  if (isRefused) {
    const usual = await ask(listUsualIds(actions, descriptionHash, config.governor));
    return usual.includes(true) ? { verdict: "queued" } : rehearsed;
  }
  if (verdict !== "listed") return rehearsed;

  const answers = await ask(awaited);
  if (answers.includes(false)) return { verdict: "other", contract: timelock };
  return answers.length === 0 || answers.includes(null) ? { verdict: "unfollowed" } : rehearsed;
}
