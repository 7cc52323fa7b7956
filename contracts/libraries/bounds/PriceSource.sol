// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {AggregatorV3Interface} from "../../interfaces/AggregatorV3Interface.sol";
import {IPriceBound} from "../../interfaces/IPriceBound.sol";
import {BoundedCall} from "../shared/BoundedCall.sol";

/// @notice Reads the sources of a `PriceBound`. A source that fails answers zeros. That takes bounds away, so nobody may
/// bring it about by sending too little gas (B4).
library PriceSource {
    uint8 internal constant MOST_DECIMALS = 36;
    /// @dev After an outage, feeds need this long to catch up.
    uint256 private constant RESTART_TIME = 5 minutes;

    function readDecimals(address source) internal view returns (uint8) {
        bytes memory answer = _ask(source, abi.encodeCall(AggregatorV3Interface.decimals, ()), gasleft());
        if (answer.length < 32) revert IPriceBound.SourceUnreadable(source);

        uint256 decimals = abi.decode(answer, (uint256));
        if (decimals > MOST_DECIMALS) revert IPriceBound.TermsInvalid();

        return uint8(decimals);
    }

    /// @notice By either interface. Aave's adapters have only `latestAnswer`, and so no time.
    function readPrice(address source, uint256 gasLimit) internal view returns (int256 price, uint256 updatedAt) {
        (price, , updatedAt) = readRound(source, gasLimit);
        if (price == 0) price = readWord(source, abi.encodeCall(IPriceBound.latestAnswer, ()), gasLimit);
    }

    function readRound(
        address source,
        uint256 gasLimit
    ) internal view returns (int256 answer, uint256 startedAt, uint256 updatedAt) {
        bytes memory words = _ask(source, abi.encodeCall(AggregatorV3Interface.latestRoundData, ()), gasLimit);
        if (words.length < 5 * 32) return (0, 0, 0);

        (, answer, startedAt, updatedAt) = abi.decode(words, (uint256, int256, uint256, uint256));
    }

    function readWord(address source, bytes memory question, uint256 gasLimit) internal view returns (int256) {
        bytes memory answer = _ask(source, question, gasLimit);

        return answer.length < 32 ? int256(0) : abi.decode(answer, (int256));
    }

    /// @notice An uptime feed answers 0 while the sequencer is up, and says since when.
    function isSequencerSteady(address uptimeFeed, uint256 gasLimit) internal view returns (bool) {
        (int256 isDown, uint256 since, ) = readRound(uptimeFeed, gasLimit);

        return isDown == 0 && since != 0 && since <= block.timestamp - RESTART_TIME;
    }

    /// @notice An answer with `decimals`, times `unit`. Zero if the answer is not positive, or the result has over 128 bits.
    function rescale(int256 answer, uint8 decimals, uint256 unit) internal pure returns (uint256) {
        if (answer <= 0 || answer > type(int128).max) return 0;

        uint256 scaled = Math.mulDiv(uint256(answer), unit, 10 ** decimals);
        return scaled > type(uint128).max ? 0 : scaled;
    }

    /// @return Nothing if the source reverts.
    function _ask(address source, bytes memory question, uint256 gasLimit) private view returns (bytes memory) {
        uint256 left = gasleft();
        (bool hasAnswered, bytes memory answer) = source.staticcall{gas: gasLimit}(question);
        BoundedCall.requireSpareGas(left, gasLimit);

        return hasAnswered ? answer : bytes("");
    }
}
