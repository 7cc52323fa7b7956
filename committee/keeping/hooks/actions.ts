import { capsAbi, guardianAbi, stewardAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";

/** Something that the steward, the guardian or the trailing caps did, and why, in words. */
export interface HookAction {
  readonly marketId: Hex;
  readonly by: "steward" | "guardian" | "caps";
  readonly what: string;
  readonly why: string;
}

const ABIS = { steward: stewardAbi, guardian: guardianAbi, caps: capsAbi } as const;

/** What an event of one of them says was done; null for one that is worth no words. */
export function actionOf(
  { topics, data }: { readonly topics: readonly string[]; readonly data: string },
  by: HookAction["by"],
): HookAction | null {
  const log = ABIS[by].parseLog({ topics: [...topics], data });
  const said = SENTENCES[log?.name ?? ""]?.(log?.args.toObject() as EventArguments);
  return said === undefined
    ? null
    : { marketId: lowerHex(String(log?.args["marketId"])), by, what: said[0], why: said[1] };
}

type EventArguments = Readonly<Record<string, bigint>>;

/** What was done, and why. */
const SENTENCES: Readonly<Record<string, (args: EventArguments) => readonly [string, string]>> = {
  Tightened: (args) => [
    movement(args),
    Number(args["parameter"]) === THRESHOLD
      ? "the announced step is due"
      : `${risk(args)} stands in a higher band`,
  ],
  OutsideValueAdopted: (args) => [
    `took ${isCap(args) ? `the ${parameter(args)} that stands` : `${parameter(args)} ${bps(args, "value")}`} as its calm value`,
    "somebody else wrote it",
  ],
  RampAnnounced: (args) => [
    `announced that the liquidation threshold falls from ${bps(args, "from")} to ${bps(args, "to")}`,
    "the risk has stood in a higher band for rounds in a row; the notice runs",
  ],
  Loosened: (args) => [movement(args), `${risk(args)} fell, and the wait is over`],
  LooseningQueued: (args) => [
    `queued a loosening ${isCap(args) ? `of the ${parameter(args)}` : `to ${parameter(args)} ${bps(args, "to")}`}`,
    "the score allows it; now it waits",
  ],
  EModesClosed: () => [
    "closed the asset's eMode categories to new loans",
    "the risk stands in a band that asks for it",
  ],
  EModesOpeningQueued: () => [
    "queued the opening of the eMode categories that it had closed",
    "the score allows it; now it waits",
  ],
  EModesOpened: () => [
    "opened the eMode categories that it had closed",
    "the risk fell, and the wait is over",
  ],
  CapMoved: (args) => [
    args["from"] === UNLIMITED ? `set a ${parameter(args)} where there was none` : movement(args),
    `it trails usage, with ${bps(args, "shareBps")} of the room of a calm market`,
  ],
  OutsideCapSeen: (args) => [
    `took the ${parameter(args)} that stands as its limit`,
    "somebody else wrote it",
  ],
  RungRaised: (args) => [
    `raised the ladder from ${rung(args, "from")} to ${rung(args, "to")}`,
    `score ${bps(args, "score")} for its dwell of rounds in a row, ${String(args["contributors"])} contributors`,
  ],
};

/** Parameter and Rung, each in its order. */
const PARAMETERS = ["LTV", "liquidation threshold", "supply cap", "borrow cap"] as const;
const THRESHOLD = 1;
const UNLIMITED = 2n ** 128n - 1n;
const RUNGS = ["nothing", "borrowing off", "LTV 0", "frozen", "paused"] as const;

const parameter = (args: EventArguments): string => PARAMETERS[Number(args["parameter"])] ?? "?";
const rung = (args: EventArguments, key: string): string => RUNGS[Number(args[key])] ?? "?";
const bps = (args: EventArguments, key: string): string => percent(Number(args[key]));
const isCap = (args: EventArguments): boolean => Number(args["parameter"]) > THRESHOLD;
/** A cap is in the asset's base units, which say nothing to people: they hear by how much it moved. */
const movement = (args: EventArguments): string => {
  if (!isCap(args)) return `${parameter(args)} ${bps(args, "from")} -> ${bps(args, "to")}`;
  const change = Number(args["to"]) / Number(args["from"]) - 1;
  return `${parameter(args)} ${change < 0 ? "lowered" : "raised"} by ${percent(Math.abs(change) * 10_000)}`;
};
const risk = (args: EventArguments): string =>
  `risk ${percent(Number(args["score"]) + Number(args["spread"]))} (score ${bps(args, "score")}, spread ${bps(args, "spread")})`;
