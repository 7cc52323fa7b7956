// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {ICollateralAdapter} from "../interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../interfaces/ICollateralSteward.sol";
import {ICommittee} from "../interfaces/ICommittee.sol";
import {IModelRegistry} from "../interfaces/IModelRegistry.sol";
import {IPauseAdapter} from "../interfaces/IPauseAdapter.sol";
import {IPauseGuardian} from "../interfaces/IPauseGuardian.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind} from "../types/MarketId.sol";
import {CHEATS} from "./libraries/Cheats.sol";
import {Compiled} from "./libraries/Compiled.sol";
import {Skips} from "./libraries/Skips.sol";
import {TestCommittee} from "./libraries/TestCommittee.sol";
import {TestPolicies} from "./libraries/TestPolicies.sol";

interface IMarketList {
    function configureMarkets(IRiskOracle.Market[] calldata markets) external;
}

/// @title BreakwaterSuite
/// @notice `deploySuite` for tests in Solidity, under Foundry or Hardhat. It deploys the real oracle, steward and guardian
/// from the package's compiled code, and signs reports with a test committee.
///
/// It holds every role, without a timelock. To change a policy, call the hook's `setPolicy` after `vm.prank(address(suite))`.
contract BreakwaterSuite {
    using Compiled for string;

    /// @dev The hooks count their delays from time 0, and a test's clock starts at 1. This is past the longest delay.
    uint256 private constant EARLIEST_TIME = 100 days;
    uint16 private constant DEGRADED = 1 << 15;
    address private constant NOBODY = address(0);
    string private constant DEFAULT_ARTIFACTS = "node_modules/@breakwater/contracts/testing/artifacts";

    IRiskOracle public immutable oracle;
    /// @notice An `ICollateralSteward`. Your adapter's constructor needs its address.
    address public immutable steward;
    /// @notice An `IPauseGuardian`. Your adapter's constructor needs its address.
    address public immutable guardian;

    /// @dev Create it before your lender, because it may move the clock forward.
    constructor() {
        Compiled.requireCancun();
        if (block.timestamp < EARLIEST_TIME) CHEATS.warp(EARLIEST_TIME);

        address registry = _readCode("ModelRegistry").deploy(abi.encode(this, NOBODY));
        address committee = _readCode("Committee").deploy(abi.encode(registry, NOBODY, this, NOBODY));
        TestCommittee.seat(ICommittee(committee), IModelRegistry(registry));
        oracle = IRiskOracle(_readCode("RiskOracle").deploy(abi.encode(committee, 1 hours, 2 hours, this)));

        bytes memory arguments = abi.encode(oracle, this, NOBODY);
        guardian = _readCode("PauseGuardian").deploy(arguments);
        steward = _readCode("CollateralSteward")
            .link(_readArtifact("StewardActions"))
            .link(_readArtifact("StewardSetup"))
            .deploy(arguments);
    }

    /// @notice Lists a collateral, and sets test policies for an adapter that obeys both hooks and has its role already.
    /// From scores of 20, 40 and 60 %, the steward cuts the LTV by 5, 10 and 20 % of its value. The guardian's four rungs are
    /// due after two rounds from 60, 70, 80 and 90 %.
    function guard(address adapter, address target, address asset) external returns (MarketId) {
        return guard(adapter, adapter, target, asset);
    }

    /// @notice The same with one adapter for each hook. `address(0)` leaves a hook out.
    function guard(
        address collateralAdapter,
        address pauseAdapter,
        address target,
        address asset
    ) public returns (MarketId market) {
        market = list(target, asset);

        if (collateralAdapter != NOBODY) {
            ICollateralAdapter adapter = ICollateralAdapter(collateralAdapter);
            ICollateralSteward(steward).setPolicy(market, TestPolicies.forSteward(adapter, target, asset));
        }

        if (pauseAdapter != NOBODY) {
            IPauseGuardian.Policy memory policy = TestPolicies.forGuardian(IPauseAdapter(pauseAdapter), target, asset);

            try IPauseGuardian(guardian).setPolicy(market, policy) {} catch (bytes memory cause) {
                revert(string.concat("The guardian cannot stop the market: ", Skips.describe(cause)));
            }
        }
    }

    /// @notice Lists a collateral without policies, for a contract that only reads scores. Its event is a fall of 5 % in a day.
    function list(address target, address asset) public returns (MarketId) {
        MarketId[] memory listed = oracle.marketIds();
        IRiskOracle.Market[] memory markets = new IRiskOracle.Market[](listed.length + 1);
        for (uint256 i = 0; i < listed.length; ++i) markets[i] = oracle.marketOf(listed[i]);

        markets[listed.length] = IRiskOracle.Market({
            kind: MarketKind.Collateral,
            target: target,
            subject: bytes32(uint256(uint160(asset))),
            threshold: Bps.wrap(5_00),
            horizon: Duration.wrap(1 days),
            // Only the ledger reads it, but it must not be zero.
            referenceFeed: address(this)
        });
        IMarketList(address(oracle)).configureMarkets(markets);

        return oracle.marketIds()[listed.length];
    }

    /// @notice Moves the clock to the next hour, and submits a signed report in which all members give this score.
    function report(MarketId market, uint16 scoreBps) external {
        report(_toList(market), scoreBps, false);
    }

    /// @notice The same for several markets in one round, and with the flag for degraded inputs.
    function report(MarketId[] memory markets, uint16 scoreBps, bool isDegraded) public {
        require(scoreBps <= 100_00, "A score is in basis points, from 0 to 100_00.");

        TestCommittee.submit(oracle, markets, isDegraded ? scoreBps | DEGRADED : scoreBps);
    }

    /// @notice Calls the steward. If that skips the market, this logs the reason, and reverts with it unless nothing is due.
    /// It uses up `vm.recordLogs`.
    /// @return isTightened False if the score asks for nothing tighter (`AlreadyThere`).
    function tighten(MarketId market) external returns (bool isTightened) {
        CHEATS.recordLogs();
        ICollateralSteward(steward).tighten(_toList(market));

        return Skips.check(steward, "steward", Skips.STEWARD_REASONS, Skips.STEWARD_IDLE);
    }

    /// @notice Calls the guardian, and treats a skip as `tighten` does.
    /// @return isRaised False if the round was counted, but no rung is due (`NoBreach`, `Dwelling`, `AlreadyThere`).
    function trigger(MarketId market) external returns (bool isRaised) {
        CHEATS.recordLogs();
        IPauseGuardian(guardian).trigger(_toList(market));

        return Skips.check(guardian, "guardian", Skips.GUARDIAN_REASONS, Skips.GUARDIAN_IDLE);
    }

    /// @dev The text of Hardhat's artifact of a contract. If the package is elsewhere, as in a workspace, name its folder
    /// testing/artifacts in the environment variable BREAKWATER_ARTIFACTS. Override this function for your own build.
    function _readArtifact(string memory name) internal view virtual returns (string memory) {
        string memory folder = CHEATS.envOr("BREAKWATER_ARTIFACTS", DEFAULT_ARTIFACTS);

        try CHEATS.readFile(string.concat(folder, "/", name, ".json")) returns (string memory artifact) {
            return artifact;
        } catch {
            revert(
                string.concat(
                    folder,
                    " cannot be read: install the npm package, and let tests read that folder. Foundry's key is "
                    "fs_permissions, and Hardhat's is test.solidity.fsPermissions.readDirectory. "
                    "If the package is elsewhere, name its folder testing/artifacts in the environment variable "
                    "BREAKWATER_ARTIFACTS."
                )
            );
        }
    }

    function _readCode(string memory name) private view returns (string memory) {
        return _readArtifact(name).readCode();
    }

    function _toList(MarketId market) private pure returns (MarketId[] memory markets) {
        markets = new MarketId[](1);
        markets[0] = market;
    }
}
