import { z } from "zod";
import { faultsOf } from "../../committee/lib/schema.ts";
import { MOST_PERCENT } from "./panel-types.ts";
import type { PanelAction } from "./panel-types.ts";
import { DevError } from "../local-chain/errors.ts";

const error = `must be a number from -${MOST_PERCENT} to ${MOST_PERCENT}`;
const percent = z.number({ error }).min(-MOST_PERCENT, error).max(MOST_PERCENT, error);

function createSchema<Name extends string>(symbols: readonly Name[]) {
  const choice =
    symbols.length === 0 ? "must be an asset, and none can be moved" : `must be one of ${symbols.join(", ")}`;
  const symbol = z.custom<Name>((given) => symbols.includes(given as Name), choice);

  return z.discriminatedUnion(
    "action",
    [
      z.strictObject({ action: z.enum(["move", "stick"]), symbol, percent }),
      z.strictObject({ action: z.literal("release"), symbol }),
      z.strictObject({ action: z.literal("restart"), node: z.int({ error: "must be a node's number" }) }),
      z.strictObject({ action: z.literal("skip-day") }),
      z.strictObject({ action: z.literal("play") }),
      z.strictObject({ action: z.literal("stop") }),
      z.strictObject({ action: z.literal("skip"), vote: z.string().optional() }),
    ],
    { error: "must be move, stick, release, restart, skip, skip-day, play or stop" },
  ) satisfies z.ZodType<PanelAction>;
}

export type Action<Name extends string = string> = z.infer<ReturnType<typeof createSchema<Name>>>;

/** Checks what the panel or a script has sent. Throws DevError. */
export function readAction<Name extends string>(json: unknown, symbols: readonly Name[]): Action<Name> {
  const parsed = createSchema(symbols).safeParse(json);
  if (parsed.success) return parsed.data;

  throw new DevError(`Nothing was done: ${faultsOf(parsed.error.issues).join("; ")}.`);
}
