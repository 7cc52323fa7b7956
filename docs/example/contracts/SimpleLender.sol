// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {AggregatorV3Interface} from "@breakwater/contracts/interfaces/AggregatorV3Interface.sol";

/// @title SimpleLender
/// @notice The lending market of docs/your-own-market.md: one base token to borrow against several collaterals, all tokens
/// with 18 decimals. It stands for a protocol that has no adapter yet; lend nothing real in it.
contract SimpleLender {
    /// @param supplyCap Most of the collateral that may lie here; 0 allows nothing.
    struct Terms {
        address feed;
        uint16 ltvBps;
        uint16 liquidationThresholdBps;
        uint128 supplyCap;
        bool frozen;
    }

    /// @notice An account's collateral or debt has changed.
    event Changed(address indexed account);

    error Frozen(address asset);
    error Healthy(address account);
    error NotAdmin(address caller);
    error TooMuch(uint256 amount, uint256 most);

    /// @notice A liquidator gets 5 % more collateral than it pays.
    uint256 public constant LIQUIDATION_BONUS_BPS = 105_00;

    IERC20 public immutable base;
    address public immutable owner;
    uint256 public totalDebt;
    address[] private _assets;
    mapping(address account => bool) public isRiskAdmin;
    mapping(address asset => Terms) private _terms;
    mapping(address account => mapping(address asset => uint256)) public collateralOf;
    mapping(address account => mapping(address asset => uint256)) public debtOf;

    modifier onlyRiskAdmin() {
        if (!isRiskAdmin[msg.sender]) revert NotAdmin(msg.sender);
        _;
    }

    constructor(IERC20 newBase) {
        base = newBase;
        owner = msg.sender;
        isRiskAdmin[msg.sender] = true;
    }

    function setRiskAdmin(address account, bool allowed) external {
        if (msg.sender != owner) revert NotAdmin(msg.sender);
        isRiskAdmin[account] = allowed;
    }

    function list(address asset, Terms calldata newTerms) external onlyRiskAdmin {
        if (_terms[asset].feed == address(0)) _assets.push(asset);
        _terms[asset] = newTerms;
    }

    function setLimits(address asset, uint16 ltvBps, uint128 supplyCap) external onlyRiskAdmin {
        (_terms[asset].ltvBps, _terms[asset].supplyCap) = (ltvBps, supplyCap);
    }

    /// @notice Stops supplying and borrowing; repaying, withdrawing and liquidating go on.
    function setFrozen(address asset, bool frozen) external onlyRiskAdmin {
        _terms[asset].frozen = frozen;
    }

    function supply(address asset, uint256 amount) external {
        if (_terms[asset].frozen) revert Frozen(asset);
        IERC20(asset).transferFrom(msg.sender, address(this), amount);
        uint256 held = IERC20(asset).balanceOf(address(this));
        if (held > _terms[asset].supplyCap) revert TooMuch(held, _terms[asset].supplyCap);
        collateralOf[msg.sender][asset] += amount;
        emit Changed(msg.sender);
    }

    function withdraw(address asset, uint256 amount) external {
        collateralOf[msg.sender][asset] -= amount;
        emit Changed(msg.sender);
        _requireCovered(msg.sender, asset);
        IERC20(asset).transfer(msg.sender, amount);
    }

    function borrow(address asset, uint256 amount) external {
        if (_terms[asset].frozen) revert Frozen(asset);
        debtOf[msg.sender][asset] += amount;
        totalDebt += amount;
        emit Changed(msg.sender);
        _requireCovered(msg.sender, asset);
        base.transfer(msg.sender, amount);
    }

    function repay(address asset, uint256 amount) external {
        base.transferFrom(msg.sender, address(this), amount);
        debtOf[msg.sender][asset] -= amount;
        totalDebt -= amount;
        emit Changed(msg.sender);
    }

    function liquidate(address account, address asset) external {
        uint256 debt = debtOf[account][asset];
        if (debt <= _worth(account, asset, _terms[asset].liquidationThresholdBps)) revert Healthy(account);
        uint256 seized = (((debt * 1e8) / priceOf(asset)) * LIQUIDATION_BONUS_BPS) / 100_00;
        if (seized > collateralOf[account][asset]) seized = collateralOf[account][asset];
        base.transferFrom(msg.sender, address(this), debt);
        debtOf[account][asset] = 0;
        collateralOf[account][asset] -= seized;
        totalDebt -= debt;
        emit Changed(account);
        IERC20(asset).transfer(msg.sender, seized);
    }

    function termsOf(address asset) external view returns (Terms memory) {
        return _terms[asset];
    }

    function assets() external view returns (address[] memory) {
        return _assets;
    }

    /// @notice In the base token, with eight decimals.
    function priceOf(address asset) public view returns (uint256) {
        (, int256 price, , , ) = AggregatorV3Interface(_terms[asset].feed).latestRoundData();
        return uint256(price);
    }

    function _requireCovered(address account, address asset) private view {
        uint256 most = _worth(account, asset, _terms[asset].ltvBps);
        if (debtOf[account][asset] > most) revert TooMuch(debtOf[account][asset], most);
    }

    /// @dev Part of a collateral's value in the base token.
    function _worth(address account, address asset, uint256 bps) private view returns (uint256) {
        return (((collateralOf[account][asset] * priceOf(asset)) / 1e8) * bps) / 100_00;
    }
}
