import { ZeroHash, getAddress } from "ethers";
import { listOutdated, refuseOutdated } from "../../../../committee/chain/refuse-old.ts";
import type { NetworkParameters } from "../../network-parameters.ts";
import type { Chain } from "../../../planning/chain.ts";
import { onOwnProtocol } from "../own-lender/protocol.ts";
import { planOnProtocol } from "./plan.ts";
import type { AnyBreakwater } from "./plan.ts";
import { openCanceller } from "../gate/canceller/open.ts";
import { openGovernance } from "./governor.ts";
import { readRetired } from "../funds/retired.ts";
import { BOUND_ID } from "./price-bounds.ts";
import { EVENT_COPY } from "./score-feeds.ts";
import { MOVING_GOVERNOR, MOVING_ROLES, insertRevocations, isMoveOpen, readUpgraded } from "./upgrade.ts";
import { eventHashOf } from "./market-event.ts";
import { readNetworkParameters } from "../../network-parameters.ts";
import { ParametersError } from "../../../planning/parameters.ts";
import { requireNoHold } from "../../../planning/holds.ts";
import { Plan, addressOf } from "../../../planning/plan.ts";
import type { RenewedContract, Step } from "../../../planning/plan.ts";
import type { Protocol } from "../../../protocols/deploy.ts";
import { MARKET_KINDS } from "../../../protocols/table.ts";
import { listCancellers, namesAnyOf, openRecord } from "../../engine/record.ts";
import { readStandingContracts } from "../replacement/standing.ts";
import type { KnownContracts, Replacement } from "../replacement/standing.ts";
import type { Replacing } from "../replacement/steps.ts";
import { identifyReplaced, listReplacements, listSuccessors } from "../replacement/successors.ts";
import type { PlannedDeployment } from "../replacement/successors.ts";
import type { OpenOptions } from "../../engine/record.ts";

interface PoolOptions extends OpenOptions {
  /** The file as it was read earlier. */
  readonly reviewed?: ReturnType<typeof readNetworkParameters>;
  readonly isChecking?: boolean;
}

/** A reviewed file beside the chain that it is for. */
export type OpenDeployment = Awaited<ReturnType<typeof openDeployment>>;

/**
 * Reads the parameters and plans their deployment on the endpoint's chain.
 * @param payer Deploys where nobody began yet.
 */
