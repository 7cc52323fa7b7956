// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IPool} from "@aave-dao/aave-v3-origin/src/contracts/interfaces/IPool.sol";
import {IDeleverageKeeper, IDeleverager} from "../../contracts/interfaces/IDeleverager.sol";
import {DemoToken} from "./DemoToken.sol";

/// @notice A keeper without capital. Its exchange is a stand-in: it mints what a test says that the collateral sells for.
contract FlashKeeper is IDeleverageKeeper {
    error OnlyDeleverager(address caller);

    IDeleverager private immutable _deleverager;
    IPool private immutable _pool;

    constructor(IDeleverager deleverager, IPool pool) {
        (_deleverager, _pool) = (deleverager, pool);
    }

    /// @param proceeds Of the debt asset, for all the collateral.
    /// @param reenter Whether it asks for the same again within the callback.
    function keep(IDeleverager.Request calldata request, uint256 proceeds, bool reenter) external {
        _deleverager.flashDeleverage(request, abi.encode(request, proceeds, reenter));
    }

    function onDeleverage(address collateral, uint256 taken, address debt, uint256 owed, bytes calldata data) external {
        if (msg.sender != address(_deleverager)) revert OnlyDeleverager(msg.sender);
        (IDeleverager.Request memory request, uint256 proceeds, bool reenter) = abi.decode(
            data,
            (IDeleverager.Request, uint256, bool)
        );
        if (reenter) _deleverager.deleverage(request);
        _pool.withdraw(collateral, taken, address(0xdEaD));
        DemoToken(debt).mint(address(this), proceeds);
        DemoToken(debt).approve(msg.sender, owed);
    }
}
