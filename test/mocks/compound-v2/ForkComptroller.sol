// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {MarketBySecond} from "./MarketBySecond.sol";

/// @notice The comptroller of a fork that has a supply cap guardian, as Moonwell's has. It refuses a caller by doing nothing,
/// and a test chooses what its supply caps mean. It has no pause switches.
contract ForkComptroller {
    enum SupplyRule {
        BelowInTokens,
        BelowInShares,
        ZeroAllowsNothing
    }

    bool public constant seizeGuardianPaused = false;

    address public immutable admin = msg.sender;

    SupplyRule public supplyRule;
    address public borrowCapGuardian;
    address public supplyCapGuardian;
    mapping(address market => bool) public markets;
    mapping(address market => bool) public mintGuardianPaused;
    mapping(address market => bool) public borrowGuardianPaused;
    mapping(address market => uint256) public borrowCaps;
    mapping(address market => uint256) public supplyCaps;

    address[] private _all;

    function list(address market) external {
        markets[market] = true;
        _all.push(market);
    }

    function setSupplyRule(SupplyRule rule) external {
        supplyRule = rule;
    }

    function _setMintPaused(address market, bool isPaused) external {
        if (msg.sender == admin) mintGuardianPaused[market] = isPaused;
    }

    function _setBorrowCapGuardian(address guardian) external {
        if (msg.sender == admin) borrowCapGuardian = guardian;
    }

    function _setSupplyCapGuardian(address guardian) external {
        if (msg.sender == admin) supplyCapGuardian = guardian;
    }

    function _setMarketBorrowCaps(address[] calldata some, uint256[] calldata caps) external {
        if (msg.sender == admin || msg.sender == borrowCapGuardian) borrowCaps[some[0]] = caps[0];
    }

    function _setMarketSupplyCaps(address[] calldata some, uint256[] calldata caps) external {
        if (msg.sender == admin || msg.sender == supplyCapGuardian) supplyCaps[some[0]] = caps[0];
    }

    function getAllMarkets() external view returns (address[] memory) {
        return _all;
    }

    function mintAllowed(MarketBySecond market, address, uint256 amount) external view returns (uint256) {
        require(!mintGuardianPaused[address(market)], "mint is paused");

        uint256 cap = supplyCaps[address(market)];
        if (cap == 0 && supplyRule != SupplyRule.ZeroAllowsNothing) return 0;

        uint256 supplied =
            supplyRule == SupplyRule.BelowInShares
                ? market.totalSupply()
                : market.getCash() + market.totalBorrows() - market.totalReserves();
        require(supplied + amount < cap, "market supply cap reached");
        return 0;
    }
}
