// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice Chainlink's reader interface, as published in its documentation.
interface AggregatorV3Interface {
    /// @notice Returns the number of decimals in the feed's answers.
    function decimals() external view returns (uint8);

    /// @notice Returns a short text that says what the feed measures.
    function description() external view returns (string memory);

    /// @notice Returns the version number of the feed's implementation.
    function version() external view returns (uint256);

    /// @notice Returns a round's answer, scaled by `decimals`, and its times in unix seconds. Breakwater's feeds revert
    /// for a round that they do not hold.
    function getRoundData(
        uint80 roundId
    ) external view returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound);

    /// @notice Returns the latest round's answer, scaled by `decimals`, and its times in unix seconds. The answer may
    /// be stale, so check `updatedAt`.
    function latestRoundData()
        external
        view
        returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound);
}
