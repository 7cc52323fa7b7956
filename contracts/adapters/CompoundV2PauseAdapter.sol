// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";
import {IPoolWidePauseAdapter} from "../interfaces/IPoolWidePauseAdapter.sol";
import {ICToken} from "../interfaces/compound-v2/ICToken.sol";
import {IComptroller} from "../interfaces/compound-v2/IComptroller.sol";
import {IDeprecatingComptroller} from "../interfaces/compound-v2/IDeprecatingComptroller.sol";
import {CompoundV2Market} from "../libraries/adapters/CompoundV2Market.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";

/// @title CompoundV2PauseAdapter
/// @notice Raises the ladder of one pool of Compound v2 or of a fork. Is the comptroller's pause guardian, obeys one guardian,
/// keeps no state. The target is the comptroller. The asset is a market's token, or ERC-7528's address for the native market.
///
/// The rungs on Compound v2
/// - BorrowOff stops borrowing in every market. Pausing the asset's own market would leave borrowing against it open.
/// - LtvZero does not exist, because a lower collateral factor makes standing loans liquidatable.
/// - Freeze also stops supplying the asset, in each market that has it. Repaying, withdrawing and liquidating go on.
/// - Pause also stops transfers of shares and liquidations, in every market. Not always the safe side.
/// No rung stops a borrower from withdrawing sound collateral while an overpriced one covers the debt.
///
/// No rung makes a loan liquidatable. Compound lets anybody liquidate all loans of a market whose collateral factor is 0, whose
/// reserve factor is 100 % and whose borrowing is paused. A market with the first two is therefore left open, and `rungOf`
/// does not count it. `breakwater deploy` and `breakwater check` refuse a pool with such a market.
///
/// The markets are read at every call. A market that is listed or reopened later therefore lowers `rungOf` to None, and the
/// next raise closes it. A market that does not tell its asset blocks no raise, and is frozen with every asset.
///
/// The former pause guardian keeps its powers: it calls this contract as it called the comptroller.
///
/// Trusts: the comptroller to obey its own switches, and to lend nothing from a market that it has unlisted.
contract CompoundV2PauseAdapter is GuardedPause, IPoolWidePauseAdapter {
    /// @notice Only the former pause guardian may call the comptroller through this contract.
    error OnlyFormerGuardian(address caller, address formerGuardian);
    /// @notice The comptroller did not set a switch, whether it reverted or returned an error code. The whole raise fails.
    /// @param market Zero for a switch of the whole pool.
    /// @param answer What the setter returned or reverted with.
    error PauseRefused(bytes4 setter, address market, bytes answer);

    uint8 private constant SUPPORTED = uint8(
        (1 << uint8(Rung.BorrowOff)) | (1 << uint8(Rung.Freeze)) | (1 << uint8(Rung.Pause))
    );

    /// @notice The pool's comptroller, at the address of its proxy.
    IComptroller public immutable comptroller;
    /// @notice Who was the pause guardian before; zero for nobody.
    address public immutable formerGuardian;

    constructor(IComptroller newComptroller, address newGuardian, address newFormerGuardian) GuardedPause(newGuardian) {
        comptroller = newComptroller;
        formerGuardian = newFormerGuardian;
    }

    /// @notice Passes any other call on to the comptroller. Only the former pause guardian.
    fallback(bytes calldata data) external returns (bytes memory) {
        if (msg.sender != formerGuardian) revert OnlyFormerGuardian(msg.sender, formerGuardian);

        return Address.functionCall(address(comptroller), data);
    }

    /// @inheritdoc IPoolWidePauseAdapter
    function isFreezeUndone(address target, address asset) external view override returns (bool) {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);
        if (_isAnyTakingDeposits(own) || !_isAnyLending(all)) return false;

        for (uint256 i = 0; i < own.length; ++i) {
            (, uint256 collateralFactor) = IDeprecatingComptroller(target).markets(own[i]);
            if (collateralFactor != 0 || _isLending(own[i])) return true;
        }
        return false;
    }

    /// @inheritdoc IPoolWidePauseAdapter
    function isPauseByOrderOnly() external pure override returns (bool) {
        return false;
    }

    function rungOf(address target, address asset) public view override(GuardedPause, IPauseAdapter) returns (Rung) {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);
        if (_isAnyLending(all)) return Rung.None;
        if (_isAnyTakingDeposits(own)) return Rung.BorrowOff;

        return comptroller.transferGuardianPaused() && comptroller.seizeGuardianPaused() ? Rung.Pause : Rung.Freeze;
    }

    function _raise(address target, address asset, Rung rung) internal override {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);

        for (uint256 i = 0; i < all.length; ++i) _stopLending(all[i]);
        if (rung == Rung.BorrowOff) return;

        for (uint256 i = 0; i < own.length; ++i) _stopDeposits(own[i]);
        if (rung == Rung.Freeze) return;

        _stopEverywhere(IComptroller._setTransferPaused.selector, comptroller.transferGuardianPaused);
        _stopEverywhere(IComptroller._setSeizePaused.selector, comptroller.seizeGuardianPaused);
    }

    function _supported() internal pure override returns (uint8) {
        return SUPPORTED;
    }

    function _stopLending(address market) private {
        if (!_isLending(market)) return;

        bytes memory answer = _send(abi.encodeCall(IComptroller._setBorrowPaused, (market, true)));
        if (_isLending(market)) revert PauseRefused(IComptroller._setBorrowPaused.selector, market, answer);
    }

    function _stopDeposits(address market) private {
        if (!_isTakingDeposits(market)) return;

        bytes memory answer = _send(abi.encodeCall(IComptroller._setMintPaused, (market, true)));
        if (_isTakingDeposits(market)) revert PauseRefused(IComptroller._setMintPaused.selector, market, answer);
    }

    function _stopEverywhere(bytes4 setter, function() external view returns (bool) isPaused) private {
        if (isPaused()) return;

        bytes memory answer = _send(abi.encodeWithSelector(setter, true));
        if (!isPaused()) revert PauseRefused(setter, address(0), answer);
    }

    /// @dev A refusal may revert or return a code, so only the state that is read afterwards tells.
    function _send(bytes memory data) private returns (bytes memory answer) {
        (, answer) = address(comptroller).call(data);
    }

    function _isAnyLending(address[] memory markets) private view returns (bool) {
        for (uint256 i = 0; i < markets.length; ++i) {
            if (_isLending(markets[i])) return true;
        }
        return false;
    }

    function _isAnyTakingDeposits(address[] memory markets) private view returns (bool) {
        for (uint256 i = 0; i < markets.length; ++i) {
            if (_isTakingDeposits(markets[i])) return true;
        }
        return false;
    }

    /// @dev Whether pausing the market's borrowing would make it deprecated.
    function _isWoundDown(address market) private view returns (bool) {
        IDeprecatingComptroller pool = IDeprecatingComptroller(address(comptroller));
        (, uint256 collateralFactor) = pool.markets(market);
        if (collateralFactor != 0) return false;

        (, uint256 reserveFactor) = CompoundV2Market.tryRead(market, ICToken.reserveFactorMantissa.selector);
        if (reserveFactor != 1e18) return false;

        (bool hasRule, bytes memory answer) = address(pool).staticcall(abi.encodeCall(pool.isDeprecated, (market)));
        return hasRule && answer.length != 0;
    }

    /// @dev An unlisted market is closed already, and the comptroller refuses to pause it.
    function _isLending(address market) private view returns (bool) {
        return !comptroller.borrowGuardianPaused(market) && comptroller.markets(market) && !_isWoundDown(market);
    }

    function _isTakingDeposits(address market) private view returns (bool) {
        return !comptroller.mintGuardianPaused(market) && comptroller.markets(market);
    }
}
