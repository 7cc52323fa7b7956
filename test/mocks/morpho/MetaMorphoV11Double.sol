// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMorpho} from "@morpho-org/morpho-blue/src/interfaces/IMorpho.sol";
import {IERC20, Math} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";
import {MetaMorphoDouble} from "./MetaMorphoDouble.sol";

/// @notice As MetaMorpho 1.1, whose shares keep their price after a loss. `lostAssets` follows only at the next deposit.
/// Left out: that bookkeeping for withdrawals.
contract MetaMorphoV11Double is MetaMorphoDouble {
    uint256 public lostAssets;
    uint256 private _lastTotal;

    constructor(address dao, IMorpho blue, uint256 wait, IERC20 lent) MetaMorphoDouble(dao, blue, wait, lent) {}

    function deposit(uint256 assets, address receiver) public override returns (uint256 shares) {
        lostAssets = totalAssets() - super.totalAssets();
        shares = super.deposit(assets, receiver);
        _lastTotal = totalAssets();
    }

    function totalAssets() public view override returns (uint256) {
        return Math.max(_lastTotal, super.totalAssets() + lostAssets);
    }
}
