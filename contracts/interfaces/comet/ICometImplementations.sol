// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The part of Compound v3's CometProxyAdmin that says which code a market runs.
interface ICometImplementations {
    /// @notice Returns the implementation behind a market's proxy.
    function getProxyImplementation(address comet) external view returns (address);
}
