// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Id, IMorpho} from "@morpho-org/morpho-blue/src/interfaces/IMorpho.sol";
import {MarketRouteDouble} from "./MarketRouteDouble.sol";

/// @notice Adds the write-off of Morpho's `MorphoMarketV1AdapterV2`, without its timelock. Burnt shares stay in the route's
/// name on Morpho Blue, and their market stays listed until the vault next moves money there.
contract BurningRouteDouble is MarketRouteDouble {
    event BurnShares(Id indexed id, uint256 shares);

    constructor(address vault, IMorpho blue, address irm) MarketRouteDouble(vault, blue, irm) {}

    function burnShares(Id id) external {
        emit BurnShares(id, supplyShares[id]);
        delete supplyShares[id];
    }
}
