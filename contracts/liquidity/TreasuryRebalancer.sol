// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/interfaces/IERC20.sol";
import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {ITreasuryRebalancer} from "../interfaces/ITreasuryRebalancer.sol";
import {EdgeRows} from "../libraries/liquidity/EdgeRows.sol";
import {ScoreReader} from "../libraries/liquidity/ScoreReader.sol";
import {VaultMove} from "../libraries/liquidity/VaultMove.sol";
import {BoundedCall} from "../libraries/shared/BoundedCall.sol";
import {Governed} from "../libraries/shared/Governed.sol";
import {SpendingLog} from "../libraries/shared/SpendingLog.sol";
import {MarketKind} from "../types/MarketId.sol";

/// @title TreasuryRebalancer
/// @notice Moves a treasury's shares from a vault into a refuge when a market's score has stood high for rounds in a row,
/// and back when it has been calm for rounds in a row.
///
/// Holds nothing: shares stay with the treasury, which allows as many to be taken as it likes and takes the allowance back
/// whenever it likes. Withdrawing them is between the treasury and its vaults.
///
/// Time model: rounds of the oracle for rows, block timestamps for caps, for the age of a score and of a noted rate. Someone
/// must call in every round: one that nobody counted breaks a row.
///
/// Guarantees
/// - Shares go from an approved vault of the treasury's asset into another, along an edge, and belong to the treasury
///   before and after. No function sends anything to anybody else.
/// - Out after `dwell` rounds in a row at or above `enter`; back, no more than went out, after `calmDwell` Fresh rounds in
///   a row with score + spread below `exit`. An unknown or old score, another event, or an oracle that fails in any way
///   moves nothing (H3).
/// - A move loses at most `maxLoss` of what it moves, at the worse of the vaults' rates now and their rates in the round
///   before, at least `referenceAge` ago.
/// - No 24 hours see more assets moved along an edge than its cap, nor along all of them than the total cap.
/// - C1 Vaults, edges and higher caps only by CONFIGURATOR_ROLE (a timelock); halting, dropping a vault and lower caps at
///   once by REVOKER_ROLE.
/// - H8 One edge's failure is an event, bounded in gas, and stops no other.
///
/// Trusts: the DAO's choice of vaults, with what they hold; the oracle with when to move, and with nothing else. Whoever
/// sets scores at will can move a cap's worth back and forth, and lose `maxLoss` of it, each day.
contract TreasuryRebalancer is ITreasuryRebalancer, Governed, ReentrancyGuardTransient {
    using EdgeRows for EdgeRows.State;
    using SafeCast for uint256;
    using SafeERC20 for IERC20;
    using SpendingLog for SpendingLog.Log;
    using VaultMove for VaultMove.Plan;

    /// @notice Returns the most edges that `rebalance` accepts. A longer list reverts with `BatchTooLong`.
    uint256 public constant MAX_BATCH = 16;
    /// @notice Most gas for asking the oracle and counting, the rates of both vaults included.
    uint256 public constant COUNT_GAS = 3_000_000;
    /// @notice Most gas for one move: a vault over many markets takes some hundred thousand for each of them.
    uint256 public constant MOVE_GAS = 7_000_000;
    /// @dev A day with two hours in hand: no 24 hours see more than a cap, wherever they begin.
    uint256 private constant CAP_PERIOD = 26 hours;

    address public immutable override treasury;
    IERC20 public immutable override asset;
    /// @notice Returns the oracle whose scores the edges follow.
    IRiskOracle public immutable oracle;

    uint128 private _totalCap;
    SpendingLog.Log private _moved;
    mapping(bytes32 edgeId => Edge) private _edges;
    mapping(bytes32 edgeId => EdgeRows.State) private _states;
    mapping(bytes32 edgeId => SpendingLog.Log) private _movedAlong;
    mapping(IERC4626 vault => bool) public override isApproved;

    modifier onlySelf() {
        if (msg.sender != address(this)) revert OnlySelf(msg.sender);
        _;
    }

    /// @param vetoer May halt, drop and lower besides the admin; zero for none.
    constructor(
        IRiskOracle newOracle,
        address newTreasury,
        IERC20 newAsset,
        uint128 newTotalCap,
        address admin,
        address vetoer
    ) Governed(admin, vetoer) {
        if (address(newOracle) == address(0)) revert ZeroOracle();
        if (newTreasury == address(0)) revert ZeroTreasury();
        oracle = newOracle;
        treasury = newTreasury;
        asset = newAsset;
        _setTotalCap(newTotalCap);
    }

    function approveVault(IERC4626 vault) external override onlyRole(CONFIGURATOR_ROLE) {
        address its = vault.asset();
        if (its != address(asset)) revert AssetMismatch(vault, its, address(asset));
        isApproved[vault] = true;
        emit VaultApproved(vault);
    }

    function setEdge(Edge calldata edge) external override onlyRole(CONFIGURATOR_ROLE) returns (bytes32 edgeId) {
        EdgeRows.validate(edge, oracle);
        if (!isApproved[edge.from]) revert VaultNotApprovedYet(edge.from);
        if (!isApproved[edge.refuge]) revert VaultNotApprovedYet(edge.refuge);
        IRiskOracle.Market memory market = oracle.marketOf(edge.marketId);
        if (market.kind == MarketKind.Proposal) revert KindNotFollowed(edge.marketId, market.kind);

        // Effect: rows and notes start again; rounds that were counted, and what is in the refuge, stay so.
        edgeId = keccak256(abi.encode(edge.from, edge.refuge, edge.marketId));
        EdgeRows.State storage state = _states[edgeId];
        EdgeRows.State memory fresh;
        (fresh.enabled, fresh.eventHash) = (true, keccak256(abi.encode(market)));
        (fresh.lastRound, fresh.outstanding) = (state.lastRound, state.outstanding);
        _states[edgeId] = fresh;
        _edges[edgeId] = edge;
        emit EdgeSet(edgeId, edge);
    }

    function setTotalCap(uint128 newDailyCap) external override onlyRole(CONFIGURATOR_ROLE) {
        _setTotalCap(newDailyCap);
    }

    function haltEdge(bytes32 edgeId) external override onlyRole(REVOKER_ROLE) {
        _known(edgeId);
        _states[edgeId].enabled = false;
        emit EdgeHalted(edgeId, msg.sender);
    }

    function forget(bytes32 edgeId) external override onlyRole(REVOKER_ROLE) {
        _known(edgeId);
        emit OutstandingForgotten(edgeId, _states[edgeId].outstanding);
        _states[edgeId].outstanding = 0;
    }

    function dropVault(IERC4626 vault) external override onlyRole(REVOKER_ROLE) {
        if (!isApproved[vault]) revert VaultUnknown(vault);
        isApproved[vault] = false;
        emit VaultDropped(vault);
    }

    function lowerEdgeCap(bytes32 edgeId, uint128 newDailyCap) external override onlyRole(REVOKER_ROLE) {
        uint128 cap = _known(edgeId).dailyCap;
        if (newDailyCap >= cap) revert CapNotLower(newDailyCap, cap);
        _edges[edgeId].dailyCap = newDailyCap;
        emit EdgeCapLowered(edgeId, newDailyCap);
    }

    function lowerTotalCap(uint128 newDailyCap) external override onlyRole(REVOKER_ROLE) {
        if (newDailyCap >= _totalCap) revert CapNotLower(newDailyCap, _totalCap);
        _setTotalCap(newDailyCap);
    }

    function rebalance(bytes32[] calldata edgeIds) external override nonReentrant {
        uint256 given = gasleft();
        if (edgeIds.length > MAX_BATCH) revert BatchTooLong(edgeIds.length, MAX_BATCH);
        for (uint256 i = 0; i < edgeIds.length; ++i) _rebalance(edgeIds[i], type(uint256).max, given);
    }

    function rebalanceUpTo(bytes32 edgeId, uint256 maxShares) external override nonReentrant {
        _rebalance(edgeId, maxShares, gasleft());
    }

    function sweep(IERC20 token) external override nonReentrant {
        uint256 amount = token.balanceOf(address(this));
        token.safeTransfer(treasury, amount);
        emit Swept(token, amount);
    }

    /// @notice The first half of an edge in `rebalance`: counts its market's latest round. Only this contract.
    /// @return reason None where a move is due.
    function countOne(bytes32 edgeId) external onlySelf returns (Reason reason) {
        EdgeRows.State memory state;
        bool counted;
        (state, , counted, reason) = _look(edgeId);
        if (!counted) return reason;

        _states[edgeId] = state;
        emit RoundCounted({
            edgeId: edgeId,
            round: state.lastRound,
            highRow: state.highRow,
            calmRow: state.calmRow,
            fromRate: state.last.fromRate,
            refugeRate: state.last.refugeRate
        });
    }

    /// @notice The second half: moves what is due. Only this contract.
    function moveOne(bytes32 edgeId, uint256 maxShares) external onlySelf returns (Reason) {
        // Check:
        Edge memory edge = _edges[edgeId];
        EdgeRows.State memory state = _states[edgeId];
        Direction direction = state.due(edge);
        VaultMove.Plan memory plan = VaultMove.along(edge, state, direction);
        (plan.owner, plan.asset) = (treasury, asset);
        uint256 wanted = plan.source.balanceOf(treasury);
        if (direction == Direction.Back && wanted > state.outstanding) wanted = state.outstanding;
        VaultMove.Part memory part = plan.cut(wanted, maxShares, _room(edgeId, edge.dailyCap));
        if (part.shares == 0) return part.room == 0 ? Reason.NoRoom : Reason.NothingToMove;
        if (plan.source.convertToAssets(part.shares) < edge.minMove) return Reason.TooLittle;

        // Interaction: first, since what the vaults do is what is written; nothing can be called meanwhile.
        VaultMove.Outcome memory done = plan.run(part);

        // Effect:
        _write(edgeId, direction, done);
        emit Rebalanced(edgeId, direction, state.lastRound, done.sharesOut, done.assets, done.sharesIn);
        if (part.shares < wanted) emit MoveCut(edgeId, part.limit, wanted, part.shares);
        return Reason.None;
    }

    /// @dev The contract asks itself, so that a vault that fails fails alone.
    function ratesOf(
        IERC4626 from,
        IERC4626 refuge
    ) external view override returns (uint104 fromRate, uint104 refugeRate) {
        return (VaultMove.rateOf(from).toUint104(), VaultMove.rateOf(refuge).toUint104());
    }

    function preview(bytes32 edgeId) external view override returns (Direction direction, Reason reason) {
        (, direction, , reason) = _look(edgeId);
    }

    /// @notice Whether the edge's market is still listed with the event that it had when the edge was set. `preview` tells
    /// that only while the market has a score.
    function hasEvent(bytes32 edgeId) external view returns (bool) {
        return ScoreReader.hasEvent(oracle, _edges[edgeId].marketId, _states[edgeId].eventHash);
    }

    function edgeOf(bytes32 edgeId) external view override returns (Edge memory) {
        return _edges[edgeId];
    }

    function stateOf(bytes32 edgeId) external view override returns (EdgeState memory) {
        EdgeRows.State memory state = _states[edgeId];
        uint256 left = _movedAlong[edgeId].left(_edges[edgeId].dailyCap, CAP_PERIOD);
        return EdgeState(state.enabled, state.lastRound, state.highRow, state.calmRow, state.outstanding, left);
    }

    function totalCap() external view override returns (uint128 dailyCap, uint256 leftToday) {
        return (_totalCap, _moved.left(_totalCap, CAP_PERIOD));
    }

    function _setTotalCap(uint128 newDailyCap) internal {
        _totalCap = newDailyCap;
        emit TotalCapSet(newDailyCap);
    }

    function _look(
        bytes32 edgeId
    ) internal view returns (EdgeRows.State memory state, Direction direction, bool counted, Reason reason) {
        Edge memory edge = _edges[edgeId];
        state = _states[edgeId];
        bool approved = isApproved[edge.from] && isApproved[edge.refuge];
        (direction, counted, reason) = state.look(edge, oracle, approved);
    }

    /// @dev Counting and moving, each in a call of its own.
    function _rebalance(bytes32 edgeId, uint256 maxShares, uint256 given) internal {
        (bool ok, bytes memory out) = BoundedCall.callSelf(COUNT_GAS, abi.encodeCall(this.countOne, (edgeId)), given);
        Reason reason = ok ? abi.decode(out, (Reason)) : Reason.OracleFailed;
        if (reason == Reason.None) {
            (ok, out) = BoundedCall.callSelf(MOVE_GAS, abi.encodeCall(this.moveOne, (edgeId, maxShares)), given);
            reason = ok ? abi.decode(out, (Reason)) : Reason.MoveFailed;
        }
        if (reason != Reason.None) emit EdgeSkipped(edgeId, reason, ok ? bytes("") : out);
    }

    function _write(bytes32 edgeId, Direction direction, VaultMove.Outcome memory done) internal {
        _movedAlong[edgeId].add(done.assets);
        _moved.add(done.assets);
        if (direction == Direction.Out) _states[edgeId].outstanding += done.sharesIn;
        else _states[edgeId].outstanding -= done.sharesOut;
    }

    /// @dev What the caps let move, and which of them says so.
    function _room(bytes32 edgeId, uint256 edgeCap) internal view returns (VaultMove.Part memory part) {
        uint256 ofEdge = _movedAlong[edgeId].left(edgeCap, CAP_PERIOD);
        uint256 ofAll = _moved.left(_totalCap, CAP_PERIOD);
        (part.room, part.limit) = ofAll < ofEdge ? (ofAll, Limit.TotalCap) : (ofEdge, Limit.EdgeCap);
    }

    function _known(bytes32 edgeId) internal view returns (Edge storage edge) {
        edge = _edges[edgeId];
        if (address(edge.from) == address(0)) revert EdgeUnknown(edgeId);
    }
}
