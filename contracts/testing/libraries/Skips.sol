// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {ICollateralAdapter} from "../../interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {IPauseAdapter} from "../../interfaces/IPauseAdapter.sol";
import {IPauseGuardian} from "../../interfaces/IPauseGuardian.sol";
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

    /// @dev The reasons that mean that nothing is due, one bit each. A revert would undo what the hook has counted.
    uint256 internal constant STEWARD_IDLE = 1 << uint8(ICollateralSteward.Reason.AlreadyThere);
    uint256 internal constant GUARDIAN_IDLE =
        (1 << uint8(IPauseGuardian.Reason.NoBreach)) |
            (1 << uint8(IPauseGuardian.Reason.Dwelling)) |
            (1 << uint8(IPauseGuardian.Reason.AlreadyThere));

    bytes32 private constant MARKET_SKIPPED = keccak256("MarketSkipped(bytes32,uint8,bytes)");
    bytes4 private constant ERROR_WITH_TEXT = bytes4(keccak256("Error(string)"));

    /// @dev Foundry and Hardhat print this event among a test's logs.
    event log(string text);

    /// @dev Reads the logs since `recordLogs`, and reverts if the hook has skipped for a reason outside `idle`.
    function check(
        address hook,
        string memory name,
        string memory reasons,
        uint256 idle
    ) internal returns (bool acted) {
        ICheats.Log[] memory logs = CHEATS.getRecordedLogs();

        for (uint256 i = 0; i < logs.length; ++i) {
            if (logs[i].emitter != hook || logs[i].topics[0] != MARKET_SKIPPED) continue;

            (uint8 reason, bytes memory cause) = abi.decode(logs[i].data, (uint8, bytes));
            string memory words = CHEATS.split(reasons, " ")[reason];
            words = string.concat("The ", name, " skipped the market: ", words);
            if (cause.length > 0) words = string.concat(words, ", which reverted with ", describe(cause));

            emit log(words);
            require((idle >> reason) & 1 == 1, words);
            return false;
        }

        return true;
    }

    /// @dev A revert's text, or advice on the usual mistakes in an adapter. Any other error stays hexadecimal.
    function describe(bytes memory cause) internal pure returns (string memory) {
        bytes4 id = bytes4(cause);

        // Both errors end with bytes, after their offset and length. The hook may have cut the end off.
        if (id == IPauseGuardian.AdapterPowerless.selector) return describe(_readEnd(cause, 4 + 32 + 32));
        if (id == ERROR_WITH_TEXT) return string(_readEnd(cause, 4 + 32));

        if (id == ICollateralAdapter.OnlySteward.selector) return "OnlySteward: give the adapter suite.steward().";
        if (id == IPauseAdapter.OnlyGuardian.selector) return "OnlyGuardian: give the adapter suite.guardian().";
        if (id == IPauseGuardian.RungNotReached.selector) return "RungNotReached: the switch still reads as off.";
        if (id == ICollateralAdapter.NotAdjustable.selector) {
            return "NotAdjustable: the adapter has lost its role, or the LTV equals the threshold.";
        }
        if (id == ICollateralSteward.PostConditionViolated.selector) {
            return "PostConditionViolated: the adapter reads other values than the steward has set.";
        }

        return CHEATS.toString(cause);
    }

    /// @dev The bytes whose length stands in the word at this position.
    function _readEnd(bytes memory data, uint256 position) private pure returns (bytes memory end) {
        uint256 length = 0;

        for (uint256 i = position; i < data.length; ++i) {
            if (i < position + 32) length = (length << 8) | uint8(data[i]);
            else if (end.length < length) end = bytes.concat(end, data[i]);
        }
    }
}
