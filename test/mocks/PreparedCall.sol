// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @notice Makes a stored call, of which the calldata of `poke` shows nothing.
contract PreparedCall {
    address private _target;
    bytes private _data;

    function prepare(address target, bytes calldata data) external {
        (_target, _data) = (target, data);
    }

    function poke() external {
        Address.functionCall(_target, _data);
    }
}
