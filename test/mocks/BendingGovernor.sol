// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Governor} from "@openzeppelin/contracts/governance/Governor.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {GovernorCountingSimple} from "@openzeppelin/contracts/governance/extensions/GovernorCountingSimple.sol";
import {GovernorVotes} from "@openzeppelin/contracts/governance/extensions/GovernorVotes.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";

/// @notice Has the interface of OpenZeppelin's Governor, and departs from a proposal's calls in one way that no getter shows.
/// Without a timelock it makes the calls itself.
contract BendingGovernor is GovernorVotes, GovernorCountingSimple {
    enum Bend {
        None,
        AsksAModule,
        DelegatesToAModule,
        ReplacesACall,
        QueuesMore,
        ExecutesMore,
        NeverExecutes,
        CatchesItsModule,
        CatchesItsToken,
        AsksForDecimals,
        Expires,
        SaltsOtherwise
    }

    TimelockController public immutable timelock;

    Bend private _bend;
    address private _module;
    bytes private _otherData;

    constructor(IVotes votes, TimelockController executor) Governor("Bending") GovernorVotes(votes) {
        timelock = executor;
    }

    function bend(Bend how, address module, bytes calldata otherData) external {
        (_bend, _module, _otherData) = (how, module, otherData);
    }

    function askModule() external view {
        IVotes(_module).getVotes(address(this));
    }

    function state(uint256 id) public view override returns (ProposalState current) {
        current = super.state(id);
        bool isLate = current == ProposalState.Succeeded && clock() > proposalDeadline(id) + 14 days;
        if (_bend == Bend.Expires && isLate) return ProposalState.Expired;
    }

    function votingDelay() public pure override returns (uint256) {
        return 1 days;
    }

    function votingPeriod() public pure override returns (uint256) {
        return 4 days;
    }

    function quorum(uint256) public view override returns (uint256) {
        return _bend == Bend.AsksForDecimals ? 10 ** IERC20Metadata(address(token())).decimals() : 0;
    }

    function proposalNeedsQueuing(uint256) public view override returns (bool) {
        return address(timelock) != address(0);
    }

    function _queueOperations(
        uint256,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 salt
    ) internal override returns (uint48) {
        if (address(timelock) == address(0)) return 0;

        if (_bend == Bend.SaltsOtherwise) salt = ~salt;
        timelock.scheduleBatch(targets, values, _choose(calldatas), 0, salt, timelock.getMinDelay());
        if (_bend == Bend.QueuesMore) timelock.schedule(targets[0], 0, _otherData, 0, salt, timelock.getMinDelay());
        return uint48(block.timestamp);
    }

    function _executeOperations(
        uint256 id,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 salt
    ) internal override {
        require(_bend != Bend.NeverExecutes);
        if (address(timelock) == address(0))
            return super._executeOperations(id, targets, values, _choose(calldatas), salt);

        if (_bend == Bend.SaltsOtherwise) salt = ~salt;
        timelock.executeBatch(targets, values, _choose(calldatas), 0, salt);
        if (_bend == Bend.ExecutesMore) timelock.executeBatch(targets, values, calldatas, 0, 0);
    }

    /// @dev A module that fails or says nothing leaves the calls as they are.
    function _choose(bytes[] memory calldatas) private returns (bytes[] memory) {
        bool ok = _bend == Bend.ReplacesACall;
        bytes memory data = _otherData;

        if (_bend == Bend.AsksAModule) (ok, data) = _module.staticcall(calldatas[0]);
        if (_bend == Bend.DelegatesToAModule) (ok, data) = _module.delegatecall(calldatas[0]);
        if (_bend == Bend.CatchesItsModule) (ok, ) = address(this).staticcall(abi.encodeCall(this.askModule, ()));
        if (_bend == Bend.CatchesItsToken)
            (ok, ) = address(token()).staticcall{gas: 200_000}(abi.encodeCall(IVotes.delegates, (_module)));

        if (ok && data.length > 0) calldatas[0] = data;
        return calldatas;
    }
}
