// What the ledger rates, and what the history records.
import { z } from "zod";
import { whole } from "./policies.ts";

export const ledgerSchema = z.strictObject({
  /** Longest silence of a feed within a window; longer, and the window is void. */
  gapLimit: whole(3_600, 604_800),
  epochLength: whole(86_400, 7_776_000),
  /** One round in so many is rated. Files of earlier releases lack it, and their ledgers rate every round. */
  sampleRounds: whole(1).optional(),
  /** A member with fewer judged forecasts in an epoch keeps its weight. */
  minEvents: whole(1),
  learningRate: whole(1, 1_000),
  stepBps: whole(1, 5_000),
  floorBps: whole(1, 10_000),
  operatorCapBps: whole(1, 10_000),
  modelCapBps: whole(1, 10_000),
});

type LedgerParameters = z.infer<typeof ledgerSchema>;

/** The sections of the parameters that ledger and history must fit. */
interface Sections {
  readonly ledger: LedgerParameters;
  readonly oracle: { readonly roundLength: number };
  readonly reserves: Readonly<Record<string, unknown>>;
  readonly pool?: object | undefined;
  readonly history?: readonly string[] | undefined;
}

/** The same ledger without a sample. */
export const rateEveryRound = ({ sampleRounds = 1, ...ledger }: LedgerParameters): LedgerParameters => ({
  ...ledger,
  minEvents: ledger.minEvents * sampleRounds,
});

/** @param scoreNames The scored reserves, "pool", and "pegs.SYMBOL" for each peg. */
export function* listLedgerProblems(
  { ledger, oracle, pool, reserves, history = [] }: Sections,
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
