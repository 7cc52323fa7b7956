// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What the steward may move; the order of its rules, targets and bits.
enum Parameter {
    Ltv,
    LiquidationThreshold,
    SupplyCap,
    BorrowCap
}

/// @dev A cap that limits nothing, whatever number the protocol itself writes for it.
uint128 constant UNLIMITED = type(uint128).max;

/// @notice How the steward reads and writes one protocol's collateral parameters. The adapter holds the protocol's
/// role, obeys one steward, and knows the protocol's meanings. It keeps no copy of the protocol's values.
///
/// `collateralState`, `quantise` and `write` revert for a target that is not the adapter's, and for an asset that the protocol
/// can tell it does not list. One `write` must cost well under the steward's `MARKET_GAS`.
///
/// Caps are in the asset's base units (wei of the token), whatever unit the protocol keeps them in. `UNLIMITED` limits
/// nothing and 0 allows nothing, whatever the protocol's own 0 means: H5 is the adapter's alone.
interface ICollateralAdapter {
    /// @param ltvBps Loan to value at which a position may be opened.
    /// @param liquidationThresholdBps Loan to value at which it may be liquidated.
    /// @param supplyCap Most that may be supplied.
    /// @param borrowCap Most that may be borrowed of it.
    struct Parameters {
        uint16 ltvBps;
        uint16 liquidationThresholdBps;
        uint128 supplyCap;
        uint128 borrowCap;
    }

    /// @param parameters What may be moved. What the protocol does not have reads as 0 (ratios) or UNLIMITED (caps).
    /// The steward moves an LTV only below the liquidation threshold: a protocol without one reports 100_00 and no bonus.
    /// @param liquidationBonusBps 105_00 gives the liquidator 5 % more collateral than debt; 0 where there is none.
    /// @param held The market is frozen, paused, at an emergency LTV 0 or has a pending LTV: the guardian's.
    struct CollateralState {
        Parameters parameters;
        uint16 liquidationBonusBps;
        bool held;
    }

    /// @notice The caller is not the steward that this adapter obeys.
    /// @custom:advice Make the change through that steward. Another steward needs an adapter that was deployed for it.
    error OnlySteward(address caller, address steward);

    /// @notice The guardian or the DAO has restricted the market, for example by a freeze, so the steward may not
    /// change it.
    /// @custom:advice Wait until the DAO has lifted the restriction in the protocol.
    error MarketHeld(address asset);

    /// @notice The adapter cannot write this parameter, because the protocol does not allow it or the adapter lacks a
    /// role.
    /// @custom:advice Grant the adapter its role in the protocol, or leave the parameter out of the policy with an
    /// `anchor` of 0. The adapter's `adjustable` shows what it can write.
    error NotAdjustable(address asset, Parameter parameter);

    /// @notice The adapter was asked to write zero. An LTV of 0 is reserved for the guardian, and a protocol may read a
    /// cap of 0 as unlimited.
    /// @custom:advice Ask for a value above zero. To close a market, use the guardian or the protocol's own admin
    /// functions.
    error ZeroRefused(address asset, Parameter parameter);

    /// @notice The protocol cannot store this value exactly. For example, Aave counts caps in whole tokens.
    /// @custom:advice Use `nearest` as the policy's anchor or target, or round the value with the adapter's `quantise`.
    error NotRepresentable(address asset, Parameter parameter, uint256 value, uint256 nearest);

    /// @notice What the protocol reports now.
    function collateralState(address target, address asset) external view returns (CollateralState memory);

    /// @notice Which parameters may be written, one bit each: `1 << uint8(Parameter)`. Says what the adapter's roles
    /// permit now, so that a policy is refused rather than left without effect.
    /// @dev The liquidation threshold is adjustable only where the adapter can keep everybody from liquidating what a
    /// step has made liquidatable in the transaction of that step (H7).
    function adjustable(address target, address asset) external view returns (uint8);

    /// @notice Categories in which the asset has an LTV of its own, which writing the market's LTV does not touch: bit i
    /// for category i, 0 where the protocol has none. See `IEModeAdapter`.
    function eModesOf(address target, address asset) external view returns (uint256);

    /// @notice The values nearest to `wanted` that the protocol can hold, so that what is validated is what is written.
    /// @param up Rounds each value up, else down. The steward rounds towards the value that stands, so that no bound is
    /// passed by rounding.
    /// @dev Never turns a limit into UNLIMITED, nor a value above 0 into 0; UNLIMITED stays UNLIMITED where the protocol
    /// knows such a thing. What stands, and what this function has returned, return unchanged either way.
    function quantise(
        address target,
        address asset,
        Parameters calldata wanted,
        bool up
    ) external view returns (Parameters memory);

    /// @notice Writes what differs from what stands, and leaves everything else as it is. Reverts with the first of these
    /// that applies: `OnlySteward`; `MarketHeld`, whatever `next` is; `NotAdjustable` for a change of a parameter that
    /// `adjustable` lacks; `ZeroRefused`; `NotRepresentable`. A cap that was written must limit deposits or loans.
    /// @param liquidationGrace Where the liquidation threshold falls: for how many seconds, at least one, no position
    /// that it touches may be liquidated. Without effect elsewhere.
    function write(address target, address asset, Parameters calldata next, uint32 liquidationGrace) external;
}
