import type { VoteState } from "../types.ts";
import type { VoteOnLoan } from "./types.ts";

const UNDER_WAY: readonly VoteState["state"][] = ["queued", "succeeded", "active", "pending"];

/** The proposals that may still be executed, each said to be not simulated. */
export const votesOnLoan = (votes: readonly VoteState[]): Promise<readonly VoteOnLoan[]> =>
  Promise.resolve(
    votes.filter(({ state }) => UNDER_WAY.includes(state)).map(({ marketId }) => ({ marketId, after: null })),
  );
