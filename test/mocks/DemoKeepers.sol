// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IDeleverager} from "../../contracts/interfaces/IDeleverager.sol";
import {DemoToken} from "./DemoToken.sol";

/// @notice The keepers of one deleverager: real calls, as many as the demo's market can bear in an hour.
contract DemoKeepers {
    /// @param index Of the request in its batch.
    event Deleveraged(uint256 indexed index, uint256 repaid, uint256 taken);
    event Refused(uint256 indexed index, bytes cause);

    IDeleverager public immutable deleverager;

    constructor(IDeleverager newDeleverager) {
        deleverager = newDeleverager;
    }

    /// @notice Takes up capital in an asset that is lent.
    function fund(DemoToken token, uint256 amount) external {
        token.mint(address(this), amount);
        token.approve(address(deleverager), type(uint256).max);
    }

    function deleverage(IDeleverager.Request[] calldata requests) external {
        for (uint256 i = 0; i < requests.length; ++i) {
            try deleverager.deleverage(requests[i]) returns (uint256 repaid, uint256 taken) {
                emit Deleveraged(i, repaid, taken);
            } catch (bytes memory cause) {
                emit Refused(i, cause);
            }
        }
    }
}
