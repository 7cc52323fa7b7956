// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {CHEATS, ICheats} from "./Cheats.sol";

/// @dev A hook that skips a market does not revert, and its event has only a number. This gives the reason a name.
library Skips {
    /// @dev The members of each hook's `Reason`, in their order.
    string internal constant STEWARD_REASONS =
        "None NoPolicy Disabled MarketHeld ScoreUnknown ScoreStale ScoreDegraded OutOfDistribution SpreadTooWide "
        "TooFewContributors AlreadyThere TooSoon BudgetSpent DriftReached GapViolated NotQueued StillWaiting Expired "
        "AlreadyQueued AdapterFailed Kept StepTooFine BonusViolated NotAnnounced NoticeRunning";
    string internal constant GUARDIAN_REASONS =
        "None NoPolicy Disabled ScoreUnknown ScoreStale RoundAlreadyUsed NoBreach Dwelling AlreadyThere BudgetSpent "
        "AdapterFailed AuthorityOver";

    bytes32 private constant MARKET_SKIPPED = keccak256("MarketSkipped(bytes32,uint8,bytes)");
    bytes4 private constant ERROR_WITH_TEXT = bytes4(keccak256("Error(string)"));

    /// @dev Reads the logs since `recordLogs`. The reason is 0 if the hook has not skipped.
    function find(address hook, string memory names) internal returns (uint8 reason, string memory words) {
        ICheats.Log[] memory logs = CHEATS.getRecordedLogs();
        bytes memory cause = "";

        for (uint256 i = 0; i < logs.length; ++i) {
            if (logs[i].emitter != hook || logs[i].topics[0] != MARKET_SKIPPED) continue;
            (reason, cause) = abi.decode(logs[i].data, (uint8, bytes));
        }

        words = CHEATS.split(names, " ")[reason];
        if (cause.length > 0) words = string.concat(words, ", which reverted with ", _describe(cause));
    }

    function _describe(bytes memory cause) private pure returns (string memory) {
        // The selector, the offset and the length come before a text. The hook may have cut its end off.
        uint256 start = 4 + 32 + 32;
        if (bytes4(cause) != ERROR_WITH_TEXT || cause.length <= start) return CHEATS.toString(cause);

        bytes memory text = "";
        for (uint256 i = start; i < cause.length && cause[i] != 0; ++i) text = bytes.concat(text, cause[i]);

        return string(text);
    }
}
