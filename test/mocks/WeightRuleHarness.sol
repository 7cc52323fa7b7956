// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICommittee} from "../../contracts/interfaces/ICommittee.sol";
import {WeightRule} from "../../contracts/libraries/ledger/WeightRule.sol";

/// @notice Closes many epochs in one call, for members that each have their own operator and model.
contract WeightRuleHarness {
    /// @return After how many epochs the last member weighs `demotedBps` or less; zero if it never does.
    function findDemotion(
        WeightRule.Policy calldata policy,
        uint16[] calldata base,
        WeightRule.Skill[][] calldata epochs,
        uint16 demotedBps
    ) external pure returns (uint256) {
        ICommittee.MemberConfig[] memory members = new ICommittee.MemberConfig[](base.length);
        uint16[] memory weights = base;

        for (uint256 epoch = 0; epoch < epochs.length; ++epoch) {
            for (uint256 i = 0; i < members.length; ++i) {
                members[i].operator = address(uint160(i));
                members[i].modelHash = bytes32(i);
                members[i].weightBps = weights[i];
            }

            (weights, ) = WeightRule.next(policy, members, base, (members.length - 1) / 3, epochs[epoch]);
            if (weights[members.length - 1] <= demotedBps) return epoch + 1;
        }

        return 0;
    }
}
