// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {CHEATS} from "./Cheats.sol";

/// @dev Deploys contracts from Hardhat's artifacts, so that a test's own compiler never sees their sources.
library Compiled {
    /// @dev The creation code in hexadecimal, which may hold placeholders for libraries.
    function readCode(string memory artifact) internal pure returns (string memory) {
        return CHEATS.parseJsonString(artifact, ".bytecode");
    }

    /// @dev Deploys the library of this artifact, and puts its address into the code.
    function link(string memory code, string memory artifact) internal returns (string memory) {
        string memory name = string.concat(
            CHEATS.parseJsonString(artifact, ".inputSourceName"),
            ":",
            CHEATS.parseJsonString(artifact, ".contractName")
        );
        string memory hash = _toDigits(abi.encodePacked(bytes17(keccak256(bytes(name)))));
        address deployed = deploy(readCode(artifact), "");

        return CHEATS.replace(code, string.concat("__$", hash, "$__"), _toDigits(abi.encodePacked(deployed)));
    }

    function deploy(string memory code, bytes memory arguments) internal returns (address deployed) {
        deployed = _create(bytes.concat(CHEATS.parseBytes(code), arguments));
        require(deployed != address(0), "A contract of Breakwater could not be created: raise the tests' gas limit.");
    }

    function requireCancun() internal {
        // Three times PUSH0, and then MCOPY.
        require(
            _create(hex"5f5f5f5e") != address(0),
            'Breakwater needs the EVM version Cancun or later: set evm_version = "cancun" in foundry.toml.'
        );
    }

    function _create(bytes memory code) private returns (address created) {
        // Safe: it only reads the array.
        assembly ("memory-safe") {
            created := create(0, add(code, 32), mload(code))
        }
    }

    function _toDigits(bytes memory value) private pure returns (string memory) {
        return CHEATS.replace(CHEATS.toString(value), "0x", "");
    }
}
