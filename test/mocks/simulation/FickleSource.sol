// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @notice A stranger's contract that takes any call. It pays a withdrawal while it has the money, and then pays nothing.
contract FickleSource {
    receive() external payable {}

    fallback() external {}

    /// @notice Spends the caller's allowance, by a function that no node can decode.
    function pull(IERC20 token, address to, uint256 amount) external {
        SafeERC20.safeTransferFrom(token, msg.sender, to, amount);
    }

    function unstake(IERC4626 vault, uint256 shares) external {
        vault.redeem(shares, msg.sender, msg.sender);
    }

    function unstakeFor(IERC4626 vault, address to) external {
        vault.redeem(vault.balanceOf(address(this)), to, address(this));
    }

    function sendERC20(IERC20 token, address to, uint256 amount) external {
        SafeERC20.safeTransfer(token, to, amount);
    }

    function reward(IERC20 token, address to, uint256 amount) external {
        SafeERC20.safeTransfer(token, to, amount);
    }

    function withdraw(IERC20 token, uint256 amount) external {
        if (token.balanceOf(address(this)) >= amount) SafeERC20.safeTransfer(token, msg.sender, amount);
    }
}
