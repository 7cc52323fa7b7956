// A member's place and its peers: from the DAO's record, the chain, and what the operator has besides.
import { getAddress } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readSeats } from "../../chain/roster.ts";
import type { Member } from "../../chain/roster.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { readView } from "../../chain/views.ts";
import type { Config } from "../../config.ts";
import { readBond, readBondsAddress } from "../../jobs/ledger/bonds.ts";
import { bondsAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { readMember, refuse } from "../keys.ts";
import { probeMulticall, withRpc } from "../open-rpc.ts";
import type { Deployment } from "./deployment.ts";

type Peer = Config["transport"]["peers"][number];

export interface SeatQuestion {
  readonly deployment: Deployment;
  /** Of the record. */
  readonly file: string;
  readonly rpcUrls: readonly string[];
  readonly signer: Hex;
  /** The member.json files on the command line. */
  readonly members: readonly string[];
  /** Of a node.json that is updated. */
  readonly peers?: readonly Peer[];
}

export interface Seat {
  readonly member: number;
  readonly isLive: boolean;
  readonly modelHash: Hex | undefined;
  readonly peers: readonly Peer[];
  /** What the operator should know, a sentence each. */
  readonly notes: readonly string[];
}

const TIMEOUT_MS = 10_000;

export const addressIn = (
  { deployment, file }: Pick<SeatQuestion, "deployment" | "file">,
  name: string,
): Hex =>
  deployment.contracts[name]?.address ??
  refuse(`${file} has no contract ${name}: give the file of a whole deployment.`);

export async function findSeat(question: SeatQuestion): Promise<Seat> {
  const { deployment, file, signer } = question;
  const { seated, bondAdvice } = await readCommittee(question);
  const planned: NonNullable<Deployment["seats"]> | { signer: Hex; modelHash?: Hex }[] =
    deployment.seats ??
    (seated.length > 0 ? [...seated] : (deployment.members ?? []).map((one) => ({ signer: one })));

  const live = seated.find((one) => one.signer === signer);
  const place = planned.findIndex((one) => one.signer === signer);
  if (live === undefined && place === -1)
    refuse(
      `${signer} signs for no member of the committee in ${file}: the DAO must add it first, and send its new deployment.json.${bondAdvice}`,
    );

  const peers = listPeers(question, seated, planned);
  const unknown = planned.filter(
    (one) => one.signer !== signer && peers.every((peer) => peer.signer !== one.signer),
  );
  const notes = [
    ...(live === undefined && seated.length > 0
      ? [`The seat is not live yet. Start the node all the same: it takes the seat by itself.${bondAdvice}`]
      : []),
    ...(place === -1
      ? [`${file} no longer lists this member. The node signs until the DAO has executed that.`]
      : []),
    ...unknown.map(
      (one) => `Nothing says where the member ${one.signer} can be reached: name its member.json too.`,
    ),
  ];

  return {
    member: live?.index ?? place,
    isLive: live !== undefined,
    modelHash: (live ?? planned[place])?.modelHash,
    peers,
    notes,
  };
}

/** Whoever has a seat now or is to get one. While a change waits, two of them may have the same place. */
function listPeers(
  { deployment, file, signer: own, members: files, peers: former = [] }: SeatQuestion,
  seated: readonly Member[],
  planned: readonly { readonly signer: Hex }[],
): Peer[] {
  const placeOf = (signer: Hex | undefined): number =>
    seated.find((one) => one.signer === signer)?.index ?? planned.findIndex((one) => one.signer === signer);

  const given = files.map((name) => {
    const member = readMember(name);
    if (placeOf(member.signer) === -1)
      refuse(
        `${name}: ${member.signer} signs for no member of the committee in ${file}: the DAO must add it first. If that member has a new key, take its new member.json.`,
      );

    return member;
  });

  // The last one of each signer counts.
  const contacts = [
    ...former.map((peer) => ({ ...peer, signer: peer.signer ?? seated[peer.member]?.signer })),
    ...(deployment.seats ?? []).flatMap(({ signer, node }) => (node ? { ...node, signer } : [])),
    ...given,
  ];
  const ownKey = contacts.findLast(({ signer }) => signer === own)?.publicKey;

  return [...new Map(contacts.map((contact) => [contact.signer, contact])).values()]
    .filter(({ signer, publicKey }) => signer !== own && publicKey !== ownKey && placeOf(signer) !== -1)
    .map(({ signer, gas, address, publicKey }) => ({
      member: placeOf(signer),
      signer,
      gas,
      address,
      publicKey,
    }))
    .toSorted((a, b) => a.member - b.member);
}

async function readCommittee(question: SeatQuestion) {
  const { deployment, rpcUrls, signer } = question;
  const { chainId, multicall } = deployment;
  const committee = addressIn(question, "Committee");

  const read = async (rpc: Rpc, signal: AbortSignal) => {
    if ((await rpc.send("eth_getCode", [committee, "latest"], signal)) === "0x")
      refuse(
        `The committee ${committee} is not on this chain: finish npx breakwater deploy, or name another --rpc.`,
      );

    const { hash, timestamp } = await rpc.head(signal);
    const at = { signal, reader: rpc, multicall, blockHash: hash };
    const { members: seated } = await readSeats(committee, at);
    const isSeated = seated.some((one) => one.signer === signer);

    return { seated, bondAdvice: isSeated ? "" : await adviseOnBond(committee, signer, timestamp, at) };
  };

  return withRpc(read, await probeMulticall({ chainId, rpcUrls, multicall }, TIMEOUT_MS), TIMEOUT_MS);
}

/** How to deposit what a signer's bond lacks; empty where it lacks nothing. `now` in unix seconds. */
async function adviseOnBond(committee: Hex, signer: Hex, now: bigint, at: PinnedReader): Promise<string> {
  const [bonds, state] = await Promise.all([
    readBondsAddress(committee, at),
    readBond(committee, signer, now, at),
  ]);
  if (bonds === null || state === null || state.covered) return "";

  const token = getAddress(await readView(bondsAbi.at(bonds).token(), at));
  const { bond, minimum, next } = state;
  const amount = (next !== null && next.minimum > minimum ? next.minimum : minimum) - bond;

  return `
A bond must stand behind it first. Any account may deposit that; OWNER gets it back. With Foundry's cast:
  cast send ${token} "approve(address,uint256)" ${bonds} ${amount} --rpc-url URL --interactive
  cast send ${bonds} "deposit(address,address,uint128)" ${signer} OWNER ${amount} --rpc-url URL --interactive`;
}
