// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {RouteDouble} from "./RouteDouble.sol";

/// @notice Lends to a MetaMorpho vault. No collateral's cap counts for that.
contract VaultRouteDouble is RouteDouble {
    IERC4626 public immutable morphoVaultV1;

    constructor(address vault, IERC4626 inner) RouteDouble(vault, address(inner)) {
        morphoVaultV1 = inner;
    }

    function move(bytes calldata, int256 assets) external override returns (bytes32[] memory ids, uint256 held) {
        if (assets > 0) morphoVaultV1.deposit(uint256(assets), address(this));
        else if (assets < 0) morphoVaultV1.withdraw(uint256(-assets), parentVault, address(this));
        ids = new bytes32[](1);
        ids[0] = _ownId();
        held = realAssets();
    }

    function realAssets() public view override returns (uint256) {
        return morphoVaultV1.previewRedeem(morphoVaultV1.balanceOf(address(this)));
    }
}
