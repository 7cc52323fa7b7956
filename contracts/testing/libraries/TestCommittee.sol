// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {ICommittee} from "../../interfaces/ICommittee.sol";
import {IModelRegistry} from "../../interfaces/IModelRegistry.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {MarketId} from "../../types/MarketId.sol";
import {CHEATS} from "./Cheats.sol";

/// @dev Four members whose keys everybody knows. They sign real reports, as those of committee.ts do.
library TestCommittee {
    uint8 private constant MEMBERS = 4;
    uint16 private constant ABSTAIN = 0x3fff;
    bytes32 private constant MODEL = keccak256("Breakwater test model");
    bytes32 private constant OBSERVATION_TYPE = keccak256(
        "Observation(bytes32 configDigest,uint64 round,uint64 observedAt,uint64 blockNumber,bytes32 blockHash,"
        "bytes32 snapshotRoot,bytes32 modelHash,bytes32 explanationRoot,bytes scores)"
    );

    function seat(ICommittee committee, IModelRegistry registry) internal {
        registry.propose(MODEL, MODEL, "test");
        registry.startShadow(MODEL, MODEL, "test");
        registry.activate(MODEL);

        ICommittee.MemberConfig[] memory members = new ICommittee.MemberConfig[](MEMBERS);
        for (uint8 member = 0; member < MEMBERS; ++member) {
            address signer = CHEATS.addr(_keyOf(member));
            members[member] = ICommittee.MemberConfig(signer, signer, MODEL, 25_00);
        }

        committee.configure({members: members, faults: 1, minModels: 1, minOperators: 1});
    }

    /// @dev Moves the chain to the next round. All members cast this vote on the markets, and abstain from the others.
    function submit(IRiskOracle oracle, MarketId[] memory markets, uint16 vote) internal {
        IRiskOracle.Report memory report = _startRound(uint64(oracle.roundLength().toSeconds()));

        MarketId[] memory listed = oracle.marketIds();
        for (uint256 i = 0; i < markets.length; ++i) report.marketMask |= _findBit(listed, markets[i]);

        bytes memory scores = "";
        for (uint256 i = 0; i < listed.length; ++i) {
            scores = abi.encodePacked(scores, (report.marketMask >> i) & 1 == 1 ? vote : ABSTAIN);
        }

        report.observations = _sign(_digest(oracle, report, scores), scores);
        oracle.submit(report);
    }

    /// @dev The casts are safe, because seconds and block numbers fit 64 bits.
    function _startRound(uint64 length) private returns (IRiskOracle.Report memory report) {
        report.round = uint64(block.timestamp) / length + 1;
        report.observedAt = report.round * length;
        report.blockNumber = uint64(block.number) + 1;
        report.blockHash = keccak256(abi.encode(report.blockNumber));

        CHEATS.warp(report.observedAt);
        CHEATS.roll(report.blockNumber + 1);
        CHEATS.setBlockhash(report.blockNumber, report.blockHash);
    }

    function _digest(
        IRiskOracle oracle,
        IRiskOracle.Report memory report,
        bytes memory scores
    ) private view returns (bytes32) {
        bytes memory observation = bytes.concat(
            abi.encode(OBSERVATION_TYPE, oracle.configDigest(), report.round, report.observedAt, report.blockNumber),
            abi.encode(report.blockHash, bytes32(0), MODEL, bytes32(0), keccak256(scores))
        );

        return keccak256(abi.encodePacked(hex"1901", oracle.domainSeparator(), keccak256(observation)));
    }

    function _sign(
        bytes32 digest,
        bytes memory scores
    ) private pure returns (IRiskOracle.SignedObservation[] memory signed) {
        signed = new IRiskOracle.SignedObservation[](MEMBERS);

        for (uint8 member = 0; member < MEMBERS; ++member) {
            (uint8 v, bytes32 r, bytes32 s) = CHEATS.sign(_keyOf(member), digest);
            bytes32 vs = s | bytes32(uint256(v - 27) << 255);
            signed[member] = IRiskOracle.SignedObservation(member, 0, 0, scores, r, vs);
        }
    }

    function _findBit(MarketId[] memory listed, MarketId market) private pure returns (uint64) {
        for (uint256 i = 0; i < listed.length; ++i) if (listed[i] == market) return uint64(1 << i);

        revert("The oracle does not list this market: take its id from guard or list.");
    }

    function _keyOf(uint8 member) private pure returns (uint256) {
        return uint256(keccak256(abi.encode("Breakwater test member", member)));
    }
}
