// What the timeline says of holds.
import type { Hex } from "../../lib/hex.ts";
import type { EntryDeps, EntryPart } from "./entry.ts";
import type { DecodedEvent } from "./events.ts";

export async function describeHoldEvent(
  { name: event, args, log }: DecodedEvent,
  pool: Hex,
  { lookups, at }: EntryDeps,
): Promise<EntryPart> {
  const asset = args["asset"] as Hex;
  const { name } = await lookups.name(pool, asset, at);
  const isOrdered = event === "HoldOrdered";

  const part = {
    logIndex: Number(log.logIndex),
    kind: "rung",
    by: "guardian",
    pool,
    assets: [asset],
    includes: (change) => "isSet" in change,
  } satisfies Partial<EntryPart>;
  if (!isOrdered)
    return {
      ...part,
      action: `Ended the hold on ${name}.`,
      reason: "A hold ends when the price is right again, or when it is not renewed.",
    };

  const until = new Date(1_000 * Number(args["until"])).toISOString().slice(11, 16);
  return {
    ...part,
    action: `Stopped money from moving at the price of ${name}, until ${until} UTC.`,
    reason: `A quorum of the nodes found that price too ${args["isTooLow"] === true ? "low" : "high"}.`,
  };
}
