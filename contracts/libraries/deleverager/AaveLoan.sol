// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IAaveOracle, IAaveOracleProvider} from "../../interfaces/aave/IAaveDebt.sol";
import {IAaveLoans, IAaveSentinel, IAaveSentinelProvider} from "../../interfaces/aave/IAaveLoans.sol";
import {IDeleverager} from "../../interfaces/IDeleverager.sol";
import {AaveReserve} from "../adapters/AaveReserve.sol";
import {Repayment} from "./Repayment.sol";

/// @notice Reads one loan on Aave v3: what one collateral and one debt of it allow, and what stands in a keeper's way (D6).
library AaveLoan {
    using AaveReserve for uint256;

    /// @notice The loan, and the two assets that a keeper has named.
    struct Pair {
        IAaveLoans pool;
        address provider;
        address borrower;
        address collateral;
        address debt;
    }

    /// @notice The borrower's eMode category; all zero outside one. The masks have a bit for each reserve id.
    struct EMode {
        uint256 collaterals;
        uint256 ltvZero;
        uint256 threshold;
        uint256 bonus;
    }

    /// @notice What a walk through all assets of a loan finds.
    /// @param heldBack Another collateral has an LTV of 0, and the named one has not.
    struct Findings {
        bool hasCollateral;
        bool hasDebt;
        bool stopped;
        bool heldBack;
    }

    uint256 private constant OWED = 1;
    uint256 private constant PLEDGED = 2;

    /// @notice Fills in all of `loan` but its health and debt value, unless a reason is returned.
    function read(
        Pair memory pair,
        Repayment.Loan memory loan,
        mapping(address asset => bool) storage disabled
    ) internal view returns (IDeleverager.Reason) {
        Findings memory found = _walk(pair, loan, disabled);
        if (!found.hasCollateral || !found.hasDebt) return IDeleverager.Reason.NotInLoan;
        IERC20 aToken = IERC20(pair.pool.getReserveAToken(pair.collateral));
        uint256 allowance = aToken.allowance(pair.borrower, address(this));
        if (allowance == 0) return IDeleverager.Reason.NoAllowance;
        if (found.stopped) return IDeleverager.Reason.AssetStopped;
        if (found.heldBack) return IDeleverager.Reason.LtvZero;
        if (_inGrace(pair)) return IDeleverager.Reason.GracePeriod;

        IAaveOracle prices = IAaveOracle(IAaveOracleProvider(pair.provider).getPriceOracle());
        loan.collateral.price = prices.getAssetPrice(pair.collateral);
        loan.collateral.most = Math.min(allowance, aToken.balanceOf(pair.borrower));
        loan.debt.price = prices.getAssetPrice(pair.debt);
        loan.debt.most = IERC20(pair.pool.getReserveVariableDebtToken(pair.debt)).balanceOf(pair.borrower);
        return IDeleverager.Reason.None;
    }

    /// @dev Every asset counts, not only the two named: a wrong price of any of them makes the health factor wrong.
    function _walk(
        Pair memory pair,
        Repayment.Loan memory loan,
        mapping(address asset => bool) storage disabled
    ) private view returns (Findings memory found) {
        EMode memory eMode = _eModeOf(pair);
        bool namedIsZero = false;
        uint256 flags = pair.pool.getUserConfiguration(pair.borrower);
        for (uint16 id = 0; flags != 0; (flags, id) = (flags >> 2, id + 1)) {
            if (flags & (OWED | PLEDGED) == 0) continue;
            address asset = pair.pool.getReserveAddressById(id);
            uint256 configuration = pair.pool.getConfiguration(asset);
            if (configuration.isFrozen() || configuration.isPaused() || disabled[asset]) found.stopped = true;
            if (flags & OWED != 0 && asset == pair.debt) {
                (found.hasDebt, loan.debt.unit) = (true, configuration.tokenUnit());
            }
            if (flags & PLEDGED == 0) continue;
            bool inEMode = (eMode.collaterals >> id) & 1 == 1;
            bool isZero = inEMode ? (eMode.ltvZero >> id) & 1 == 1 : configuration.ltvBps() == 0;
            if (isZero) found.heldBack = true;
            if (asset != pair.collateral) continue;
            (found.hasCollateral, namedIsZero, loan.collateral.unit) = (true, isZero, configuration.tokenUnit());
            loan.threshold = inEMode ? eMode.threshold : configuration.liquidationThresholdBps();
            loan.bonus = inEMode ? eMode.bonus : configuration.liquidationBonusBps();
        }
        if (namedIsZero) found.heldBack = false;
    }

    function _eModeOf(Pair memory pair) private view returns (EMode memory eMode) {
        // Safe cast: Aave keeps the category in eight bits.
        uint8 category = uint8(pair.pool.getUserEMode(pair.borrower));
        if (category == 0) return eMode;
        eMode.collaterals = pair.pool.getEModeCategoryCollateralBitmap(category);
        eMode.ltvZero = pair.pool.getEModeCategoryLtvzeroBitmap(category);
        (, eMode.threshold, eMode.bonus) = pair.pool.getEModeCategoryCollateralConfig(category);
    }

    /// @dev The pool's own conditions for a liquidation: borrowers have had no chance to act yet.
    function _inGrace(Pair memory pair) private view returns (bool) {
        if (pair.pool.getLiquidationGracePeriod(pair.collateral) >= block.timestamp) return true;
        if (pair.pool.getLiquidationGracePeriod(pair.debt) >= block.timestamp) return true;
        address sentinel = IAaveSentinelProvider(pair.provider).getPriceOracleSentinel();
        return sentinel != address(0) && !IAaveSentinel(sentinel).isLiquidationAllowed();
    }
}
