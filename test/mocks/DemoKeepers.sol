// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IDeleverager} from "../../contracts/interfaces/IDeleverager.sol";
import {DemoToken} from "./DemoToken.sol";

/// @notice The keepers of one deleverager: real calls, as many as the demo's market can bear in an hour.
contract DemoKeepers {
    /// @param id The borrower's number in the scenario.
    struct Call {
        uint256 id;
        IDeleverager.Request request;
    }

    event Deleveraged(uint256 indexed id, uint256 repaid, uint256 seized);
    event Refused(uint256 indexed id, bytes cause);

    IDeleverager public immutable deleverager;

    constructor(IDeleverager newDeleverager) {
        deleverager = newDeleverager;
    }

    /// @notice Takes up capital in an asset that is lent.
    function fund(DemoToken token, uint256 amount) external {
        token.mint(address(this), amount);
        token.approve(address(deleverager), type(uint256).max);
    }

    function deleverage(Call[] calldata calls) external {
        for (uint256 i = 0; i < calls.length; ++i) {
            try deleverager.deleverage(calls[i].request) returns (uint256 repaid, uint256 taken) {
                emit Deleveraged(calls[i].id, repaid, taken);
            } catch (bytes memory cause) {
                emit Refused(calls[i].id, cause);
            }
        }
    }
}
