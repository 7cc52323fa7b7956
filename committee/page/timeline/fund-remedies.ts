// The proposals with which the DAO lets an incentive gate or an edge of the treasury act again. One is offered only if the
// DAO's vote alone can execute it, and if it needs no value that neither the chain nor the timeline has.
import { MaxUint256, id, keccak256 } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readMany, readOptionalView, readOptionalViews, readViews } from "../../chain/views.ts";
import { distributorAbi, formatTokens } from "../../proposing/funds.ts";
import type { Rewards, Token } from "../../proposing/funds.ts";
import { findUnapproved, findVaultLimit } from "../../jobs/hooks/funds/obstacles.ts";
import type { Read } from "../../jobs/hooks/funds/obstacles.ts";
import { gateAbi, oracleAbi, rebalancerAbi, stakingGateAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { AnswerOf, Call } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { trueOf } from "../../lib/words.ts";
import { askAt, readKind } from "../../proposals/chain/governors/table.ts";
import { nameCap } from "./fund-entries.ts";
import type { Tables } from "./rows.ts";
import type { SuggestedProposal } from "./types.ts";

export interface Proposing {
  /** The one that the form begins with. */
  readonly governor: Hex | undefined;
  readonly at: PinnedReader;
}

type Edge = AnswerOf<ReturnType<ReturnType<typeof rebalancerAbi.at>["edgeOf"]>>;

const CONFIGURATOR_ROLE = id("CONFIGURATOR_ROLE");

/** The timeline keeps floating-point numbers. An amount of up to 15 digits comes back exactly, and a longer one is cut. */
const EXACT_DIGITS = new Intl.NumberFormat("en-US", {
  useGrouping: false,
  maximumSignificantDigits: 15,
  roundingMode: "trunc",
});

const accessAbi = new Abi([
  "function owner() view returns (address)",
  "function hasRole(bytes32 role, address account) view returns (bool)",
]);

const toFile = (calls: readonly Call[]): string =>
  JSON.stringify(calls.map(({ target, data }) => ({ to: target, data })));

/** The account that makes a proposal's calls. */
async function findExecutor({ governor, at }: Proposing): Promise<Hex | undefined> {
  if (governor === undefined) return undefined;

  const kind = await readKind(governor, askAt(at));
  const [timelock] = await kind.readTimelocks(governor, askAt(at));
  return timelock ?? governor;
}

/** The market's event as the oracle encodes it; null once the market is removed. */
async function readEvent(oracle: Hex, marketId: Hex, at: PinnedReader): Promise<string | null> {
  const [event = null] = await readMany([oracleAbi.at(oracle).marketOf(marketId)], at);

  return event;
}

/** Whether the gate would stop the rewards at a high score, once it is their admin. */
async function wouldFollow(address: Hex, { admin }: Rewards, at: PinnedReader): Promise<boolean> {
  const gate = gateAbi.at(address);
  const [oracle, marketId, eventHash] = await readViews(
    [gate.oracle(), gate.marketId(), gate.eventHash()],
    at,
  );
  const event = await readEvent(oracle, marketId, at);
  const isReplaced = (await readOptionalView(gateAbi.at(admin).word(), at)) !== null;

  return event !== null && keccak256(event) === eventHash && !isReplaced;
}

export async function suggestAppointment(
  gate: Hex,
  rewards: Rewards,
  proposing: Proposing,
): Promise<SuggestedProposal | undefined> {
  const { name, token, admin } = rewards;
  const { at } = proposing;
  const [manager, distributor] = await readOptionalViews(
    [gateAbi.at(gate).emissionManager(), stakingGateAbi.at(gate).distributor()],
    at,
  );
  const call =
    manager === null
      ? distributor && distributorAbi.at(distributor).setRewardsDistribution(gate)
      : distributorAbi.at(manager).setEmissionAdmin(token.address, gate);
  if (call === null || !(await wouldFollow(gate, rewards, at))) return undefined;

  const owner = await readOptionalView(accessAbi.at(call.target).owner(), at);
  if (owner !== (await findExecutor(proposing))) return undefined;

  const note =
    manager === null
      ? `The gate takes the place of ${admin}, and pays nothing until the DAO has sent it the reward tokens and has set their rate.`
      : `The gate becomes the only emission admin of ${token.symbol}, for all assets. ${admin} can then no longer change that token's other emissions or their end.`;
  return { title: `Let the ${name} follow the score`, lines: [], calls: toFile([call]), notes: [note] };
}

/** The vaults that the rebalancer has dropped, and those whose shares the holder has not approved. */
async function listUnapproved(
  address: Hex,
  holder: Hex,
  [from, refuge]: readonly [Hex, Hex],
  at: PinnedReader,
) {
  const read: Read = (views) => readOptionalViews(views, at);
  const dropped: Hex[] = [];
  const withheld: Hex[] = [];

  for (const [source, sink] of [
    [from, refuge],
    [refuge, from],
  ] as const) {
    if ((await readOptionalView(rebalancerAbi.at(address).isApproved(source), at)) === false)
      dropped.push(source);
    if ((await findUnapproved({ source, sink, holder }, address, read)) !== undefined) withheld.push(source);
  }

  return { dropped, withheld };
}

/** The present cap if it allows a move, or else the last one that did. Undefined if the timeline does not have that one. */
function findUsableCap(
  present: bigint,
  minMove: bigint,
  setting: string,
  tables: Tables,
): bigint | undefined {
  if (present >= minMove) return present;

  const former = tables.findLastAtLeast(setting, Number(minMove));
  return former === undefined ? undefined : BigInt(EXACT_DIGITS.format(former));
}

/** A decoded struct is a list, whose names a spread would lose. */
function replaceCap(edge: Edge, dailyCap: bigint): Edge {
  const fields = rebalancerAbi.getFunction("setEdge")?.inputs[0]?.components ?? [];
  const values = edge.map((value, place) => (fields[place]?.name === "dailyCap" ? dailyCap : value));

  return values as unknown as Edge;
}

export async function suggestRestart(
  address: Hex,
  edgeId: Hex,
  token: Token,
  tables: Tables,
  proposing: Proposing,
): Promise<SuggestedProposal | undefined> {
  const { at } = proposing;
  const rebalancer = rebalancerAbi.at(address);
  const [edge, { enabled }, total, holder, oracle] = await readViews(
    [
      rebalancer.edgeOf(edgeId),
      rebalancer.stateOf(edgeId),
      rebalancer.totalCap(),
      rebalancer.treasury(),
      rebalancer.oracle(),
    ],
    at,
  );
  const executor = await findExecutor(proposing);
  if (executor === undefined || (await readEvent(oracle, edge.marketId, at)) === null) return undefined;

  const dailyCap = findUsableCap(edge.dailyCap, edge.minMove, nameCap(address, edgeId), tables);
  const totalCap = findUsableCap(total.dailyCap, edge.minMove, nameCap(address), tables);
  if (dailyCap === undefined || totalCap === undefined) return undefined;

  const raisesEdgeCap = dailyCap !== edge.dailyCap;
  const raisesTotalCap = totalCap !== total.dailyCap;
  const describeCap = (whose: string, cap: bigint): string =>
    `The daily cap of ${whose} was lowered: find out why. It will be ${formatTokens(cap, token)}, its last usable value in this node's timeline.`;

  const [hasEvent, mayConfigure] = await readOptionalViews(
    [rebalancer.hasEvent(edgeId), accessAbi.at(address).hasRole(CONFIGURATOR_ROLE, executor)],
    at,
  );
  const { dropped, withheld } = await listUnapproved(address, holder, [edge.from, edge.refuge], at);
  const settings = [
    ...dropped.map((vault) => rebalancer.approveVault(vault)),
    ...(!enabled || hasEvent === false || raisesEdgeCap
      ? [rebalancer.setEdge(replaceCap(edge, dailyCap))]
      : []),
    ...(raisesTotalCap ? [rebalancer.setTotalCap(totalCap)] : []),
  ];
  const approvals = withheld.map((vault) => tokenAbi.at(vault).approve(address, MaxUint256));

  const mayExecute =
    (settings.length === 0 || mayConfigure === true) && (approvals.length === 0 || executor === holder);
  if (!mayExecute || settings.length + approvals.length === 0) return undefined;

  const out = { source: edge.from, sink: edge.refuge, holder, minMove: edge.minMove };
  const limit = await findVaultLimit(out, (views) => readOptionalViews(views, at));

  return {
    title: `Let the score move the treasury's ${token.symbol} again`,
    lines: [],
    calls: toFile([...settings, ...approvals]),
    notes: trueOf([
      limit !== undefined && `Even after this vote, no funds can move to the refuge while ${limit}.`,
      ...dropped.map(
        (vault) =>
          `The vault ${vault} was dropped: find out why. Once it is approved, every edge may move funds into it again.`,
      ),
      !enabled && "The edge was halted: find out why. In calm, it will bring the funds back from the refuge.",
      raisesEdgeCap && describeCap("this edge", dailyCap),
      raisesTotalCap && describeCap("all edges together", totalCap),
      hasEvent === false &&
        "The edge will follow its market's present event: check that its levels still fit.",
      ...withheld.map(
        (vault) => `The rebalancer will be allowed to move all of the treasury's shares of ${vault}.`,
      ),
    ]),
  };
}
