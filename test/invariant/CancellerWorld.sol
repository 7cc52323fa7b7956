// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {IGovernorRiskGate} from "../../contracts/interfaces/IGovernorRiskGate.sol";
import {IRiskCanceller} from "../../contracts/interfaces/IRiskCanceller.sol";
import {Bps} from "../../contracts/types/Bps.sol";
import {Duration} from "../../contracts/types/Duration.sol";
import {DemoVotes} from "../mocks/DemoVotes.sol";
import {FaultyOracle} from "../mocks/FaultyOracle.sol";
import {ScriptedOracle} from "../mocks/ScriptedOracle.sol";
import {vm} from "../mocks/Vm.sol";
import {deployBuilt} from "./deployBuilt.sol";

/// @notice An unmodified governor with a canceller that holds no role yet. Version 4.9 counts blocks, and version 5 seconds.
abstract contract CancellerWorld {
    bytes32 internal constant CANCELLER_ROLE = keccak256("CANCELLER_ROLE");
    /// @dev So many votes that each is one basis point of all.
    uint256 internal constant SUPPLY = 100_00;
    uint256 internal constant NORMAL_QUORUM = 4_00;
    uint256 internal constant HIGHEST_QUORUM = 10_00;
    /// @dev In the governor's clock.
    uint256 internal constant VOTING_DELAY = 10;
    uint256 internal constant VOTING_PERIOD = 40;
    /// @dev In seconds.
    uint256 internal constant MIN_DELAY = 240;
    address internal constant OTHER_PROPOSER = address(0x07E4);
    /// @dev Neither has code, so every call of them succeeds. The committee is an exempt target.
    address internal constant COMMITTEE = address(0xC033);
    address internal constant TREASURY = address(0x74EA);

    bool internal immutable IS_OLDER;
    IGovernor internal immutable GOVERNOR;
    TimelockController internal immutable TIMELOCK;
    IRiskCanceller internal immutable CANCELLER;
    ScriptedOracle internal immutable SCRIPT;
    FaultyOracle internal immutable ORACLE;

    /// @dev Each voter's votes. Their sums often meet a quorum exactly, or miss it by one.
    uint256[5] internal _weights = [4_00, 2_00, 2_00, 2_00, 1_99];

    /// @dev The ether that comes with it is the timelock's, for proposals to send.
    constructor(bool isOlder) payable {
        vm.warp(1_700_000_000);
        IS_OLDER = isOlder;
        SCRIPT = ScriptedOracle(deployBuilt("ScriptedOracle", ""));
        ORACLE = FaultyOracle(deployBuilt("FaultyOracle", abi.encode(SCRIPT)));
        TIMELOCK = _deployTimelock();
        GOVERNOR = _deployGovernor(_deployToken());
        CANCELLER = _deployCanceller();

        TIMELOCK.grantRole(TIMELOCK.PROPOSER_ROLE(), address(GOVERNOR));
        TIMELOCK.grantRole(TIMELOCK.PROPOSER_ROLE(), OTHER_PROPOSER);
        Address.sendValue(payable(TIMELOCK), msg.value);
        _pass(1);
    }

    /// @dev Lets this much of the governor's clock pass.
    function _pass(uint256 time) internal {
        vm.roll(block.number + time);
        vm.warp(block.timestamp + (IS_OLDER ? 12 * time : time));
    }

    function _voterAt(uint256 index) internal pure returns (address) {
        return address(uint160(0x1000 + index));
    }

    /// @dev Settings within the limits; those of zero to begin with.
    function _drawSettings(uint256 seed) internal pure returns (IGovernorRiskGate.RiskSettings memory settings) {
        settings.elevatedFrom = Bps.wrap(uint16(10_00 + (seed % 3) * 5_00));
        settings.strictFrom = Bps.wrap(uint16(30_00 + ((seed >> 8) % 3) * 5_00));
        settings.elevatedQuorumBps = uint16(150_00 - ((seed >> 16) % 3) * 25_00);
        settings.strictQuorumBps = uint16(200_00 + ((seed >> 24) % 3) * 50_00);
        settings.scoreWindow = uint32(10 + ((seed >> 32) % 30));
    }

    function _deployToken() private returns (DemoVotes token) {
        token = DemoVotes(deployBuilt(IS_OLDER ? "BlockVotes" : "DemoVotes", abi.encode("Votes", "VOTE")));

        for (uint256 i = 0; i < _weights.length; ++i) {
            token.mint(_voterAt(i), _weights[i]);
            vm.prank(_voterAt(i));
            token.delegate(_voterAt(i));
        }
        token.mint(address(1), SUPPLY - token.totalSupply());
    }

    function _deployTimelock() private returns (TimelockController) {
        address[] memory nobody = new address[](0);
        address[] memory anybody = new address[](1);
        if (!IS_OLDER) return new TimelockController(MIN_DELAY, nobody, anybody, address(this));

        bytes memory terms = abi.encode(MIN_DELAY, nobody, anybody, address(this));
        return TimelockController(payable(deployBuilt("Governor49", "Timelock49", terms)));
    }

    function _deployGovernor(DemoVotes token) private returns (IGovernor) {
        bytes memory terms = abi.encode(token, TIMELOCK, VOTING_DELAY, VOTING_PERIOD, 0, NORMAL_QUORUM / 1_00);
        if (IS_OLDER) return IGovernor(deployBuilt("Governor49", terms));

        return IGovernor(deployBuilt("UngatedGovernor", bytes.concat(terms, abi.encode(0))));
    }

    function _deployCanceller() internal returns (IRiskCanceller) {
        address[] memory exempt = new address[](1);
        exempt[0] = COMMITTEE;
        IGovernorRiskGate.RiskLimits memory limits = IGovernorRiskGate.RiskLimits({
            quorumBps: 300_00,
            quorumShare: Bps.wrap(uint16(HIGHEST_QUORUM)),
            extraDelay: Duration.wrap(0)
        });

        bytes memory terms = abi.encode(GOVERNOR, ORACLE, true, _drawSettings(0), limits, exempt);
        return IRiskCanceller(deployBuilt("RiskCanceller", terms));
    }
}
