// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {CometBuilds} from "../../../contracts/libraries/adapters/CometBuilds.sol";

contract CometBuildsTest {
    function testFuzz_OtherImmutablesAreTheSameCode(
        bytes memory code,
        bytes32[2] memory first,
        bytes32[2] memory second
    ) public pure {
        bytes memory a = abi.encodePacked(code, hex"7f", first[0], hex"7f", first[1], code);
        bytes memory b = abi.encodePacked(code, hex"7f", second[0], hex"7f", second[1], code);

        assert(CometBuilds.isSameCode(a, b));
    }

    function test_AnyByteOutsideAnImmutableIsOtherCode() public pure {
        bytes memory a = abi.encodePacked(new bytes(40), hex"7f", uint256(1), new bytes(70));

        for (uint256 place = 0; place < a.length; ++place) {
            bytes memory b = abi.encodePacked(new bytes(40), hex"7f", uint256(2), new bytes(70));
            b[place] = 0x5b;

            assert(CometBuilds.isSameCode(a, b) == (place > 40 && place <= 72));
        }
    }

    function testFuzz_AnotherLengthIsOtherCode(bytes memory code) public pure {
        assert(!CometBuilds.isSameCode(code, abi.encodePacked(code, hex"00")));
    }
}
