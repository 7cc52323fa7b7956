import { absorbedUsd } from "../../committee/pool/liquidators.ts";
import { PlainSimulation } from "./plain-engine.ts";

/** A large loan with a thin asset on one side, and dollars on the other. */
interface Loan {
  readonly tokens: number;
  readonly priceUsd: number;
  readonly dollars: number;
  readonly threshold: number;
  readonly bonus: number;
  /** By how much the thin asset's price moves within the day: what it did, and more. */
  readonly moves: readonly number[];
}

/** The largest loans with CRV on Aave v2. docs/results.md has the sources. */
const LOANS = {
  /** August 2023: CRV backs the debt, and falls. */
  supplied: {
    tokens: 305e6,
    priceUsd: 0.56,
    dollars: 63.2e6,
    threshold: 0.55,
    bonus: 1.1,
    moves: [0.48 / 0.56 - 1, -0.6, -0.7, -0.8],
  },
  /** November 2022: CRV is the debt, and rises. */
  borrowed: {
    tokens: 92e6,
    priceUsd: 0.4,
    dollars: 63.6e6,
    threshold: 0.85,
    bonus: 1.05,
    moves: [0.71 / 0.4 - 1, 1, 1.5],
  },
} satisfies Record<string, Loan>;
type Side = keyof typeof LOANS;

/** USD of the thin asset that trade within an hour at two per cent of slippage. */
const DEPTHS_USD = [1_000_000, 500_000, 250_000];
const HOURS = 24;

/** The loan as large as a cap lets it be; the price moves evenly for a day. */
function outcomeOf(side: Side, capTokens: number, move: number, depthUsd: number) {
  const { tokens, priceUsd, dollars, threshold, bonus } = LOANS[side];
  const share = Math.min(1, capTokens / tokens);
  const thin = { asset: 0, usd: share * tokens * priceUsd };
  const dollar = { asset: 1, usd: share * dollars };
  const [held, owed] = side === "supplied" ? [thin, dollar] : [dollar, thin];
  // Liquidators need the thin asset's buyers, or its sellers: either way they trade the pair.
  const selling = { depthUsd, gasUsd: 20 };
  const path = Array.from({ length: HOURS }, (_, hour) => [(1 + move) ** ((hour + 1) / HOURS), 1]).flat();
  const loan = { borrower: "CRV", collateral: [{ ...held, threshold, bonus, gain: bonus }], debt: [owed] };
  const day = new PlainSimulation([loan], [selling, selling]).run(Float64Array.from(path));
  const sum = (byAsset: Float64Array): number => byAsset.reduce((all, usd) => all + usd, 0);
  return {
    liquidatedUsd: Math.round(sum(day.liquidatedUsd)),
    badDebtUsd: Math.round(sum(day.writtenOffUsd) + sum(day.uncoveredUsd)),
  };
}

/** Each loan without a cap and with the one that its market's depth allows. */
export function measureCaps() {
  return Object.entries(LOANS).flatMap(([name, { priceUsd, bonus, moves }]) =>
    DEPTHS_USD.map((depthUsd) => {
      const side = name as Side;
      const seizedUsd = absorbedUsd(bonus, bonus, depthUsd, HOURS);
      const capTokens = Math.round((side === "supplied" ? seizedUsd : seizedUsd / bonus) / priceUsd);
      return {
        side,
        depthUsd,
        capTokens,
        moves: moves.map((move) => ({
          moveBps: Math.round(move * 10_000),
          uncapped: outcomeOf(side, Infinity, move, depthUsd),
          capped: outcomeOf(side, capTokens, move, depthUsd),
          cappedAtHalfTheDepth: outcomeOf(side, capTokens, move, depthUsd / 2),
        })),
      };
    }),
  );
}
