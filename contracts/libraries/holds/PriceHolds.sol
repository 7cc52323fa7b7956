// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICommitteeHolder} from "../../interfaces/ICommitteeHolder.sol";
import {Rung} from "../../interfaces/IPauseAdapter.sol";
import {IPauseGuardian} from "../../interfaces/IPauseGuardian.sol";
import {IPriceHolds} from "../../interfaces/IPriceHolds.sol";
import {MarketId} from "../../types/MarketId.sol";
import {EmergencyOrders} from "../guardian/EmergencyOrders.sol";
import {SpendingLog} from "../shared/SpendingLog.sol";

/// @title PriceHolds
/// @notice The part of a holding adapter that is the same on every protocol. A quorum of members orders a hold on a market whose
/// price is wrong, and the adapter sets the switches that stop money from moving at that price. A subclass names the switches.
///
/// Time model: block timestamps.
///
/// Guarantees
/// - L1 A hold takes the signatures that a freeze of its market takes, and an order works once.
/// - L2 A hold lasts an hour at most. Anybody can end it afterwards, and at once when the guardian is disabled on its market.
/// - L3 The orders of any seven days stop the pool for no longer than the budget, grace periods included. Only a Keep order
///   makes a switch last, and that takes what a pause takes.
/// - L4 The end of a hold opens only the switches that holds have set, that no other hold needs, and that were not kept.
/// - L5 A hold is no rung: neither its beginning nor its end changes what `rungOf` says, and a raise outlasts it.
///
/// A switch that is set twice looks as if it had been set once. So the adapter cannot see that another admin has paused during a
/// hold. Nodes see that in the pool's events, and answer with a Keep order.
///
/// Trusts: the guardian for its policies and its committee.
abstract contract PriceHolds is IPriceHolds, EIP712 {
    using SpendingLog for SpendingLog.Log;

    uint256 private constant HOLD_SECONDS = 1 hours;
    bytes32 private constant DISABLER_ROLE = keccak256("DISABLER_ROLE");
    bytes32 private constant TYPE_HASH = keccak256(
        "HoldOrder(bytes32 marketId,uint8 action,bool isOwed,uint64 nonce,uint64 validUntil,bytes32 committeeDigest,uint256[] kept)"
    );

    /// @inheritdoc IPriceHolds
    uint256 public immutable holdBudget;
    IPauseGuardian private immutable _guardian;
    /// @dev How long liquidations may stay off after a hold.
    uint256 private immutable _graceSeconds;

    /// @dev One word for each kind of switch.
    uint256[] internal _held;
    mapping(MarketId marketId => Hold) private _holds;
    MarketId[] private _markets;
    SpendingLog.Log private _spent;
    /// @dev Holds that overlap spend their common time once.
    uint256 private _paidUntil;

    constructor(
        address newGuardian,
        uint8 hoursPerWeek,
        uint256 kinds,
        uint256 graceSeconds
    ) EIP712("Breakwater PriceHolds", "1") {
        if (hoursPerWeek < 2 || hoursPerWeek > 24) revert BudgetOutOfRange(hoursPerWeek);

        holdBudget = uint256(hoursPerWeek) * 1 hours;
        _guardian = IPauseGuardian(newGuardian);
        _graceSeconds = graceSeconds;
        _held = new uint256[](kinds);
    }

    /// @inheritdoc IPriceHolds
    function submitHold(HoldOrder calldata order, IPauseGuardian.MemberSignature[] calldata signatures) external {
        // Check:
        IPauseGuardian.Policy memory policy = _guardian.policyOf(order.marketId);
        Rung needed = order.action == Action.Keep ? Rung.Pause : Rung.Freeze;
        if (!_hasAuthority(order.marketId, policy, needed)) revert NoAuthority(order.marketId, uint8(needed));
        uint256 members = _checkOrder(order, policy.emergency, signatures);

        // Effect:
        ++_holds[order.marketId].nonce;
        if (order.action == Action.Keep) return _keep(order.kept);
        if (order.action == Action.End) _end(order.marketId);
        else _begin(order, policy.asset, members);
        _endExpired();

        // Interaction:
        _writeSwitches(order.action != Action.End);
    }

    /// @inheritdoc IPriceHolds
    function requireNoHold() external {
        endHolds();
        if (_isHolding()) revert HoldStands(_markets[0]);
    }

    /// @inheritdoc IPriceHolds
    function keepSwitches(uint256[] calldata kept) external {
        if (!IAccessControl(address(_guardian)).hasRole(DISABLER_ROLE, msg.sender)) revert OnlyDisabler(msg.sender);

        _keep(kept);
    }

    /// @inheritdoc IPriceHolds
    function holdOf(MarketId marketId) external view returns (Hold memory) {
        return _holds[marketId];
    }

    /// @inheritdoc IPriceHolds
    function heldMarkets() external view returns (MarketId[] memory) {
        return _markets;
    }

    /// @inheritdoc IPriceHolds
    function heldSwitches() external view returns (uint256[] memory) {
        return _held;
    }

    /// @inheritdoc IPriceHolds
    function isInForce(MarketId marketId) external view returns (bool) {
        Hold memory hold = _holds[marketId];
        if (hold.until == 0) return false;

        address[] memory all = subjects();
        uint256[] memory needed = _listNeeded(hold, all);
        for (uint256 kind = 0; kind < needed.length; ++kind) {
            if (needed[kind] != 0 && needed[kind] & ~_read(kind, all) != 0) return false;
        }

        return _isRestInForce(hold, all);
    }

    /// @inheritdoc IPriceHolds
    function endHolds() public {
        if (_endExpired()) _writeSwitches(false);
    }

    /// @inheritdoc IPriceHolds
    function subjects() public view virtual returns (address[] memory);

    /// @inheritdoc IPriceHolds
    function wouldStop(bool isTooLow, bool isOwed) public view virtual returns (bool);

    /// @inheritdoc IPriceHolds
    function nextHoldUntil() public view returns (uint256) {
        uint256 affordable = Math.max(_paidUntil, block.timestamp) + _spent.left(holdBudget, 7 days) - _graceSeconds;

        return affordable > block.timestamp ? Math.min(block.timestamp + HOLD_SECONDS, affordable) : 0;
    }

    /// @inheritdoc IPriceHolds
    function holdDigest(HoldOrder calldata order) public view returns (bytes32) {
        bytes32 kept = keccak256(abi.encodePacked(order.kept));
        bytes memory fields = abi.encode(
            TYPE_HASH,
            order.marketId,
            order.action,
            order.isOwed,
            order.nonce,
            order.validUntil,
            order.committeeDigest,
            kept
        );

        return _hashTypedDataV4(keccak256(fields));
    }

    /// @dev The switches stay set, and no longer belong to a hold.
    function _keep(uint256[] memory kept) internal {
        for (uint256 kind = 0; kind < Math.min(kept.length, _held.length); ++kind) _held[kind] &= ~kept[kind];

        emit SwitchesHeld(_held);
    }

    function _isHolding() internal view returns (bool) {
        return _markets.length != 0;
    }

    function _listHolds() internal view returns (Hold[] memory holds) {
        holds = new Hold[](_markets.length);
        for (uint256 i = 0; i < holds.length; ++i) holds[i] = _holds[_markets[i]];
    }

    /// @dev Sets or opens the switches of one kind.
    function _write(uint256 kind, address[] memory all, uint256 bits, bool isSet) internal virtual;

    /// @dev For what a hold does besides its switches. `opened` has the subjects of which a switch was just opened.
    function _afterWrite(address[] memory all, uint256 opened, bool mayStop) internal virtual {}

    /// @dev Whether what `_afterWrite` has done for a hold still stands.
    function _isRestInForce(Hold memory, address[] memory) internal view virtual returns (bool) {
        return true;
    }

    /// @dev The switches that a hold needs, among those that can be set.
    function _listNeeded(Hold memory hold, address[] memory all) internal view virtual returns (uint256[] memory);

    /// @dev The switches of one kind that are set now, by whomever.
    function _read(uint256 kind, address[] memory all) internal view virtual returns (uint256 bits);

    function _begin(HoldOrder calldata order, address asset, uint256 members) private {
        bool isTooLow = order.action == Action.HoldTooLow;
        if (!wouldStop(isTooLow, order.isOwed)) revert NothingToHold(order.marketId);
        // Safe cast: seconds fit 40 bits.
        uint40 until = uint40(nextHoldUntil());
        if (until == 0) revert HoldBudgetSpent();

        uint256 from = Math.max(_paidUntil, block.timestamp);
        if (until + _graceSeconds > from) {
            _spent.add(until + _graceSeconds - from);
            _paidUntil = until + _graceSeconds;
        }

        Hold storage hold = _holds[order.marketId];
        if (hold.until == 0) _markets.push(order.marketId);
        (hold.asset, hold.isTooLow, hold.isOwed, hold.until) = (asset, isTooLow, order.isOwed, until);
        emit HoldOrdered({
            marketId: order.marketId,
            asset: asset,
            isTooLow: isTooLow,
            until: until,
            memberBitmap: members
        });
    }

    function _end(MarketId marketId) private {
        for (uint256 i = 0; i < _markets.length; ++i) {
            if (!(_markets[i] == marketId)) continue;

            _markets[i] = _markets[_markets.length - 1];
            _markets.pop();
            _holds[marketId].until = 0;
            emit HoldEnded(marketId, _holds[marketId].asset);
        }
    }

    function _endExpired() private returns (bool hasEnded) {
        for (uint256 i = _markets.length; i > 0; --i) {
            MarketId marketId = _markets[i - 1];
            bool isRunning = block.timestamp < _holds[marketId].until;
            if (isRunning && _hasAuthority(marketId, _guardian.policyOf(marketId), Rung.Freeze)) continue;

            _end(marketId);
            hasEnded = true;
        }
    }

    /// @param mayStop False leaves open what another admin has opened during a hold.
    function _writeSwitches(bool mayStop) private {
        address[] memory all = subjects();
        uint256[] memory needed = new uint256[](_held.length);
        Hold[] memory holds = _listHolds();
        for (uint256 i = 0; i < holds.length; ++i) {
            uint256[] memory own = _listNeeded(holds[i], all);
            for (uint256 kind = 0; kind < own.length; ++kind) needed[kind] |= own[kind];
        }

        uint256 opened = 0;
        for (uint256 kind = 0; kind < needed.length; ++kind) {
            if (needed[kind] | _held[kind] == 0) continue;

            uint256 set = _read(kind, all);
            uint256 toOpen = _held[kind] & set & ~needed[kind];
            uint256 toSet = mayStop ? needed[kind] & ~set : 0;
            _held[kind] = (_held[kind] & set & needed[kind]) | toSet;
            opened |= toOpen;

            if (toOpen != 0) _write({kind: kind, all: all, bits: toOpen, isSet: false});
            if (toSet != 0) _write({kind: kind, all: all, bits: toSet, isSet: true});
        }

        _afterWrite({all: all, opened: opened, mayStop: mayStop});
        emit SwitchesHeld(_held);
    }

    function _hasAuthority(
        MarketId marketId,
        IPauseGuardian.Policy memory policy,
        Rung needed
    ) private view returns (bool isEnabled) {
        if (address(policy.adapter) != address(this) || policy.emergency.ceiling < needed) return false;
        if (block.timestamp > _guardian.authorityUntil(marketId)) return false;

        (isEnabled, , , , ) = _guardian.stateOf(marketId);
    }

    function _checkOrder(
        HoldOrder calldata order,
        IPauseGuardian.EmergencyPolicy memory emergency,
        IPauseGuardian.MemberSignature[] calldata signatures
    ) private view returns (uint256 members) {
        uint64 nonce = _holds[order.marketId].nonce;
        if (order.nonce != nonce) revert IPauseGuardian.WrongNonce(order.nonce, nonce);
        if (block.timestamp > order.validUntil) revert IPauseGuardian.OrderExpired(order.validUntil, block.timestamp);
        uint256 latest = block.timestamp + emergency.validity.toSeconds();
        if (order.validUntil > latest) revert IPauseGuardian.OrderValidTooLong(order.validUntil, latest);

        return
            EmergencyOrders.checkSigners({
                committee: ICommitteeHolder(address(_guardian)).committee(),
                emergency: emergency,
                committeeDigest: order.committeeDigest,
                digest: holdDigest(order),
                signatures: signatures
            });
    }
}
