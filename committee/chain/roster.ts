import { AbiCoder, keccak256 } from "ethers";
import { committeeAbi, oracleAbi } from "../lib/abi.ts";
import { Abi } from "../lib/calls.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "./chain-reader.ts";
import type { PinnedReader } from "./chain-reader.ts";
import { readView, readViews } from "./views.ts";

/** MarketKind in contracts/types/MarketId.sol. */
export const MARKET_KIND = { Collateral: 0, Peg: 1, Liquidity: 2, Proposal: 3, Pool: 4 } as const;

/** Subjects of a Pool market that are no collateral. The ledger settles the first, and cannot settle the second. */
export const WRITE_OFFS: Hex = `0x${"00".repeat(20)}`;
export const ALL_COLLATERAL: Hex = `0x${"ff".repeat(20)}`;

/** As contracts/types/MarketId.sol has it; `subject` is a whole word. */
export function marketIdOf(chainId: number, kind: bigint | number, target: string, subject: string): Hex {
  const types = ["uint256", "uint8", "address", "bytes32"];
  return keccak256(AbiCoder.defaultAbiCoder().encode(types, [chainId, kind, target, subject])) as Hex;
}

/** A market and its event, as the oracle lists it. */
export interface Market {
  readonly id: Hex;
  readonly kind: number;
  /** The lending pool of a collateral or a pool market. */
  readonly target: Hex;
  readonly thresholdBps: number;
  readonly horizonSeconds: number;
  readonly referenceFeed: Hex;
  /** The asset of a collateral or a pool market: the low 20 bytes of its subject. */
  readonly subject: Hex;
}

/** The feed that a market is priced by: the node's own choice, or the market's. */
export const feedOf = (
  { id, referenceFeed }: Pick<Market, "id" | "referenceFeed">,
  { markets }: { readonly markets: Readonly<Record<Hex, Hex>> },
): Hex => markets[id] ?? referenceFeed;

export interface Member {
  readonly index: number;
  readonly signer: Hex;
  readonly operator: Hex;
  readonly modelHash: Hex;
  readonly weightBps: number;
  readonly suspended: boolean;
}

/** Who sits in the committee, and what it asks of a quorum. */
export interface Seats {
  readonly members: readonly Member[];
  readonly faults: number;
  readonly quorum: number;
  readonly minModels: number;
  readonly minOperators: number;
}

/** Who reports on which markets, and under which digest. */
export interface Voters extends Seats {
  readonly configDigest: Hex;
  readonly markets: readonly Pick<Market, "id">[];
}

/** What a round is run under; fixed by its digest. */
export interface Roster extends Voters {
  readonly roundLength: bigint;
  readonly maxAge: bigint;
  readonly markets: readonly Market[];
}

export function configDigestCall(oracle: Hex): { target: Hex; data: Hex } {
  return { target: oracle, data: oracleAbi.at(oracle).configDigest().data };
}

/** Reads markets, members and bounds at one block. */
export async function readRoster(oracle: Hex, committee: Hex, at: PinnedReader): Promise<Roster> {
  const heads = [
    oracleAbi.at(oracle).configDigest(),
    oracleAbi.at(oracle).roundLength(),
    oracleAbi.at(oracle).maxAge(),
    oracleAbi.at(oracle).marketIds(),
  ] as const;
  const [digest, roundLength, maxAge, listed] = await readViews(heads, at);
  const ids = [...(listed as Iterable<string>)].map(lowerHex);
  if (ids.length === 0) {
    throw new MarketError("NO_MARKETS", `The oracle ${oracle} lists no markets yet.`, { oracle });
  }
  const views = ids.map((id) => oracleAbi.at(oracle).marketOf(id));
  const markets = await readViews(views, at);
  return {
    ...(await readSeats(committee, at)),
    configDigest: lowerHex(digest),
    roundLength,
    maxAge,
    markets: ids.map((id, index) => toMarket(id, markets[index] as MarketTuple)),
  };
}

const digestAbi = new Abi(["function digest() view returns (bytes32)"]);

