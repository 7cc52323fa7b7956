// The rebalancers that move a treasury's funds between vaults.
import { AbiCoder, MaxUint256, dataSlice, getAddress, keccak256 } from "ethers";
import type { BaseContract } from "ethers";
import type { Answers } from "../../../../committee/chain/views.ts";
import { findUnapproved, findVaultLimit } from "../../../../committee/jobs/hooks/funds/obstacles.ts";
import type { Read } from "../../../../committee/jobs/hooks/funds/obstacles.ts";
import { rebalancerAbi } from "../../../../committee/lib/abi.ts";
import { tokenAbi, tokenVaultAbi } from "../../../../committee/lib/token.ts";
import type { TreasuryRebalancer } from "../../../../types/ethers-contracts/index.ts";
import type { EventsOf } from "../../../protocols/deploy.ts";
import { differencesOf } from "../../checks/differences.ts";
import { answerOf, grantOf, named } from "../../checks/listings.ts";
import { addressOf, callOf } from "../../engine/plan.ts";
import type { Call, Plan, Step } from "../../engine/plan.ts";
import { ParametersError } from "../../parameters.ts";
import type { MarketParameters } from "../../parameters.ts";
import { toEdge, toUnits } from "../../schemas/funds.ts";

export interface PlannedRebalancer {
  /** Its name in the record. */
  readonly id: string;
  readonly symbol: string;
  readonly address: string;
  readonly edgeIds: readonly string[];
  /** Set while one of its edges is not on the chain. */
  readonly isNew: boolean;
  /** A contract's holder is fixed. */
  readonly isOfOtherHolder: boolean;
  /** The edges along which nothing could move now. */
  readonly blockages: readonly string[];
  /** What the reviewers should know, a sentence each. */
  readonly advice: readonly string[];
  /** The holder's approvals of its shares. */
  readonly grants: readonly Step[];
  /** What the timelock has to call on a new contract. */
  readonly setup: readonly Call[];
  readonly compare: (eventsOf: EventsOf) => Promise<readonly Mismatch[]>;
}

/** How the contract differs from the file, and the timelock's call that mends it, if one can. */
interface Mismatch {
  readonly difference: string;
  readonly call?: Call;
}

export interface TreasuryContext extends Readonly<Record<"oracle" | "timelock", BaseContract>> {
  readonly token: string;
  readonly decimals: number;
  readonly brake: string;
  /** Holds the shares, unless the parameters name another account. */
  readonly dao: string;
  readonly scoreIds: ReadonlyMap<string, string>;
}

type Terms = NonNullable<MarketParameters["treasury"]>[string];
type Edge = ReturnType<typeof toEdge>;

const EDGE_SET = rebalancerAbi.getEvent("EdgeSet")?.format() ?? "";

const identifyEdge = ({ from, refuge, marketId }: Edge): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["address", "address", "bytes32"], [from, refuge, marketId]));

const listVaults = (edges: readonly Edge[]): string[] => [
  ...new Set(edges.flatMap(({ from, refuge }) => [from, refuge])),
];

async function requireVaultOf(plan: Plan, vault: string, symbol: string, token: string): Promise<void> {
  const key = `A vault of treasury.${symbol}`;
  const held = await named(plan, vault, tokenVaultAbi, key, "ERC-4626 vault").askAddress(
    tokenVaultAbi.at(vault).asset(),
  );

  if (held !== getAddress(token))
    throw new ParametersError(
      `${key} (${vault}) holds ${held}, and not ${symbol}: name a vault of ${symbol}.`,
    );
}

export const readWith =
  (plan: Plan): Read =>
  async (views) =>
    (await Promise.all(views.map((view) => answerOf(plan, view)))) as Answers<typeof views>;

/** A holder may approve less than all there is, so the approval stands as long as the nodes find it enough. */
function planApproval(
  plan: Plan,
  vault: string,
  edges: readonly Edge[],
  holder: string,
  spender: string,
  id: string,
): Step {
  const shares = tokenAbi.at(vault);
  const sinks = edges.flatMap(({ from, refuge }) => (from === vault ? refuge : refuge === vault ? from : []));
  const isApproved = async (): Promise<boolean> => {
    const gaps = sinks.map((sink) =>
      findUnapproved({ source: vault, sink, holder }, spender, readWith(plan)),
    );

    return (await Promise.all(gaps)).every((gap) => gap === undefined);
  };

  const reason = "it moves them between the approved vaults, and can give them to nobody else";
  const title = `Let ${id} move the treasury's shares of ${vault}`;
  return grantOf([title, reason], holder, shares.approve(spender, MaxUint256), isApproved);
}

async function listBlockages(
  plan: Plan,
  key: string,
  edges: readonly Edge[],
  holder: string,
): Promise<string[]> {
  const found = edges.map(async ({ from, refuge, minMove }, place) => {
    const blockage = await findVaultLimit({ source: from, sink: refuge, holder, minMove }, readWith(plan));

    return blockage === undefined
      ? []
      : [
          `${key}.edges.${place} can move nothing to its refuge, because ${blockage}. Name another vault if that lasts`,
        ];
  });

  return (await Promise.all(found)).flat();
}

