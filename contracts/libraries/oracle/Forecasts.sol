// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";

/// @notice The form in which forecasts are published and committed to (R14).
library Forecasts {
    /// @notice The vectors of some members, one after the other. Each must have been checked for its length.
    function join(
        IRiskOracle.SignedObservation[] calldata observations,
        uint256 members
    ) internal pure returns (bytes memory scores) {
        for (uint256 i = 0; i < observations.length; ++i) {
            IRiskOracle.SignedObservation calldata signed = observations[i];
            if ((members >> signed.member) & 1 == 1) scores = bytes.concat(scores, signed.scores);
        }
    }

    /// @notice It is short enough to share a slot with `members`.
    function hash(
        bytes32 configDigest,
        uint64 observedAt,
        uint32 members,
        bytes memory scores
    ) internal pure returns (bytes28) {
        return bytes28(keccak256(abi.encodePacked(configDigest, observedAt, members, scores)));
    }
}
