// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICometConfigurator} from "../../../contracts/interfaces/comet/ICometConfigurator.sol";
import {CometFactoryDouble} from "./CometConfiguratorDouble.sol";

/// @notice A double of Compound's CometFactoryV2. Markets share it, and its address and code stay when the DAO selects
/// another version. A plain factory stands in for each version's code.
contract CometVersionedFactoryDouble {
    error OnlyTimelock();

    address public immutable timelock;

    CometFactoryDouble private _builder;
    uint64 private _major = 1;

    constructor(CometFactoryDouble builder, address newTimelock) {
        _builder = builder;
        timelock = newTimelock;
    }

    function setVersion(CometFactoryDouble builder) external {
        if (msg.sender != timelock) revert OnlyTimelock();

        _builder = builder;
        ++_major;
    }

    function clone(ICometConfigurator.Configuration calldata config) external returns (address) {
        return _builder.clone(config);
    }

    function version() external view returns (uint64 major, uint64 minor, uint64 patch, string memory alternative) {
        return (_major, 0, 0, "");
    }
}
