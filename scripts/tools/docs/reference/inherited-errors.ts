// Advice for OpenZeppelin's errors, whose NatSpec is not ours to write.
import { pageTable } from "../block.ts";

export const INHERITED_ERRORS: Readonly<Record<string, readonly [cause: string, advice: string]>> = {
  AccessControlBadConfirmation: [
    "`renounceRole` names another account than the caller.",
    "Pass your own address. To remove another account's role, the role's admin calls `revokeRole`.",
  ],
  AccessControlUnauthorizedAccount: [
    "`account` lacks `neededRole` in the contract that reverted, which may be one that your call reached.",
    "Call from an account that has the role, usually the DAO's timelock. If `account` is a contract that needs the role, such as the court or the ledger, the DAO must grant it.",
  ],
  CheckpointUnorderedInsertion: [
    "The governor's clock is earlier than it was at the last change of this setting.",
    "Check whether the token or the governor has changed its clock, and restore the former one.",
  ],
  ERC20InsufficientAllowance: [
    "The bond's token does not allow `MemberBonds` to take the deposit from the caller.",
    "Call the token's `approve` for `MemberBonds` with at least `needed`, and deposit again.",
  ],
  ERC20InsufficientBalance: [
    "The caller holds less of the bond's token than it deposits.",
    "Fund the calling account, or deposit less.",
  ],
  ERC5805FutureLookup: [
    "The token was asked for votes at a time that is not yet past, for example by `quorumRequired` before the vote.",
    "Ask for an earlier time, or call again once the vote has begun.",
  ],
  ERC6372InconsistentClock: [
    "The voting token has no `CLOCK_MODE`, and its `clock` does not count blocks.",
    "Read the governor's `clock` to learn its unit. Only a token with both functions fixes `CLOCK_MODE`.",
  ],
  FailedCall: [
    "A call that the governor or its timelock made reverted without a reason.",
    "Trace the transaction to find that call. Check its target, its calldata, its ether and the gas limit.",
  ],
  GovernorAlreadyCastVote: [
    "The account has already voted on this proposal.",
    "Nothing can be done, because a vote cannot be changed.",
  ],
  GovernorDisabledDeposit: [
    "The governor refuses ether and NFTs, because its timelock holds the DAO's assets.",
    "Send them to the address that `timelock` returns.",
  ],
  GovernorInsufficientProposerVotes: [
    "The proposer has fewer votes than `proposalThreshold`.",
    "Have at least `threshold` votes delegated to the proposer, and propose in a later block. A holder's own tokens count only once they are delegated.",
  ],
  GovernorInvalidProposalLength: [
    "The proposal has no calls, or its three lists differ in length.",
    "Pass at least one call, with one target, one value and one calldata for each.",
  ],
  GovernorInvalidQuorumFraction: ["The quorum is above 100 %.", "Pass the quorum in percent, not in bps."],
  GovernorInvalidSignature: [
    "The signature is not the voter's signature of this ballot.",
    "Sign the ballot again, with the governor's EIP-712 domain and the voter's present `nonces`.",
  ],
  GovernorInvalidVoteType: [
    "The vote's `support` is above 2.",
    "Pass 0 to vote against, 1 to vote for, or 2 to abstain.",
  ],
  GovernorInvalidVotingPeriod: [
    "The voting period is zero.",
    "Pass a period above zero, in the unit of the governor's clock.",
  ],
  GovernorNonexistentProposal: [
    "The governor has no proposal with this id, or with these calls and this description.",
    "Take the id, the calls and the description from the `ProposalCreated` event. The description's hash is the `keccak256` of its exact bytes.",
  ],
  GovernorOnlyExecutor: [
    "The caller is not the governor's timelock.",
    "Make the call through a proposal, and execute that with the governor's `execute`.",
  ],
  GovernorPreventLateQuorumVoteExtensionTooLarge: [
    "The extension for a late quorum is longer than the voting period.",
    "Pass at most `maxVoteExtension`, or lengthen the voting period first.",
  ],
  GovernorRestrictedProposer: [
    "The description ends with `#proposer=` and another address than the caller's.",
    "Propose from that address, or change the end of the description.",
  ],
  GovernorUnableToCancel: [
    "The caller is not the proposer, or the proposal is no longer Pending.",
    "Cancel from the proposer's account before the vote begins. During the vote, vote against the proposal instead.",
  ],
  GovernorUnexpectedProposalState: [
    "The proposal's state does not allow this call. In `propose`, the same proposal already exists.",
    "Vote while `state` is Active, queue when it is Succeeded, and execute when it is Queued. To propose the same calls again, change the description.",
  ],
  InsufficientBalance: [
    "`GovernorRehearsal` has too little ether to advance its simulated clock.",
    "In the state override, give it at least as many wei as the steps' waits add up to.",
  ],
  ReentrancyGuardReentrantCall: [
    "A token, an adapter or a protocol called back into the contract during one of its calls.",
    "Make the second call after the first has returned.",
  ],
  SafeCastOverflowedUintDowncast: [
    "`value` does not fit into `bits` bits. It is a time of the governor, or an Aave cap in base units.",
    "Check the time that you passed, and the governor's and the timelock's delays and periods. For a cap, Aave's admin must lower it before the steward can act on the reserve.",
  ],
  SafeERC20FailedOperation: [
    "The bond's token returned false for a transfer, or its address has no code.",
    "Check the token's address, and whether it is paused or blocks the account. For a deposit, also check the caller's balance and allowance.",
  ],
  StringTooLong: ["The governor's name is longer than 31 bytes.", "Deploy it with a shorter name."],
  TimelockUnexpectedOperationState: [
    "The timelock's operation is not ready to be executed, or has already been scheduled.",
    "Execute a proposal from its `proposalEta` on, which includes the delay of its risk class. If that time has passed or `queue` failed, check the operation with the timelock's `getOperationState`.",
  ],
};

/** These are in an ABI, but no call can cause them. */
export const UNREACHABLE_ERRORS: readonly string[] = [
  // `multicall` calls only the governor itself, which has code.
  "AddressEmptyCode",
  // Only modules that the gated governor does not use revert with these.
  "GovernorAlreadyQueuedProposal",
  "GovernorInvalidVoteParams",
  "InvalidAccountNonce",
  // With a timelock, every proposal needs queueing and gets a time of execution.
  "GovernorProposalQueueingFailed",
  "GovernorProposalQueueingNotRequired",
  // The constructor has checked the length of each short string.
  "InvalidShortString",
];

export function renderInheritedErrors(): readonly string[] {
  const rows = Object.entries(INHERITED_ERRORS).map(([name, texts]) => [`\`${name}\``, ...texts]);

  return [
    "## Errors from OpenZeppelin",
    "The contracts of the scopes `core`, `governance` and `canceller` inherit these errors, or pass them on from a token or a timelock.",
    pageTable(["error", "what went wrong", "what to do"], rows),
  ];
}
