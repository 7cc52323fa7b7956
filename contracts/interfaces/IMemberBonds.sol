// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";

/// @notice What members stand to lose: stakes in one ERC-20, held against a signer's address.
interface IMemberBonds {
    /// @notice What a deployment fixes for good, but for the minimum, which moves between 1 and its maximum.
    /// @param minimumBond What a signer needs at first; 1 to `maximumMinimum`.
    /// @param maximumMinimum The most that the minimum can ever be raised to.
    /// @param reporterShare What a slashing gives to its reporter, at most one half: the rest is the treasury's, so
    /// that a signer that reports itself from another address still loses half or more.
    /// @param exitDelay How long a stake waits between request and withdrawal, liable all the while; above
    /// `longestHorizon + challengeTime`, at most a year.
    /// @param longestHorizon The longest horizon of any market's event.
    /// @param challengeTime How long after an event a proof may still be brought.
    /// @param raiseNotice How long a higher minimum waits before it counts: a week to a year.
    struct Terms {
        uint128 minimumBond;
        uint128 maximumMinimum;
        Bps reporterShare;
        Duration exitDelay;
        Duration longestHorizon;
        Duration challengeTime;
        Duration raiseNotice;
    }

    /// @param amount What its owner may withdraw, unless the signer is slashed first.
    /// @param exitAt When it may be withdrawn, unix seconds; zero while no exit is requested.
    struct Stake {
        uint128 amount;
        uint64 exitAt;
    }

    /// @notice The constructor's token is the zero address.
    /// @custom:advice Pass the address of the ERC-20 token in which bonds are staked.
    error ZeroToken();

    /// @notice The constructor's treasury is the zero address.
    /// @custom:advice Pass the address that should receive the DAO's share of slashed bonds.
    error ZeroTreasury();

    /// @notice The deposit's `signer` is the zero address.
    /// @custom:advice Pass the address of the member's report key.
    error ZeroSigner();

    /// @notice The deposit's `owner` is the zero address.
    /// @custom:advice Pass the account that should be able to withdraw the stake.
    error ZeroOwner();

    /// @notice The deposit's `amount` is zero.
    /// @custom:advice Pass an amount above zero, in the token's base units.
    error AmountZero();

    /// @notice The `reporter` of a slashing is the zero address.
    /// @custom:advice Pass the account that should receive the reporter's share.
    error ZeroReporter();

    /// @notice The contract's balance rose by another amount than the deposit, for example because the token charges a
    /// fee on transfers.
    /// @custom:advice A depositor cannot fix this. The token must stop the fee, or the DAO must deploy new bonds with
    /// another token, and a committee that uses them.
    error WrongAmountReceived(uint256 received, uint256 expected);

    /// @notice The caller owns no stake for this signer.
    /// @custom:advice Check the signer's address, and call from the account that the deposit named as `owner`.
    error NoStake(address signer, address owner);

    /// @notice This owner has already requested the exit of its stake for this signer.
    /// @custom:advice To leave, call `withdraw` from `exitAt` on. To deposit more, the owner must first call
    /// `cancelExit` or withdraw the stake.
    error ExitRequestedAlready(address signer, address owner, uint64 exitAt);

    /// @notice The caller has no pending exit for this signer, so there is nothing to withdraw or cancel.
    /// @custom:advice To withdraw the stake, call `requestExit` and wait for `exitDelay`.
    error ExitNotRequested(address signer, address owner);

    /// @notice The stake's exit delay has not passed yet.
    /// @custom:advice Call `withdraw` again from `exitAt` on.
    error ExitTooEarly(uint64 exitAt, uint256 timestamp);

    /// @notice The signer has been slashed, so all stakes for it are lost and it is barred permanently.
    /// @custom:advice The stakes cannot be recovered. To serve again, the operator must bond a new key, which the DAO
    /// must add to the committee.
    error SignerSlashed(address signer);

    /// @notice No share of a slashed bond is owed to this account.
    /// @custom:advice Pass the reporter's or the treasury's address. Anybody may call `collect`, so the share may
    /// already have been paid to that account.
    error NothingOwed(address account);

