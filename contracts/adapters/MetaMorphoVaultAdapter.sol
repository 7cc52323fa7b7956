// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICollateralAdapter, Parameter, UNLIMITED} from "../interfaces/ICollateralAdapter.sol";
import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IMetaMorpho} from "../interfaces/morpho/IMetaMorpho.sol";
import {IMorphoBlue} from "../interfaces/morpho/IMorphoBlue.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";
import {MorphoRoutes} from "../libraries/adapters/MorphoRoutes.sol";
import {WithdrawingFreeze} from "../libraries/adapters/WithdrawingFreeze.sol";

/// @title MetaMorphoVaultAdapter
/// @notice Lowers the caps of a MetaMorpho vault's Morpho markets, one for each collateral that has a score. Is the vault's
/// curator, obeys one steward and one guardian, keeps no state. One contract for all of it, since a vault has one curator.
///
/// Morpho's meanings
/// - The target is the vault, the asset a market's collateral, whose score this is. The steward moves the cap of one market,
///   which is fixed when the adapter is deployed. A freeze closes every market of that collateral in the withdraw queue.
/// - One LLTV is both LTV and liquidation threshold, and immutable. What a vault can move is how much it lends against the
///   collateral: the supply cap, in base units of the vault's asset.
/// - H5: a cap of 0 allows nothing, and none is unlimited. The steward never writes 0: that is the guardian's rung.
/// - H2: lowering is at once. Raising is the vault's own: its owner submits, its timelock waits, its guardian may revoke.
///   A raise that waits is revoked by a lowering, since anyone could accept it afterwards and undo the lowering; no other
///   parameter of the vault changes.
/// - H6: a market with cap 0 is held. One that is not enabled, or about to be removed, has no other cap.
///
/// The one rung: Freeze is cap 0 and closed deposits. The vault supplies no more to the market. Everybody withdraws,
/// repays and liquidates as before; what the vault has lent stays lent, and borrowers may draw what others supply, since
/// Morpho Blue has nothing that stops borrowing or pauses: the other rungs do not exist.
///
/// M7: a freeze also closes the vault to deposits, until an allocator sets a supply queue again. Cap 0 alone does not protect
/// against an overpriced oracle: anyone could buy shares, supply to the market in the vault's name, borrow that back, and
/// redeem shares that seem worth more. Those who hold shares already can still do so.
///
/// `withdrawIdle` moves what is idle in a frozen market to the vault's idle market, which has no collateral and so no borrower (M1 to M4).
/// The vault cannot hold money itself: without such a market, or beyond its cap, the money stays and may be borrowed.
///
/// Trusts: the vault to hold its caps. A curator could also raise them past the timelock and move funds to any market;
/// this code lowers caps, revokes raises (M5), closes deposits and moves funds from a frozen market to an idle one.
contract MetaMorphoVaultAdapter is ICollateralAdapter, WithdrawingFreeze {
    /// @notice The policy names another vault than the adapter's, or a collateral that it was given no market for.
    error NoMarketFor(address target, address asset);
    /// @notice Morpho Blue has no market of this id with a collateral.
    error MarketUnknown(bytes32 marketId);
    /// @notice The vault does not lend to this market: its cap of 0 would look like a freeze.
    error MarketNotEnabled(bytes32 marketId);
    /// @notice Two of the markets have the same collateral: a score could not tell them apart.
    error CollateralTwice(address collateral);
    /// @notice A cap is raised in the vault, not here.
    error RaiseRefused(uint256 supplyCap, uint256 wanted);

    uint256 private constant WAD_PER_BPS = 1e14;
    /// @dev Morpho Blue's liquidation incentive is 1 / (1 - 0.3 (1 - LLTV)), at most 1.15 (its ConstantsLib).
    uint256 private constant LIQUIDATION_CURSOR_BPS = 30_00;
    uint256 private constant MAX_LIQUIDATION_BONUS_BPS = 115_00;
    uint256 private constant ONE_BPS = 100_00;
    /// @dev Morpho Blue counts so many shares, and one unit of assets, that nobody has (its SharesMathLib).
    uint256 private constant VIRTUAL_SHARES = 1e6;

    /// @notice Returns the vault whose caps this adapter changes.
    IMetaMorpho public immutable vault;
    /// @notice Returns the steward, which alone may call `write`.
    address public immutable steward;
    /// @dev Written when the adapter is deployed, and never again.
    mapping(address collateral => bytes32) private _marketIds;

    /// @param marketIds Morpho markets that the vault has enabled, each of another collateral.
    constructor(
        IMetaMorpho newVault,
        bytes32[] memory marketIds,
        address newSteward,
        address newGuardian
    ) GuardedPause(newGuardian) {
        vault = newVault;
        steward = newSteward;
        for (uint256 i = 0; i < marketIds.length; ++i) {
            address collateral = newVault.MORPHO().idToMarketParams(marketIds[i]).collateralToken;
            if (collateral == address(0)) revert MarketUnknown(marketIds[i]);
            if (_marketIds[collateral] != 0) revert CollateralTwice(collateral);
            (, bool enabled, ) = newVault.config(marketIds[i]);
            if (!enabled) revert MarketNotEnabled(marketIds[i]);
            _marketIds[collateral] = marketIds[i];
        }
    }

    function write(address target, address asset, Parameters calldata next, uint32) external override {
        // Check:
        if (msg.sender != steward) revert OnlySteward(msg.sender, steward);
        CollateralState memory state = collateralState(target, asset);
        if (state.held) revert MarketHeld(asset);
        Parameters memory current = state.parameters;
        if (next.ltvBps != current.ltvBps) revert NotAdjustable(asset, Parameter.Ltv);
        if (next.liquidationThresholdBps != current.liquidationThresholdBps) {
            revert NotAdjustable(asset, Parameter.LiquidationThreshold);
        }
        if (next.borrowCap != current.borrowCap) revert NotAdjustable(asset, Parameter.BorrowCap);
        if (next.supplyCap == 0) revert ZeroRefused(asset, Parameter.SupplyCap);
        if (next.supplyCap > current.supplyCap) revert RaiseRefused(current.supplyCap, next.supplyCap);

        // Interaction:
        if (next.supplyCap < current.supplyCap) _lower(marketOf(target, asset), next.supplyCap);
    }

    function adjustable(address target, address asset) external view override returns (uint8) {
        marketOf(target, asset);
        bool curates = vault.curator() == address(this) || vault.owner() == address(this);
        return curates ? uint8(1 << uint8(Parameter.SupplyCap)) : 0;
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
        bytes32 marketId = marketOf(target, asset);
        (uint184 cap, , ) = vault.config(marketId);
        uint256 lltvBps = vault.MORPHO().idToMarketParams(marketId).lltv / WAD_PER_BPS;
        // Safe casts: an LLTV is below 100 %. A cap that fills 128 bits reads as one below UNLIMITED, which it is not.
        state.parameters = Parameters({
            ltvBps: uint16(lltvBps),
            liquidationThresholdBps: uint16(lltvBps),
            supplyCap: cap < UNLIMITED ? uint128(cap) : UNLIMITED - 1,
            borrowCap: UNLIMITED
        });
        uint256 bonus = (ONE_BPS * ONE_BPS) / (ONE_BPS - (LIQUIDATION_CURSOR_BPS * (ONE_BPS - lltvBps)) / ONE_BPS);
        state.liquidationBonusBps = uint16(bonus < MAX_LIQUIDATION_BONUS_BPS ? bonus : MAX_LIQUIDATION_BONUS_BPS);
        state.held = cap == 0;
    }

    /// @dev A cap of 0 with open deposits is no freeze (M7).
    function rungOf(address target, address asset) public view override returns (Rung) {
        if (!isLendingStopped(target, asset)) return Rung.None;
        return vault.supplyQueueLength() == 0 ? Rung.Freeze : Rung.None;
    }

    /// @dev Not while a raise waits: anyone may accept it. Nor once the vault has dropped all of the collateral's markets.
    function isLendingStopped(address target, address asset) public view override returns (bool) {
        // An open market is the usual case, and saves reading the queue.
        if (!_isClosed(marketOf(target, asset))) return false;

        bytes32[] memory marketIds = _listMarkets(asset);
        for (uint256 i = 0; i < marketIds.length; ++i) {
            if (!_isClosed(marketIds[i])) return false;
        }
        return marketIds.length > 0;
    }

    /// @notice The Morpho market of a collateral. Reverts for another vault, and for a collateral that was not named.
    function marketOf(address target, address asset) public view returns (bytes32 marketId) {
        marketId = _marketIds[asset];
        if (target != address(vault) || marketId == 0) revert NoMarketFor(target, asset);
    }

    function _close(address target, address asset) internal override {
        // The named market may be outside the queue, with a raise that waits.
        _lower(marketOf(target, asset), 0);

        bytes32[] memory marketIds = _listMarkets(asset);
        for (uint256 i = 0; i < marketIds.length; ++i) _lower(marketIds[i], 0);

        vault.setSupplyQueue(new bytes32[](0));
    }

    function _withdrawFrom(
        Place calldata place
    ) internal override returns (uint256 withdrawn, uint256 left, uint256 borrowable) {
        (IMorphoBlue morpho, bytes32[] memory queue) = MorphoRoutes.queueOf(vault);
        IMetaMorpho.MarketAllocation[] memory moves = new IMetaMorpho.MarketAllocation[](2);
        (moves[0].marketParams, borrowable) = _accrue(morpho, place.marketId);
        left = _heldIn(morpho, place.marketId);
        borrowable = Math.min(left, borrowable);
        for (uint256 i = 0; i < queue.length && withdrawn < borrowable; ++i) {
            moves[1].marketParams = morpho.idToMarketParams(queue[i]);
            if (moves[1].marketParams.collateralToken != address(0)) continue;
            (uint184 cap, , ) = vault.config(queue[i]);
            uint256 amount = Math.min(borrowable - withdrawn, Math.saturatingSub(cap, _heldIn(morpho, queue[i])));
            if (amount == 0) continue;
            (moves[0].assets, moves[1].assets) = (_heldIn(morpho, place.marketId) - amount, type(uint256).max);
            vault.reallocate(moves);
            withdrawn += amount;
        }
        return (withdrawn, left - withdrawn, borrowable - withdrawn);
    }

    function _placesOf(address target, address asset) internal view override returns (Place[] memory places) {
        bytes32[] memory marketIds = _listMarkets(asset);

        places = new Place[](marketIds.length);
        for (uint256 i = 0; i < marketIds.length; ++i) places[i] = Place(target, marketIds[i]);
    }

    function _listMarkets(address asset) private view returns (bytes32[] memory) {
        (IMorphoBlue morpho, bytes32[] memory queue) = MorphoRoutes.queueOf(vault);

        uint256 count = 0;
        for (uint256 i = 0; i < queue.length; ++i) {
            if (morpho.idToMarketParams(queue[i]).collateralToken == asset) queue[count++] = queue[i];
        }
        return Arrays.slice(queue, 0, count);
    }

    function _isClosed(bytes32 marketId) private view returns (bool) {
        (uint184 cap, , ) = vault.config(marketId);
        (, uint64 validAt) = vault.pendingCap(marketId);

        return cap == 0 && validAt == 0;
    }

    /// @dev The vault refuses a submission while a raise is pending, and one that changes nothing.
    function _lower(bytes32 marketId, uint256 supplyCap) private {
        (uint184 cap, , ) = vault.config(marketId);
        (, uint64 validAt) = vault.pendingCap(marketId);
        if (validAt != 0) vault.revokePendingCap(marketId);
        if (cap > supplyCap) vault.submitCap(vault.MORPHO().idToMarketParams(marketId), supplyCap);
    }

    /// @dev As the vault counts it, once the market's interest is added. An idle market has none.
    function _heldIn(IMorphoBlue morpho, bytes32 marketId) private view returns (uint256) {
        (uint256 shares, , ) = morpho.position(marketId, address(vault));
        (uint256 allAssets, uint256 allShares, , , , ) = morpho.market(marketId);
        return (shares * (allAssets + 1)) / (allShares + VIRTUAL_SHARES);
    }
}
