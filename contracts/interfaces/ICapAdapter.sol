// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Parameter} from "./ICollateralAdapter.sol";

/// @notice How `TrailingCaps` reads one protocol's usage, and reads and writes its caps. Stateless: the adapter holds the
/// protocol's role and obeys one `TrailingCaps`.
///
/// Amounts are in the asset's base units. As in `ICollateralAdapter`, a cap of `UNLIMITED` limits nothing and a cap of 0
/// allows nothing, whatever the protocol's own 0 means.
interface ICapAdapter {
    /// @param caps The supply cap, then the borrow cap.
    /// @param used What the protocol counts against each cap, with interest up to now.
    /// @param unit Every cap is a multiple of it.
    /// @param most The highest limit that the protocol can hold; below `UNLIMITED`.
    /// @param settled Nobody has changed `used` in this block. An adapter that cannot tell must say false.
    /// @param held The market is frozen or paused.
    struct Usage {
        uint128[2] caps;
        uint256[2] used;
        uint128 unit;
        uint128 most;
        bool settled;
        bool held;
    }

    error OnlyCaps(address caller, address caps);
    /// @notice The parameter is no cap, or the value is 0, `UNLIMITED` or one that the protocol cannot hold.
    error CapRefused(address asset, Parameter parameter, uint256 value);

    /// @notice What the protocol reports now. Reverts for a target or an asset that is not the adapter's.
    function usageOf(address target, address asset) external view returns (Usage memory);

    /// @notice Which caps the adapter's roles let it write now, one bit each: `1 << uint8(Parameter)`.
    function adjustable(address target, address asset) external view returns (uint8);

    /// @notice Writes one cap and nothing else. Only the `TrailingCaps` that it obeys.
    function writeCap(address target, address asset, Parameter parameter, uint128 value) external;
}
