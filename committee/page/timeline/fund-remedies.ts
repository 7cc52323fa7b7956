// The proposals with which the DAO lets an incentive gate or an edge of the treasury act again.
import { MaxUint256 } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readOptionalViews, readViews } from "../../chain/views.ts";
import { distributorAbi, formatTokens } from "../../drafts/funds.ts";
import type { Rewards, Token } from "../../drafts/funds.ts";
import { findUnapproved } from "../../jobs/hooks/funds/obstacles.ts";
import type { Read } from "../../jobs/hooks/funds/obstacles.ts";
import { gateAbi, rebalancerAbi, stakingGateAbi } from "../../lib/abi.ts";
import type { Call } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { SuggestedProposal } from "./types.ts";

/** A call, and what the proposer should know of it. */
type Remedy = readonly [call: Call, note: string];

const toProposal = (title: string, remedies: readonly Remedy[]): SuggestedProposal => ({
  title,
  lines: [],
  calls: JSON.stringify(remedies.map(([{ target, data }]) => ({ to: target, data }))),
  notes: remedies.map(([, note]) => note),
});

/** Undefined where another gate has taken over, because this one must not take the rewards back from its successor. */
export async function suggestAppointment(
  gate: Hex,
  { name, token, admin }: Rewards,
  at: PinnedReader,
): Promise<SuggestedProposal | undefined> {
  const [manager, distributor, wordOfAdmin] = await readOptionalViews(
    [gateAbi.at(gate).emissionManager(), stakingGateAbi.at(gate).distributor(), gateAbi.at(admin).word()],
    at,
  );
  const call =
    manager === null
      ? distributor && distributorAbi.at(distributor).setRewardsDistribution(gate)
      : distributorAbi.at(manager).setEmissionAdmin(token.address, gate);
  if (call === null || wordOfAdmin !== null) return undefined;

  const note = `This makes the gate the admin of these rewards, in the place of ${admin}. Only the owner of ${call.target} may do that.`;
  return toProposal(`Let the ${name} follow the score again`, [[call, note]]);
}

/** A decoded struct is a list, and a spread would lose the names of its fields. */
const toFields = <Struct extends object>(struct: Struct): Struct =>
  Object.fromEntries(
    Object.getOwnPropertyNames(struct).map((name) => [name, Reflect.get(struct, name)]),
  ) as Struct;

async function listApprovals(address: Hex, holder: Hex, vaults: readonly [Hex, Hex], at: PinnedReader) {
  const rebalancer = rebalancerAbi.at(address);
  const read: Read = (views) => readOptionalViews(views, at);
  const remedies: Remedy[] = [];

  for (const [source, sink] of [vaults, [vaults[1], vaults[0]]] as const) {
    if ((await readOptionalView(rebalancer.isApproved(source), at)) === false)
      remedies.push([
        rebalancer.approveVault(source),
        `The vault ${source} was dropped. Find out why, before you approve it again.`,
      ]);

    if ((await findUnapproved({ source, sink, holder }, address, read)) !== undefined)
      remedies.push([
        tokenAbi.at(source).approve(address, MaxUint256),
        `This lets the rebalancer move all shares of ${source}. Only their holder, ${holder}, may do that.`,
      ]);
  }

  return remedies;
}

/** Undefined where no call of the DAO helps, as with a vault's own limits. */
export async function suggestRestart(
  address: Hex,
  edgeId: Hex,
  token: Token,
  at: PinnedReader,
): Promise<SuggestedProposal | undefined> {
  const rebalancer = rebalancerAbi.at(address);
  const [[edge, { enabled }, total, holder], hasEvent] = await Promise.all([
    readViews(
      [rebalancer.edgeOf(edgeId), rebalancer.stateOf(edgeId), rebalancer.totalCap(), rebalancer.treasury()],
      at,
    ),
    readOptionalView(rebalancer.hasEvent(edgeId), at),
  ]);
  const remedies = await listApprovals(address, holder, [edge.from, edge.refuge], at);

  // The contract keeps no earlier cap, so the one that was lowered becomes equal to the other.
  const { minMove } = edge;
  const cap = [edge.dailyCap, total.dailyCap].find((one) => one >= minMove) ?? minMove;
  const describeCap = (whose: string): string =>
    `This raises the daily cap of ${whose} to ${formatTokens(cap, token)}, which need not be its earlier value. For another cap, run deploy with the parameters.`;

  if (total.dailyCap < minMove) remedies.push([rebalancer.setTotalCap(cap), describeCap("all edges")]);

  const setEdge = rebalancer.setEdge({ ...toFields(edge), dailyCap: cap });
  if (edge.dailyCap < minMove) remedies.push([setEdge, describeCap("this edge")]);
  else if (hasEvent === false)
    remedies.push([
      setEdge,
      "The edge will follow its market's present event. Check that its levels still fit.",
    ]);
  else if (!enabled)
    remedies.push([setEdge, "The edge was halted. Find out why, before you start it again."]);

  return remedies.length === 0
    ? undefined
    : toProposal(`Let the score move the treasury's ${token.symbol} again`, remedies);
}
