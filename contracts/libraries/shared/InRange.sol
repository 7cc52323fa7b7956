// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A parameter is outside its bounds.
/// @param field Name of the policy's field.
/// @custom:advice Choose a value from `min` to `max`. Some bounds depend on other parameters or on the committee's
/// size, so you may have to change those instead.
error ValueOutOfRange(bytes32 field, uint256 value, uint256 min, uint256 max);

/// @notice Reverts unless min <= value <= max.
function requireInRange(bytes32 field, uint256 value, uint256 min, uint256 max) pure {
    if (value < min || value > max) revert ValueOutOfRange(field, value, min, max);
}
