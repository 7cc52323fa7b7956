// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The setter of an e-mode's ratios in Venus's core pool.
interface IVenusEModes {
    /// @notice Sets both ratios of a market in an e-mode, or outside of e-modes for number 0. The pool may refuse with a code,
    /// so read the state back.
    function setCollateralFactor(uint96 eMode, address market, uint256 factor, uint256 threshold) external;
}
