// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What an adapter can do besides where `ICollateralAdapter.eModesOf` is not 0: close a category to new loans
/// against the asset, and open it again. Masks hold bit i for category i.
interface IEModeAdapter {
    /// @notice The asset is not collateral in this eMode category, so the category cannot be closed or opened for it.
    /// @custom:advice Name only categories that the adapter's `eModesOf` returns for the asset.
    error NotInEMode(address asset, uint8 category);

    /// @notice Those of the named categories in which the asset is collateral: open or closed to new loans against it.
    function namedEModes(
        address target,
        address asset,
        uint256 categories
    ) external view returns (uint256 open, uint256 closed);

    /// @notice Closes or opens the named categories; one that stands so already is left. Only the steward; refuses a held
    /// market.
    function setEModesClosed(address target, address asset, uint256 categories, bool closed) external;
}
