// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IPauseAdapter} from "./IPauseAdapter.sol";

/// @notice A pause adapter whose rungs set switches that all assets of a pool share. The guardian asks every adapter these
/// questions, and takes one that does not answer for an ordinary `IPauseAdapter`.
interface IPoolWidePauseAdapter is IPauseAdapter {
    /// @notice The policy lets a score cause a pause, but this adapter's pause stops withdrawals and is reserved for
    /// emergency orders.
    /// @custom:advice Set the `enter` of the rung Pause to 0. To let members order a pause, set the emergency `ceiling`
    /// to Pause.
    error PauseNeedsOrder(address adapter);

    /// @notice Whether the asset's own switch of a freeze is set while a shared one is open. Lifting another asset's freeze
    /// does that, and is no decision about this asset. False for an asset that is retired: it backs no loan, and is not lent.
    function isFreezeUndone(address target, address asset) external view returns (bool);

    /// @notice Whether only an emergency order may raise the ladder to Pause.
    function isPauseByOrderOnly() external view returns (bool);
}
