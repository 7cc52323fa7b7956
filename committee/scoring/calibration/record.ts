import { z } from "zod";
import { HORIZONS } from "./horizons.ts";
import type { ByHorizon, WatchedHorizon } from "./horizons.ts";
import { startMarket } from "./market.ts";
import type { MarketCalibration, PendingForecast } from "./market.ts";
import { BreakwaterError } from "../../lib/errors.ts";
import { memoised } from "../../lib/memo.ts";

const share = z.number().min(0).max(1);

function horizonSchema({ levels }: WatchedHorizon) {
  const perLevel = <T extends z.ZodType>(item: T) => z.array(item).length(levels.length);
  return z.strictObject({
    hour: z.int().nullable(),
    judged: z.int().min(0),
    skipped: z.int().min(0),
    levels: perLevel(
      z.strictObject({
        offset: z.number(),
        missRate: share,
        correctedMissRate: share,
        drifting: z.boolean(),
      }),
    ),
    pending: z.array(
      z.strictObject({
        hour: z.int(),
        quantiles: perLevel(z.strictObject({ raw: z.number().min(0), corrected: z.number().min(0) })),
      }),
    ),
  });
}

const recordSchema = z.strictObject({
  near: horizonSchema(HORIZONS.near),
  /** Null in a record from before this horizon was watched: it begins. */
  far: horizonSchema(HORIZONS.far).nullable(),
});

/** A forecast waits for up to 72 rounds, and writing doubles is slow. */
const textOfPending = memoised((forecast: PendingForecast) => JSON.stringify(forecast));

const textOf = ({ pending, ...others }: MarketCalibration): string =>
  `${JSON.stringify(others).slice(0, -1)},"pending":[${pending.map((one) => textOfPending(one)).join()}]}`;

/** The state as the store keeps it: JSON writes doubles so that they read back to the same bits. */
export function toRecord({ near, far }: ByHorizon<MarketCalibration>): string {
  return `{"near":${textOf(near)},"far":${textOf(far)}}`;
}

/** Reads a stored state. Throws CalibrationError: a node that has lost its doubts must not sign without them. */
export function fromRecord(market: string, text: string): ByHorizon<MarketCalibration> {
  try {
    const { near, far } = recordSchema.parse(JSON.parse(text));
    return { near, far: far ?? startMarket(HORIZONS.far) };
  } catch (cause) {
    throw new CalibrationError(
      "CALIBRATION_STATE_INVALID",
      `The store's calibration of market ${market} cannot be read: restore the store, or delete its row in the table "calibration" to begin anew.`,
      { market },
      cause,
    );
  }
}

export type CalibrationErrorCode = "CALIBRATION_STATE_INVALID";

/** What the store holds is no calibration state. */
export class CalibrationError extends BreakwaterError<CalibrationErrorCode> {}