export const openDeployment = async (
  file: string,
  url: string,
  payer: string | undefined,
  { reviewed = readNetworkParameters(file), isChecking = false, ...options }: PoolOptions = {},
) => {
  const { name, parameters, members, models, proposers, brake } = reviewed;
  const { chain, folder, record } = await openRecord(file, reviewed, url, options);
  if (record?.members !== undefined)
    throw new ParametersError(`${folder}/ records a gate without a pool: give ${file} another name.`);

  const given = record?.deployer ?? payer;
  if (given === undefined) {
    throw new ParametersError(
      `Nothing says who deploys ${name}: add --key, or --from with the address to plan without its key.`,
    );
  }
  const deployer = getAddress(given);
  const reader = new Plan(chain.provider, name);
  const protocol = await openProtocol(reader, reviewed, deployer, chain.rpc);
  const upgraded = readUpgraded(file, reviewed, protocol);
  const governed = reviewed.governance && (await openGovernance(reader, reviewed.governance, reviewed));
  const planGovernor = governed?.planGovernor;
  const standing = await readStandingContracts(reader, record);
  const { known } = standing;
  const timelock = known["TimelockController"]?.address;
  /** Whether the timelock is closed: from then on the contracts stay, and only the DAO changes them. */
  const isLive =
    timelock !== undefined && (await reader.at("TimelockController", timelock).getMinDelay()) > 0n;
  if (isLive && (parameters.bonds !== undefined) !== "MemberBonds" in known)
    throw new ParametersError(
      `${file}: a committee has its bonds, or none, for good. Undo the change of "bonds", or give the file another name for a new deployment.`,
    );

  const named = identifyReplaced(
    reviewed.replaces,
    isLive ? standing : { known: {}, former: [] },
    reviewed.canceller !== undefined || listCancellers(record).length > 0,
  );
  const gate = await openCanceller({
    pools: protocol.pools ?? [protocol.target],
    replaces: named.cancellers,
    chain,
    reader,
    reviewed,
    record,
    known,
    isLive,
    isChecking,
  });
  const ofGovernor = await governed?.checkQuorums(known["RiskGatedGovernor"]?.address, !isChecking);
  const input = {
    protocol,
    parameters,
    members,
    models,
    proposers,
    brake,
    planGovernor,
    planCanceller: gate?.planCanceller,
    scoreCondition: reviewed.scoreCondition,
    deploymentId: name,
  };
  // These are created anew when the file gives them other terms.
  const isRenewable = (id: string): boolean =>
    [EVENT_COPY, BOUND_ID, /HoldingAdapter$/].some((one) => one.test(id));
  const pinned = Object.entries(known).map(
    ([id, contract]) => [id, { ...contract, isPinned: isLive && !isRenewable(id) }] as const,
  );
  const revised = await protocol.revise?.(known);
  const planWith = async (renewed: Readonly<Record<string, RenewedContract>>) => {
    const plan = new Plan(chain.provider, `${name} ${protocol.address}`, {
      ...Object.fromEntries(pinned),
      ...revised,
      ...gate?.renewed,
      ...renewed,
    });
    return { plan, breakwater: await planOnProtocol(plan, input, deployer) };
  };
  const first = await planWith({});
  const outdated = await listOutdatedCopies(first.plan, first.breakwater);
  const { plan, breakwater } = Object.keys(outdated).length === 0 ? first : await planWith(outdated);
  chain.events?.archive.searchAlong([
    ...plan.contracts.map(({ address }) => address),
    protocol.address,
    ...(reviewed.canceller === undefined ? [] : [reviewed.canceller.governor]),
  ]);

  const replacements = isLive ? await listReplacements({ plan, breakwater }, named.ids, known) : [];
  await refuseOldParts(chain, known, replacements);

  const replacing = await planSuccessors(replacements, planWith);
  const formerAdapters = standing.former.flatMap(({ id, address }) =>
    id.endsWith("Adapter") ? address : [],
  );
  const revocations = [...formerAdapters, ...upgraded.adapters]
    .flatMap((address) => requireNoHold(plan, address, protocol.listRevocations?.(address) ?? []))
    .map((step): Step => ({ ...step, kind: "role" }));
  insertRevocations(plan.steps, revocations);

  const isUpgrade = reviewed.upgrades !== undefined;
  const isMovingRoles = isUpgrade && (!isLive || (await isMoveOpen(plan.steps, breakwater, revocations)));
  const { notices } = reviewed;
  const { notices: dropped } = await readRetired(plan, breakwater.funds, record);
  const listGateNotices = async (): Promise<readonly string[]> => [
    ...(ofGovernor?.warnings ?? []),
    ...((await gate?.listNotices()) ?? []),
  ];
  return {
    chain,
    name,
    input,
    folder,
    fromBlock: record?.fromBlock,
    deployer,
    plan,
    breakwater,
    isLive,
    /** The contracts of earlier runs. */
    recorded: known,
    isUpgrade,
    /** The trailing caps of the deployment that the file upgrades. */
    earlierCaps: upgraded.trailingCaps.map((address) => reader.at("TrailingCaps", address)),
    /** Whether the pool has yet to move roles from the deployment that the file upgrades. */
    isMovingRoles,
    /** Null unless a replacement is open. `plan` and `breakwater` have the contracts that act until it is executed. */
    replacing,
    hasNewSuccessors: namesAnyOf(record, standing.former),
    revocations,
    notices,
    /** Gates and edges that the file lacks, and that still have rights or funds, a sentence each. */
    dropped,
    /** The quorums of the gate in votes, as sentences. */
    quorums: [...(ofGovernor?.quorums ?? []), ...(gate?.quorums ?? [])],
    /** What weakens the gate. */
    listGateNotices,
    /** What the reviewers should know before they send. */
    advice: async () => [
      ...(await protocol.advice()),
      ...(governed?.notices ?? []),
      ...(breakwater.funds?.advice ?? []),
      ...dropped,
      ...(isMovingRoles ? [MOVING_ROLES] : []),
      ...(isUpgrade && governed && !isLive ? [MOVING_GOVERNOR] : []),
      ...(await listGateNotices()),
      ...(governed && protocol.admin !== deployer
        ? await adviseOnVotes(protocol, addressOf(breakwater.timelock))
        : []),
    ],
  };
};

