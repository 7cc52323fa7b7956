// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC20, ERC4626, IERC20} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";

/// @notice OpenZeppelin's vault with a name. It only holds what is deposited.
contract DemoVault is ERC4626 {
    constructor(IERC20 token, string memory name, string memory symbol) ERC20(name, symbol) ERC4626(token) {}
}
