// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20, IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";

/// @notice What a `VaultV2Double` lends through: Morpho calls it an adapter.
abstract contract RouteDouble {
    address public immutable parentVault;

    constructor(address vault, address spender) {
        parentVault = vault;
        IERC20(IERC4626(vault).asset()).approve(spender, type(uint256).max);
    }

    /// @notice Lends what it was sent or, below 0, pays back to the vault. Returns the ids whose caps count, and
    /// what it has under the last of them now.
    function move(bytes calldata data, int256 assets) external virtual returns (bytes32[] memory ids, uint256 held);

    function realAssets() external view virtual returns (uint256);

    function _ownId() internal view returns (bytes32) {
        return keccak256(abi.encode("this", address(this)));
    }
}
