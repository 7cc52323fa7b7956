// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a skill ledger adds that rates only one round of each period (R13). A period is the `sampleRounds` rounds
/// from a multiple of that number on.
interface ISampledSkillLedger {
    /// @notice The rated round of this period has already been drawn.
    /// @custom:advice No second draw is needed. Settle and account `drawnRound`.
    error AlreadyDrawn(uint64 round, uint64 drawnRound);

    /// @notice The oracle lists no Collateral or Peg market, so the ledger has no price feed to draw a round from.
    /// @custom:advice The DAO must list such a market with the oracle's `configureMarkets`. No round can be drawn until
    /// then.
    error NoSeedFeed();

    /// @notice The report is not of the round that was drawn for its period. `drawnRound` is zero before the draw.
    /// @custom:advice Call `draw` if `drawnRound` is zero, and account only the drawn round.
    error RoundNotDrawn(uint64 round, uint64 drawnRound);

    /// @notice The feed's round `seedRoundId` has chosen `round` as the rated round of its period.
    event RoundDrawn(uint64 indexed round, address feed, uint80 seedRoundId);

    /// @notice Draws the rated round of a period from the seed feed's first round after the period's deadline, which is
    /// its end plus the oracle's `maxAge`. Anyone may call it, and every caller gets the same result.
    /// @param round Any round of the period.
    /// @param feedRoundId The seed feed's round that was in force at the deadline.
    function draw(uint64 round, uint80 feedRoundId) external returns (uint64 drawn);

    /// @notice How many rounds a period has.
    function sampleRounds() external view returns (uint64);

    /// @notice The rated round of this round's period; zero before the draw.
    function drawnRound(uint64 round) external view returns (uint64);

    /// @notice The reference feed of the first collateral or peg that the oracle lists; zero if there is none.
    function seedFeed() external view returns (address);
}
