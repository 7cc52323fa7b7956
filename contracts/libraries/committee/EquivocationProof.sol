// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {ObservationHash} from "../oracle/ObservationHash.sol";

/// @notice Two different observations of one signer for one round, under any oracle's EIP-712 domain (R11).
library EquivocationProof {
    /// @notice The two observations are of different rounds, so they prove no equivocation.
    /// @custom:advice Submit two different observations that one key signed for the same round.
    error RoundsDiffer(uint64 first, uint64 second);

    /// @notice Both observations have the same content. Signing one observation twice is not equivocation.
    /// @custom:advice Submit two observations of one round that differ in at least one signed field.
    error SameObservation(bytes32 digest);

    /// @notice The signature of the observation with this digest is malformed: it recovers no key, or its s is in the
    /// upper half.
    /// @custom:advice Pass `r` and `vs` of the member's signature in the EIP-2098 form.
    error NobodySigned(bytes32 digest);

    /// @notice The two signatures recover different signers. A changed field, or a signature for another oracle, has
    /// this effect too.
    /// @custom:advice Pass two observations that one key signed for this oracle, each exactly as it was signed and with
    /// its own signature.
    error SignersDiffer(address first, address second);

    /// @notice Reverts unless one signer signed both.
    /// @param ra First half of the EIP-2098 signature of `a`, `vsa` the second; so with `b`.
    function check(
        bytes32 domain,
        IRiskOracle.Observation calldata a,
        bytes32 ra,
        bytes32 vsa,
        IRiskOracle.Observation calldata b,
        bytes32 rb,
        bytes32 vsb
    ) internal pure returns (address signer, bytes32 firstDigest, bytes32 secondDigest) {
        (signer, firstDigest) = _recover(domain, a, ra, vsa);
        address other;
        (other, secondDigest) = _recover(domain, b, rb, vsb);
        if (signer != other) revert SignersDiffer(signer, other);
        if (a.round != b.round) revert RoundsDiffer(a.round, b.round);
        if (firstDigest == secondDigest) revert SameObservation(firstDigest);
    }

    function _recover(
        bytes32 domain,
        IRiskOracle.Observation calldata observation,
        bytes32 r,
        bytes32 vs
    ) private pure returns (address signer, bytes32 digest) {
        digest = ObservationHash.digestOf(observation, domain);
        (signer, , ) = ECDSA.tryRecover(digest, r, vs);
        if (signer == address(0)) revert NobodySigned(digest);
    }
}
