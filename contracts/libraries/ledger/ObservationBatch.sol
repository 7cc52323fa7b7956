// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICommittee} from "../../interfaces/ICommittee.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {ISkillLedger} from "../../interfaces/ISkillLedger.sol";
import {Seat} from "../../types/Seat.sol";
import {ObservationHash} from "../oracle/ObservationHash.sol";
import {ScoreVector} from "../oracle/ScoreVector.sol";

/// @notice Verifies signed observations as a report carries them, outside of a report: as many as there are, past
/// rounds too (R2).
library ObservationBatch {
    using ObservationHash for ObservationHash.Preimage;

    /// @param committeeDigest The committee under which they were signed, `marketsDigest` the market set.
    struct Terms {
        bytes32 committeeDigest;
        bytes32 marketsDigest;
        uint256 markets;
    }

    /// @notice What an observation binds of the committee and the market set.
    function configDigest(Terms memory terms) internal pure returns (bytes32) {
        return keccak256(abi.encode(terms.committeeDigest, terms.marketsDigest));
    }

    /// @notice Reverts unless every observation is well formed and its member's.
    function verify(
        Terms memory terms,
        IRiskOracle.Report calldata report,
        ICommittee committee,
        bytes32 domain
    ) internal view {
        (, Seat[] memory seats, bytes32[] memory models) = _seats(
            report.observations,
            committee,
            terms.committeeDigest
        );
        ObservationHash.Preimage memory preimage = ObservationHash.begin(
            report,
            configDigest(terms),
            terms.markets,
            domain
        );

        for (uint256 i = 0; i < seats.length; ++i) {
            preimage.verify({
                signed: report.observations[i],
                scores: report.observations[i].scores,
                seat: seats[i],
                modelHash: models[seats[i].modelIndex()]
            });
        }
    }

    /// @notice Reverts unless every vector of scores is well formed. It reads no signature.
    /// @return faults f of the committee by which they count.
    /// @return seats Who they are of, in the order of the observations.
    function seat(
        Terms memory terms,
        IRiskOracle.Report calldata report,
        ICommittee committee
    ) internal view returns (uint8 faults, Seat[] memory seats) {
        (faults, seats, ) = _seats(report.observations, committee, terms.committeeDigest);

        for (uint256 i = 0; i < seats.length; ++i) {
            ScoreVector.check(report.observations[i].member, report.observations[i].scores, terms.markets);
        }
    }

    /// @dev Who should have signed, under a configuration that seats the same signers and models as the present one. Where
    /// it had another f, they count with the f and the weights of the present one.
    function _seats(
        IRiskOracle.SignedObservation[] calldata observations,
        ICommittee committee,
        bytes32 committeeDigest
    ) private view returns (uint8 faults, Seat[] memory seats, bytes32[] memory models) {
        if (observations.length == 0) revert ISkillLedger.EmptyBatch();
        uint256 members = ObservationHash.membersOf(observations);
        (faults, seats, models) = committee.rosterAt(committeeDigest, members);
        bytes32 present = committee.digest();
        if (committeeDigest == present) return (faults, seats, models);
        // A digest of another configuration may seat others at the same index, or with other models.
        (uint8 faultsNow, Seat[] memory seatsNow, bytes32[] memory modelsNow) = committee.rosterAt(present, members);
        for (uint256 i = 0; i < seats.length; ++i) {
            bool same =
                seats[i].signer() == seatsNow[i].signer() &&
                    models[seats[i].modelIndex()] == modelsNow[seatsNow[i].modelIndex()];
            if (!same) revert ISkillLedger.SeatChanged(observations[i].member);
        }
        // As many liars as the present f allows for could be a quorum of a lower one, and outweigh it.
        if (faultsNow != faults) return (faultsNow, seatsNow, modelsNow);
    }
}
