// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Calls that can eat neither their caller's gas nor its memory: one market's failure stays one market's (H8, G3).
library BoundedCall {
    /// @dev What the caller keeps for the events that follow: this call's, and one for each that is then left out.
    uint256 private constant RESERVE = 150_000;
    /// @dev Longest revert data that is worth an event.
    uint256 private constant MAX_RETURN = 256;
    /// @dev Nearly all that a transaction may use (EIP-7825): whoever gave a batch as much could not give more.
    uint256 private constant MOST_GAS = 15_000_000;
    /// @dev A call that runs out of gas leaves a 64th to each of its callers (EIP-150), and eight callers together keep
    /// less than an eighth. So where an eighth of the gas is left, no call down to that depth has run out.
    uint256 private constant SPARE_PART = 8;

    /// @notice Too little gas was left to tell a market's own failure from a lack of gas. The revert also keeps gas
    /// estimates from being too low.
    /// @custom:advice Send the call again with a higher gas limit, or with fewer markets. If this error is the `cause`
    /// of a skipped market, call again for that market alone.
    error NotEnoughGas(uint256 left, uint256 needed);

    /// @notice A contract's call to itself, for one market of a batch, always with the whole of `gasLimit`.
    /// @param given What was left when the batch began.
    function callSelf(uint256 gasLimit, bytes memory data, uint256 given) internal returns (bool ok, bytes memory out) {
        uint256 needed = _gasFor(gasLimit);
        if (gasleft() < needed) {
            if (given < MOST_GAS) revert NotEnoughGas(gasleft(), needed);
            return (false, abi.encodeWithSelector(NotEnoughGas.selector, gasleft(), needed));
        }
        return tryCall(gasLimit, address(this), 0, data);
    }

    /// @notice Like `callSelf`, but makes do with less than `gasLimit` where the call succeeds with gas to spare. Clients
    /// cap a transaction's gas limit times its price, so a call must not ask for much more than it uses. Only a failure
    /// needs the whole of `gasLimit`, to show that it is the market's own.
    function callSelfUpTo(
        uint256 gasLimit,
        bytes memory data,
        uint256 given
    ) internal returns (bool ok, bytes memory out) {
        if (given >= MOST_GAS) return callSelf(gasLimit, data, given);

        uint256 needed = _gasFor(gasLimit);
        uint256 left = gasleft();
        (ok, out) = tryCall(gasLimit, address(this), 0, data);
        if (!ok && left < needed) revert NotEnoughGas(left, needed);
        requireSpareGas(left, gasLimit);
    }

    /// @notice Reverts where work that had less than `gasLimit` has left so little that a call within it may have run out
    /// of gas. An adapter or a protocol may catch such a failure, and the sender's gas would then choose the result.
    /// @param left What was left when the work began.
    function requireSpareGas(uint256 left, uint256 gasLimit) internal view {
        uint256 needed = _gasFor(gasLimit);
        if (left < needed && gasleft() < left / SPARE_PART) revert NotEnoughGas(left, needed);
    }

    /// @return ok Whether it returned.
    /// @return out The first 256 bytes of what it returned or reverted with.
    function tryCall(
        uint256 gasLimit,
        address target,
        uint256 value,
        bytes memory data
    ) internal returns (bool ok, bytes memory out) {
        // Safe: writes only fresh memory behind the free pointer, and moves the pointer past it.
        assembly ("memory-safe") {
            ok := call(gasLimit, target, value, add(data, 0x20), mload(data), 0, 0)
            out := mload(0x40)
            let size := returndatasize()
            if gt(size, MAX_RETURN) {
                size := MAX_RETURN
            }
            mstore(out, size)
            returndatacopy(add(out, 0x20), 0, size)
            mstore(0x40, add(add(out, 0x20), MAX_RETURN))
        }
    }

    /// @dev EIP-150: a call gets at most 63/64 of the gas left.
    function _gasFor(uint256 gasLimit) private pure returns (uint256) {
        return (gasLimit * 64) / 63 + RESERVE;
    }
}
