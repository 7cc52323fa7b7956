// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {ICToken} from "../../interfaces/compound-v2/ICToken.sol";
import {IComptroller} from "../../interfaces/compound-v2/IComptroller.sol";
import {BoundedCall} from "../shared/BoundedCall.sol";

/// @notice Reads a market of Compound v2, whichever fork it belongs to.
library CompoundV2Market {
    /// @notice The policy names a comptroller that is not the adapter's.
    error AnotherComptroller(address target, address comptroller);
    /// @notice The adapter knows no market of this asset.
    error AssetNotListed(address comptroller, address asset);

    /// @notice ERC-7528's address for a chain's own currency.
    address internal constant NATIVE = 0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE;
    /// @notice What `assetOf` says of a market that does not tell its asset.
    address internal constant UNKNOWN = address(0);

    /// @dev A native market takes any unknown call for a deposit, which uses up all gas in a static call. This limits that
    /// loss, and is over twice what a getter costs behind a beacon proxy.
    uint256 private constant GETTER_GAS = 50_000;
    /// @dev With this much left, the getter receives the whole of `GETTER_GAS` (EIP-150, EIP-2929).
    uint256 private constant GAS_BEFORE_GETTER = GETTER_GAS + 10_000;

    /// @notice All markets of a policy's target, and those that have its asset or do not tell theirs. Reverts unless the
    /// target is the adapter's comptroller and may have the asset.
    function list(
        address comptroller,
        address target,
        address asset
    ) internal view returns (address[] memory all, address[] memory own) {
        if (target != comptroller) revert AnotherComptroller(target, comptroller);

        all = IComptroller(comptroller).getAllMarkets();
        own = new address[](all.length);
        uint256 count = 0;
        for (uint256 i = 0; i < all.length; ++i) {
            address its = assetOf(all[i]);
            if (its == asset || its == UNKNOWN) own[count++] = all[i];
        }
        if (count == 0) revert AssetNotListed(target, asset);

        own = Arrays.slice(own, 0, count);
    }

    /// @notice The market's token, `NATIVE` or `UNKNOWN`. A market is native only if it names no token and counts its own
    /// balance as its cash, so a broken market does not pass for a native one.
    function assetOf(address market) internal view returns (address) {
        (, uint256 token) = tryRead(market, ICToken.underlying.selector);
        // Safe cast: checked in the same line.
        if (token != 0) return token <= type(uint160).max ? address(uint160(token)) : UNKNOWN;

        (bool hasCash, uint256 cash) = tryRead(market, ICToken.getCash.selector);
        return hasCash && cash == market.balance ? NATIVE : UNKNOWN;
    }

    /// @notice Whether a contract answers a getter that it may lack, and what it says; 0 without an answer. Reverts where
    /// too little gas is left to tell, so the sender's gas never chooses the result.
    function tryRead(address target, bytes4 getter) internal view returns (bool isAnswered, uint256 value) {
        if (gasleft() < GAS_BEFORE_GETTER) revert BoundedCall.NotEnoughGas(gasleft(), GAS_BEFORE_GETTER);

        // Safe: uses only the scratch space, and copies one word however long the answer is.
        assembly ("memory-safe") {
            mstore(0, getter)
            let hasReturned := staticcall(GETTER_GAS, target, 0, 4, 0, 0x20)
            isAnswered := and(hasReturned, gt(returndatasize(), 0x1f))
            value := mul(isAnswered, mload(0))
        }
    }
}
