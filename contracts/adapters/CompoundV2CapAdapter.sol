// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ICapAdapter} from "../interfaces/ICapAdapter.sol";
import {Parameter, UNLIMITED} from "../interfaces/ICollateralAdapter.sol";
import {ICToken} from "../interfaces/compound-v2/ICToken.sol";
import {IComptroller} from "../interfaces/compound-v2/IComptroller.sol";
import {CompoundV2Interest} from "../libraries/adapters/CompoundV2Interest.sol";
import {CompoundV2Market} from "../libraries/adapters/CompoundV2Market.sol";

/// @title CompoundV2CapAdapter
/// @notice Reads the usage and writes the caps of some markets in one pool of Compound v2 or of a fork. Is the comptroller's
/// borrow cap guardian, and its supply cap guardian where supply caps trail. Obeys one `TrailingCaps`. Its markets are fixed
/// at deployment, one for each asset, so its gas does not grow with the pool.
///
/// Compound's meanings
/// - T6: usage must stay below a cap, and a cap of 0 means unlimited. A limit of x is therefore written as x + 1.
/// - Only supply caps that follow the same rule, and count cash plus debt minus reserves, can trail. No getter tells a fork's
///   rule, so the deployer tries it and says so in `hasSupplyCaps`. Any other supply cap reads as `UNLIMITED`.
/// - T4: every deposit, withdrawal, loan and repayment first accrues interest, which stamps the market. Usage is settled
///   while that stamp is older than the block. Anybody can accrue, and so hold the caps where they are for that block.
/// - A plain transfer to a market leaves no stamp, so T4 does not cover it. It passes the supply cap and counts as supply
///   at once, and the cap follows it no faster than T2 allows.
/// - A market is held while supplying to it is paused, or while liquidations are.
///
/// The former cap guardians keep their setters: each calls this contract as it called the comptroller.
contract CompoundV2CapAdapter is ICapAdapter {
    /// @param isBySecond The market counts interest by second, and not by block.
    struct Listing {
        ICToken market;
        bool isBySecond;
    }

    /// @notice Only the former guardian of a cap may set it through this contract.
    error OnlyFormerGuardian(address caller, address formerGuardian);
    /// @notice The comptroller does not list the market, or the market does not tell its asset.
    error MarketUnknown(address market);
    /// @notice Two of the markets have this asset, and an asset has only one policy.
    error AssetRepeated(address asset);

    /// @notice The pool's comptroller, at the address of its proxy.
    IComptroller public immutable comptroller;
    /// @notice The `TrailingCaps` that this adapter obeys.
    address public immutable caps;
    /// @notice Whether the comptroller has a supply cap guardian, and supply caps that this adapter understands.
    bool public immutable hasSupplyCaps;
    /// @notice Who was the borrow cap guardian before; zero for nobody.
    address public immutable formerBorrowCapGuardian;
    /// @notice Who was the supply cap guardian before; zero for nobody.
    address public immutable formerSupplyCapGuardian;

    /// @notice The market whose caps trail for an asset; zero where there is none.
    mapping(address asset => Listing) public listingOf;

    constructor(
        IComptroller newComptroller,
        address newCaps,
        address[] memory markets,
        bool newHasSupplyCaps,
        address newFormerBorrowCapGuardian,
        address newFormerSupplyCapGuardian
    ) {
        comptroller = newComptroller;
        caps = newCaps;
        hasSupplyCaps = newHasSupplyCaps;
        formerBorrowCapGuardian = newFormerBorrowCapGuardian;
        formerSupplyCapGuardian = newFormerSupplyCapGuardian;

        for (uint256 i = 0; i < markets.length; ++i) {
            address asset = CompoundV2Market.assetOf(markets[i]);
            if (asset == CompoundV2Market.UNKNOWN || !comptroller.markets(markets[i])) revert MarketUnknown(markets[i]);
            if (address(listingOf[asset].market) != address(0)) revert AssetRepeated(asset);

            listingOf[asset] = Listing(ICToken(markets[i]), CompoundV2Interest.detectClock(ICToken(markets[i])));
        }
    }

    function writeCap(address target, address asset, Parameter parameter, uint128 value) external override {
        // Check:
        if (msg.sender != caps) revert OnlyCaps(msg.sender, caps);
        address market = address(_listingOf(target, asset).market);
        bool isCap = parameter == Parameter.BorrowCap || (parameter == Parameter.SupplyCap && hasSupplyCaps);
        if (!isCap || value == 0 || value == UNLIMITED) revert CapRefused(asset, parameter, value);

        // Interaction:
        address[] memory markets = new address[](1);
        uint256[] memory values = new uint256[](1);
        markets[0] = market;
        values[0] = value + 1;
        if (parameter == Parameter.SupplyCap) comptroller._setMarketSupplyCaps(markets, values);
        else comptroller._setMarketBorrowCaps(markets, values);

        // Check: a fork may refuse with a code, and not revert.
        if (_limitOf(market, parameter) != value) revert CapRefused(asset, parameter, value);
    }

    /// @notice Passes the call on to the comptroller. Only the former borrow cap guardian.
    function _setMarketBorrowCaps(address[] calldata, uint256[] calldata) external {
        _forward(formerBorrowCapGuardian);
    }

    /// @notice Passes the call on to the comptroller. Only the former supply cap guardian.
    function _setMarketSupplyCaps(address[] calldata, uint256[] calldata) external {
        _forward(formerSupplyCapGuardian);
    }

    function usageOf(address target, address asset) external view override returns (Usage memory usage) {
        Listing memory listing = _listingOf(target, asset);
        address market = address(listing.market);
        (uint256 supplied, uint256 borrowed, bool hasAccrued) = CompoundV2Interest.totalsOf(
            listing.market,
            listing.isBySecond
        );

        usage.caps[0] = hasSupplyCaps ? _limitOf(market, Parameter.SupplyCap) : UNLIMITED;
        usage.caps[1] = _limitOf(market, Parameter.BorrowCap);
        usage.used = [supplied, borrowed];
        usage.unit = 1;
        usage.most = UNLIMITED - 1;
        usage.settled = !hasAccrued;
        usage.held = comptroller.mintGuardianPaused(market) || comptroller.seizeGuardianPaused();
    }

    function adjustable(address target, address asset) external view override returns (uint8 bits) {
        _listingOf(target, asset);

        if (comptroller.borrowCapGuardian() == address(this)) bits |= uint8(1 << uint8(Parameter.BorrowCap));
        if (hasSupplyCaps && comptroller.supplyCapGuardian() == address(this)) {
            bits |= uint8(1 << uint8(Parameter.SupplyCap));
        }
    }

    function _forward(address formerGuardian) private {
        if (msg.sender != formerGuardian) revert OnlyFormerGuardian(msg.sender, formerGuardian);

        Address.functionCall(address(comptroller), msg.data);
    }

    function _listingOf(address target, address asset) private view returns (Listing memory listing) {
        if (target != address(comptroller)) revert CompoundV2Market.AnotherComptroller(target, address(comptroller));

        listing = listingOf[asset];
        if (address(listing.market) == address(0)) revert CompoundV2Market.AssetNotListed(target, asset);
    }

    /// @dev The most that a cap allows.
    function _limitOf(address market, Parameter parameter) private view returns (uint128) {
        uint256 cap =
            parameter == Parameter.SupplyCap ? comptroller.supplyCaps(market) : comptroller.borrowCaps(market);

        // Safe cast: the cap is at most `UNLIMITED`.
        return cap == 0 || cap > UNLIMITED ? UNLIMITED : uint128(cap - 1);
    }
}
