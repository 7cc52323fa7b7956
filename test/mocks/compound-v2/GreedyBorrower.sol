// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ITrailingCaps} from "../../../contracts/interfaces/ITrailingCaps.sol";
import {MarketId} from "../../../contracts/types/MarketId.sol";

interface ILender {
    function borrow(uint256 amount) external returns (uint256 errorCode);

    function getCash() external view returns (uint256);
}

/// @notice A borrower that takes all that a Compound v2 pool gives it in one transaction.
contract GreedyBorrower {
    receive() external payable {}

    function call(address target, bytes calldata data) external {
        (bool ok, ) = target.call(data);
        require(ok, "The call failed.");
    }

    /// @notice Borrows from each market in halving amounts, and asks for higher caps after each market. Does all that twice.
    function borrowAll(ILender[] calldata markets, ITrailingCaps caps, MarketId[] calldata ids) external {
        for (uint256 i = 0; i < 2 * markets.length; ++i) {
            ILender market = markets[i % markets.length];
            uint256 cash = market.getCash();
            for (uint256 amount = cash / 2; amount > cash / 512; amount /= 2) {
                try market.borrow(amount) {} catch {}
            }
            caps.update(ids);
        }
    }
}
