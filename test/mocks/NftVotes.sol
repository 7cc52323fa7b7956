// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {ERC721Votes} from "@openzeppelin/contracts/token/ERC721/extensions/ERC721Votes.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

/// @notice Each NFT is one vote. Anybody may mint.
contract NftVotes is ERC721Votes {
    constructor() ERC721("Seats", "SEAT") EIP712("Seats", "1") {}

    function mintEach(address to, uint256[] calldata numbers) external {
        for (uint256 i = 0; i < numbers.length; ++i) _mint(to, numbers[i]);
        _delegate(to, to);
    }
}
