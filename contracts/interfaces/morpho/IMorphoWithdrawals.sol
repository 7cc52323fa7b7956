// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IMorphoBlue} from "./IMorphoBlue.sol";

/// @notice How a Vault V2 takes money back.
interface IMorphoDeallocation {
    /// @notice From a route into the vault. Only an allocator or a sentinel.
    /// @param data A market's parameters for a route to Morpho Blue, nothing for one to a MetaMorpho vault.
    function deallocate(address route, bytes calldata data, uint256 assets) external;
}

/// @notice What a route to Morpho Blue can take back.
interface IMorphoRouteSupply {
    /// @notice With interest up to now, and without what strangers have supplied in the route's name.
    function expectedSupplyAssets(bytes32 marketId) external view returns (uint256);
}

/// @notice How a MetaMorpho vault moves money between its markets. It holds none itself.
interface IMetaMorphoReallocation {
    /// @param assets What the vault shall have in the market; the largest number stands for all that was withdrawn before.
    struct MarketAllocation {
        IMorphoBlue.MarketParams marketParams;
        uint256 assets;
    }

    /// @notice Only an allocator, the curator or the owner. All that is withdrawn must be supplied again, within the caps.
    function reallocate(MarketAllocation[] calldata allocations) external;
}

/// @notice How a MetaMorpho vault routes deposits.
interface IMetaMorphoDeposits {
    /// @notice Sets the markets that deposits go to. With none, every deposit reverts. Only an allocator, the curator or the owner.
    function setSupplyQueue(bytes32[] calldata marketIds) external;
}

/// @notice Whether a MetaMorpho vault takes deposits.
interface IMetaMorphoSupplyQueue {
    /// @notice How many markets deposits go to.
    function supplyQueueLength() external view returns (uint256);
}