    /// @notice `amount` came from `payer`; only `owner` can take it out again.
    event BondDeposited(address indexed signer, address indexed owner, address payer, uint256 amount);
    /// @notice Emitted when an owner requests the exit of its whole stake, which stops counting towards the signer's
    /// bond at once. The stake can be withdrawn from `exitAt` (unix seconds), and can be slashed until it is withdrawn.
    event ExitRequested(address indexed signer, address indexed owner, uint256 amount, uint64 exitAt);
    /// @notice Emitted when an owner cancels its exit, so that its stake counts towards the signer's bond again.
    event ExitCancelled(address indexed signer, address indexed owner, uint256 amount);
    /// @notice Emitted when an owner withdraws its whole stake after the exit delay. `amount` is in the token's base
    /// units.
    event BondWithdrawn(address indexed signer, address indexed owner, uint256 amount);
    /// @notice Every stake for the signer is gone: `toReporter` is owed to the reporter, the rest to the treasury.
    event BondSlashed(address indexed signer, address indexed reporter, uint256 amount, uint256 toReporter);
    /// @notice From `effectiveAt` on a signer needs `minimumBond`.
    event MinimumBondChanged(uint128 minimumBond, uint64 effectiveAt);
    /// @notice Emitted when `collect` pays a reporter or the treasury its share of slashed bonds, in the token's base
    /// units.
    event OwedPaid(address indexed account, uint256 amount);

    /// @notice Adds `amount`, taken from the caller, to `owner`'s stake for `signer`. Anyone may pay, for any signer
    /// and to any owner. A stake is its owner's alone: who else stakes for the signer can neither withdraw it nor
    /// hold it back, and so cannot come first to anything either.
    function deposit(address signer, address owner, uint128 amount) external;

    /// @notice Starts the way out of the caller's whole stake for `signer`. It stops counting for the signer at once,
    /// and stays liable until it is withdrawn.
    function requestExit(address signer) external;

    /// @notice Lets the caller's stake count again; a later exit waits anew.
    function cancelExit(address signer) external;

    /// @notice Pays the caller's stake out to it, once the exit delay has passed.
    function withdraw(address signer) external;

    /// @notice Takes every stake for `signer`, those on their way out too, and bars the signer for ever. Moves no
    /// token, so that no token can prevent it. Only for SLASHER_ROLE.
    /// @return slashed What was taken; may be zero.
    function slash(address signer, address reporter) external returns (uint256 slashed);

    /// @notice Pays out what slashings owe to `account`. Anyone may call it.
    function collect(address account) external;

    /// @notice Sets what a signer needs, 1 to `maximumMinimum`. A lower one counts at once, a higher one after
    /// `raiseNotice`, in which members can add to their bonds: no raise makes them suspendable by surprise. Replaces
    /// a raise that still waits. Only through the timelock; an operator would when the token's price has moved.
    function setMinimumBond(uint128 newMinimum) external;

    /// @notice Whether the stakes for `signer` that are not on their way out reach the minimum, and it was never
    /// slashed.
    function isBonded(address signer) external view returns (bool);

    /// @notice Whether `signer` was slashed, and is barred for ever.
    function isSlashed(address signer) external view returns (bool);

    /// @notice The stakes for `signer` that count: those that are not on their way out.
    function bondOf(address signer) external view returns (uint256);

    /// @notice All that a slashing of `signer` would take now.
    function liableOf(address signer) external view returns (uint256);

    /// @notice One owner's stake for `signer`; nothing after a slashing.
    function stakeOf(address signer, address owner) external view returns (Stake memory);

    /// @notice What slashings owe to `account` and `collect` pays.
    function owedTo(address account) external view returns (uint256);

    /// @notice Returns the stake that a signer needs now to be bonded, in the token's base units. `nextMinimumBond`
    /// shows a pending raise.
    function minimumBond() external view returns (uint128);

    /// @notice What a signer will need, and from when; the present minimum where no raise waits.
    function nextMinimumBond() external view returns (uint128 minimum, uint64 effectiveAt);
}