/**
 * The protocol that the parameters name, as it stands on the chain that `reader` reads.
 * @param rpc The same chain, for a protocol whose rules must be tried in a simulation.
 */
export async function openProtocol(
  reader: Plan,
  reviewed: NetworkParameters,
  deployer: string,
  rpc?: Chain["rpc"],
): Promise<Protocol> {
  if (reviewed.ownProtocol !== undefined)
    return onOwnProtocol(reader, reviewed.ownProtocol, reviewed, deployer);

  for (const [key, kind] of MARKET_KINDS) {
    const value = reviewed[key as keyof NetworkParameters];
    if (value !== undefined) return kind.open(reader, value, reviewed, { deployer, rpc });
  }

  throw new ParametersError(
    `The parameters of ${reviewed.name} name no market: add one, such as "addressesProvider".`,
  );
}

/** A contract of 0.9.0 that nodes cannot work with is accepted only by the run that replaces it. */
async function refuseOldParts(
  { rpc }: Chain,
  known: KnownContracts,
  replacements: readonly Replacement[],
): Promise<void> {
  const findStaying = (id: string): string | undefined =>
    replacements.some(({ replaced }) => id in replaced) ? undefined : known[id]?.address;
  const staying = [
    ["guardian", findStaying("PauseGuardian")],
    ["ledger", findStaying("SkillLedger")],
  ] as const;

  refuseOutdated(await listOutdated(staying, rpc, new AbortController().signal));
}

async function planSuccessors(
  replacements: readonly Replacement[],
  planWith: (renewed: Readonly<Record<string, RenewedContract>>) => Promise<PlannedDeployment>,
): Promise<Replacing | null> {
  if (replacements.length === 0) return null;

  const planned = await planWith(listSuccessors(replacements));
  planned.plan.create("Successions");
  return { ...planned, replacements };
}

/** A governor's proposals are executed by the timelock, which has no rights on a market that others own. */
async function adviseOnVotes(
  { name, admin, canChangeTerms }: Protocol,
  timelock: string,
): Promise<readonly string[]> {
  if (canChangeTerms === undefined || (await canChangeTerms(timelock))) return [];

  return [
    `A vote cannot change an LTV or a cap on ${name} until ${admin} makes the timelock ${timelock} a risk admin.`,
  ];
}

/** A market whose event changes gets a new score feed and new incentive gates, and another holder a new rebalancer. */
async function listOutdatedCopies(
  plan: Plan,
  { markets, pools, forecasts, eventCopies, funds }: AnyBreakwater,
): Promise<Readonly<Record<string, RenewedContract>>> {
  const salts = new Map(
    [...markets, ...pools, ...forecasts].map((one) => [one.marketId, eventHashOf(one.event)]),
  );
  const outdated: Record<string, RenewedContract> = {};

  for (const { id, address, marketId } of eventCopies) {
    const salt = salts.get(marketId) ?? "";
    if (
      (await plan.provider.getCode(address)) !== "0x" &&
      (await plan.at("ScoreFeed", address).eventHash()) !== salt
    )
      outdated[id] = { salt };
  }

  for (const { id, isOfOtherHolder } of funds?.rebalancers ?? [])
    if (isOfOtherHolder) outdated[id] = { salt: ZeroHash };
  return outdated;
}
