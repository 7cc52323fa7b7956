// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Takes the income of Venus's markets, and does nothing with it.
contract ProtocolShareReserveStub {
    receive() external payable {}

    function updateAssetsState(address comptroller, address asset, uint8 incomeType) external {}
}
