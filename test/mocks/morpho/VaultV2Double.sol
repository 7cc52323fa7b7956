// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {RouteDouble} from "./RouteDouble.sol";

/// @title VaultV2Double
/// @notice A double of a Morpho Vault V2, with the behaviour that the tests of Breakwater's adapter, feed and reader rest on.
///
/// As the original: an owner names the curator and the sentinels; the curator submits calls, which anyone makes after their
/// function's timelock; curator and sentinels lower caps and revoke calls at once; allocators lend through routes, within the
/// caps of every id that a route names; deposits go to one route, if one is set; allocators and sentinels take money back.
///
/// Left out: shares, fees, gates, and relative caps other than none and all.
contract VaultV2Double {
    error AbsoluteCapExceeded();
    error AbsoluteCapNotDecreasing();
    error AbsoluteCapNotIncreasing();
    error DataAlreadyPending();
    error DataNotTimelocked();
    error NotAdapter();
    error RelativeCapExceeded();
    error TimelockNotExpired();
    error Unauthorized();
    error ZeroAbsoluteCap();
    error ZeroAllocation();

    event Accept(bytes4 indexed selector, bytes data);
    event Constructor(address indexed owner, address indexed asset);
    event DecreaseAbsoluteCap(address indexed sender, bytes32 indexed id, bytes idData, uint256 cap);
    event IncreaseAbsoluteCap(bytes32 indexed id, bytes idData, uint256 cap);
    event RemoveAdapter(address indexed account);
    event Revoke(address indexed sender, bytes4 indexed selector, bytes data);
    event Submit(bytes4 indexed selector, bytes data, uint256 executableAt);

    address public immutable owner;
    IERC20 public immutable asset;
    address public curator;
    address[] public adapters;
    mapping(address account => bool) public isSentinel;
    mapping(address account => bool) public isAllocator;
    mapping(address route => bool) public isAdapter;
    mapping(bytes32 id => uint256) public absoluteCap;
    mapping(bytes32 id => uint256) public relativeCap;
    mapping(bytes32 id => uint256) public allocation;
    mapping(bytes4 selector => uint256) public timelock;
    mapping(bytes data => uint256) public executableAt;

    address private _depositRoute;
    bytes private _depositData;

    modifier onlyIf(bool may) {
        if (!may) revert Unauthorized();
        _;
    }

    modifier afterItsWait() {
        uint256 from = executableAt[msg.data];
        if (from == 0) revert DataNotTimelocked();
        if (from > block.timestamp) revert TimelockNotExpired();
        delete executableAt[msg.data];
        emit Accept(bytes4(msg.data), msg.data);
        _;
    }

    constructor(address newOwner, IERC20 newAsset) {
        (owner, asset) = (newOwner, newAsset);
        emit Constructor(newOwner, address(newAsset));
    }

    function setCurator(address account) external onlyIf(msg.sender == owner) {
        curator = account;
    }

    function setIsSentinel(address account, bool watches) external onlyIf(msg.sender == owner) {
        isSentinel[account] = watches;
    }

    function submit(bytes calldata data) external onlyIf(msg.sender == curator) {
        if (executableAt[data] != 0) revert DataAlreadyPending();
        emit Submit(bytes4(data), data, executableAt[data] = block.timestamp + timelock[bytes4(data)]);
    }

    function revoke(bytes calldata data) external onlyIf(_mayTighten()) {
        if (executableAt[data] == 0) revert DataNotTimelocked();
        delete executableAt[data];
        emit Revoke(msg.sender, bytes4(data), data);
    }

    function increaseTimelock(bytes4 selector, uint256 duration) external afterItsWait {
        timelock[selector] = duration;
    }

    function setIsAllocator(address account, bool allocates) external afterItsWait {
        isAllocator[account] = allocates;
    }

    function addAdapter(address route) external afterItsWait {
        isAdapter[route] = true;
        adapters.push(route);
    }

    function removeAdapter(address route) external afterItsWait {
        uint256 place = 0;
        while (adapters[place] != route) ++place;
        adapters[place] = adapters[adapters.length - 1];
        adapters.pop();
        delete isAdapter[route];
        emit RemoveAdapter(route);
    }

    function increaseRelativeCap(bytes calldata idData, uint256 cap) external afterItsWait {
        relativeCap[keccak256(idData)] = cap;
    }

    function increaseAbsoluteCap(bytes calldata idData, uint256 cap) external afterItsWait {
        if (cap < absoluteCap[keccak256(idData)]) revert AbsoluteCapNotIncreasing();
        absoluteCap[keccak256(idData)] = cap;
        emit IncreaseAbsoluteCap(keccak256(idData), idData, cap);
    }

    function decreaseAbsoluteCap(bytes calldata idData, uint256 cap) external onlyIf(_mayTighten()) {
        if (cap > absoluteCap[keccak256(idData)]) revert AbsoluteCapNotDecreasing();
        absoluteCap[keccak256(idData)] = cap;
        emit DecreaseAbsoluteCap(msg.sender, keccak256(idData), idData, cap);
    }

    function setLiquidityAdapterAndData(address route, bytes calldata data) external onlyIf(isAllocator[msg.sender]) {
        (_depositRoute, _depositData) = (route, data);
    }

    function deposit(uint256 assets, address) external {
        asset.transferFrom(msg.sender, address(this), assets);
        if (_depositRoute != address(0)) _lend(_depositRoute, _depositData, assets);
    }

    /// @notice Pays from what lies idle, and then from the route that takes deposits.
    function withdraw(uint256 assets, address receiver, address) external {
        uint256 idle = asset.balanceOf(address(this));
        if (assets > idle) _book(RouteDouble(_depositRoute), _depositData, -int256(assets - idle));
        asset.transfer(receiver, assets);
    }

    function allocate(address route, bytes calldata data, uint256 assets) external onlyIf(isAllocator[msg.sender]) {
        _lend(route, data, assets);
    }

    function deallocate(
        address route,
        bytes calldata data,
        uint256 assets
    ) external onlyIf(isAllocator[msg.sender] || isSentinel[msg.sender]) {
        _book(RouteDouble(route), data, -int256(assets));
    }

    function adaptersLength() external view returns (uint256) {
        return adapters.length;
    }

    function totalAssets() external view returns (uint256 sum) {
        sum = asset.balanceOf(address(this));
        for (uint256 i = 0; i < adapters.length; ++i) sum += RouteDouble(adapters[i]).realAssets();
    }

    function _lend(address route, bytes memory data, uint256 assets) private {
        asset.transfer(route, assets);
        bytes32[] memory ids = _book(RouteDouble(route), data, int256(assets));
        for (uint256 i = 0; i < ids.length; ++i) {
            if (absoluteCap[ids[i]] == 0) revert ZeroAbsoluteCap();
            if (allocation[ids[i]] > absoluteCap[ids[i]]) revert AbsoluteCapExceeded();
            if (relativeCap[ids[i]] == 0) revert RelativeCapExceeded();
        }
    }

    function _book(RouteDouble route, bytes memory data, int256 assets) private returns (bytes32[] memory ids) {
        if (!isAdapter[address(route)]) revert NotAdapter();
        uint256 held;
        (ids, held) = route.move(data, assets);
        uint256 before = allocation[ids[ids.length - 1]];
        if (assets < 0 && before == 0) revert ZeroAllocation();
        for (uint256 i = 0; i < ids.length; ++i) allocation[ids[i]] = allocation[ids[i]] + held - before;
    }

    function _mayTighten() private view returns (bool) {
        return msg.sender == curator || isSentinel[msg.sender];
    }
}
