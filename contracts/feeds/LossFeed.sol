// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {AggregatorV3Interface} from "../interfaces/AggregatorV3Interface.sol";

/// @title LossFeed
/// @notice What a lending pool has written off, as a feed that falls: 1 at first, and 1 % less once 1 % of all debt is
/// lost. The reference of a market of the kind Pool, whose event is a fall of this feed within the horizon. Each protocol has
/// a feed of its own, which says what was lost.
///
/// Time model: a round has the time of the block in which somebody recorded it. Whoever wants events settled records more
/// often than the ledger's gap limit.
///
/// Guarantees
/// - R12 Every loss that the pool shows at a recording is in the feed, once: a loss that is covered later does not raise the
///   answer. One that begins and is covered between two recordings is missed.
/// - The feed can always fall again. One recording takes at most half of the answer, also where no debt is left. Once less
///   than a billionth is left, the next recording without a loss starts again at 1.
/// - Rounds that fall by less than a basis point are `MIN_GAP` apart, so that nobody can make a window long to walk.
abstract contract LossFeed is AggregatorV3Interface {
    struct Round {
        uint192 answer;
        uint64 updatedAt;
    }

    /// @notice A loss and the debt that was left, both in the unit in which the pool counts.
    event LossRecorded(uint80 indexed roundId, uint256 lost, uint256 debt);

    error RoundUnknown(uint80 roundId, uint80 latestRoundId);
    /// @notice Next to nothing was lost since the last round, and that is not long ago.
    error NothingToRecord(uint256 timestamp, uint256 earliest);

    /// @notice Shortest time between two rounds without a loss.
    uint256 public constant MIN_GAP = 10 minutes;
    /// @notice Returns the number of decimals in an answer. The feed starts at 1e18, which stands for 1.
    uint8 public constant override decimals = 18;
    /// @notice Returns the version number of the feed's implementation.
    uint256 public constant override version = 1;
    /// @notice Returns a short text that says what the feed measures.
    string public constant override description = "Breakwater: share of a lending pool's debt that was not written off";

    uint256 private constant ONE = 1e18;
    /// @dev Thirty halvings, with digits to spare for a basis point.
    uint256 private constant RESTART_BELOW = 1e9;

    /// @notice Returns the lending pool or vault whose losses this feed records.
    address public immutable pool;

    mapping(uint80 roundId => Round) private _rounds;
    uint80 private _latest;

    constructor(address newPool) {
        pool = newPool;
        _takeStock();
        _write(ONE);
    }

    /// @notice Writes a round with every loss since the last one. Anyone may call.
    function record() external {
        Round memory last = _rounds[_latest];
        (uint256 lost, uint256 debt) = _takeStock();
        uint256 answer = last.answer;
        // Never 0: that settles nothing.
        if (lost != 0) answer = Math.max(1, Math.max(answer / 2, Math.mulDiv(answer, debt, debt + lost)));
        uint256 earliest = last.updatedAt + MIN_GAP;
        if (block.timestamp < earliest && (last.answer - answer) * 100_00 < last.answer) {
            revert NothingToRecord(block.timestamp, earliest);
        }
        _write(lost == 0 && answer < RESTART_BELOW ? ONE : answer);
        if (lost != 0) emit LossRecorded(_latest, lost, debt);
    }

    /// @notice How many reserves, collaterals or markets a recording reads: its gas grows with them.
    function parts() external view virtual returns (uint256);

    function latestRoundData() external view override returns (uint80, int256, uint256, uint256, uint80) {
        return getRoundData(_latest);
    }

    function getRoundData(uint80 roundId) public view override returns (uint80, int256, uint256, uint256, uint80) {
        Round memory round = _rounds[roundId];
        if (round.updatedAt == 0) revert RoundUnknown(roundId, _latest);
        return (roundId, int256(uint256(round.answer)), round.updatedAt, round.updatedAt, roundId);
    }

    /// @dev What was lost since the last call, and the debt that is left; the debt counts only beside a loss. The first call
    /// comes from this constructor: of what a heir sets in its own, nothing is there yet.
    function _takeStock() internal virtual returns (uint256 lost, uint256 debt);

    /// @dev An amount as far as nobody can have lent it for this block alone: where the pool was used in this block, no more
    /// than stood at the last recording.
    function _lasting(uint256 amount, uint256 before, uint256 usedAt) internal view returns (uint256) {
        return usedAt == block.timestamp && before != 0 ? Math.min(amount, before) : amount;
    }

    function _write(uint256 answer) private {
        // Safe casts: at most 1e18, and seconds.
        _rounds[++_latest] = Round({answer: uint192(answer), updatedAt: uint64(block.timestamp)});
    }
}
