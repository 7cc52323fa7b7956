// Gates, rebalancers and edges that the parameters no longer have. The record names each for as long as it has rights or funds.
import { distributorAbi } from "../../../../committee/proposing/funds.ts";
import { gateAbi, rebalancerAbi, stakingGateAbi } from "../../../../committee/lib/abi.ts";
import { tokenAbi } from "../../../../committee/lib/token.ts";
import { answerOf } from "../../../planning/listings.ts";
import type { Plan } from "../../../planning/plan.ts";
import type { DeploymentRecord } from "../../engine/record.ts";
import type { Funds } from "./plan.ts";

/** In the form of `hooks` in node.json. */
export type RecordedFunds = Pick<DeploymentRecord, "incentives" | "treasury">;

interface Retired {
  /** The planned ones, and those that nodes must still call and show. */
  readonly recorded: RecordedFunds;
  /** What the DAO has to do about the latter, a sentence each. */
  readonly notices: readonly string[];
}

async function isAdmin(plan: Plan, address: string): Promise<boolean> {
  const distributor = await answerOf(plan, stakingGateAbi.at(address).distributor());
  const manager = await answerOf(plan, gateAbi.at(address).emissionManager());
  const reward = await answerOf(plan, gateAbi.at(address).reward());
  const view =
    distributor === null
      ? manager && reward && distributorAbi.at(manager).getEmissionAdmin(reward)
      : distributorAbi.at(distributor).rewardsDistribution();

  return view !== null && (await answerOf(plan, view)) === address.toLowerCase();
}

/** Null for an edge that can move nothing, and has left nothing in its refuge. */
async function describeEdge(plan: Plan, address: string, id: string): Promise<string | null> {
  const rebalancer = rebalancerAbi.at(address);
  const holder = await answerOf(plan, rebalancer.treasury());
  const edge = await answerOf(plan, rebalancer.edgeOf(id));
  const state = await answerOf(plan, rebalancer.stateOf(id));
  if (holder === null || edge === null || state === null) return null;

  const subject = `The file no longer has the edge ${id} of the rebalancer ${address}`;
  if (state.outstanding > 0n && (await answerOf(plan, tokenAbi.at(edge.refuge).balanceOf(holder))) !== 0n)
    return `${subject}, which has moved funds of ${holder} to the refuge ${edge.refuge}. No other edge brings them back: have the DAO move them, and call forget.`;

  const mayMove =
    state.enabled && (await answerOf(plan, tokenAbi.at(edge.from).allowance(holder, address))) !== 0n;
  return mayMove
    ? `${subject}. It moves funds until it is halted, or ${holder} takes back its approvals.`
    : null;
}

export async function readRetired(
  plan: Plan,
  funds: Funds | null,
  before: RecordedFunds = {},
): Promise<Retired> {
  const incentives = funds?.gates.map(({ address }) => address) ?? [];
  const edges = new Map(funds?.rebalancers.map(({ address, edgeIds }) => [address, edgeIds]));
  const notices: string[] = [];

  for (const gate of before.incentives ?? []) {
    if (incentives.includes(gate) || !(await isAdmin(plan, gate))) continue;

    incentives.push(gate);
    notices.push(
      `The file no longer has the incentive gate ${gate}. It switches its rewards until their owner names another admin.`,
    );
  }

  for (const { rebalancer, edges: ids } of before.treasury ?? [])
    for (const id of ids) {
      const kept = edges.get(rebalancer) ?? [];
      const notice = kept.includes(id) ? null : await describeEdge(plan, rebalancer, id);
      if (notice === null) continue;

      edges.set(rebalancer, [...kept, id]);
      notices.push(notice);
    }

  const treasury = [...edges].map(([rebalancer, ids]) => ({ rebalancer, edges: [...ids] }));
  return { recorded: incentives.length + treasury.length === 0 ? {} : { incentives, treasury }, notices };
}
