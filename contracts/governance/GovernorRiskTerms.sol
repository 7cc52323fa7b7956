// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {GovernorTimelockControl} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockControl.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {IGovernorRiskGate} from "../interfaces/IGovernorRiskGate.sol";
import {IProposalOracle} from "../interfaces/IProposalOracle.sol";
import {ExemptCalls} from "../libraries/governance/ExemptCalls.sol";
import {RiskClasses} from "../libraries/governance/RiskClasses.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";

/// @title GovernorRiskTerms
/// @notice What governance sets of the gate: the settings, the oracle, the exempt calls; and the limits of all that,
/// which nobody sets. Past settings are kept, by the governor's clock, for the votes that began under them (V1).
abstract contract GovernorRiskTerms is IGovernorRiskGate, GovernorTimelockControl {
    using Checkpoints for Checkpoints.Trace208;
    using RiskClasses for RiskSettings;

    uint16 internal immutable MAX_QUORUM_BPS;
    uint16 internal immutable MAX_QUORUM_SHARE;
    uint32 internal immutable MAX_EXTRA_DELAY;

    /// @dev As `RiskClasses` packs them.
    Checkpoints.Trace208 private _settings;
    IProposalOracle private _oracle;
    /// @dev Bits of `ExemptCalls`.
    mapping(address target => uint256) private _exemptCalls;

    /// @param exemptTargets As `setExemptTarget` takes them: the committee and what rests on it.
    constructor(
        IProposalOracle newOracle,
        RiskSettings memory newSettings,
        RiskLimits memory newLimits,
        address[] memory exemptTargets
    ) {
        RiskClasses.validate(newLimits);
        MAX_QUORUM_BPS = newLimits.quorumBps;
        MAX_QUORUM_SHARE = uint16(newLimits.quorumShare.toUint());
        MAX_EXTRA_DELAY = uint32(newLimits.extraDelay.toSeconds());
        RiskClasses.validate(newSettings, newLimits);
        _setSettings(newSettings);
        _setOracle(newOracle);
        for (uint256 i = 0; i < exemptTargets.length; ++i) _setExemptTarget(exemptTargets[i], true);
    }

    function setRiskSettings(RiskSettings calldata newSettings) external override onlyGovernance {
        RiskClasses.validate(newSettings, riskLimits());

        _setSettings(newSettings);
    }

    function setRiskOracle(IProposalOracle newOracle) external override onlyGovernance {
        _setOracle(newOracle);
    }

    function setExemptCall(address target, bytes4 selector, bool exempt) external override onlyGovernance {
        uint256 bit = ExemptCalls.bitOf(selector);
        if (bit == 0) revert CallNeverExempt(selector);

        _setExempt(target, bit, exempt);
        emit ExemptCallSet(target, selector, exempt);
    }

    function setExemptTarget(address target, bool exempt) external override onlyGovernance {
        _setExemptTarget(target, exempt);
    }

    function isExemptTarget(address target) external view override returns (bool) {
        return _exemptCalls[target] != 0;
    }

    function isExemptCall(address target, bytes4 selector) public view override returns (bool) {
        // The executor may have changed since the target was named.
        return (_exemptCalls[target] & ExemptCalls.bitOf(selector)) != 0 && target != _executor();
    }

    function riskSettings() public view override returns (RiskSettings memory) {
        return RiskClasses.unpack(_settings.latest());
    }

    function riskOracle() public view override returns (IProposalOracle) {
        return _oracle;
    }

    function riskLimits() public view override returns (RiskLimits memory) {
        return
            RiskLimits({
                quorumBps: MAX_QUORUM_BPS,
                quorumShare: Bps.wrap(MAX_QUORUM_SHARE),
                extraDelay: Duration.wrap(MAX_EXTRA_DELAY)
            });
    }

    /// @dev Settled once the time is past, since whatever is set then is kept under a later one; until then what holds
    /// now.
    function _settingsAt(uint48 timepoint) internal view returns (RiskSettings memory) {
        // Seldom changed: what was set last is tried first.
        (, uint48 since, uint208 latest) = _settings.latestCheckpoint();
        return RiskClasses.unpack(since <= timepoint ? latest : _settings.upperLookupRecent(timepoint));
    }

    /// @dev V3: every call must be exempt, and move nothing. One other call and the whole is gated, or a payload would hide
    /// behind it.
    function _isExempt(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas
    ) internal view returns (bool) {
        for (uint256 i = 0; i < targets.length; ++i) {
            if (values[i] != 0 || !isExemptCall(targets[i], bytes4(calldatas[i]))) return false;
        }
        return true;
    }

    function _setSettings(RiskSettings memory newSettings) private {
        _settings.push(clock(), newSettings.pack());
        emit RiskSettingsSet(newSettings);
    }

    function _setOracle(IProposalOracle newOracle) private {
        if (address(newOracle) == address(0)) revert ZeroOracle();
        _oracle = newOracle;
        emit RiskOracleSet(newOracle);
    }

    function _setExemptTarget(address target, bool exempt) private {
        _setExempt(target, ExemptCalls.ALL, exempt);
        emit ExemptTargetSet(target, exempt);
    }

    function _setExempt(address target, uint256 calls, bool exempt) private {
        if (exempt && (target == address(this) || target == _executor())) revert TargetCarriesCalls(target);
        if (exempt) _exemptCalls[target] |= calls;
        else _exemptCalls[target] &= ~calls;
    }
}
