// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ScriptedOracle} from "./ScriptedOracle.sol";

/// @notice A scripted oracle that also tells the length of its rounds.
contract HourlyOracle is ScriptedOracle {
    function roundLength() external pure returns (uint32) {
        return 1 hours;
    }
}
