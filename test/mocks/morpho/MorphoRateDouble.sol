// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IIrm, Market, MarketParams} from "@morpho-org/morpho-blue/src/interfaces/IIrm.sol";

/// @notice Interest of 10 % a year, whatever is borrowed. A test may break the markets of one oracle.
contract MorphoRateDouble is IIrm {
    enum Fault {
        None,
        Reverts,
        BurnsGas
    }

    error Broken();

    mapping(address oracle => Fault) private _faults;

    function setFault(address oracle, Fault fault) external {
        _faults[oracle] = fault;
    }

    function borrowRate(MarketParams memory params, Market memory market) external view returns (uint256) {
        return borrowRateView(params, market);
    }

    function borrowRateView(MarketParams memory params, Market memory) public view returns (uint256) {
        Fault fault = _faults[params.oracle];
        if (fault == Fault.Reverts) revert Broken();
        if (fault == Fault.BurnsGas) {
            // Safe: touches no memory.
            assembly ("memory-safe") {
                invalid()
            }
        }
        return uint256(0.1e18) / 365 days;
    }
}
