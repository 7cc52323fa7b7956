// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @notice Keeps the deposits of many accounts, with the functions that Compound v3 has for collateral.
contract SharedPool {
    mapping(address account => mapping(IERC20 token => uint256)) public depositOf;

    function supplyTo(address to, IERC20 token, uint256 amount) external {
        depositOf[to][token] += amount;
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amount);
    }

    function withdraw(IERC20 token, uint256 amount) external {
        withdrawTo(msg.sender, token, amount);
    }

    function withdrawTo(address to, IERC20 token, uint256 amount) public {
        depositOf[msg.sender][token] -= amount;
        SafeERC20.safeTransfer(token, to, amount);
    }
}
