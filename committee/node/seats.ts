// A node's place in the committee, and its peers' places, as the chain has them now.
import type { PinnedReader } from "../chain/chain-reader.ts";
import { readCommitteeDigest, readSeats } from "../chain/roster.ts";
import type { Member } from "../chain/roster.ts";
import type { NodeConfig } from "../config.ts";
import type { Hex } from "../lib/hex.ts";

export const WAITING_FOR_SEAT =
  "The committee does not list this node's report key. If the DAO is about to, leave the node running: it takes its seat by itself. If the key was removed, stop it.";

/** Reads the members again only when the committee's digest has changed. */
export function followMembers(committee: Hex): (at: PinnedReader) => Promise<readonly Member[]> {
  let known: { readonly digest: Hex; readonly members: readonly Member[] } | undefined;

  return async (at) => {
    const digest = await readCommitteeDigest(committee, at);
    if (known?.digest !== digest) known = { digest, members: (await readSeats(committee, at)).members };

    return known.members;
  };
}

/** What a member that finds its seat by itself has read at its start. `signer` is its own. */
export interface FoundSeats {
  readonly committee: Hex;
  readonly signer: Hex;
  readonly members: readonly Member[];
}

/**
 * Only a key that had no seat when node.json was written may wait for one: any other was removed. A committee without members
 * is a gate's before the DAO's vote, whose node waits by itself.
 */
export const isWaiting = (config: NodeConfig, members: readonly Member[], signer: Hex): boolean =>
  "member" in config &&
  config.awaitsSeat === true &&
  members.length > 0 &&
  members.every((one) => one.signer !== signer);

/**
 * A peer that the committee lists has its place there. Any other keeps the one that node.json gives it, unless that is taken:
 * it may be the same node with a new report key.
 */
export function applySeats<Named extends NodeConfig>(
  named: Named,
  members: readonly Member[],
  signer: Hex,
): Named {
  if (!("member" in named)) return named;

  const placeOf = (one: Hex | undefined): number | undefined =>
    members.find((seat) => seat.signer === one)?.index;
  const member = placeOf(signer) ?? named.member;
  const listed = named.transport.peers.toSorted(
    (a, b) => Number(placeOf(b.signer) !== undefined) - Number(placeOf(a.signer) !== undefined),
  );

  const peers = listed
    .map((peer) => ({ ...peer, member: placeOf(peer.signer) ?? peer.member }))
    .filter(
      (peer, place, all) =>
        peer.member !== member && all.findIndex((one) => one.member === peer.member) === place,
    )
    .toSorted((a, b) => a.member - b.member);

  return { ...named, member, transport: { ...named.transport, peers } };
}
