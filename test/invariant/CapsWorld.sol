// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICapAdapter} from "../../contracts/interfaces/ICapAdapter.sol";
import {Parameter, UNLIMITED} from "../../contracts/interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../../contracts/interfaces/ICollateralSteward.sol";
import {MarketId} from "../../contracts/types/MarketId.sol";

uint128 constant UNIT = 1e6;

/// @notice A reserve that is its own adapter and its own steward. It writes whatever it is told, so that only
/// `TrailingCaps` keeps the guarantees.
contract CapsWorld is ICapAdapter {
    uint128[2] public caps = [UNLIMITED, UNLIMITED];
    uint256[2] public used = [uint256(1_000 * UNIT), 400 * UNIT];
    bool[2] public stewardOwns;
    bool public held;
    /// @notice It keeps another cap than it was given.
    bool public misreports;
    uint256 public usedAt;

    function use(uint256 index, uint256 amount) external {
        (used[index], usedAt) = (amount, block.timestamp);
    }

    function setCap(uint256 index, uint128 value) external {
        caps[index] = value;
    }

    function set(bool newHeld, bool newMisreports, bool[2] calldata owns) external {
        (held, misreports, stewardOwns) = (newHeld, newMisreports, owns);
    }

    function writeCap(address, address, Parameter parameter, uint128 value) external {
        caps[uint8(parameter) - uint8(Parameter.SupplyCap)] = misreports ? UNLIMITED : value;
    }

    function usageOf(address, address) external view returns (Usage memory) {
        return Usage(caps, used, UNIT, 1e12 * UNIT, usedAt < block.timestamp, held);
    }

    function policyOf(MarketId) external view returns (ICollateralSteward.Policy memory policy) {
        for (uint256 i = 0; i < 2; ++i) policy.rules[2 + i].anchor = stewardOwns[i] ? 1 : 0;
    }

    function adjustable(address, address) external pure returns (uint8) {
        return 0x0C;
    }
}
