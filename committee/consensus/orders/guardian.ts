import type { Rpc } from "../../chain/rpc.ts";
import { committeeAbi, guardianAbi, oracleAbi, pauseAdapterAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { pinnedAt } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { marketIdOf, readSeats } from "../../chain/roster.ts";
import { readOptionalView, readOptionalViews, readView } from "../../chain/views.ts";
import type { ProtocolName } from "../../pool/protocols.ts";
import { refusal, RUNGS } from "./order.ts";
import type { Order, OrderDomain, Rung } from "./order.ts";

export type OrderContracts = OrderDomain &
  Readonly<Record<"oracle" | "committee" | "multicall", Hex>> & {
    /** The pools whose protocols the node knows. */
    readonly pools?: readonly { readonly pool: Hex; readonly protocol: ProtocolName }[];
  };

/** What every step about an order is given. */
export interface OrderDeps {
  readonly rpc: Rpc;
  readonly contracts: OrderContracts;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Everything that decides about an order for one market, read at one block. Times in unix seconds, lengths in seconds. */
export type GuardianView = Awaited<ReturnType<typeof readGuardian>>;

/** Reads the guardian, its committee and the market of an order, made or to be made, at the newest block. */
export async function readGuardian(
  { marketId, rung = "borrow-off", committeeDigest: madeUnder }: Pick<Order, "marketId"> & Partial<Order>,
  deps: OrderDeps,
) {
  const { contracts, rpc, signal } = deps;
  const block = await rpc.head(signal);
  const at = pinnedAt(deps, block);
  const market = await readMarket(contracts, marketId, at);
  const { emergency, ...ladder } = await readLadder(contracts, marketId, rung, at);
  const { quorum, minOperators, ...electorate } = await readElectorate(contracts, madeUnder, at);
  // A committee with fewer members than the policy asks for is held to its own minimums.
  const asked = emergency.signers > electorate.members.length ? { signers: 0n, operators: 0n } : emergency;
  return {
    ...ladder,
    ...electorate,
    block,
    market,
    budget: Number(emergency.budget),
    validity: emergency.validity,
    ceiling: rungAt(emergency.ceiling),
    // How many members must sign, and of how many operators. As EmergencyOrders.checkSigners: never less than a report needs.
    signers: Math.max(Number(asked.signers), quorum),
    operators: Math.max(Number(asked.operators), minOperators),
  };
}

const rungAt = (index: bigint): Rung => RUNGS[Number(index)] ?? "none";

async function readLadder(
  { guardian, committee }: OrderContracts,
  marketId: Hex,
  rung: Rung,
  at: PinnedReader,
) {
  const ask = guardianAbi.at(guardian);
  const [trusted, policy, [enabled], [current], [nonce], authorityUntil] = await Promise.all([
    readView(ask.committee(), at),
    readView(ask.policyOf(marketId), at),
    readView(ask.stateOf(marketId), at),
    readView(ask.preview(marketId), at),
    readView(ask.emergencyStateOf(marketId), at),
    readView(ask.authorityUntil(marketId), at),
  ]);
  const isBelowFreeze = RUNGS.indexOf(rung) < RUNGS.indexOf("freeze");
  const [ordersLeft, supported, from] = await Promise.all([
    readView(ask.ordersLeft(marketId, RUNGS.indexOf(rung)), at),
    readOptionalView(pauseAdapterAbi.at(policy.adapter).supportedRungs(policy.target, policy.asset), at),
    // Only below a freeze can an order start elsewhere than the ladder stands.
    isBelowFreeze ? readView(ask.rungToward(marketId, RUNGS.indexOf(rung)), at) : null,
  ]);
  const found = lowerHex(trusted);
  if (found !== committee)
    throw refusal([
      `The guardian ${guardian} takes the word of the committee ${found}, the configuration names ${committee}: correct "chain.guardian" or "chain.committee".`,
    ]);
  const { adapter, budgetPeriod, emergency } = policy;
  return {
    enabled,
    nonce,
    authorityUntil,
    budgetPeriod,
    emergency,
    hasPolicy: BigInt(adapter) !== 0n,
    current: rungAt(from ?? current),
    // Absent where the adapter does not say. The simulation before sending decides then.
    ...(supported !== null && { rungs: RUNGS.filter((_, bit) => (supported >> BigInt(bit)) % 2n === 1n) }),
    raisesLeft: Number(ordersLeft),
  };
}

/**
 * Reads what a person is shown beside a market's id, and holds it to the id: an endpoint cannot show one asset and have
 * another stopped.
 */
async function readMarket({ chainId, oracle }: OrderContracts, marketId: Hex, at: PinnedReader) {
  const found = await readOptionalView(oracleAbi.at(oracle).marketOf(marketId), at);
  if (found === null) throw refusal([`The oracle ${oracle} lists no market ${marketId}.`]);
  const { kind, target, subject, threshold, horizon } = found as Readonly<
    Record<"target" | "subject", string> & Record<"kind" | "threshold" | "horizon", bigint>
  >;
  if (marketIdOf(chainId, kind, target, subject) !== marketId)
    throw refusal([
      `The oracle ${oracle} answers with a market that has another id than ${marketId}: do not trust this endpoint.`,
    ]);
  const asset = lowerHex(`0x${subject.slice(-40)}`);
  return { target: lowerHex(target), asset, threshold: Number(threshold), horizon: Number(horizon) };
}

/**
 * Reads who may sign, whose signature `counts`, and whether an order `stands` that was made under another digest of the
 * committee, `madeUnder`.
 */
async function readElectorate({ committee }: OrderContracts, madeUnder: Hex | undefined, at: PinnedReader) {
  const { members, quorum, minOperators } = await readSeats(committee, at);
  const committeeDigest = lowerHex(await readView(committeeAbi.at(committee).digest(), at));
  // `roster` reverts for a member whose signature does not count.
  const [onlyWeightsMoved, ...seats] = await readOptionalViews(
    [
      committeeAbi.at(committee).onlyWeightsMovedSince(madeUnder ?? committeeDigest),
      ...members.map(({ index }) => committeeAbi.at(committee).roster(1n << BigInt(index))),
    ],
    at,
  );
  return {
    committeeDigest,
    quorum,
    minOperators,
    stands: [undefined, committeeDigest].includes(madeUnder) || onlyWeightsMoved === true,
    members: members.map((member, i) => ({ ...member, counts: seats[i] !== null })),
  };
}
