// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IAavePool} from "../../interfaces/aave/IAavePool.sol";
import {
    IAaveOracle,
    IAavePoolAddressesProvider,
    IAaveSentinel
} from "../../interfaces/aave/IAavePoolAddressesProvider.sol";
import {IDeleverager} from "../../interfaces/IDeleverager.sol";
import {AaveReserve} from "../adapters/AaveReserve.sol";
import {Dust} from "./Dust.sol";
import {Repayment} from "./Repayment.sol";

/// @notice Reads one loan on Aave v3: what one collateral and one debt of it allow, and what stands in a keeper's way (D6).
library AaveLoan {
    using AaveReserve for uint256;
    using Dust for Dust.Prices;

    /// @notice The loan, and the two assets that a keeper has named.
    struct Pair {
        IAavePool pool;
        address provider;
        address borrower;
        address collateral;
        address debt;
        uint256 lowTrigger;
    }

    /// @notice The borrower's eMode category; all zero outside one. The masks have a bit for each reserve id.
    /// @param isIsolated Collateral outside the category has an LTV of 0.
    struct EMode {
        uint256 collaterals;
        uint256 ltvZero;
        uint256 threshold;
        uint256 bonus;
        bool isIsolated;
    }

    /// @notice What a walk through all assets of a loan finds. The masks have the form of a user's configuration.
    /// @param stopped Holdings whose asset is frozen, paused or disabled.
    /// @param closed Collateral with an LTV of 0. Aave lets no other leave before it.
    /// @param collateral The named collateral; zero if the loan lacks it. Likewise `debt`.
    struct Findings {
        uint256 stopped;
        uint256 paused;
        uint256 closed;
        uint256 collateral;
        uint256 debt;
    }

    /// @notice Fills in all of `loan` but its health and debt value, unless a reason is returned.
    /// @return reason What stands in the way.
    /// @return toSwitchOff Closed dust that has to be switched off before the named collateral can leave (D7).
    function read(
        Pair memory pair,
        Repayment.Loan memory loan,
        mapping(address asset => bool) storage disabled,
        Dust.Prices storage record
    ) internal view returns (IDeleverager.Reason reason, uint256 toSwitchOff) {
        Findings memory found = _walk(pair, loan, disabled);
        if (found.collateral == 0 || found.debt == 0) return (IDeleverager.Reason.NotInLoan, 0);
        IERC20 aToken = IERC20(pair.pool.getReserveAToken(pair.collateral));
        uint256 allowance = aToken.allowance(pair.borrower, address(this));
        if (allowance == 0) return (IDeleverager.Reason.NoAllowance, 0);

        (reason, toSwitchOff) = _judge(pair, loan.debtValue, found, record);
        if (reason != IDeleverager.Reason.None) return (reason, 0);

        IAaveOracle prices = IAaveOracle(IAavePoolAddressesProvider(pair.provider).getPriceOracle());
        loan.collateral.price = prices.getAssetPrice(pair.collateral);
        if (found.stopped & found.collateral != 0) {
            loan.collateral.price = Math.max(loan.collateral.price, record.highest[pair.collateral]);
        }
        loan.collateral.most = Math.min(allowance, aToken.balanceOf(pair.borrower));
        loan.debt.price = prices.getAssetPrice(pair.debt);
        loan.debt.most = IERC20(pair.pool.getReserveVariableDebtToken(pair.debt)).balanceOf(pair.borrower);
    }

    function _judge(
        Pair memory pair,
        uint256 debtValue,
        Findings memory found,
        Dust.Prices storage record
    ) private view returns (IDeleverager.Reason, uint256 toSwitchOff) {
        Dust.Loan memory loan = Dust.Loan(
            pair.pool,
            pair.provider,
            pair.borrower,
            debtValue,
            pair.lowTrigger,
            found.stopped
        );
        bool namedIsClosed = found.closed & found.collateral != 0;

        // No stopped asset is exchanged, except dust that holds the other collateral back.
        uint256 mustBeSound = found.debt | (namedIsClosed ? found.paused & found.collateral : found.collateral);
        if (found.stopped & mustBeSound != 0) return (IDeleverager.Reason.AssetStopped, 0);
        if (found.stopped != 0 && !record.covers(loan, found.stopped)) return (IDeleverager.Reason.AssetStopped, 0);

        if (found.closed != 0 && !namedIsClosed) {
            bool maySwitchOff =
                found.closed & found.paused == 0 &&
                    pair.pool.isApprovedPositionManager(pair.borrower, address(this)) &&
                    record.covers(loan, found.closed);
            if (!maySwitchOff) return (IDeleverager.Reason.LtvZero, 0);
            toSwitchOff = found.closed;
        }

        return (_inGrace(pair) ? IDeleverager.Reason.GracePeriod : IDeleverager.Reason.None, toSwitchOff);
    }

    /// @dev Every asset counts, not only the two named: a wrong price of any of them makes the health factor wrong.
    function _walk(
        Pair memory pair,
        Repayment.Loan memory loan,
        mapping(address asset => bool) storage disabled
    ) private view returns (Findings memory found) {
        EMode memory eMode = _eModeOf(pair);
        uint256 flags = pair.pool.getUserConfiguration(pair.borrower);
        for (uint16 id = 0; flags != 0; (flags, id) = (flags >> 2, id + 1)) {
            uint256 held = (flags & (Dust.OWED | Dust.PLEDGED)) << (2 * id);
            if (held == 0) continue;
            address asset = pair.pool.getReserveAddressById(id);
            uint256 configuration = pair.pool.getConfiguration(asset);
            if (configuration.isPaused()) found.paused |= held;
            if (configuration.isFrozen() || configuration.isPaused() || disabled[asset]) found.stopped |= held;
            if (flags & Dust.OWED != 0 && asset == pair.debt) {
                (found.debt, loan.debt.unit) = (Dust.OWED << (2 * id), configuration.tokenUnit());
            }
            if (flags & Dust.PLEDGED == 0) continue;
            bool inEMode = (eMode.collaterals >> id) & 1 == 1;
            if (inEMode ? (eMode.ltvZero >> id) & 1 == 1 : eMode.isIsolated || configuration.ltvBps() == 0) {
                found.closed |= Dust.PLEDGED << (2 * id);
            }
            if (asset != pair.collateral) continue;
            (found.collateral, loan.collateral.unit) = (Dust.PLEDGED << (2 * id), configuration.tokenUnit());
            loan.threshold = inEMode ? eMode.threshold : configuration.liquidationThresholdBps();
            loan.bonus = inEMode ? eMode.bonus : configuration.liquidationBonusBps();
        }
    }

    function _eModeOf(Pair memory pair) private view returns (EMode memory eMode) {
        // Safe cast: Aave keeps the category in eight bits.
        uint8 category = uint8(pair.pool.getUserEMode(pair.borrower));
        if (category == 0) return eMode;
        eMode.collaterals = pair.pool.getEModeCategoryCollateralBitmap(category);
        eMode.ltvZero = pair.pool.getEModeCategoryLtvzeroBitmap(category);
        (, eMode.threshold, eMode.bonus) = pair.pool.getEModeCategoryCollateralConfig(category);
        (, eMode.isIsolated) = _readIsolation(pair.pool, category);
    }

    /// @dev Only Aave v3.7 and later answer.
    function _readIsolation(IAavePool pool, uint8 category) private view returns (bool isKnown, bool isIsolated) {
        try pool.getIsEModeCategoryIsolated(category) returns (bool answer) {
            return (true, answer);
        } catch {
            return (false, false);
        }
    }

    /// @dev The pool's own conditions for a liquidation: borrowers have had no chance to act yet. The last hour of a grace
    /// period is the keepers', who must come before the liquidators. A hold's grace period is never longer, and may end at once.
    function _inGrace(Pair memory pair) private view returns (bool) {
        uint256 inAnHour = block.timestamp + 1 hours;
        if (pair.pool.getLiquidationGracePeriod(pair.collateral) > inAnHour) return true;
        if (pair.pool.getLiquidationGracePeriod(pair.debt) > inAnHour) return true;
        address sentinel = IAavePoolAddressesProvider(pair.provider).getPriceOracleSentinel();
        if (sentinel == address(0) || IAaveSentinel(sentinel).isLiquidationAllowed()) return false;

        // From v3.7 on liquidators ignore a sentinel that is still set. To wait for it would leave the loan to them.
        (bool isAfterSentinel, ) = _readIsolation(pair.pool, 0);
        return !isAfterSentinel;
    }
}
