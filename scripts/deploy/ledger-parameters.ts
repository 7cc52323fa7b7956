// What the ledger rates, and what the history records.
import type { MarketParameters } from "./parameters.ts";

type LedgerParameters = MarketParameters["ledger"];

/** The same ledger without a sample. */
export const rateEveryRound = ({ sampleRounds = 1, ...ledger }: LedgerParameters): LedgerParameters => ({
  ...ledger,
  minEvents: ledger.minEvents * sampleRounds,
});

/** @param scoreNames The scored reserves, "pool", and "pegs.SYMBOL" for each peg. */
export function* listLedgerProblems(
  { ledger, oracle, pool, reserves, history = [] }: MarketParameters,
  scoreNames: readonly string[],
): Generator<string> {
  for (const symbol of history)
    if (reserves[symbol] === undefined || !scoreNames.includes(symbol))
      yield `history names ${symbol}, which is no scored reserve: give it a steward's or guardian's policy, or remove it.`;

  const { sampleRounds = 1, epochLength, minEvents } = ledger;
  if (sampleRounds === 1) return;

  const epochRounds = Math.floor(epochLength / oracle.roundLength);
  if (sampleRounds > epochRounds)
    yield `ledger.sampleRounds (${sampleRounds}) is more than the ${epochRounds} rounds of an epoch: lower it.`;

  const priced = scoreNames.filter((name) => name !== "pool").length;
  if (priced === 0 && pool !== undefined)
    yield "ledger.sampleRounds needs a scored price or peg, because its feed draws the sample: remove that key.";

  const rated = priced * Math.floor(epochRounds / sampleRounds);
  if (priced > 0 && minEvents > rated)
    yield `ledger.minEvents (${minEvents}) is more than the ${rated} forecasts of prices that are rated in an epoch, so the weights would not move: lower it.`;
}
