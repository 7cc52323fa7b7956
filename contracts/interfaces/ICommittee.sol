// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Seat} from "../types/Seat.sol";
import {IRoster} from "./IRoster.sol";

/// @notice Who may sign observations, with which model and which weight.
interface ICommittee is IRoster {
    /// @param signer Address of the report key.
    /// @param operator Who runs the node; one operator may run several members.
    /// @param modelHash sha256 of the ONNX file that the member runs; active in the model registry.
    /// @param weightBps Share of the vote; all weights sum to 100_00, none exceeds 33_33.
    struct MemberConfig {
        address signer;
        address operator;
        bytes32 modelHash;
        uint16 weightBps;
    }

    /// @notice The constructor's model registry is the zero address.
    /// @custom:advice Deploy the `ModelRegistry` first, and pass its address.
    error ZeroRegistry();

    /// @notice The configuration has more than `maximum` members.
    /// @custom:advice Remove members until at most `maximum` remain.
    error TooManyMembers(uint256 members, uint256 maximum);

    /// @notice The configuration has fewer than 3f + 1 members, where f is `faults`.
    /// @custom:advice Add members, or lower `faults`. The smallest committee has four members and tolerates one fault.
    error TooFewMembers(uint256 members, uint256 faults);

    /// @notice The configuration tolerates no faulty member.
    /// @custom:advice Set `faults` to at least 1, which needs at least four members.
    error FaultsZero();

    /// @notice The signer of the member at this index is the zero address.
    /// @custom:advice Enter the address of that member's report key.
    error ZeroSigner(uint256 member);

    /// @notice The member at this index has the same signer as an earlier member.
    /// @custom:advice Give each member its own report key.
    error DuplicateSigner(uint256 member, address signer);

    /// @notice The member at this index has more than a third of the total weight.
    /// @custom:advice Lower its weight to at most `maximum`, and give the difference to other members.
    error WeightTooLarge(uint256 member, uint256 weightBps, uint256 maximum);

    /// @notice The members' weights do not add up to 100_00 bps.
    /// @custom:advice Adjust the weights so that their sum is exactly `expected`.
    error WeightsDoNotSum(uint256 sum, uint256 expected);

    /// @notice The f heaviest members weigh at least as much as the f + 1 lightest, so faulty members could decide the
    /// median (R6).
    /// @custom:advice Spread the weights more evenly, until `heaviest` is below `lightest`.
    error WeightsUnbalanced(uint256 heaviest, uint256 lightest);

    /// @notice The configuration's `minModels` is zero, or exceeds the number of distinct models that its members run.
    /// @custom:advice Choose a value from 1 to `distinctModels`, or add members with other models.
    error MinModelsOutOfRange(uint256 minModels, uint256 distinctModels);

    /// @notice The configuration's `minOperators` is zero, or exceeds the number of distinct operators among its
    /// members.
    /// @custom:advice Choose a value from 1 to `distinctOperators`, or add members of other operators.
    error MinOperatorsOutOfRange(uint256 minOperators, uint256 distinctOperators);

    /// @notice A member's model has not been activated in the registry, or has been retired.
    /// @custom:advice Leave the members that run it out of a report or an emergency order. For `configure`, activate
    /// the model first or choose another, because a retired model can never return.
    error ModelNotActive(bytes32 modelHash);

    /// @notice The committee has no member at this index.
    /// @custom:advice Use an index below `members`. `indexOf` returns a signer's present index.
    error UnknownMember(uint256 member, uint256 members);

    /// @notice The member is already suspended.
    /// @custom:advice Nothing more is needed, because the suspension lasts until the DAO calls `reinstate`.
    error MemberSuspendedAlready(uint8 member);

    /// @notice This contract has not suspended the member, so it cannot reinstate it.
    /// @custom:advice Check the member's index. A mirror cannot lift a suspension by the home committee: reinstate the
    /// member on the home chain.
    error MemberNotSuspended(uint8 member);

    /// @notice The signer's stakes are below the minimum bond, or the signer was slashed. A stake whose exit was
    /// requested does not count.
    /// @custom:advice Call `deposit` or `cancelExit` in `MemberBonds` until `isBonded` is true. A slashed signer must
    /// be replaced with a new key.
    error NotBonded(uint256 member, address signer);

    /// @notice The signer is bonded, or the committee requires no bonds, so `suspendUnbonded` does not apply.
    /// @custom:advice To suspend the member for another reason, ask a holder of REVOKER_ROLE to call `suspend`.
    error MemberBonded(uint8 member, address signer);

    /// @notice The number of new weights differs from the number of members.
    /// @custom:advice Pass one weight for each member in the order of their indices, suspended members included.
    error WrongWeightCount(uint256 weights, uint256 members);

    /// @notice The committee has never had this digest.
    /// @custom:advice Pass what the committee's `digest` returned when the observations were signed. The oracle's
    /// `configDigest` is a different value.
    error UnknownDigest(bytes32 digest);

    /// @notice The report or emergency order includes suspended members. Bit i of `suspendedNamed` stands for member i.
    /// @custom:advice Leave those members out. A suspension in `Committee` also voids what the others signed before it,
    /// so use only later signatures.
    error MembersSuspended(uint256 suspendedNamed);

