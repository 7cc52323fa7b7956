// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IPauseAdapter, Rung} from "../../interfaces/IPauseAdapter.sol";

/// @notice What pause adapters have in common: one guardian, which raises to a rung that the protocol has, and only where
/// it stands lower (G1, G3). An adapter says how.
abstract contract GuardedPause is IPauseAdapter {
    /// @notice Returns the guardian, which alone may call `raise`.
    address public immutable guardian;

    constructor(address newGuardian) {
        guardian = newGuardian;
    }

    function raise(address target, address asset, Rung rung) external override {
        if (msg.sender != guardian) revert OnlyGuardian(msg.sender, guardian);
        if (rungOf(target, asset) >= rung && !_isLeftOut(rung)) return;
        uint8 supported = _supported();
        if ((supported >> uint8(rung)) & 1 == 0) revert RungUnsupported(rung, supported);

        // Interaction:
        _raise(target, asset, rung);
    }

    function supportedRungs(address target, address asset) external view override returns (uint8) {
        // For its revert: a target or an asset that is not the adapter's.
        rungOf(target, asset);
        return _supported();
    }

    function rungOf(address target, address asset) public view virtual override returns (Rung);

    /// @dev Whether a rung is not in force although a higher one is.
    function _isLeftOut(Rung) internal view virtual returns (bool) {
        return false;
    }

    /// @dev To a rung that is supported and not in force.
    function _raise(address target, address asset, Rung rung) internal virtual;

    /// @dev Pause alone, where an adapter says nothing else.
    function _supported() internal view virtual returns (uint8) {
        return uint8(1 << uint8(Rung.Pause));
    }
}
