// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IAaveOracle, IAaveOracleProvider} from "../../interfaces/aave/IAaveDebt.sol";
import {IAaveLoans} from "../../interfaces/aave/IAaveLoans.sol";
import {ONE_BPS} from "../../types/Bps.sol";
import {AaveReserve} from "../adapters/AaveReserve.sol";

/// @notice Tells holdings that are too small to decide whether a loan is due (D6, D7). Anybody can supply one wei in a
/// borrower's name, so such holdings must not stop a repayment. The price of a stopped asset is in doubt, so its size is
/// measured at the highest price on record.
library Dust {
    using AaveReserve for uint256;

    /// @notice The highest price that was seen of each asset, in the pool's base currency.
    struct Prices {
        mapping(address asset => uint256) highest;
    }

    /// @param debtValue All that is owed, in the pool's base currency.
    struct Loan {
        IAaveLoans pool;
        address provider;
        address borrower;
        uint256 debtValue;
        uint256 lowTrigger;
    }

    /// @notice Aave's two bits for each reserve in a user's configuration.
    uint256 internal constant OWED = 1;
    uint256 internal constant PLEDGED = 2;

    uint256 private constant MOST_OF_DEBT_BPS = 1_00;
    uint256 private constant PARTS_OF_MARGIN = 10;
    /// @dev Of an asset without a price on record, one such part of a token is dust.
    uint256 private constant PARTS_OF_TOKEN = 1e6;
    /// @dev A broken feed may burn all gas that it gets.
    uint256 private constant PRICE_GAS = 500_000;

    /// @notice Records the pool's price of an asset if it is the highest so far. A feed that fails is passed over.
    function note(Prices storage prices, address provider, address asset) internal {
        try _oracle(provider).getAssetPrice{gas: PRICE_GAS}(asset) returns (uint256 price) {
            if (price > prices.highest[asset]) prices.highest[asset] = price;
        } catch {
            return;
        }
    }

    /// @notice Whether some holdings of a loan are dust together.
    /// @param holdings In the form of a user's configuration.
    function covers(Prices storage prices, Loan memory loan, uint256 holdings) internal view returns (bool) {
        uint256 marginBps = Math.saturatingSub(loan.lowTrigger, ONE_BPS);
        uint256 limitBps = Math.min(MOST_OF_DEBT_BPS, marginBps / PARTS_OF_MARGIN);
        uint256 left = (loan.debtValue * limitBps) / ONE_BPS;

        for (uint16 id = 0; holdings != 0; (holdings, id) = (holdings >> 2, id + 1)) {
            if (holdings & (OWED | PLEDGED) == 0) continue;

            uint256 value = _value(prices, loan, loan.pool.getReserveAddressById(id), holdings);
            if (value > left) return false;
            left -= value;
        }
        return true;
    }

    function _value(
        Prices storage prices,
        Loan memory loan,
        address asset,
        uint256 sides
    ) private view returns (uint256) {
        uint256 amount = 0;
        if (sides & PLEDGED != 0) amount += IERC20(loan.pool.getReserveAToken(asset)).balanceOf(loan.borrower);
        if (sides & OWED != 0) amount += IERC20(loan.pool.getReserveVariableDebtToken(asset)).balanceOf(loan.borrower);

        uint256 unit = loan.pool.getConfiguration(asset).tokenUnit();
        uint256 highest = prices.highest[asset];
        if (highest == 0 && amount > Math.max(1, unit / PARTS_OF_TOKEN)) return type(uint256).max;

        return Math.mulDiv(amount, Math.max(highest, _oracle(loan.provider).getAssetPrice(asset)), unit);
    }

    function _oracle(address provider) private view returns (IAaveOracle) {
        return IAaveOracle(IAaveOracleProvider(provider).getPriceOracle());
    }
}
