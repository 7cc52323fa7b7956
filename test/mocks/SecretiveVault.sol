// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";
import {ScriptedVault} from "./ScriptedVault.sol";

/// @notice A vault that can refuse to tell its `totalAssets` or its `totalSupply`.
contract SecretiveVault is ScriptedVault {
    bytes4 private _refused;

    constructor(IERC20 asset_, uint8 offset) ScriptedVault(asset_, offset) {}

    function refuse(bytes4 selector) external {
        _refused = selector;
    }

    function totalAssets() public view override returns (uint256) {
        require(msg.sig != _refused);
        return super.totalAssets();
    }

    function totalSupply() public view override(ERC20, IERC20) returns (uint256) {
        require(msg.sig != _refused);
        return super.totalSupply();
    }
}
