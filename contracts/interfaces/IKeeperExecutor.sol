// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice A keeper's own contract. It repays many loans through a deleverager in one transaction, and sells their collateral
/// on Uniswap v3. Amounts are in an asset's base units.
interface IKeeperExecutor {
    /// @notice What happens to the collateral of a step.
    ///
    /// - Sell: it is withdrawn and sold for the debt asset. Collateral that is the debt asset is only withdrawn.
    /// - Withdraw: it is withdrawn to the owner.
    /// - Transfer: the owner gets its aTokens. For dust, which is not worth a sale and whose reserve may be fully lent.
    enum Disposal {
        Sell,
        Withdraw,
        Transfer
    }

    /// @notice One call of the deleverager.
    /// @param path Uniswap v3's encoding of the pools from the collateral to the debt asset; empty where nothing is swapped.
    struct Step {
        address collateral;
        uint256 maxRepay;
        uint256 minTaken;
        Disposal disposal;
        bytes path;
    }

    /// @notice All that is done for one loan. It succeeds or fails as a whole.
    /// @param minDebt The order is skipped if the borrower owes less of the debt asset: a rival has been there.
    /// @param minSpotBps It is skipped too if the first step's collateral, at the exchange's price before the sale, is worth
    /// less than this share of what the step repays; zero for no check.
    /// @param usesCapital The owner advances the steps' `maxRepay`, and has approved that. Otherwise a flash loan does.
    /// @param minGain What must be left of the debt asset once the advance and its premium are paid back. It is negative where
    /// the owner pays for collateral and keeps it.
    /// @param gasLimit The most gas that the order may use.
    /// @param steps Collateral with an LTV of 0 comes first, because Aave lets no other leave before it.
    struct Order {
        address borrower;
        address debt;
        uint256 minDebt;
        uint256 minSpotBps;
        bool usesCapital;
        int256 minGain;
        uint256 gasLimit;
        Step[] steps;
    }

    /// @notice NoGas: less than the order's `gasLimit` was left, so it was not tried. Skipped: the deleverager
    /// would not repay the loan now, or `minDebt` or `minSpotBps` say so.
    enum Outcome {
        NoGas,
        Skipped,
        Failed,
        Repaid
    }

    /// @param gain Of the debt asset; zero unless the order was repaid.
    /// @param reason What a failed order reverted with.
    struct Result {
        Outcome outcome;
        int256 gain;
        uint256 gasUsed;
        bytes reason;
    }

    error NotAllowed(address caller);
    error TooLittleGain(int256 gain, int256 minGain);

    /// @notice Emitted when an order succeeds. `gain` is what the owner gained, in base units of the debt asset and
    /// before gas. It does not count collateral that the owner keeps, so it can be negative.
    event LoanRepaid(address indexed borrower, address indexed debt, int256 gain);
    /// @notice Emitted when an order reverts. Its changes are undone, and the batch continues with the next order.
    /// @param selector Of the error that the order reverted with.
    event OrderFailed(address indexed borrower, bytes4 selector);

    /// @notice Tries each order in turn, and pays each gain to the owner. Only the owner.
    /// @dev It does not revert for an order that fails, so a gas estimate may settle for failures: take `gasUsed` of a
    /// simulation instead.
    function repayLoans(Order[] calldata orders) external returns (Result[] memory results);
}