    /// @notice The whole configuration. `version` counts every change alike.
    event CommitteeConfigured(
        uint32 indexed version,
        bytes32 digest,
        MemberConfig[] members,
        uint8 faults,
        uint8 minModels,
        uint8 minOperators
    );
    /// @notice Emitted when a member is suspended, and again for each new configuration that includes its still
    /// suspended key. Reports that name the member are refused, and the others must sign under the new `digest`.
    event MemberSuspended(uint32 indexed version, uint8 indexed member, bytes32 digest);
    /// @notice Emitted when a member's suspension ends, so that its observations count again. All members must sign
    /// under the new `digest`.
    event MemberReinstated(uint32 indexed version, uint8 indexed member, bytes32 digest);
    /// @notice The same members, by index, with other weights.
    event WeightsAdopted(uint32 indexed version, bytes32 digest, uint16[] weights);

    /// @notice Replaces the whole configuration; a suspended key stays so, also when it has been out meanwhile. Only through
    /// the timelock; an operator is added, a base weight moved or a model swapped in this way.
    ///
    /// Rotation without a gap: from the transaction of the change on, what was signed under the old digest is refused
    /// and what is signed under the new one is accepted, in the same block already. Members who know the change
    /// beforehand can sign for it beforehand.
    ///
    /// Every signer must be bonded when this is executed. One that is kept and leaves its bond while the change waits
    /// makes it revert: leave that signer out.
    /// @param members In the order of their member indices; at most 31.
    /// @param faults f: how many members may be faulty; members.length >= 3f + 1, f >= 1.
    /// @param minModels How many distinct models a report needs: 1 <= minModels <= distinct models. A report of
    /// 2f + 1 may miss any f + 1 or fewer members, so a value above what 2f + 1 members always hold costs liveness.
    /// @param minOperators How many distinct operators a report needs: 1 <= minOperators <= distinct operators. f counts
    /// members, and an operator may run several: this is what keeps one operator from filling a quorum. It costs
    /// liveness as minModels does.
    function configure(MemberConfig[] calldata members, uint8 faults, uint8 minModels, uint8 minOperators) external;

    /// @notice Takes a member out at once, below quorum too: then no report is accepted until the DAO acts.
    function suspend(uint8 member) external;

    /// @notice Takes a member out whose bond no longer covers it: too little staked, an exit requested, slashed.
    /// Anyone may call it; below the quorum too.
    function suspendUnbonded(uint8 member) external;

    /// @notice Lets a suspended member back in, if it is bonded. Only through the timelock; never one that was slashed.
    function reinstate(uint8 member) external;

    /// @notice Gives the present members other weights, one for each, by index. The rules for weights hold as at
    /// `configure`; suspensions and base weights stay. Only for WEIGHER_ROLE (the ledger of the members' skill).
    function adoptWeights(uint16[] calldata newWeights) external;

    /// @notice The members named in `memberBitmap` as they were under `digest`, present or past, ascending; suspended
    /// members included. Reverts for a digest that never was, and for an unknown member.
    /// @return faults f under that digest.
    /// @return seats One for each set bit, ascending.
    /// @return models That committee's distinct models: a seat's `modelIndex` points here.
    function rosterAt(
        bytes32 digest,
        uint256 memberBitmap
    ) external view returns (uint8 faults, Seat[] memory seats, bytes32[] memory models);

    /// @notice Whether members, f, both minimums, models and suspensions have stood unchanged since `digest` did. False for
    /// a digest that never was.
    function onlyWeightsMovedSince(bytes32 digest) external view returns (bool);

    /// @notice Counts every change: of configuration, suspensions and weights.
    function version() external view returns (uint32);

    /// @notice The version at the last `configure`; zero before the first.
    function configuredVersion() external view returns (uint32);

    /// @notice f.
    function faults() external view returns (uint8);

    /// @notice q = 2f + 1; zero before the first configuration, when nothing can be accepted.
    function quorum() external view returns (uint8);

    /// @notice Returns how many distinct models a report needs among its signers.
    function minModels() external view returns (uint8);

    /// @notice Returns how many distinct operators a report needs among its signers.
    function minOperators() external view returns (uint8);

    /// @notice n, suspended members included.
    function memberCount() external view returns (uint8);

    /// @notice One member and whether it is suspended.
    function memberAt(uint8 member) external view returns (MemberConfig memory config, bool suspended);

    /// @notice The whole present configuration, with the weights that count now: members by index, suspended ones included,
    /// of which `suspended` has a bit each.
    function configuration()
        external
        view
        returns (MemberConfig[] memory members, uint8 faults, uint8 minModels, uint8 minOperators, uint256 suspended);

    /// @notice The member that signs with `signer`, suspended or not; not found is (false, 0).
    function indexOf(address signer) external view returns (bool found, uint8 member);

    /// @notice The weights that count now, by member index.
    function weights() external view returns (uint16[] memory);

    /// @notice The weights as last configured, by member index.
    function baseWeights() external view returns (uint16[] memory);
}
