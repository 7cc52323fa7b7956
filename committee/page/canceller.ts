import { id as hashOfText } from "ethers";
import type { Hex } from "../lib/hex.ts";
import { trueOf } from "../lib/words.ts";
import { encodeCancel, isTooLargeToCancel, revokesCanceller } from "../proposals/chain/canceller.ts";
import type { ProposalCalls, ProposalRisk } from "../proposals/chain/canceller.ts";
import { calldataOf } from "../proposals/decode/calls.ts";
import type { ProposalSnapshot } from "../proposals/snapshot.ts";
import { RISK_REASONS } from "./types.ts";
import type { VoteState } from "./types.ts";

/** For a proposal whose event is not at hand. */
export function listCalls({ id, actions, description }: ProposalSnapshot): ProposalCalls {
  return {
    id: BigInt(id),
    targets: actions?.map(({ target }) => target) ?? [],
    values: actions?.map(({ value }) => value) ?? [],
    calldatas: actions?.map(calldataOf) ?? [],
    descriptionHash: hashOfText(description ?? "") as Hex,
  };
}

/** How a proposal is cancelled, and what voters must know where it touches the canceller or escapes it. */
export function describeCanceller(
  { names, warnings = [] }: VoteState,
  calls: ProposalCalls,
  { canceller, timelock }: Readonly<Record<"canceller" | "timelock", Hex>>,
  gate: ProposalRisk | null,
): Pick<VoteState, "names" | "warnings" | "cancel"> {
  const isGated = gate !== null && RISK_REASONS[Number(gate.reason)] !== "exempt";
  const isTooLarge = calls.targets.length === 0 || isTooLargeToCancel(canceller, calls);
  const found = trueOf([
    revokesCanceller(canceller, timelock, calls) &&
      "It removes the risk gate. After that, every proposal passes at the normal quorum, also one that is under way now.",
    isGated &&
      isTooLarge &&
      "It is too large for an ordinary transaction, so nodes cannot cancel it even if it misses its quorum.",
  ]);

  return {
    names: { ...names, [canceller]: "the risk gate" },
    ...(found.length > 0 && { warnings: [...warnings, ...found] }),
    ...(isGated && { cancel: { to: canceller, data: isTooLarge ? null : encodeCancel(canceller, calls) } }),
  };
}
