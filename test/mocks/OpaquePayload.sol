// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {ERC1967Utils} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Utils.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @notice Makes calls that it keeps in its storage, so that neither a proposal nor its code names them.
contract OpaquePayload {
    address[] private _targets;
    bytes[] private _calls;

    function add(address target, bytes calldata data) external {
        _targets.push(target);
        _calls.push(data);
    }

    function tidy() external {
        for (uint256 i = 0; i < _targets.length; ++i) Address.functionCall(_targets[i], _calls[i]);
    }
}

/// @notice A proxy that anybody can upgrade, and that has no getter for its implementation.
contract OpenProxy is ERC1967Proxy {
    constructor(address code, bytes memory data) ERC1967Proxy(code, data) {}

    function turn(address code) external {
        ERC1967Utils.upgradeToAndCall(code, "");
    }
}
