import type { PinnedRpc } from "../../chain/rpc.ts";
import type { PoolConfig } from "../../config.ts";
import { parseSnapshot } from "../../proposals/snapshot.ts";
import { payloadOf, readAround } from "../../proposals/chain/simulate.ts";
import type { Hex } from "../../lib/hex.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { Store } from "../../store/sqlite.ts";
import type { VoteState } from "../types.ts";
import type { VoteOnLoan } from "./types.ts";

const UNDER_WAY: readonly VoteState["state"][] = ["queued", "succeeded", "active", "pending", "unknown"];
/** Simulated for one answer, the nearest to their execution first. The others are said to be not simulated. */
const MOST_VOTES = 8;

/** What a pool would say of a loan after each proposal that may still be executed. */
export async function votesOnLoan(
  votes: readonly VoteState[],
  { pool, protocol }: PoolConfig,
  user: Hex,
  { store }: { readonly store: Pick<Store, "proposalScore"> },
  at: PinnedRpc,
): Promise<readonly VoteOnLoan[]> {
  const health = PROTOCOLS[protocol].healthOf?.(pool, user);
  const simulate = async (marketId: Hex): Promise<VoteOnLoan["after"]> => {
    const kept = store.proposalScore(marketId);
    const snapshot = kept && parseSnapshot(JSON.parse(kept.snapshot));
    // What the round could not simulate may take longer than an endpoint allows.
    const payload = snapshot?.simulation ? payloadOf(snapshot) : null;
    if (health === undefined || payload === null) return null;
    const [answer] = (await readAround(payload, [health], at)) ?? [];
    return health.decode(answer?.after);
  };
  const effects: VoteOnLoan[] = [];
  for (const { marketId } of UNDER_WAY.flatMap((state) => votes.filter((vote) => vote.state === state))) {
    const after = effects.length < MOST_VOTES ? await simulate(marketId).catch(() => null) : null;
    effects.push({ marketId, after });
  }
  return effects;
}
