// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {ICommitteeHolder} from "./interfaces/ICommitteeHolder.sol";
import {ILendingPauseAdapter} from "./interfaces/ILendingPauseAdapter.sol";
import {Rung} from "./interfaces/IPauseAdapter.sol";
import {IPauseGuardian} from "./interfaces/IPauseGuardian.sol";
import {IPoolWidePauseAdapter} from "./interfaces/IPoolWidePauseAdapter.sol";
import {IRiskOracle} from "./interfaces/IRiskOracle.sol";
import {IRoster} from "./interfaces/IRoster.sol";
import {BreachLadder} from "./libraries/guardian/BreachLadder.sol";
import {EmergencyOrders} from "./libraries/guardian/EmergencyOrders.sol";
import {GuardianPolicy} from "./libraries/guardian/GuardianPolicy.sol";
import {BoundedCall} from "./libraries/shared/BoundedCall.sol";
import {CodeStore} from "./libraries/shared/CodeStore.sol";
import {Replaceable} from "./libraries/shared/Replaceable.sol";
import {SpendingLog} from "./libraries/shared/SpendingLog.sol";
import {MarketId} from "./types/MarketId.sol";

/// @title PauseGuardian
/// @notice Raises a market's ladder (borrow off, LTV 0, freeze, pause) when its score has stood high for rounds in a row,
/// or when a quorum of members signs for it.
///
/// Time model: rounds of the oracle for dwell, block timestamps for budgets and orders, signed times for the committee's
/// silence. Someone must trigger in every round of a breach: a round that nobody counted breaks the row.
///
/// Guarantees
/// - G1 Only upwards: neither this contract nor its adapters have a function that lowers a rung. None moves funds,
///   except that a Morpho vault's adapter takes them out of a frozen market and back into the vault (M1, M2).
/// - G2 Each rung has its own threshold, dwell and minimum contributors, and is armed again only below a lower threshold.
///   A committee that has shrunk below a policy's minimums acts with its own quorum.
/// - G3 Repeating is an event and never reverts. At most `MAX_BATCH` markets a call, each bounded in gas; a market's
///   failure is an event, spends nothing, and may be tried again in the same round. So is a raise for which a whole
///   transaction has no gas left. A call with too little gas reverts: less gas never gives another result.
/// - G4 Anyone may trigger. A round counts once; a stale score counts never; a rung that has had its effect stays spent
///   until the score falls below `exit`, also when the DAO lowers the ladder meanwhile. Orders that were signed before a
///   raise by this contract are dead after it: none outlives the DAO's undoing of that raise. An order works again if
///   others move the ladder away and back, unless `voidOrders` is called. Only an asset's own switch shows the DAO's
///   decision: while an adapter says that a shared switch has undone a freeze, the rungs up to Freeze count as armed.
///   A freeze that leaves the pool lending neither spends nor hides the rungs below it.
/// - G5 For each market, no stretch as long as the budget's period holds more raises on scores than the budget, nor more
///   emergency raises to one rung than theirs. An order for a lower rung spends nothing of a higher rung's budget. Where
///   no round was counted for `silence`, all authority over the market ends until the DAO sets a policy; the DAO's own
///   power over the protocol is nowhere touched.
/// - G6 Fewer than q observations are no report, fewer than q signatures no order; f liars stay in the honest range. Who
///   sets the score at will (f + 1 keys beside honest observations, or q keys) raises within budgets, lowers nothing.
///
/// Reads the score alone, not score + spread: doubt may tighten a ratio, and must not freeze a market. Degraded and
/// out-of-distribution scores count, since a crisis looks like neither the training data nor a quiet network.
///
/// Trusts: the oracle for scores and for who its committee is, each policy's adapter to raise its protocol's ladder and
/// nothing else, the holder of CONFIGURATOR_ROLE (a timelock) to choose both.
contract PauseGuardian is IPauseGuardian, Replaceable, EIP712, ReentrancyGuardTransient {
    using BreachLadder for BreachLadder.State;
    using EmergencyOrders for EmergencyOrders.Book;
    using EmergencyOrders for EmergencyRaise;
    using GuardianPolicy for Policy;
    using SpendingLog for SpendingLog.Log;

    /// @notice Held by a TimelockController: sets policies.
    bytes32 public constant CONFIGURATOR_ROLE = keccak256("CONFIGURATOR_ROLE");
    /// @notice Stops the guardian on a market, or voids what members have signed, at once, and nothing else.
    bytes32 public constant DISABLER_ROLE = keccak256("DISABLER_ROLE");
    /// @notice Returns the most markets that `trigger` accepts. A longer list reverts with `BatchTooLong`.
    uint256 public constant MAX_BATCH = 16;
    /// @notice Most gas for one raise. An Aave freeze walks 255 eModes: 0.9M gas with none, 6M by Aave's own worst case.
    uint256 public constant RAISE_GAS = 7_000_000;

    /// @notice Returns the oracle whose scores the guardian follows.
    IRiskOracle public immutable oracle;
    /// @notice The oracle's: whose signatures an emergency raise needs.
    IRoster public immutable committee;

    mapping(MarketId marketId => address code) internal _policies;
    mapping(MarketId marketId => BreachLadder.State) internal _states;
    mapping(MarketId marketId => SpendingLog.Log) private _raises;
    mapping(MarketId marketId => EmergencyOrders.Book) private _orders;

    modifier withSpareGas() {
        uint256 left = gasleft();
        _;
        BoundedCall.requireSpareGas(left, RAISE_GAS);
    }

    /// @param admin The DAO's timelock: holds every role, and alone grants them. No deployer keeps one.
    /// @param brake May disable besides the admin; zero for none.
    constructor(IRiskOracle newOracle, address admin, address brake) EIP712("Breakwater PauseGuardian", "1") {
        if (admin == address(0)) revert ZeroAdmin();
        oracle = newOracle;
        committee = ICommitteeHolder(address(newOracle)).committee();
        _grantRole(DEFAULT_ADMIN_ROLE, admin);
        _grantRole(CONFIGURATOR_ROLE, admin);
        _grantRole(DISABLER_ROLE, admin);
        if (brake != address(0)) _grantRole(DISABLER_ROLE, brake);
    }

    function setPolicy(MarketId marketId, Policy memory policy) external override onlyRole(CONFIGURATOR_ROLE) {
        // Check: the policy is of the market whose score it follows, every field is in its bound, the adapter can raise.
        policy.checkMarket(marketId, oracle.marketOf(marketId));
        policy.validate(committee);
        bool pausesOnScore = policy.rungs[uint256(Rung.Pause) - 1].enter.toUint() != 0;
        if (pausesOnScore && _ask(policy, abi.encodeCall(IPoolWidePauseAdapter.isPauseByOrderOnly, ()))) {
            revert IPoolWidePauseAdapter.PauseNeedsOrder(address(policy.adapter));
        }
        try this.rehearse(policy) {} catch (bytes memory cause) {
            if (bytes4(cause) != Rehearsed.selector) revert AdapterPowerless(address(policy.adapter), cause);
        }

        // Effect: rows and authority start again, orders die; what was spent stays spent.
        _states[marketId].begin(block.timestamp);
        _policies[marketId] = CodeStore.write(abi.encode(policy));
        emit PolicySet(marketId, policy);
        _orders[marketId].void(marketId);
    }

    function disable(MarketId marketId) external override onlyRole(DISABLER_ROLE) {
        _known(marketId);
        _states[marketId].enabled = false;
        emit PolicyDisabled(marketId);
    }

    function voidOrders(MarketId marketId) external override onlyRole(DISABLER_ROLE) {
        _known(marketId);
        _orders[marketId].void(marketId);
    }

    function trigger(MarketId[] calldata marketIds) external override nonReentrant {
        // Check:
        uint256 given = gasleft();
        if (marketIds.length > MAX_BATCH) revert BatchTooLong(marketIds.length, MAX_BATCH);

        // Effect: every round is counted first, so that a protocol that burns its gas breaks no other market's row.
        Reason[] memory reasons = new Reason[](marketIds.length);
        for (uint256 i = 0; i < marketIds.length; ++i) reasons[i] = _count(marketIds[i]);

        // Interaction:
        for (uint256 i = 0; i < marketIds.length; ++i) {
            Reason reason = reasons[i];
            bytes memory out = "";
            if (reason == Reason.None || _mayFreezeAgain(marketIds[i], reason)) {
                bool ok;
                (ok, out) = BoundedCall.callSelfUpTo(RAISE_GAS, abi.encodeCall(this.raiseOne, (marketIds[i])), given);
                (reason, out) = ok ? (abi.decode(out, (Reason)), bytes("")) : (Reason.AdapterFailed, out);
                // The freeze stands, or the DAO has lifted it.
                if (reason == Reason.RoundAlreadyUsed && reasons[i] != Reason.None) reason = reasons[i];
            }
            if (reason != Reason.None) emit MarketSkipped(marketIds[i], reason, out);
        }
    }

    /// @notice Raises a ladder to each rung that a policy names, and always reverts: with `Rehearsed` where the protocol
    /// obeyed. Nothing else shows for every protocol that an adapter holds its roles. Only this contract.
    function rehearse(Policy memory policy) external {
        // Check:
        _requireSelf();

        // Interaction: upwards, since a lower rung may need a role that a higher one does without.
        for (uint256 i = 0; i < policy.rungs.length; ++i) {
            Rung rung = Rung(i + 1);
            if (policy.rungs[i].enter.toUint() != 0 || policy.emergency.ceiling == rung) _raise(policy, rung);
        }
        revert Rehearsed();
    }

    /// @notice The raise of one market of `trigger`, after its round was counted. Only this contract.
    function raiseOne(MarketId marketId) external returns (Reason) {
        // Check:
        _requireSelf();
        Policy memory policy = policyOf(marketId);
        Rung wanted = _armIfUndone(policy, _states[marketId]).due(policy.rungs);
        // The market stands twice in the batch.
        if (wanted == Rung.None) return Reason.RoundAlreadyUsed;
        Rung from = _rungToward(policy, wanted);
        if (from >= wanted) {
            // Effect: the breach has what it asked for, and must not undo a later reset by the DAO.
            _spend(marketId, policy, wanted);
            return Reason.AlreadyThere;
        }
        if (_raisesLeft(marketId, policy) == 0) return Reason.BudgetSpent;

        // Effect:
        _raises[marketId].add(1);
        _orders[marketId].void(marketId);

        // Interaction: only afterwards does the pool show which rungs have had their effect.
        Rung to = _raise(policy, wanted);
        _spend(marketId, policy, wanted);
        (IRiskOracle.ScoreRecord memory record, ) = oracle.score(marketId);
        emit RungRaised({
            marketId: marketId,
            round: record.round,
            from: from,
            to: to,
            score: record.score,
            contributors: record.contributors
        });
        return Reason.None;
    }

    function emergencyRaise(
        EmergencyRaise calldata order,
        MemberSignature[] calldata signatures
    ) external override nonReentrant withSpareGas {
        // Check:
        MarketId marketId = order.marketId;
        Policy memory policy = _known(marketId);
        Rung from = _rungToward(policy, order.rung);
        if (from >= order.rung) {
            emit MarketSkipped(marketId, Reason.AlreadyThere, "");
            return;
        }
        _orders[marketId].checkTerms(order, policy, _states[marketId], from);
        if (_ordersLeft(marketId, policy, order.rung) == 0) {
            revert EmergencyBudgetSpent(marketId, policy.emergency.budget);
        }
        uint256 members = EmergencyOrders.checkSigners({
            committee: committee,
            emergency: policy.emergency,
            committeeDigest: order.committeeDigest,
            digest: orderDigest(order),
            signatures: signatures
        });

        // Effect:
        _orders[marketId].spend(order.rung);
        _orders[marketId].void(marketId);

        // Interaction: the rungs then count as having had their effect, so that no score undoes the DAO's reset.
        Rung to = _raise(policy, order.rung);
        _spend(marketId, policy, order.rung);
        emit EmergencyRaised({
            marketId: marketId,
            nonce: order.nonce,
            from: from,
            to: to,
            memberBitmap: members,
            reasonHash: order.reasonHash,
            submitter: msg.sender
        });
    }

    function preview(MarketId marketId) external view override returns (Rung current, Rung next, Reason reason) {
        Policy memory policy = policyOf(marketId);
        if (address(policy.adapter) == address(0)) return (Rung.None, Rung.None, Reason.NoPolicy);
        current = policy.adapter.rungOf(policy.target, policy.asset);
        BreachLadder.State memory state = _armIfUndone(policy, _states[marketId]);
        (, reason) = state.follow(policy, marketId, oracle);
        if (reason != Reason.None) return (current, current, reason);
        Rung wanted = state.due(policy.rungs);
        if (_rungToward(policy, wanted) >= wanted) return (current, current, Reason.AlreadyThere);
        if (_raisesLeft(marketId, policy) == 0) return (current, current, Reason.BudgetSpent);
        return (current, wanted, Reason.None);
    }

    function emergencyStateOf(MarketId marketId) external view override returns (uint64 nonce, uint8 raisesLeft) {
        return (_orders[marketId].nonce, uint8(ordersLeft(marketId, Rung.BorrowOff)));
    }

    /// @notice The orders for a rung that the budget holds now. Orders for lower rungs have taken none of them.
    function ordersLeft(MarketId marketId, Rung rung) public view returns (uint256) {
        return _ordersLeft(marketId, policyOf(marketId), rung);
    }

    /// @notice The rung from which a raise to `rung` starts, and which its order names as `from`. That is the rung in force,
    /// except that a frozen asset stands at None for the lower rungs while its pool still lends.
    function rungToward(MarketId marketId, Rung rung) external view returns (Rung) {
        return _rungToward(_known(marketId), rung);
    }

    function authorityUntil(MarketId marketId) external view override returns (uint256) {
        return _states[marketId].authorityUntil(policyOf(marketId).silence.toSeconds());
    }

    function policyOf(MarketId marketId) public view override returns (Policy memory) {
        address kept = _policies[marketId];
        Policy memory none;
        return kept == address(0) ? none : abi.decode(CodeStore.read(kept), (Policy));
    }

    function stateOf(
        MarketId marketId
    )
        external
        view
        override
        returns (bool enabled, uint64 lastRound, uint8[4] memory counts, bool[4] memory spent, uint8 raisesLeft)
    {
        BreachLadder.State memory state = _states[marketId];
        (enabled, lastRound) = (state.enabled, state.lastRound);
        (counts, spent) = state.perRung();
        raisesLeft = uint8(_raisesLeft(marketId, policyOf(marketId)));
    }

    function orderDigest(EmergencyRaise calldata order) public view override returns (bytes32) {
        return _hashTypedDataV4(order.hash());
    }

    /// @dev Counts the latest round and says whether a rung is due (None), or why not.
    function _count(MarketId marketId) internal returns (Reason) {
        Policy memory policy = policyOf(marketId);
        if (address(policy.adapter) == address(0)) return Reason.NoPolicy;
        BreachLadder.State memory state = _states[marketId];
        (bool counted, Reason reason) = state.follow(policy, marketId, oracle);
        if (!counted) return reason;
        _states[marketId] = state;
        (uint8[4] memory counts, bool[4] memory spent) = state.perRung();
        emit RoundCounted(marketId, state.lastRound, counts, spent);
        return reason;
    }

    function _spend(MarketId marketId, Policy memory policy, Rung rung) internal {
        BreachLadder.State memory state = _states[marketId];
        state.spend(rung >= Rung.Freeze && _isPoolLending(policy) ? Rung.Freeze : Rung.BorrowOff, rung);
        _states[marketId] = state;
        emit RungSpent(marketId, rung);
    }

    function _raise(Policy memory policy, Rung wanted) internal returns (Rung to) {
        policy.adapter.raise(policy.target, policy.asset, wanted);
        to = _rungToward(policy, wanted);
        if (to < wanted) revert RungNotReached(to, wanted);
        // No event may show an earlier freeze as the work of a lower rung.
        if (wanted < Rung.Freeze && to >= Rung.Freeze) to = wanted;
    }

    /// @dev Below Freeze, a freeze counts only for what it has done in the whole pool.
    function _rungToward(Policy memory policy, Rung wanted) internal view returns (Rung) {
        Rung current = policy.adapter.rungOf(policy.target, policy.asset);
        if (wanted == Rung.None || wanted >= Rung.Freeze || current < Rung.Freeze) return current;

        return _isPoolLending(policy) ? Rung.None : current;
    }

    function _isPoolLending(Policy memory policy) internal view returns (bool) {
        return _ask(policy, abi.encodeCall(ILendingPauseAdapter.isPoolLending, ()));
    }

    /// @dev Whether a rung would be due if the market's freeze had been undone. Only `raiseOne` may ask the adapter.
    function _mayFreezeAgain(MarketId marketId, Reason reason) internal view returns (bool) {
        if (reason != Reason.NoBreach && reason != Reason.Dwelling && reason != Reason.RoundAlreadyUsed) return false;

        BreachLadder.State memory state = _states[marketId];
        return state.isFreezeSpent() && state.withFreezeArmed().due(policyOf(marketId).rungs) != Rung.None;
    }

    /// @dev The result is never stored, so the rungs are spent again once the DAO opens the asset's own switch.
    function _armIfUndone(
        Policy memory policy,
        BreachLadder.State memory state
    ) internal view returns (BreachLadder.State memory) {
        if (!state.isFreezeSpent()) return state;

        bytes memory question = abi.encodeCall(IPoolWidePauseAdapter.isFreezeUndone, (policy.target, policy.asset));
        return _ask(policy, question) ? state.withFreezeArmed() : state;
    }

    /// @dev False where the adapter lacks the function.
    function _ask(Policy memory policy, bytes memory question) internal view returns (bool) {
        (bool hasAnswered, bytes memory answer) = address(policy.adapter).staticcall(question);

        return hasAnswered && answer.length == 32 && bytes32(answer) == bytes32(uint256(1));
    }

    function _raisesLeft(MarketId marketId, Policy memory policy) internal view virtual returns (uint256) {
        return _raises[marketId].left(policy.budget, policy.budgetPeriod.toSeconds());
    }

    function _ordersLeft(MarketId marketId, Policy memory policy, Rung rung) internal view virtual returns (uint256) {
        return _orders[marketId].raisesLeft(policy, rung);
    }

    function _requireSelf() private view {
        if (msg.sender != address(this)) revert OnlySelf(msg.sender);
    }

    function _known(MarketId marketId) internal view returns (Policy memory policy) {
        policy = policyOf(marketId);
        if (address(policy.adapter) == address(0)) revert MarketUnknown(marketId);
    }
}
