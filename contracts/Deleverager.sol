// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {IDeleverageKeeper, IDeleverager} from "./interfaces/IDeleverager.sol";
import {IRiskOracle} from "./interfaces/IRiskOracle.sol";
import {IAavePool} from "./interfaces/aave/IAavePool.sol";
import {IAavePoolAddressesProvider} from "./interfaces/aave/IAavePoolAddressesProvider.sol";
import {AaveReserve} from "./libraries/adapters/AaveReserve.sol";
import {AaveLoan} from "./libraries/deleverager/AaveLoan.sol";
import {Dust} from "./libraries/deleverager/Dust.sol";
import {Repayment} from "./libraries/deleverager/Repayment.sol";
import {ScoreReader} from "./libraries/liquidity/ScoreReader.sol";
import {requireInRange} from "./libraries/shared/InRange.sol";
import {Replaceable} from "./libraries/shared/Replaceable.sol";
import {Bps, ONE_BPS} from "./types/Bps.sol";
import {MarketId} from "./types/MarketId.sol";

/// @title Deleverager
/// @notice A collateral ratio for loans that stand. A borrower on Aave v3 sets terms. Below their trigger anybody may repay
/// a part of the loan, and gets collateral worth that plus a fee. For each dollar repaid, the fee is less than a
/// liquidation's bonus.
///
/// Time model: block timestamps for the expiry of terms; the oracle's `maxAge` for scores.
///
/// Guarantees
/// - D1 Collateral moves only under its owner's terms: of an asset that they name, against a debt that they name, within
///   the allowance, until they expire or are revoked. Nobody else can set or change them.
/// - D2 A keeper acts only while the health factor is at least 1 and below the trigger. The trigger lies between the
///   borrower's bounds, rises with the score, and is the lower bound while the score is unknown, stale or unreadable.
/// - D3 The collateral taken is worth at most what is repaid plus the fee, at the pool's prices and apart from the pool's
///   rounding. The fee rises as health falls, and is at most the borrower's largest fee and below the liquidation bonus.
/// - D4 Each call leaves the loan healthier, and no sequence of calls takes it past the target.
/// - D5 The contract needs no role in the pool, never swaps, and keeps no token and no allowance that a call brings.
/// - D6 Nothing is repaid while more than dust of the loan is in frozen, paused or disabled assets, or while the pool's
///   sentinel, or a grace period with over an hour left, keeps liquidators from the two assets. Aave v3.7 has no sentinel.
///   Such dust is never sold below its highest price on record, and that record does not change while it is stopped.
/// - D7 As the borrower's position manager, which it need not be, it only switches off dust with an LTV of 0, and only
///   within a repayment.
///
/// Reads the score without its spread, so that doubt costs no fee. Degraded scores count: a crisis looks unfamiliar.
///
/// Trusts: the pool and its price oracle. An attacker who controls the score can only move the trigger within a borrower's
/// bounds. The holder of CONFIGURATOR_ROLE can do that too, and can enable a disabled asset again. Each new policy may also
/// lower the recorded price of an asset that is not stopped, by half at most.
contract Deleverager is IDeleverager, Replaceable, ReentrancyGuardTransient {
    using AaveReserve for uint256;
    using Dust for Dust.Prices;
    using EnumerableSet for EnumerableSet.AddressSet;
    using SafeERC20 for IERC20;

    /// @dev What `flashDeleverage` hands to the pool's callback.
    struct Flash {
        Request request;
        Quote offer;
        uint256 toSwitchOff;
        address keeper;
        bytes data;
    }

    /// @notice Held by a TimelockController: sets policies.
    bytes32 public constant CONFIGURATOR_ROLE = keccak256("CONFIGURATOR_ROLE");
    /// @notice Stops repaying on the loans with an asset at once, and nothing else.
    bytes32 public constant DISABLER_ROLE = keccak256("DISABLER_ROLE");
    /// @notice Returns the most assets that a borrower's terms may list as collaterals, and the most as debts.
    uint256 public constant MAX_ASSETS = 8;
    /// @notice Returns the highest trigger that a borrower may set, as a health factor in bps.
    uint256 public constant MAX_TRIGGER = 200_00;
    /// @notice Returns the highest `maxFee` that a borrower may set, in bps of the amount repaid.
    uint256 public constant MAX_FEE = 10_00;
    uint256 private constant VARIABLE_RATE = 2;
    /// @dev Aave's rounding would swallow a repayment of fewer base units, of the token or of the pool's base currency.
    uint256 private constant LEAST_UNITS = 100;

    /// @notice Returns the Aave addresses provider, which names the pool and its price oracle.
    IAavePoolAddressesProvider public immutable provider;
    /// @notice Returns the Aave pool whose loans this contract repays.
    IAavePool public immutable pool;
    /// @notice Returns the risk oracle whose scores move the borrowers' triggers.
    IRiskOracle public immutable oracle;

    EnumerableSet.AddressSet private _borrowers;
    mapping(address borrower => Terms) private _terms;
    mapping(address asset => Policy) internal _policies;
    mapping(address asset => bool) public override isDisabled;
    Dust.Prices internal _prices;

    /// @param admin The DAO's timelock: holds every role, and alone grants them.
    /// @param brake May disable besides the admin; zero for none.
    constructor(IAavePoolAddressesProvider newProvider, IRiskOracle newOracle, address admin, address brake) {
        if (admin == address(0)) revert ZeroAdmin();
        provider = newProvider;
        pool = IAavePool(newProvider.getPool());
        oracle = newOracle;
        _grantRole(DEFAULT_ADMIN_ROLE, admin);
        _grantRole(CONFIGURATOR_ROLE, admin);
        _grantRole(DISABLER_ROLE, admin);
        if (brake != address(0)) _grantRole(DISABLER_ROLE, brake);

        address[] memory assets = pool.getReservesList();
        for (uint256 i = 0; i < assets.length; ++i) _notePrice(assets[i]);
    }

    function protect(Terms memory terms, Permit[] calldata permits) external override nonReentrant {
        // Check:
        _requireInForce();
        requireInRange("lowTrigger", terms.lowTrigger, ONE_BPS + 1, MAX_TRIGGER);
        requireInRange("highTrigger", terms.highTrigger, terms.lowTrigger, MAX_TRIGGER);
        requireInRange("maxFee", terms.maxFee.toUint(), 1, MAX_FEE);
        requireInRange("expiry", terms.expiry, block.timestamp, type(uint40).max);
        _checkAssets("collaterals", terms.collaterals);
        _checkAssets("debts", terms.debts);

        // Effect:
        _borrowers.add(msg.sender);
        _terms[msg.sender] = terms;
        for (uint256 i = 0; i < terms.collaterals.length; ++i) _notePrice(terms.collaterals[i]);
        for (uint256 i = 0; i < terms.debts.length; ++i) _notePrice(terms.debts[i]);
        emit Protected(msg.sender, terms);

        // Interaction:
        for (uint256 i = 0; i < permits.length; ++i) _permit(permits[i]);
    }

    function revoke() external override {
        if (!_borrowers.remove(msg.sender)) return;
        delete _terms[msg.sender];
        emit Revoked(msg.sender);
    }

    function deleverage(Request calldata request) external override nonReentrant returns (uint256, uint256) {
        (Quote memory offer, uint256 toSwitchOff) = _accept(request);

        // Interaction:
        IERC20(request.debt).safeTransferFrom(msg.sender, address(this), offer.repaid);
        _exchange(request, offer, toSwitchOff, msg.sender);
        return (offer.repaid, offer.taken);
    }

    function flashDeleverage(
        Request calldata request,
        bytes calldata data
    ) external override nonReentrant returns (uint256, uint256) {
        (Quote memory offer, uint256 toSwitchOff) = _accept(request);

        // Interaction: Aave lets collateral leave only after the repayment, so somebody has to advance it.
        pool.flashLoanSimple(
            address(this),
            request.debt,
            offer.repaid,
            abi.encode(Flash(request, offer, toSwitchOff, msg.sender, data)),
            0
        );
        return (offer.repaid, offer.taken);
    }

    /// @notice The pool's call within `flashDeleverage`.
    function executeOperation(
        address asset,
        uint256 amount,
        uint256 premium,
        address initiator,
        bytes calldata params
    ) external returns (bool) {
        // Check:
        if (msg.sender != address(pool) || initiator != address(this)) revert ForeignFlashLoan(msg.sender, initiator);
        Flash memory flash = abi.decode(params, (Flash));

        // Interaction: the loan is settled and checked before the keeper's code runs.
        _exchange(flash.request, flash.offer, flash.toSwitchOff, flash.keeper);
        uint256 owed = amount + premium;
        IDeleverageKeeper(flash.keeper).onDeleverage(
            flash.request.collateral,
            flash.offer.taken,
            asset,
            owed,
            flash.data
        );
        IERC20(asset).safeTransferFrom(flash.keeper, address(this), owed);
        IERC20(asset).forceApprove(address(pool), owed);
        return true;
    }

    function setPolicy(address asset, Policy memory policy) external override onlyRole(CONFIGURATOR_ROLE) {
        // Check: `marketOf` reverts for a market that is not listed.
        _aTokenOf(asset);
        bool hasScore = MarketId.unwrap(policy.marketId) != 0;
        if (hasScore) oracle.marketOf(policy.marketId);
        uint256 alarm = policy.alarm.toUint();
        requireInRange("alarm", alarm, hasScore ? 1 : 0, hasScore ? ONE_BPS : 0);
        requireInRange("calm", policy.calm.toUint(), 0, Math.saturatingSub(alarm, 1));

        // Effect: anybody chooses when a timelock's waiting call runs, so it says nothing of a stopped asset's price.
        if (!_isStopped(asset)) _prices.lower(address(provider), asset);
        _policies[asset] = policy;
        isDisabled[asset] = false;
        emit PolicySet(asset, policy);
    }

    function disable(address asset) external override onlyRole(DISABLER_ROLE) {
        _aTokenOf(asset);
        isDisabled[asset] = true;
        emit AssetDisabled(asset);
    }

    function termsOf(address borrower) external view override returns (Terms memory) {
        return _terms[borrower];
    }

    function borrowerCount() external view override returns (uint256) {
        return _borrowers.length();
    }

    function borrowers(uint256 start, uint256 end) external view override returns (address[] memory) {
        return _borrowers.values(start, end);
    }

    function policyOf(address asset) external view override returns (Policy memory) {
        return _policies[asset];
    }

    function quote(
        address borrower,
        address collateral,
        address debt,
        uint256 maxRepay
    ) external view override returns (Quote memory offer) {
        (offer, ) = _quote(Request(borrower, collateral, debt, maxRepay, 0));
    }

    function isDust(
        address borrower,
        address[] memory assets,
        uint16 lowTrigger
    ) external view override returns (bool) {
        uint256 asked = 0;
        uint256 stopped = 0;
        for (uint256 i = 0; i < assets.length; ++i) {
            _aTokenOf(assets[i]);
            (, , , , , , , uint16 id) = pool.getReserveData(assets[i]);
            uint256 sides = (Dust.OWED | Dust.PLEDGED) << (2 * id);
            asked |= sides;
            if (_isStopped(assets[i])) stopped |= sides;
        }

        (, uint256 debtValue, , , , ) = pool.getUserAccountData(borrower);
        Dust.Loan memory loan = Dust.Loan(pool, address(provider), borrower, debtValue, lowTrigger, stopped);
        return _prices.covers(loan, asked & pool.getUserConfiguration(borrower));
    }

    function highestPriceOf(address asset) external view override returns (uint256) {
        return _prices.highest[asset];
    }

    function triggerOf(address collateral, uint16 low, uint16 high) public view override returns (uint16) {
        Policy memory policy = _policies[collateral];
        if (high <= low || MarketId.unwrap(policy.marketId) == 0) return low;
        (, IRiskOracle.ScoreRecord memory record, IRiskOracle.Status status) = ScoreReader.read(
            oracle,
            policy.marketId
        );
        if (status < IRiskOracle.Status.Degraded) return low;
        // Safe cast: at most `high`.
        return
            uint16(Repayment.triggerAt(record.score.toUint(), policy.calm.toUint(), policy.alarm.toUint(), low, high));
    }

    /// @dev The contract holds `offer.repaid` of the debt asset.
    function _exchange(Request memory request, Quote memory offer, uint256 toSwitchOff, address keeper) private {
        // Interaction:
        IERC20(request.debt).forceApprove(address(pool), offer.repaid);
        pool.repay(request.debt, offer.repaid, VARIABLE_RATE, request.borrower);
        _switchOff(request.borrower, toSwitchOff);
        IERC20(_aTokenOf(request.collateral)).safeTransferFrom(request.borrower, keeper, offer.taken);

        // Check:
        (, , , , , uint256 health) = pool.getUserAccountData(request.borrower);
        if (health <= offer.health) revert NotHealthier(health, offer.health);
        emit Deleveraged({
            borrower: request.borrower,
            collateral: request.collateral,
            debt: request.debt,
            keeper: keeper,
            repaid: offer.repaid,
            taken: offer.taken,
            fee: offer.fee,
            healthBefore: offer.health,
            healthAfter: health
        });
    }

    /// @param collaterals In the form of a user's configuration.
    function _switchOff(address borrower, uint256 collaterals) private {
        for (uint16 id = 0; collaterals != 0; (collaterals, id) = (collaterals >> 2, id + 1)) {
            if (collaterals & Dust.PLEDGED == 0) continue;

            address asset = pool.getReserveAddressById(id);
            pool.setUserUseReserveAsCollateralOnBehalfOf(asset, false, borrower);
            emit DustSwitchedOff(borrower, asset);
        }
    }

    /// @dev A stopped asset's price is in doubt, and must not become its first one on record.
    function _notePrice(address asset) internal {
        if (!_isStopped(asset)) _prices.note(address(provider), asset);
    }

    function _permit(Permit calldata permit) private {
        address aToken = _aTokenOf(permit.asset);
        if (IERC20(aToken).allowance(msg.sender, address(this)) == permit.value) return;
        IERC20Permit(aToken).permit(
            msg.sender,
            address(this),
            permit.value,
            permit.deadline,
            permit.v,
            permit.r,
            permit.s
        );
    }

    function _accept(Request calldata request) private view returns (Quote memory offer, uint256 toSwitchOff) {
        (offer, toSwitchOff) = _quote(request);
        if (offer.reason != Reason.None) revert NothingToRepay(offer.reason);
        if (offer.taken < request.minTaken) revert TooLittleTaken(offer.taken, request.minTaken);
    }

    function _quote(Request memory request) internal view virtual returns (Quote memory offer, uint256 toSwitchOff) {
        Terms storage terms = _terms[request.borrower];
        if (terms.expiry == 0) return _refused(offer, Reason.NoTerms);
        Repayment.Loan memory loan;
        (, loan.debtValue, , , , loan.health) = pool.getUserAccountData(request.borrower);
        offer.health = loan.health;
        offer.trigger = triggerOf(request.collateral, terms.lowTrigger, terms.highTrigger);
        // Safe cast: at most 240_00.
        offer.target = uint16(Repayment.targetOf(offer.trigger));

        if (block.timestamp > terms.expiry) return _refused(offer, Reason.Expired);
        if (!_has(terms.collaterals, request.collateral) || !_has(terms.debts, request.debt)) {
            return _refused(offer, Reason.NotCovered);
        }
        (offer.reason, toSwitchOff) = AaveLoan.read(
            AaveLoan.Pair(
                pool,
                address(provider),
                request.borrower,
                request.collateral,
                request.debt,
                terms.lowTrigger
            ),
            loan,
            isDisabled,
            _prices
        );
        if (offer.reason != Reason.None) return (offer, 0);
        if (loan.health < Repayment.WAD) return _refused(offer, Reason.Liquidatable);
        if (loan.health >= offer.trigger * Repayment.WAD_PER_BPS) return _refused(offer, Reason.Healthy);

        loan.debt.most = Math.min(loan.debt.most, request.maxRepay);
        uint256 fee = Repayment.feeOf(loan, offer.trigger, terms.maxFee.toUint());
        (uint256 repaid, uint256 taken) = Repayment.amountsOf(loan, offer.target, fee);
        if (taken == 0) return _refused(offer, Reason.Dust);
        // The keeper pays a little more for a collateral's last wei, which could otherwise never be taken.
        if (taken == loan.collateral.most) repaid = Math.max(repaid, _leastRepayment(loan.debt));
        // Safe cast: at most `maxFee`.
        (offer.fee, offer.repaid, offer.taken) = (Bps.wrap(uint16(fee)), repaid, taken);
    }

    function _isStopped(address asset) private view returns (bool) {
        uint256 configuration = pool.getConfiguration(asset);
        return configuration.isFrozen() || configuration.isPaused() || isDisabled[asset];
    }

    function _leastRepayment(Repayment.Side memory debt) private pure returns (uint256) {
        return Math.min(debt.most, LEAST_UNITS * Math.ceilDiv(debt.unit, debt.price));
    }

    function _checkAssets(bytes32 field, address[] memory assets) private view {
        requireInRange(field, assets.length, 1, MAX_ASSETS);
        for (uint256 i = 0; i < assets.length; ++i) _aTokenOf(assets[i]);
    }

    /// @dev Reverts for an asset that the pool does not list.
    function _aTokenOf(address asset) private view returns (address aToken) {
        aToken = pool.getReserveAToken(asset);
        if (aToken == address(0)) revert ReserveUnknown(asset);
    }

    function _has(address[] storage assets, address asset) private view returns (bool) {
        for (uint256 i = 0; i < assets.length; ++i) if (assets[i] == asset) return true;
        return false;
    }

    function _refused(Quote memory offer, Reason reason) private pure returns (Quote memory, uint256) {
        offer.reason = reason;
        return (offer, 0);
    }
}
