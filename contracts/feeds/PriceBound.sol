// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {AggregatorV3Interface} from "../interfaces/AggregatorV3Interface.sol";
import {IPriceBound} from "../interfaces/IPriceBound.sol";
import {PriceSource} from "../libraries/bounds/PriceSource.sol";

/// @title PriceBound
/// @notice Keeps a wrong price of a wrapper or a stablecoin from reaching the pool, from its first block on. It has no
/// owner, no state and no committee. Never bound a feed that another asset's price also reads, such as ETH/USD: its errors
/// would no longer cancel in a loan of one against the other.
///
/// Time model: block timestamps, for the line's growth and the ages of the base and the witness.
///
/// Guarantees
/// - B1 While the base counts, the price is at most 5 % above the line, whatever the feed, the rate and the witness say.
/// - B2 A price by rate stays within 0.5 % of the range between the rate and the line. So it falls with the rate.
/// - B3 A price by the market has a floor only while the witness is fresh: 2 % below the lowest of the witness, the rate
///   and the line. No floor is fixed.
/// - B4 A price within the bounds passes unchanged, and so does the feed's failure. Another source's failure only takes
///   bounds away. Less gas never gives another price.
/// - B5 A bound is created only while it does not act and its sources fit its line. `requireSamePrice` reverts if
///   installing it would move the price by over 0.5 %, or replace another source than was meant.
///
/// Trusts: the base to be right. The pool's owner to renew the line before the rate has outgrown it by 5 %.
contract PriceBound is IPriceBound {
    uint256 private constant ONE = 1e18;
    uint256 private constant WHOLE_BPS = 100_00;
    uint256 private constant CEILING_BPS = 5_00;
    uint256 private constant RATE_BAND_BPS = 50;
    uint256 private constant MARKET_BAND_BPS = 2_00;
    uint256 private constant MOST_MOVE_BPS = 50;
    uint256 private constant MOST_OFF_LINE_BPS = 10_00;
    uint256 private constant MOST_GROWTH_BPS = 50_00;
    uint256 private constant OLDEST_WITNESS = 65 minutes;
    /// @dev The longest usual heartbeat, and a tenth. A base that has stopped would hold the price where it was.
    uint256 private constant OLDEST_BASE = (1 days * 11) / 10;

    /// @notice Most gas for one read of the base, the rate, the witness or the sequencer. The feed gets all.
    uint256 public constant SOURCE_GAS = 200_000;

    /// @inheritdoc IPriceBound
    address public immutable override boundedFeed;
    /// @inheritdoc IPriceBound
    uint8 public immutable override decimals;

    address private immutable _base;
    uint8 private immutable _baseDecimals;
    bool private immutable _isPricedByRate;

    uint96 private immutable _lineStart;
    uint40 private immutable _lineSince;
    uint16 private immutable _lineGrowthBps;

    address private immutable _rateSource;
    bytes4 private immutable _rateSelector;
    uint256 private immutable _rateArgument;
    uint8 private immutable _rateDecimals;

    address private immutable _witness;
    uint8 private immutable _witnessDecimals;
    bool private immutable _isWitnessInCoins;
    uint32 private immutable _witnessMaxAge;
    address private immutable _sequencer;

    constructor(Terms memory given) {
        (Line memory line, Rate memory rate, Witness memory witness) = (given.line, given.rate, given.witness);
        if (line.start == 0 || line.since > block.timestamp || line.growthBps > MOST_GROWTH_BPS) revert TermsInvalid();
        if (rate.decimals > PriceSource.MOST_DECIMALS) revert TermsInvalid();
        if (witness.feed != address(0)) {
            if (given.isPricedByRate || witness.maxAge == 0 || witness.maxAge > OLDEST_WITNESS) revert TermsInvalid();
        }

        boundedFeed = given.feed;
        decimals = PriceSource.readDecimals(given.feed);
        _base = given.base;
        _baseDecimals = given.base == address(0) ? 0 : PriceSource.readDecimals(given.base);
        _isPricedByRate = given.isPricedByRate;

        _lineStart = line.start;
        _lineSince = line.since;
        _lineGrowthBps = line.growthBps;

        _rateSource = rate.source;
        _rateSelector = rate.selector;
        _rateArgument = rate.argument;
        _rateDecimals = rate.decimals;

        _witness = witness.feed;
        _witnessDecimals = witness.feed == address(0) ? 0 : PriceSource.readDecimals(witness.feed);
        _isWitnessInCoins = witness.isInCoins;
        _witnessMaxAge = witness.maxAge;
        _sequencer = witness.sequencer;

        _requireFit();
    }

    /// @inheritdoc IPriceBound
    function latestAnswer() external view override returns (int256) {
        return _bound(IPriceBound(boundedFeed).latestAnswer()).answer;
    }

    /// @inheritdoc IPriceBound
    function latestRoundData()
        external
        view
        override
        returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)
    {
        (id, answer, startedAt, updatedAt, answeredInRound) = AggregatorV3Interface(boundedFeed).latestRoundData();
        answer = _bound(answer).answer;
    }

    /// @inheritdoc IPriceBound
    function terms() external view override returns (Terms memory) {
        return
            Terms({
                feed: boundedFeed,
                base: _base,
                isPricedByRate: _isPricedByRate,
                line: Line({start: _lineStart, since: _lineSince, growthBps: _lineGrowthBps}),
                rate: Rate({
                    source: _rateSource,
                    selector: _rateSelector,
                    argument: _rateArgument,
                    decimals: _rateDecimals
                }),
                witness: Witness({
                    feed: _witness,
                    isInCoins: _isWitnessInCoins,
                    maxAge: _witnessMaxAge,
                    sequencer: _sequencer
                })
            });
    }

    /// @inheritdoc IPriceBound
    function requireSamePrice(
        address oracle,
        bytes calldata question,
        uint8 index,
        address present
    ) external view override {
        bytes memory words = Bytes.slice(Address.functionStaticCall(oracle, question), 32 * uint256(index));
        address found = abi.decode(words, (address));
        if (found != present) revert SourceReplaced(found, present);

        (int256 price, ) = PriceSource.readPrice(present, gasleft());
        int256 bounded = status().answer;
        if (price <= 0 || bounded <= 0 || !_isNear(uint256(bounded), uint256(price), MOST_MOVE_BPS)) {
            revert PriceWouldMove(price, bounded);
        }
    }

    /// @inheritdoc IPriceBound
    function status() public view override returns (Status memory) {
        (int256 raw, ) = PriceSource.readPrice(boundedFeed, gasleft());

        return _bound(raw);
    }

    function _bound(int256 raw) private view returns (Status memory found) {
        (found.raw, found.answer) = (raw, raw);
        found.line =
            _lineStart + (_lineStart * (block.timestamp - _lineSince) * _lineGrowthBps) / (365 days * WHOLE_BPS);

        uint256 coin = _readCoin();
        if (coin == 0) found.idle = Idle.Base;
        else _findBounds(found, coin);

        if (raw <= 0 || found.ceiling == 0) return found;

        // Safe casts: `raw` is positive, and no bound has over 255 bits.
        found.answer = int256(Math.max(found.floor, Math.min(uint256(raw), found.ceiling)));
    }

    /// @param coin The price of one coin, with the feed's decimals.
    function _findBounds(Status memory found, uint256 coin) private view {
        uint256 highest = _above(found.line, CEILING_BPS);
        uint256 lowest = found.line;

        if (_rateSource != address(0)) {
            found.rate = _readRate();
            lowest = Math.min(lowest, found.rate);
            if (found.rate == 0) found.idle = Idle.Rate;
        }

        if (_isPricedByRate && found.rate != 0) {
            highest = Math.min(highest, _above(Math.max(found.rate, found.line), RATE_BAND_BPS));
            found.floor = _below(Math.mulDiv(lowest, coin, ONE), RATE_BAND_BPS);
        } else if (_witness != address(0)) {
            (uint256 seen, uint256 updatedAt) = _readWitness(coin);
            if (seen != 0 && _isWitnessFresh(updatedAt)) {
                found.floor = _below(Math.min(seen, Math.mulDiv(lowest, coin, ONE)), MARKET_BAND_BPS);
            } else if (found.idle == Idle.No) found.idle = Idle.Witness;
        }

        found.ceiling = Math.mulDiv(highest, coin, ONE);
    }

    /// @dev With the feed's decimals; zero if the base does not count.
    function _readCoin() private view returns (uint256) {
        if (_base == address(0)) return 10 ** decimals;

        (int256 price, uint256 updatedAt) = PriceSource.readPrice(_base, SOURCE_GAS);
        // An adapter may give no time.
        if (updatedAt != 0 && block.timestamp > OLDEST_BASE + Math.min(updatedAt, block.timestamp)) return 0;

        return PriceSource.rescale(price, _baseDecimals, 10 ** decimals);
    }

    function _readRate() private view returns (uint256) {
        bytes memory question = abi.encodeWithSelector(_rateSelector, _rateArgument);

        return PriceSource.rescale(PriceSource.readWord(_rateSource, question, SOURCE_GAS), _rateDecimals, ONE);
    }

    function _readWitness(uint256 coin) private view returns (uint256 seen, uint256 updatedAt) {
        int256 price;
        (price, , updatedAt) = PriceSource.readRound(_witness, SOURCE_GAS);
        seen = PriceSource.rescale(price, _witnessDecimals, _isWitnessInCoins ? coin : 10 ** decimals);
    }

    function _isWitnessFresh(uint256 updatedAt) private view returns (bool) {
        if (updatedAt > block.timestamp || block.timestamp - updatedAt > _witnessMaxAge) return false;

        return _sequencer == address(0) || PriceSource.isSequencerSteady(_sequencer, SOURCE_GAS);
    }

    /// @dev A wrong unit would leave a bound that never acts, so each source must be near the line once.
    function _requireFit() private view {
        Status memory found = status();
        if (found.raw <= 0) revert SourceUnreadable(boundedFeed);
        if (found.idle == Idle.Base) revert SourceUnreadable(_base);
        if (found.answer != found.raw) revert PriceWouldMove(found.raw, found.answer);

        uint256 coin = _readCoin();
        uint256 expected = Math.mulDiv(found.line, coin, ONE);
        _requireNearLine(boundedFeed, uint256(found.raw), expected);
        if (_rateSource != address(0)) _requireNearLine(_rateSource, found.rate, found.line);
        if (_witness == address(0)) return;

        (uint256 seen, ) = _readWitness(coin);
        _requireNearLine(_witness, seen, expected);
        if (_sequencer == address(0)) return;

        (, uint256 startedAt, ) = PriceSource.readRound(_sequencer, SOURCE_GAS);
        if (startedAt == 0) revert SourceUnreadable(_sequencer);
    }

    function _requireNearLine(address source, uint256 found, uint256 expected) private pure {
        if (found == 0) revert SourceUnreadable(source);
        if (!_isNear(found, expected, MOST_OFF_LINE_BPS)) revert SourceOffLine(source, found, expected);
    }

    function _isNear(uint256 value, uint256 other, uint256 bps) private pure returns (bool) {
        return value >= _below(other, bps) && value <= _above(other, bps);
    }

    function _above(uint256 value, uint256 bps) private pure returns (uint256) {
        return Math.mulDiv(value, WHOLE_BPS + bps, WHOLE_BPS);
    }

    function _below(uint256 value, uint256 bps) private pure returns (uint256) {
        return Math.mulDiv(value, WHOLE_BPS - bps, WHOLE_BPS);
    }
}
