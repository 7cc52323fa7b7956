// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Aave's PriceOracleSentinel, with a sequencer that a test takes down.
contract ScriptedSentinel {
    bool public isLiquidationAllowed = true;
    bool public isBorrowAllowed = true;

    function setSequencer(bool up) external {
        (isLiquidationAllowed, isBorrowAllowed) = (up, up);
    }
}
