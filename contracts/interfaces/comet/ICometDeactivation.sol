// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice How the newer version of Compound v3 takes one collateral out of use.
interface ICometDeactivation {
    /// @notice The collateral then backs no new loan and no withdrawal, and can be neither supplied nor transferred. It still
    /// counts against liquidation. Only the pause guardian may call this, and only the governor can undo it.
    function deactivateCollateral(uint24 index) external;
}
