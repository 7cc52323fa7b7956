// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Answers as Curve's address provider and its registry do, and passes on what is asked of Uniswap's factory.
contract ExchangeRegistry {
    ExchangeRegistry private immutable _FACTORY;
    address private immutable _CURVE_POOL;

    /// @param curvePool Is named for every pair.
    constructor(ExchangeRegistry factory, address curvePool) {
        (_FACTORY, _CURVE_POOL) = (factory, curvePool);
    }

    function getPool(address a, address b, uint24 fee) external view returns (address) {
        return _FACTORY.getPool(a, b, fee);
    }

    // solhint-disable func-name-mixedcase

    function get_address(uint256 id) external view returns (address) {
        return id == 7 ? address(this) : address(0);
    }

    function find_pools_for_coins(address, address) external view returns (address[] memory pools) {
        pools = new address[](1);
        pools[0] = _CURVE_POOL;
    }
}