/** It changes with every change of the members. */
export const readCommitteeDigest = async (committee: Hex, at: PinnedReader): Promise<Hex> =>
  lowerHex(await readView(digestAbi.at(committee).digest(), at));

/** Reads a committee that scores only proposals, with its own digest. It has no members until the DAO configures it. */
export async function readGateRoster(
  proposalOracle: Hex,
  committee: Hex,
  at: PinnedReader,
): Promise<Omit<Roster, "markets">> {
  const views = [
    digestAbi.at(committee).digest(),
    oracleAbi.at(proposalOracle).roundLength(),
    oracleAbi.at(proposalOracle).maxAge(),
  ] as const;
  const [digest, roundLength, maxAge] = await readViews(views, at);

  return { ...(await readSeats(committee, at)), configDigest: lowerHex(digest), roundLength, maxAge };
}

/** Reads the committee alone: an emergency hangs on no other contract. */
export async function readSeats(committee: Hex, at: PinnedReader): Promise<Seats> {
  const ask = committeeAbi.at(committee);
  const heads = [ask.faults(), ask.quorum(), ask.minModels(), ask.minOperators(), ask.memberCount()];
  const figures = (await readViews(heads, at)).map(Number);
  const [faults = 0, quorum = 0, minModels = 0, minOperators = 0, count = 0] = figures;
  const seats = Array.from({ length: count }, (_, index) => ask.memberAt(index));
  const members = await readViews(seats, at);
  return {
    members: members.map(({ config, suspended }, index) => ({ index, suspended, ...toSeat(config) })),
    faults,
    quorum,
    minModels,
    minOperators,
  };
}

/** The markets that the oracle's event `MarketsConfigured` lists. */
export function marketsIn(
  { topics, data }: { readonly topics: readonly string[]; readonly data: string },
  chainId: number,
): readonly Market[] {
  const [, markets] = oracleAbi.decodeEventLog("MarketsConfigured", data, [...topics]);
  return (markets as readonly MarketTuple[]).map((market) =>
    toMarket(marketIdOf(chainId, market.kind, market.target, market.subject), market),
  );
}

type MarketTuple = Readonly<
  Record<"target" | "referenceFeed" | "subject", string> & Record<"kind" | "threshold" | "horizon", bigint>
>;

function toMarket(id: Hex, market: MarketTuple): Market {
  return {
    id,
    kind: Number(market.kind),
    target: lowerHex(market.target),
    thresholdBps: Number(market.threshold),
    horizonSeconds: Number(market.horizon),
    referenceFeed: lowerHex(market.referenceFeed),
    subject: lowerHex(`0x${market.subject.slice(-40)}`),
  };
}

export type SeatTuple = Readonly<Record<"signer" | "operator" | "modelHash", string>> & {
  readonly weightBps: bigint;
};

/** A member as the committee was configured with it. */
export const toSeat = ({ signer, operator, modelHash, weightBps }: SeatTuple) => ({
  signer: lowerHex(signer),
  operator: lowerHex(operator),
  modelHash: lowerHex(modelHash),
  weightBps: Number(weightBps),
});

/** Why this node may not sign, and the way out. Null when it may: the committee knows its key and model and hears it. */
export function membershipProblem(
  { members }: Pick<Roster, "members">,
  member: number,
  signer: Hex,
  modelHash: Hex,
): string | null {
  const entry = members[member];
  const because = (problem: string) => `This node cannot sign for member ${member}: ${problem}.`;
  if (entry === undefined)
    return because(
      `the committee has ${members.length} members, so there is no member ${member}: correct "member", then start the node again`,
    );
  if (entry.signer !== signer)
    return because(
      `the committee knows member ${member} as ${entry.signer}, the report key is ${signer}: correct "member" or "keys.report", then start the node again`,
    );
  if (entry.modelHash !== modelHash)
    return because(
      `the committee expects model ${entry.modelHash} of member ${member}, "model" holds ${modelHash}: install the right one or correct "withForecasters", then start the node again`,
    );
  if (!entry.suspended) return null;
  return because(
    "the committee has suspended it. Restore its bond if that was short, then ask the DAO to reinstate it; a slashed key stays out, so take a new one",
  );
}
