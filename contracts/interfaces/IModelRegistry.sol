// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Duration} from "../types/Duration.sol";

/// @notice Which ONNX files may count, named by the sha256 of their bytes.
interface IModelRegistry {
    enum Stage {
        Unknown,
        Proposed,
        Shadow,
        Active,
        Retired
    }

    /// @param shadowSince When it came into shadow, unix seconds; zero before.
    /// @param schemaHash Hash of the feature schema that the model reads; zero while only proposed.
    /// @param cardUri Where the model card is; empty while only proposed.
    struct Model {
        Stage stage;
        uint64 shadowSince;
        bytes32 schemaHash;
        string cardUri;
    }

    /// @notice The proposal's model hash or schema hash is zero.
    /// @custom:advice Pass the sha256 of the ONNX file, and the hash of its feature schema.
    error EmptyModelField(bytes32 modelHash, bytes32 schemaHash);

    /// @notice The model's present `stage` does not allow this call.
    /// @custom:advice Call `propose`, `startShadow` and `activate` in this order, and skip the steps that are done.
    /// Only a known model can be retired, and a retired one can return only as a new file with a new hash.
    error WrongStage(bytes32 modelHash, Stage stage);

    /// @notice The model has already been proposed with the same schema hash and card URI.
    /// @custom:advice No second proposal is needed. The DAO can take the existing one into shadow with `startShadow`.
    error ProposedAlready(bytes32 modelHash, bytes32 proposal);

    /// @notice The model has been proposed, but not with this schema hash and card URI.
    /// @custom:advice Pass the exact values of a `ModelProposed` event, or call `propose` with the new values first.
    error NotProposed(bytes32 modelHash, bytes32 proposal);

    /// @notice The model has been in shadow for less than `shadowTime`.
    /// @custom:advice Call `activate` again from `earliest` on.
    error ShadowTooShort(bytes32 modelHash, uint256 timestamp, uint256 earliest);

    /// @notice The new shadow time is longer than 180 days.
    /// @custom:advice Pass at most `maximum` seconds.
    error ShadowTimeTooLong(uint256 shadowTime, uint256 maximum);

    /// @notice Emitted when somebody proposes a model with a feature schema and a model card. The DAO can then take
    /// that proposal into shadow with `startShadow`.
    event ModelProposed(bytes32 indexed modelHash, bytes32 schemaHash, string cardUri, address indexed proposer);
    /// @notice Emitted when a proposed model enters the shadow stage, in which its forecasts can be evaluated but count
    /// in no report. It can be activated after `shadowTime`.
    event ModelShadowed(bytes32 indexed modelHash, bytes32 schemaHash, string cardUri);
    /// @notice Emitted when a shadow model becomes active, so that a committee's members can be configured to run it.
    event ModelActivated(bytes32 indexed modelHash);
    /// @notice Emitted when a model is retired permanently. Reports that include an observation made with it are
    /// refused.
    event ModelRetired(bytes32 indexed modelHash);
    /// @notice Emitted when the minimum time in shadow is set, in seconds. It also applies to models that are already
    /// in shadow.
    event ShadowTimeSet(Duration shadowTime);

    /// @notice Puts a model up for discussion. Anyone may, at its own cost; nothing counts by it. The same file may be
    /// proposed with another schema or card too: the step into shadow says which proposal it takes, so nobody can
    /// occupy a hash or change what is being voted on.
    function propose(bytes32 modelHash, bytes32 schemaHash, string calldata cardUri) external;

    /// @notice Takes exactly this proposal into shadow: nodes may run it and be scored on it, no committee may count
    /// it. Only through the timelock.
    function startShadow(bytes32 modelHash, bytes32 schemaHash, string calldata cardUri) external;

    /// @notice Lets a shadow model count, `shadowTime` after it came into shadow at the earliest. Only through the
    /// timelock, after its shadow record convinced.
    function activate(bytes32 modelHash) external;

    /// @notice Stops a model at once and for good, at whatever stage. A revoker calls it when a model proves wrong or
    /// stolen; what it takes to come back is a new file, hence a new hash.
    function retire(bytes32 modelHash) external;

    /// @notice How long a model must be in shadow before it can count; at most 180 days, zero at first, so that a
    /// deployment's own models can start. Only through the timelock: shortening it is what could hurry a model in.
    function setShadowTime(Duration newShadowTime) external;

    /// @notice Whether the model counts.
    function isActive(bytes32 modelHash) external view returns (bool);

    /// @notice Whether the model is in shadow: scored, never counted.
    function isShadow(bytes32 modelHash) external view returns (bool);

    /// @notice Returns a model's stage, when it entered shadow (unix seconds), its schema hash and its card's URI. The
    /// stage is Unknown for a hash that was never proposed.
    function modelAt(bytes32 modelHash) external view returns (Model memory);

    /// @notice When exactly this was proposed, unix seconds; zero if it never was.
    function proposedAt(bytes32 modelHash, bytes32 schemaHash, string calldata cardUri) external view returns (uint256);

    /// @notice How long a model must be in shadow before it can count.
    function shadowTime() external view returns (Duration);

    /// @notice How many models were ever retired. As long as it stands still, what was active is active.
    function retirements() external view returns (uint256);
}
