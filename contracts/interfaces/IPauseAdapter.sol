// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice One step of the guardian's ladder; each is more than the one before it.
enum Rung {
    None,
    BorrowOff,
    LtvZero,
    Freeze,
    Pause
}

/// @notice How the guardian raises one protocol's ladder. Upwards only: it has no function that could lower a rung, and
/// no raise opens anything that was closed. One raise must cost well under the guardian's `RAISE_GAS`.
///
/// On a lending market, repaying and liquidating stay open on every rung below Pause. Pause may stop them, and need not.
/// All three functions revert for a target or an asset that is not the adapter's.
interface IPauseAdapter {
    /// @notice The caller is not the guardian that this adapter obeys.
    /// @custom:advice Raise the rung through that guardian. Another guardian needs an adapter that was deployed for it.
    error OnlyGuardian(address caller, address guardian);

    /// @notice The adapter cannot raise this rung for this target and asset. Bit i of `supported` is set if it can
    /// raise rung i.
    /// @custom:advice Use only supported rungs: set the `enter` of every other rung to 0, and choose a supported rung
    /// for an emergency order and its `ceiling`.
    error RungUnsupported(Rung rung, uint8 supported);

    /// @notice Which rungs `raise` can reach: bit `uint8(rung)` for each, bit 0 never. A policy that uses any other is
    /// refused when it is set. Where one switch serves as several rungs, name the highest alone.
    function supportedRungs(address target, address asset) external view returns (uint8 rungs);

    /// @notice The highest rung that is in force with every lower one, read from the protocol.
    function rungOf(address target, address asset) external view returns (Rung);

    /// @notice Raises the ladder to `rung` and no higher, every lower rung included where the protocol keeps them apart;
    /// does nothing where it already stands there or higher. Reverts with `OnlyGuardian` for any other caller, and with
    /// `RungUnsupported` for a rung that `supportedRungs` lacks, at least where the ladder stands below that rung.
    function raise(address target, address asset, Rung rung) external;
}
