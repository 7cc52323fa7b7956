// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICollateralAdapter, Parameter, UNLIMITED} from "../interfaces/ICollateralAdapter.sol";
import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IMorphoBlue} from "../interfaces/morpho/IMorphoBlue.sol";
import {IMorphoRouteAssets, IMorphoMarketRoute, IMorphoVaultV2} from "../interfaces/morpho/IMorphoVaultV2.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";
import {MorphoRoutes} from "../libraries/adapters/MorphoRoutes.sol";
import {WithdrawingFreeze} from "../libraries/adapters/WithdrawingFreeze.sol";

/// @title MorphoVaultV2Adapter
/// @notice Lowers what a Morpho Vault V2 may lend against a collateral. Is one of the vault's sentinels, so its curator stays.
/// Obeys one steward and one guardian.
///
/// Morpho's meanings
/// - The target is the vault. The supply cap is its absolute cap on the collateral, in base units of the vault's asset. It
///   covers every Morpho Blue market of that collateral, but not what the vault lends through a MetaMorpho vault.
/// - Those markets have LLTVs of their own, all immutable: the ratios read as 0.
/// - H5: a cap of 0 allows nothing, and none is unlimited. The steward never writes 0: that is the guardian's rung.
/// - H2: lowering is at once. Raising is the vault's own: its curator submits, its timelock waits, anyone executes. The vault
///   keeps no list of raises that wait, so a lowering cannot revoke them. Anyone who names one to `revokeRaise` can.
/// - H6: a collateral with cap 0 is held. One that the vault never took looks the same.
///
/// The one rung: Freeze is cap 0, on the collateral and on each route to a MetaMorpho vault that has a market of it. The
/// vault lends no more there; if it sends deposits there, they revert. Everybody withdraws, repays and liquidates as before.
/// With `withdrawIdle`, what is idle in its markets goes back into the vault (M1 to M4). So does all that such a MetaMorpho vault
/// can pay out, from whichever market: its shares bear the losses of all. A route that cannot be read is neither closed
/// nor emptied. It counts among the withdrawal's failures, unless it says that it holds nothing.
///
/// Trusts: the vault to hold its caps. A sentinel could also lower any other cap, revoke any call that waits and take any
/// funds back into the vault; this code lowers those caps, revokes their earlier raises (M5) and withdraws from behind them.
contract MorphoVaultV2Adapter is ICollateralAdapter, WithdrawingFreeze {
    /// @notice The policy names another vault than the adapter's.
    error AnotherVault(address target, address vault);
    /// @notice A cap is raised in the vault, not here.
    error RaiseRefused(uint256 supplyCap, uint256 wanted);
    /// @notice The call raises no cap that was lowered here after the call was submitted.
    error NotRevocable(bytes data);
    /// @notice The route holds these assets in markets that cannot be read, so a freeze does not protect them.
    error UnreadRoute(address route, uint256 assets);

    /// @notice Most gas that a route whose markets cannot be read gets to show that it is empty.
    uint256 public constant UNREAD_ROUTE_GAS = 200_000;
    /// @dev Morpho's SharesMathLib counts these as if they were in every market.
    uint256 private constant VIRTUAL_SHARES = 1e6;
    uint256 private constant VIRTUAL_ASSETS = 1;

    /// @notice Returns the vault whose caps this adapter changes.
    IMorphoVaultV2 public immutable vault;
    /// @notice Returns the steward, which alone may call `write`.
    address public immutable steward;
    /// @notice When a cap was last lowered here, by its id in the vault; 0 for never.
    mapping(bytes32 id => uint256) public loweredAt;
    /// @dev Whether that lowering was to 0.
    mapping(bytes32 id => bool) internal _wasClosedHere;

    constructor(IMorphoVaultV2 newVault, address newSteward, address newGuardian) GuardedPause(newGuardian) {
        vault = newVault;
        steward = newSteward;
    }

    function write(address target, address asset, Parameters calldata next, uint32) external override {
        // Check:
        if (msg.sender != steward) revert OnlySteward(msg.sender, steward);
        CollateralState memory state = collateralState(target, asset);
        if (state.held) revert MarketHeld(asset);
        if (next.ltvBps != 0) revert NotAdjustable(asset, Parameter.Ltv);
        if (next.liquidationThresholdBps != 0) revert NotAdjustable(asset, Parameter.LiquidationThreshold);
        if (next.borrowCap != UNLIMITED) revert NotAdjustable(asset, Parameter.BorrowCap);
        if (next.supplyCap == 0) revert ZeroRefused(asset, Parameter.SupplyCap);
        uint128 cap = state.parameters.supplyCap;
        if (next.supplyCap > cap) revert RaiseRefused(cap, next.supplyCap);

        // Interaction:
        if (next.supplyCap < cap) _lower(_idDataOf(asset), next.supplyCap);
    }

    /// @notice Revokes a raise that the curator submitted before the cap was lowered here: anyone could execute it and undo
    /// the lowering. A later raise is the curator's answer, and stays. Anyone may call.
    /// @param data The submitted call, as the vault's `Submit` event has it.
    /// @dev The time of a submission follows from the present timelock. After a change of that, it is off by the change.
    function revokeRaise(bytes calldata data) external {
        // Check:
        bytes4 selector = IMorphoVaultV2.increaseAbsoluteCap.selector;
        if (bytes4(data) != selector) revert NotRevocable(data);
        uint256 lowered = loweredAt[keccak256(abi.decode(data[4:], (bytes)))];
        if (lowered == 0 || vault.executableAt(data) > lowered + vault.timelock(selector)) revert NotRevocable(data);

        // Interaction:
        vault.revoke(data);
    }

    function adjustable(address target, address) external view override returns (uint8) {
        _requireVault(target);
        return vault.isSentinel(address(this)) ? uint8(1 << uint8(Parameter.SupplyCap)) : 0;
    }

    function eModesOf(address, address) external pure override returns (uint256) {
        return 0;
    }

    /// @dev The vault holds every cap up to the one that stands, to the last wei.
    function quantise(
        address target,
        address asset,
        Parameters calldata wanted,
        bool
    ) external view override returns (Parameters memory quantised) {
        quantised = collateralState(target, asset).parameters;
        if (wanted.supplyCap < quantised.supplyCap) quantised.supplyCap = wanted.supplyCap;
    }

    function collateralState(
        address target,
        address asset
    ) public view override returns (CollateralState memory state) {
        _requireVault(target);
        uint256 cap = vault.absoluteCap(keccak256(_idDataOf(asset)));
        // Safe cast: a cap that fills 128 bits reads as one below UNLIMITED, which it is not.
        state.parameters.supplyCap = cap < UNLIMITED ? uint128(cap) : UNLIMITED - 1;
        state.parameters.borrowCap = UNLIMITED;
        state.held = cap == 0;
    }

    /// @dev A cap that only somebody else has set to 0 is no freeze: its earlier raises could not be revoked (M5).
    function rungOf(address target, address asset) public view override returns (Rung) {
        _requireVault(target);
        if (!_isFrozen(_idDataOf(asset))) return Rung.None;

        uint256 count = vault.adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            address route = vault.adapters(i);
            if (!_isFrozen(_idDataOfRoute(route)) && _leadsTo(route, asset)) return Rung.None;
        }
        return Rung.Freeze;
    }

    function isLendingStopped(address target, address asset) public view override returns (bool) {
        if (!collateralState(target, asset).held) return false;

        uint256 count = vault.adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            address route = vault.adapters(i);
            if (vault.absoluteCap(keccak256(_idDataOfRoute(route))) != 0 && _leadsTo(route, asset)) return false;
        }
        return true;
    }

    function _close(address, address asset) internal override {
        _lower(_idDataOf(asset), 0);
        uint256 count = vault.adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            address route = vault.adapters(i);
            if (_leadsTo(route, asset)) _lower(_idDataOfRoute(route), 0);
        }
    }

    function _withdrawFrom(Place calldata place) internal override returns (uint256 withdrawn, uint256 left, uint256) {
        bytes memory data = "";
        uint256 held;
        if (place.marketId == 0) {
            IERC4626 inner = IERC4626(MorphoRoutes.readMetaMorpho(place.lender).lender);
            if (address(inner) == address(0)) {
                _requireEmpty(place.lender);
                return (0, 0, 0);
            }
            held = inner.previewRedeem(inner.balanceOf(place.lender));
            withdrawn = Math.min(held, inner.maxWithdraw(place.lender));
        } else {
            IMorphoBlue morpho = IMorphoMarketRoute(place.lender).morpho();
            (IMorphoBlue.MarketParams memory market, uint256 idle) = _accrue(morpho, place.marketId);
            held = _heldIn(place, morpho);
            (withdrawn, data) = (Math.min(held, idle), abi.encode(market));
        }
        if (withdrawn > 0) vault.deallocate(place.lender, data, withdrawn);
        return (withdrawn, held - withdrawn, 0);
    }

    /// @dev MetaMorpho vaults come last: they may draw on the same liquidity as the markets, and take far more gas.
    function _placesOf(address, address asset) internal view override returns (Place[] memory places) {
        Place[] memory last = new Place[](0);
        uint256 count = vault.adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            address route = vault.adapters(i);
            MorphoRoutes.Route memory found = MorphoRoutes.read(route);

            if (found.kind == MorphoRoutes.Kind.Unread) {
                places = _with(places, route, 0);
            } else if (found.kind == MorphoRoutes.Kind.MetaMorpho) {
                if (MorphoRoutes.lendsAgainst(found, asset)) last = _with(last, route, 0);
            } else {
                for (uint256 j = 0; j < found.ids.length; ++j) {
                    if (found.collaterals[j] == asset) places = _with(places, route, found.ids[j]);
                }
            }
        }

        for (uint256 i = 0; i < last.length; ++i) places = _with(places, last[i].lender, 0);
    }

    /// @dev What a route can take back from a market whose interest has been added.
    function _heldIn(Place calldata place, IMorphoBlue morpho) private view returns (uint256) {
        (bool keepsCount, uint256 shares) = MorphoRoutes.countedShares(place.lender, place.marketId);
        if (!keepsCount) (shares, , ) = morpho.position(place.marketId, place.lender);

        (uint256 allAssets, uint256 allShares, , , , ) = morpho.market(place.marketId);
        return Math.mulDiv(shares, allAssets + VIRTUAL_ASSETS, allShares + VIRTUAL_SHARES);
    }

    function _requireEmpty(address route) private view {
        uint256 assets = IMorphoRouteAssets(route).realAssets{gas: UNREAD_ROUTE_GAS}();
        if (assets != 0) revert UnreadRoute(route, assets);
    }

    function _lower(bytes memory idData, uint256 supplyCap) private {
        bytes32 id = keccak256(idData);
        loweredAt[id] = block.timestamp;
        _wasClosedHere[id] = supplyCap == 0;
        vault.decreaseAbsoluteCap(idData, supplyCap);
    }

    function _isFrozen(bytes memory idData) private view returns (bool) {
        bytes32 id = keccak256(idData);
        return _wasClosedHere[id] && vault.absoluteCap(id) == 0;
    }

    /// @dev Whether the route leads to a MetaMorpho vault that has a market of the collateral.
    function _leadsTo(address route, address asset) private view returns (bool) {
        return MorphoRoutes.lendsAgainst(MorphoRoutes.readMetaMorpho(route), asset);
    }

    function _requireVault(address target) private view {
        if (target != address(vault)) revert AnotherVault(target, address(vault));
    }

    function _with(Place[] memory places, address route, bytes32 marketId) private pure returns (Place[] memory more) {
        more = new Place[](places.length + 1);
        for (uint256 i = 0; i < places.length; ++i) more[i] = places[i];
        more[places.length] = Place(route, marketId);
    }

    /// @dev What the vault's routes to Morpho Blue name a collateral by.
    function _idDataOf(address asset) internal pure returns (bytes memory) {
        return abi.encode("collateralToken", asset);
    }

    /// @dev What a route names itself by: its cap limits all that is lent through it.
    function _idDataOfRoute(address route) internal pure returns (bytes memory) {
        return abi.encode("this", route);
    }
}