async function warnOfEmptyHolder(
  plan: Plan,
  key: string,
  vaults: readonly string[],
  holder: string,
): Promise<string[]> {
  const held = await Promise.all(vaults.map((vault) => answerOf(plan, tokenAbi.at(vault).balanceOf(holder))));

  return held.some(Boolean) ? [] : [`${holder} has no shares of the vaults of ${key}: check ${key}.holder.`];
}

export async function planRebalancer(
  plan: Plan,
  symbol: string,
  terms: Terms,
  context: TreasuryContext,
): Promise<PlannedRebalancer> {
  const { oracle, timelock, token, brake } = context;
  const id = `${symbol}TreasuryRebalancer`;
  const holder = terms.holder ?? context.dao;
  const totalCap = toUnits(terms.dailyCapTokens, context.decimals);
  const edges = terms.edges.map((edge) => toEdge(edge, context));
  const vaults = listVaults(edges);

  for (const vault of vaults) await requireVaultOf(plan, vault, symbol, token);

  const contract = plan.create("TreasuryRebalancer", [oracle, holder, token, totalCap, timelock, brake], id);
  const address = addressOf(contract);

  const key = `treasury.${symbol}`;
  const edgeIds = edges.map(identifyEdge);
  const live = rebalancerAbi.at(address);
  const liveHolder = await answerOf(plan, live.treasury());
  const states = await Promise.all(edgeIds.map((edgeId) => answerOf(plan, live.stateOf(edgeId))));
  const blockages = await listBlockages(plan, key, edges, holder);

  return {
    id,
    symbol,
    address,
    edgeIds,
    isNew: states.some((state) => state?.enabled !== true),
    isOfOtherHolder: liveHolder !== null && liveHolder !== holder.toLowerCase(),
    blockages,
    advice: [...blockages.map((one) => `${one}.`), ...(await warnOfEmptyHolder(plan, key, vaults, holder))],
    grants: vaults.map((vault) => planApproval(plan, vault, edges, holder, address, id)),
    setup: [
      ...vaults.map((vault) => callOf(contract, "approveVault", [vault])),
      ...edges.map((edge) => callOf(contract, "setEdge", [edge])),
    ],
    compare: async (eventsOf) => [
      ...differencesOf(totalCap, (await contract.totalCap()).dailyCap, "dailyCap").map((difference) => ({
        difference,
        call: callOf(contract, "setTotalCap", [totalCap]),
      })),
      ...(await compareVaults(contract, vaults, eventsOf)),
      ...(await compareEdges(contract, edges, eventsOf)),
    ],
  };
}

async function compareVaults(
  contract: TreasuryRebalancer,
  reviewed: readonly string[],
  eventsOf: EventsOf,
): Promise<Mismatch[]> {
  const logs = await eventsOf(addressOf(contract), "VaultApproved(address)");
  const onceApproved = logs.map(({ topics }) => getAddress(dataSlice(topics[1] ?? "", 12)));
  const mismatches: Mismatch[] = [];

  for (const vault of new Set([...reviewed, ...onceApproved])) {
    const isApproved = await contract.isApproved(vault);
    if (isApproved === reviewed.includes(vault)) continue;

    mismatches.push({
      difference: `the vault ${vault} is ${isApproved ? "approved, and the file lacks it" : "not approved"}`,
      call: callOf(contract, isApproved ? "dropVault" : "approveVault", [vault]),
    });
  }
  return mismatches;
}

async function compareEdges(
  contract: TreasuryRebalancer,
  reviewed: readonly Edge[],
  eventsOf: EventsOf,
): Promise<Mismatch[]> {
  const mismatches: Mismatch[] = [];

  for (const [place, edge] of reviewed.entries()) {
    const id = identifyEdge(edge);
    const key = `edges.${place}`;
    const differences = !(await contract.stateOf(id)).enabled
      ? [`${key} is not set, or halted`]
      : !(await contract.hasEvent(id))
        ? [`${key} follows an event that its market no longer has`]
        : differencesOf(edge, await contract.edgeOf(id), key);

    if (differences.length > 0)
      mismatches.push({ difference: differences.join(", "), call: callOf(contract, "setEdge", [edge]) });
  }

  const logs = await eventsOf(addressOf(contract), EDGE_SET);
  for (const id of new Set(logs.map(({ topics }) => topics[1] ?? ""))) {
    if (reviewed.map(identifyEdge).includes(id) || !(await contract.stateOf(id)).enabled) continue;

    const difference = `the edge ${id} moves funds, and the file lacks it`;
    mismatches.push({ difference, call: callOf(contract, "haltEdge", [id]) });
  }
  return mismatches;
}
