// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ILendingPauseAdapter} from "../interfaces/ILendingPauseAdapter.sol";
import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IComet} from "../interfaces/comet/IComet.sol";
import {CometMarket} from "../libraries/adapters/CometMarket.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";

/// @title CometV3PauseAdapter
/// @notice Raises the ladder of one Compound v3 market. Is the market's pause guardian, obeys one guardian, keeps no state.
/// The pause guardian could also lift flags; this code reads the five that one call overwrites and only adds to them (G1).
///
/// The rungs on Comet. Its flags close a whole market, so they act on every collateral beside a policy's own.
/// - BorrowOff stops borrowers alone: nobody borrows against any collateral, everybody else goes on. Only the next version
///   of Comet can; `supportedRungs` lacks it before.
/// - LtvZero does not exist. (A borrow factor of 0 would be one, for one collateral; it needs the market admin, which is the
///   steward's adapter.)
/// - Freeze deactivates the collateral, where the market can do that. It then backs no new loan and no withdrawal, while
///   lenders and other borrowers go on. On an older market, Freeze stops all withdrawing and transferring, and with them
///   all borrowing, so lenders cannot leave. On both, repaying, absorbing and buying go on.
/// - Pause freezes, and sets all five flags: nobody repays and nobody is absorbed. Not always the safe side.
///
/// A market has one pause guardian, in Compound's own deployments a multisig, which would lose its role to the adapter. Here the
/// multisig keeps it: it calls this contract as it called the market, and each call is passed on. It may do all that a pause
/// guardian may, lifting pauses included.
///
/// Trusts: the market to keep its flags.
contract CometV3PauseAdapter is GuardedPause, ILendingPauseAdapter {
    using CometMarket for IComet;

    /// @notice The call is none of the adapter's own, and only the multisig's are passed on to the market.
    /// @custom:advice Send it from `multisig`.
    error OnlyMultisig(address caller, address multisig);

    /// @dev On every version.
    uint8 private constant SUPPORTED = uint8((1 << uint8(Rung.Freeze)) | (1 << uint8(Rung.Pause)));

    /// @notice Returns the Compound v3 market that this adapter acts on.
    IComet public immutable comet;
    /// @notice Who was the market's pause guardian before; zero if the role is shared with nobody.
    address public immutable multisig;

    constructor(IComet newComet, address newGuardian, address newMultisig) GuardedPause(newGuardian) {
        comet = newComet;
        multisig = newMultisig;
    }

    /// @notice Passes any other call on to the market. Only the multisig.
    fallback(bytes calldata data) external returns (bytes memory) {
        if (msg.sender != multisig) revert OnlyMultisig(msg.sender, multisig);
        return Address.functionCall(address(comet), data);
    }

    function rungOf(address target, address asset) public view virtual override returns (Rung) {
        (bool canDeactivate, bool isDeactivated) = _readDeactivation(comet.infoOf(target, asset).offset);
        bool isClosed = comet.isWithdrawPaused() && comet.isTransferPaused();

        // Where the collateral has a switch of its own, the market's flags are no freeze: they may be lifted for another asset.
        bool isFrozen = canDeactivate ? isDeactivated : isClosed;
        if (isFrozen) {
            bool everything = isClosed && comet.isSupplyPaused() && comet.isAbsorbPaused() && comet.isBuyPaused();
            return everything ? Rung.Pause : Rung.Freeze;
        }
        return isPoolLending() ? Rung.None : Rung.BorrowOff;
    }

    /// @inheritdoc ILendingPauseAdapter
    function isPoolLending() public view override returns (bool) {
        if (!comet.isWithdrawPaused() && comet.flags(IComet.isBorrowersWithdrawPaused.selector) == 0) return true;

        return !comet.isTransferPaused() && comet.flags(IComet.isBorrowersTransferPaused.selector) == 0;
    }

    /// @dev What is set stays set.
    function _raise(address target, address asset, Rung rung) internal virtual override {
        if (rung == Rung.BorrowOff) return _stopBorrowers();

        uint8 index = comet.infoOf(target, asset).offset;
        (bool canDeactivate, bool isDeactivated) = _readDeactivation(index);
        if (canDeactivate && !isDeactivated) comet.deactivateCollateral(index);
        if (canDeactivate && rung == Rung.Freeze) return;

        bool everything = rung == Rung.Pause;
        comet.pause({
            supplyPaused: everything || comet.isSupplyPaused(),
            transferPaused: true,
            withdrawPaused: true,
            absorbPaused: everything || comet.isAbsorbPaused(),
            buyPaused: everything || comet.isBuyPaused()
        });
    }

    /// @dev The market reverts on a flag that is set already.
    function _stopBorrowers() private {
        if (!comet.isBorrowersWithdrawPaused()) comet.pauseBorrowersWithdraw(true);
        if (!comet.isBorrowersTransferPaused()) comet.pauseBorrowersTransfer(true);
    }

    function _readDeactivation(uint8 index) private view returns (bool canDeactivate, bool isDeactivated) {
        uint256 bits;
        (canDeactivate, bits) = comet.tryFlags(IComet.deactivatedCollaterals.selector);
        isDeactivated = (bits >> index) & 1 != 0;
    }

    function _isLeftOut(Rung rung) internal view override returns (bool) {
        return rung == Rung.BorrowOff && isPoolLending();
    }

    function _supported() internal view override returns (uint8) {
        (bool stopsBorrowers, ) = comet.tryFlags(IComet.isBorrowersWithdrawPaused.selector);
        return stopsBorrowers ? SUPPORTED | uint8(1 << uint8(Rung.BorrowOff)) : SUPPORTED;
    }
}
