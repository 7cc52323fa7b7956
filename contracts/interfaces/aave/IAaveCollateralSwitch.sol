// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice How an account that a borrower has approved as position manager switches a collateral off; Aave v3.4 and later.
interface IAaveCollateralSwitch {
    function isApprovedPositionManager(address user, address positionManager) external view returns (bool);

    function setUserUseReserveAsCollateralOnBehalfOf(address asset, bool useAsCollateral, address onBehalfOf) external;
}
