// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";

/// @title AcceptedGaps
/// @notice Where a DAO names the gap between a pool's price and the market's that it is willing to bear. Tripwires freeze
/// an asset for any other gap, however often its freeze is lifted (W6).
///
/// Holds nothing, may do nothing, and nobody governs it. One copy serves every guardian of a chain. Only nodes read it.
contract AcceptedGaps {
    /// @param priceBps The market's price as a share of the pool's: 70_00 is 30 % below it, and 100_00 is no gap.
    /// @param backingBps The share of the asset's supply that has a backing; 100_00 for all of it.
    /// @param seenAt When the proposer looked, in unix seconds. A jump of the price or the supply after that is not accepted.
    struct Gap {
        uint64 priceBps;
        uint16 backingBps;
        uint64 seenAt;
    }

    /// @notice The guardian's role whose holder, the DAO's timelock, may accept a gap.
    bytes32 public constant CONFIGURATOR_ROLE = keccak256("CONFIGURATOR_ROLE");

    /// @notice Returns the gap that the DAO of a guardian has last accepted; zeros for none.
    mapping(address guardian => mapping(address pool => mapping(address asset => Gap))) public gapOf;

    /// @notice Emitted when the DAO of `guardian` accepts a gap, in the place of any earlier one of that asset.
    event GapAccepted(address indexed guardian, address indexed pool, address indexed asset, Gap gap);

    /// @notice The caller may not set the policies of this guardian.
    /// @custom:advice Make the call from the DAO's timelock, and name the guardian that the nodes use.
    error NotConfigurator(address caller, address guardian);

    /// @notice A figure of the gap is 0, the backing is above 100 %, or `seenAt` is in the future.
    /// @custom:advice Give 10000 for a price or a backing that has no gap, and the time at which the proposal is written.
    error GapOutOfRange(uint64 priceBps, uint16 backingBps, uint64 seenAt);

    /// @notice Accepts a gap of one asset until it closes. Only the guardian's configurator. The figures are those of `Gap`.
    function acceptGap(
        address guardian,
        address pool,
        address asset,
        uint64 priceBps,
        uint16 backingBps,
        uint64 seenAt
    ) external {
        // Check:
        if (!IAccessControl(guardian).hasRole(CONFIGURATOR_ROLE, msg.sender)) {
            revert NotConfigurator(msg.sender, guardian);
        }
        if (priceBps == 0 || backingBps == 0 || backingBps > 100_00 || seenAt == 0 || seenAt > block.timestamp) {
            revert GapOutOfRange(priceBps, backingBps, seenAt);
        }

        // Effect:
        Gap memory gap = Gap(priceBps, backingBps, seenAt);
        gapOf[guardian][pool][asset] = gap;
        emit GapAccepted({guardian: guardian, pool: pool, asset: asset, gap: gap});
    }
}
