// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Data kept as the bytecode of a contract without behaviour. What a report reads as a whole and governance
/// replaces as a whole costs one account access here, against one cold slot (2,100 gas) a word.
library CodeStore {
    /// @dev STOP ahead of the data: nobody can run it, so nobody can make it self-destruct.
    uint256 private constant PREFIX = 1;

    /// @notice The contract that stores a configuration as its code could not be created, usually for lack of gas.
    /// @custom:advice Send the transaction again with a higher gas limit.
    error CodeNotStored(uint256 words);

    /// @notice Stores whole words, as `abi.encode` gives them, and returns where.
    function write(bytes memory data) internal returns (address pointer) {
        // PUSH2 size, DUP1, PUSH1 10, RETURNDATASIZE, CODECOPY, RETURNDATASIZE, RETURN: what follows becomes the code.
        bytes memory initCode = abi.encodePacked(
            hex"61",
            uint16(data.length + PREFIX),
            hex"80600a3d393df3",
            hex"00",
            data
        );
        // Safe: reads the memory that initCode owns, its length first.
        assembly ("memory-safe") {
            pointer := create(0, add(initCode, 0x20), mload(initCode))
        }
        if (pointer == address(0)) revert CodeNotStored(data.length / 32);
    }

    /// @notice What was stored at `pointer`; nothing where nothing was.
    function read(address pointer) internal view returns (bytes memory data) {
        uint256 size = pointer.code.length;
        if (size <= PREFIX) return data;
        // Safe: takes fresh memory at the free pointer and moves the pointer past it. Not `new bytes`, which would clear
        // the memory that is overwritten at once.
        assembly ("memory-safe") {
            size := sub(size, PREFIX)
            data := mload(0x40)
            mstore(data, size)
            extcodecopy(pointer, add(data, 0x20), PREFIX, size)
            mstore(0x40, add(add(data, 0x20), size))
        }
    }

    /// @notice The same as words.
    function readWords(address pointer) internal view returns (uint256[] memory words) {
        bytes memory data = read(pointer);
        // Safe: only whole words are stored, so the same memory is an array of a thirty-second of the length.
        assembly ("memory-safe") {
            words := data
            mstore(words, shr(5, mload(data)))
        }
    }

    /// @notice `count` words from word `first` on; the caller knows that they were stored.
    function readSome(address pointer, uint256 first, uint256 count) internal view returns (bytes memory data) {
        data = new bytes(32 * count);
        // Safe: writes the bytes that the array has.
        assembly ("memory-safe") {
            extcodecopy(pointer, add(data, 0x20), add(PREFIX, shl(5, first)), mload(data))
        }
    }
}
