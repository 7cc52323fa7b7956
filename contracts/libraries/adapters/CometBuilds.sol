// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Tells a rebuild of a Compound v3 market from an upgrade to other code.
library CometBuilds {
    bytes1 private constant PUSH32 = 0x7f;
    uint256 private constant WORD = 32;

    /// @notice A hash of what the factory answers to `version()`. An older factory refuses that call, always alike.
    function readVersion(address factory) internal view returns (bytes32) {
        (bool isVersioned, bytes memory version) = factory.staticcall(abi.encodeWithSignature("version()"));

        return keccak256(abi.encode(isVersioned, version));
    }

    /// @notice Whether two implementations differ in nothing but their immutables, which hold a market's parameters.
    /// @dev An immutable is the operand of a PUSH32. Parsing every opcode would not fit the steward's gas, so any byte of
    /// that value counts as one. Another version differs in its length, or in the compiler's hash of its sources. This
    /// finds a version that the DAO chose for other markets; it is no defence against code that is crafted to pass.
    function isSameCode(bytes memory a, bytes memory b) internal pure returns (bool) {
        if (a.length != b.length) return false;

        for (uint256 start = _skipEqualWords(a, b, 0); start < a.length; start = _skipEqualWords(a, b, start)) {
            while (start < a.length && a[start] == b[start]) ++start;
            if (start == a.length) break;

            start = _findEndOfOperand(a, b, start);
            if (start == 0) return false;
        }

        return true;
    }

    /// @dev Where the operand ends that holds the byte at `place` in both codes; 0 if there is none.
    function _findEndOfOperand(bytes memory a, bytes memory b, uint256 place) private pure returns (uint256) {
        for (uint256 back = 1; back <= WORD && back <= place; ++back) {
            if (a[place - back] == PUSH32 && b[place - back] == PUSH32) return place - back + 1 + WORD;
        }

        return 0;
    }

    /// @dev Where the first word from `start` on begins that differs; at least the length if there is none.
    function _skipEqualWords(bytes memory a, bytes memory b, uint256 start) private pure returns (uint256 place) {
        // Safe: only reads. The last word may reach past the end, where the caller ignores a difference.
        assembly ("memory-safe") {
            let end := mload(a)
            a := add(a, WORD)
            b := add(b, WORD)
            for {
                place := start
            } and(lt(place, end), eq(mload(add(a, place)), mload(add(b, place)))) {} {
                place := add(place, WORD)
            }
        }
    }
}
