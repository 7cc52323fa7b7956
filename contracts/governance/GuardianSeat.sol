// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
import {IGuardianSeat} from "../interfaces/IGuardianSeat.sol";
import {IGovernorVariants} from "../interfaces/openzeppelin/IGovernorVariants.sol";
import {ITimelockGovernor} from "../interfaces/openzeppelin/ITimelockGovernor.sol";
import {isVenus} from "../libraries/governance/GovernorReader.sol";

/// @title GuardianSeat
/// @notice Compound's and Venus's governors let one guardian cancel proposals. This contract takes that seat, so that the
/// guardian, a `SeatCanceller` and its successors can all use it.
///
/// Guarantees
/// - X8 The former guardian can cancel any proposal for as long as it could before, and no longer. The seat calls nothing
///   in the governor but `cancel`, so the DAO can always take the seat back.
///
/// Trusts: the DAO's timelock with the roles; the guardian as the DAO did before.
contract GuardianSeat is IGuardianSeat, AccessControl {
    /// @notice Held by cancellers: may cancel any proposal.
    bytes32 public constant CANCELLER_ROLE = keccak256("CANCELLER_ROLE");

    IGovernorVariants private immutable GOVERNOR;
    bool private immutable IS_VENUS;

    /// @inheritdoc IGuardianSeat
    address public override guardian;

    /// @inheritdoc IGuardianSeat
    uint96 public override guardianExpiration;

    /// @dev Only Venus lets its guardian name a successor, who gets no more time than the guardian had.
    modifier onlyAdminOrGuardian(uint96 newExpiration) {
        bool handsOver = IS_VENUS && _isGuardian(msg.sender) && newExpiration <= guardianExpiration;
        if (!handsOver && !hasRole(DEFAULT_ADMIN_ROLE, msg.sender)) revert NotAllowed(msg.sender);
        _;
    }

    modifier onlyCancellerOrGuardian() {
        if (!_isGuardian(msg.sender) && !hasRole(CANCELLER_ROLE, msg.sender)) revert NotAllowed(msg.sender);
        _;
    }

    /// @param newGovernor Its timelock becomes the admin of the roles.
    constructor(IGovernorVariants newGovernor) {
        GOVERNOR = newGovernor;
        IS_VENUS = isVenus(address(newGovernor));

        address timelock =
            IS_VENUS ? newGovernor.proposalTimelocks(0) : ITimelockGovernor(address(newGovernor)).timelock();
        _grantRole(DEFAULT_ADMIN_ROLE, timelock);
    }

    /// @inheritdoc IGuardianSeat
    function adoptGuardian() external override onlyRole(DEFAULT_ADMIN_ROLE) {
        (address holder, uint96 expiration) = _readHolder();
        if (holder != address(this)) _setGuardian(holder, expiration);
    }

    /// @inheritdoc IGuardianSeat
    function setGuardian(
        address newGuardian,
        uint96 newExpiration
    ) external override onlyAdminOrGuardian(newExpiration) {
        _setGuardian(newGuardian, newExpiration);
    }

    /// @inheritdoc IGuardianSeat
    function cancel(uint256 proposalId) external override onlyCancellerOrGuardian {
        GOVERNOR.cancel(proposalId);
    }

    /// @inheritdoc IGuardianSeat
    function governor() external view override returns (address) {
        return address(GOVERNOR);
    }

    /// @inheritdoc IGuardianSeat
    function isHeld() external view override returns (bool) {
        (address holder, uint96 expiration) = _readHolder();
        return holder == address(this) && block.timestamp <= expiration;
    }

    function _setGuardian(address newGuardian, uint96 newExpiration) private {
        guardian = newGuardian;
        guardianExpiration = newExpiration;
        emit GuardianSet(newGuardian, newExpiration);
    }

    function _isGuardian(address account) private view returns (bool) {
        return account == guardian && block.timestamp <= guardianExpiration;
    }

    /// @dev Venus's seat does not expire.
    function _readHolder() private view returns (address holder, uint96 expiration) {
        if (IS_VENUS) return (GOVERNOR.guardian(), type(uint96).max);

        (holder, expiration) = GOVERNOR.proposalGuardian();
    }
}
