// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {BasicAdapter, Rung} from "../../../contracts/adapters/BasicAdapter.sol";
import {ICollateralAdapter, Parameter} from "../../../contracts/interfaces/ICollateralAdapter.sol";
import {IRiskOracle} from "../../../contracts/interfaces/IRiskOracle.sol";
import {BreakwaterSuite, MarketId} from "../../../contracts/testing/BreakwaterSuite.sol";
import {CHEATS} from "../../../contracts/testing/libraries/Cheats.sol";
import {RatioLender, RatioLenderAdapter} from "../../mocks/RatioLender.sol";
import {ScriptedCollateralAdapter} from "../../mocks/ScriptedCollateralAdapter.sol";

/// @dev The repository has its own build in the place of the package's.
contract SuiteOfOwnBuild is BreakwaterSuite {
    function _readArtifact(string memory name) internal view override returns (string memory) {
        string memory folder = bytes7(bytes(name)) == "Steward" ? "libraries/steward/" : "";

        return CHEATS.readFile(string.concat("artifacts/contracts/", folder, name, ".sol/", name, ".json"));
    }
}

contract BreakwaterSuiteTest {
    address private constant GOLD = address(0x601d);
    address private constant SILVER = address(0x51);

    BreakwaterSuite private _suite = new SuiteOfOwnBuild();
    RatioLender private _lender = new RatioLender();
    address private _adapter;
    MarketId private _market;

    function setUp() external {
        _adapter = address(
            new RatioLenderAdapter(address(_lender), _suite.steward(), _suite.guardian(), 100, Rung.Pause)
        );
        _lender.set(GOLD, BasicAdapter.Reading(80, 85, true, false, true));
        _market = _suite.guard(_adapter, address(_lender), GOLD);
    }

    function test_ReachesEachBandInOneCall() external {
        require(block.timestamp >= 100 days, "the clock is set");

        for (uint16 band = 0; band < 3; ++band) {
            _suite.report(_market, 20_00 * (band + 1));
            require(_suite.tighten(_market) && !_suite.tighten(_market), "one call is enough");
            require(_lender.read(GOLD).ltv == [76, 72, 64][band], "the band's target");
        }
    }

    function test_PausesInTheSecondRound() public {
        _suite.report(_market, 90_00);
        require(!_suite.trigger(_market) && !_lender.read(GOLD).isStopped, "open after one");

        _suite.report(_market, 90_00);
        require(_suite.trigger(_market) && _lender.read(GOLD).isStopped, "stopped after two");
    }

    function test_CountsACalmRound_SoThatAReopenedMarketPausesAgain() external {
        test_PausesInTheSecondRound();
        _lender.set(GOLD, BasicAdapter.Reading(80, 85, true, false, true));

        _suite.report(_market, 0);
        require(!_suite.trigger(_market), "calm");

        test_PausesInTheSecondRound();
    }

    function test_GuardsNativeEther() external {
        _lender.set(address(0), BasicAdapter.Reading(80, 85, true, false, true));
        MarketId market = _suite.guard(_adapter, address(_lender), address(0));

        _suite.report(market, 20_00);
        require(_suite.tighten(market) && _lender.read(address(0)).ltv == 76, "the first band's target");
    }

    function test_CutsACap_WhereTheAdapterCannotMoveTheLtv() external {
        ScriptedCollateralAdapter adapter = new ScriptedCollateralAdapter();
        ICollateralAdapter.CollateralState memory state;
        state.parameters = ICollateralAdapter.Parameters(80_00, 85_00, 1_000, 500);
        adapter.setState(SILVER, state);
        adapter.setFixed(uint8(1 << uint8(Parameter.Ltv)));
        MarketId market = _suite.guard(address(adapter), address(0), address(_lender), SILVER);

        _suite.report(market, 20_00);
        _suite.tighten(market);

        state = adapter.collateralState(address(_lender), SILVER);
        require(state.parameters.supplyCap == 950 && state.parameters.ltvBps == 80_00, "the first band's cap");
    }

    function test_RevertWhen_TheHooksAreSwapped() external {
        RatioLenderAdapter swapped = new RatioLenderAdapter(
            address(_lender),
            _suite.guardian(),
            _suite.steward(),
            100,
            Rung.Pause
        );
        _lender.set(SILVER, BasicAdapter.Reading(80, 85, true, false, true));

        _expectRefusal(
            abi.encodeWithSignature("guard(address,address,address)", swapped, _lender, SILVER),
            "The guardian cannot stop the market: OnlyGuardian: give the adapter suite.guardian()."
        );
    }

    function test_NamesWhyAHookSkips() external {
        bytes memory tighten = abi.encodeCall(_suite.tighten, (_market));
        _expectRefusal(tighten, "The steward skipped the market: ScoreUnknown");
        _expectRefusal(abi.encodeCall(_suite.trigger, (_market)), "The guardian skipped the market: ScoreUnknown");

        _suite.report(_market, 89_99);
        require(!_suite.trigger(_market), "nothing is due");
        string memory logged = abi.decode(CHEATS.getRecordedLogs()[0].data, (string));
        require(keccak256(bytes(logged)) == keccak256("The guardian skipped the market: NoBreach"), logged);

        _lender.set(GOLD, BasicAdapter.Reading(80, 85, true, false, false));
        _expectRefusal(
            tighten,
            "The steward skipped the market: AdapterFailed, which reverted with "
            "NotAdjustable: the adapter has lost its role, or the LTV equals the threshold."
        );

        _lender.set(GOLD, BasicAdapter.Reading(80, 85, true, false, true));
        _lender.lock();
        _expectRefusal(tighten, "The steward skipped the market: AdapterFailed, which reverted with locked");
    }

    function test_ScoresOnlyTheNamedMarkets_AndMergesCoarseBands() external {
        _lender.set(SILVER, BasicAdapter.Reading(10, 20, true, false, true));
        MarketId[] memory named = new MarketId[](1);
        named[0] = _suite.guard(_adapter, address(0), address(_lender), SILVER);

        _suite.report(named, 40_00, true);
        _suite.tighten(named[0]);

        (, IRiskOracle.Status ofSilver) = _suite.oracle().score(named[0]);
        (, IRiskOracle.Status ofGold) = _suite.oracle().score(_market);
        require(ofSilver == IRiskOracle.Status.Degraded && ofGold == IRiskOracle.Status.Unknown, "statuses");
        require(_lender.read(SILVER).ltv == 9, "the target of both bands");
    }

    function test_ScoresSeveralMarketsInOneRound() external {
        MarketId[] memory named = new MarketId[](2);
        named[0] = _market;
        named[1] = _suite.list(address(_lender), SILVER);

        _suite.report(named, 40_00, false);

        for (uint256 i = 0; i < named.length; ++i) {
            (IRiskOracle.ScoreRecord memory record, IRiskOracle.Status status) = _suite.oracle().score(named[i]);
            require(status == IRiskOracle.Status.Fresh && record.score.toUint() == 40_00, "each has the score");
        }
    }

    function test_RevertWhen_TheStewardCouldNeverAct() external {
        bytes memory guard = abi.encodeWithSignature("guard(address,address,address)", _adapter, _lender, SILVER);

        _lender.set(SILVER, BasicAdapter.Reading(80, 80, true, false, true));
        _expectRefusal(guard, "The steward needs a liquidation threshold above the LTV.");

        _lender.set(SILVER, BasicAdapter.Reading(80, 85, true, false, false));
        _expectRefusal(
            guard,
            "The adapter can move no LTV and no cap that is set: check its role, and its value of 100 %."
        );
    }

    function test_RevertWhen_AReportIsWrong() external {
        string memory report = "report(bytes32,uint16)";

        _expectRefusal(
            abi.encodeWithSignature(report, _market, 100_01),
            "A score is in basis points, from 0 to 100_00."
        );
        _expectRefusal(
            abi.encodeWithSignature(report, 0, 1),
            "The oracle does not list this market: take its id from guard or list."
        );
    }

    function _expectRefusal(bytes memory call, string memory sentence) private {
        (, bytes memory answer) = address(_suite).call(call);

        require(keccak256(answer) == keccak256(abi.encodeWithSignature("Error(string)", sentence)), sentence);
    }
}
