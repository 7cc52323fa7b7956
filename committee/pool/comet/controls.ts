import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../chain/views.ts";
import { holdsAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Controls } from "../controls.ts";
import { cometAbi, settingsAbi } from "./abi.ts";
import { FINE_PAUSE_EVENTS, readFinePauses } from "./fine-pauses.ts";

const pauseAbi = new Abi([
  "function pause(bool, bool, bool, bool, bool)",
  "function pauseGuardian() view returns (address)",
]);

/** In the order of `pause`. As in `stopOf`, a market without supply is paused, and one without withdrawals is frozen. */
const FLAGS = ["paused", "transfer-off", "frozen", "liquidation-off"] as const;

/** The places in `pause` that each switch stands for. A freeze stops transfers too, and liquidations go with their sales. */
const PLACES = { paused: [0], "transfer-off": [1], frozen: [1, 2], "liquidation-off": [3, 4] };

const writePause = (pool: Hex, [supply, transfer, withdraw, absorb, buy]: readonly boolean[]): Call =>
  pauseAbi
    .at(pool)
    .pause(supply === true, transfer === true, withdraw === true, absorb === true, buy === true);

/** Null for any other call. */
function readPause({ target, data }: Call): boolean[] | null {
  const sample = writePause(target, []).data;
  if (data.length < sample.length || !data.startsWith(sample.slice(0, 10))) return null;

  return (
    data
      .slice(10, sample.length)
      .match(/.{64}/g)
      ?.map((word) => /[^0]/.test(word)) ?? null
  );
}

function viewFlags(pool: Hex): readonly View<boolean>[] {
  const market = { ...cometAbi.at(pool), ...settingsAbi.at(pool) };

  return [
    market.isSupplyPaused(),
    market.isTransferPaused(),
    market.isWithdrawPaused(),
    market.isAbsorbPaused(),
    market.isBuyPaused(),
  ];
}

/** A hold is over before a vote is, so calls that repeat the flags must leave its own out. */
async function dropHeldFlags(pool: Hex, flags: readonly boolean[], at: PinnedReader): Promise<boolean[]> {
  if (!PLACES["liquidation-off"].some((place) => flags[place])) return [...flags];

  const guardian = await readView(pauseAbi.at(pool).pauseGuardian(), at);
  const held = await readOptionalView(holdsAbi.at(guardian).heldSwitches(), at);

  return flags.map(
    (isSet, place) => isSet && (held?.[PLACES["liquidation-off"].indexOf(place)] ?? 0n) === 0n,
  );
}

export const describeUnpausing = (pool: string): string =>
  `pause(false, false, false, false, false) on the market ${pool}`;

export const cometControls: Controls = {
  holdSwitches: {
    name: (kind, asset) => Promise.resolve(kind === 0 ? [{ asset, setting: "liquidation-off" }] : []),
    listEmitters: (pool) => Promise.resolve([pool]),
    events: {
      "PauseAction(bool, bool, bool, bool absorb, bool buy)": ({ absorb, buy }) =>
        [absorb, buy].map((flag, kind) => ({ kind, isSet: flag === true })),
    },
  },

  events: {
    ...FINE_PAUSE_EVENTS,
    "PauseAction(bool supply, bool transfer, bool withdraw, bool absorb, bool)": (
      { supply, transfer, withdraw, absorb },
      pool,
    ) =>
      FLAGS.map((setting, place) => ({
        asset: pool,
        setting,
        isSet: [supply, transfer, withdraw, absorb][place] === true,
        isRestated: true,
      })),
    // A market's LTVs and caps are part of its code.
    "Upgraded(address indexed)": (_, pool) => [
      { asset: pool, setting: "terms", words: "replaced the code and the terms of" },
    ],
  },

  async readSwitches(pool, at) {
    const flags = await readViews(viewFlags(pool), at);
    const lasting = await dropHeldFlags(pool, flags, at);

    const set = FLAGS.filter((_, place) => flags[place]);
    const coarse = set
      .filter((setting) => setting !== "transfer-off" || !set.includes("frozen"))
      .map((setting) => ({
        asset: pool,
        setting,
        calls: [describeUnpausing(pool)],
        isEndedBy: (call: Call) =>
          call.target === pool && readPause(call)?.[FLAGS.indexOf(setting)] === false,
        lifts: [
          writePause(
            pool,
            lasting.map((isSet, place) => isSet && !PLACES[setting].includes(place)),
          ),
        ],
      }));

    return [...coarse, ...(await readFinePauses(pool, at))];
  },

  async joinLifts(lifts, at) {
    const pauses = lifts.filter((call) => readPause(call) !== null);
    if (pauses[0] === undefined) return { calls: lifts, repeated: [] };

    const flags = [0, 1, 2, 3, 4].map((place) => pauses.every((call) => readPause(call)?.[place]));
    const others = lifts.filter((call) => !pauses.includes(call));

    const views = viewFlags(pauses[0].target);
    const now = await dropHeldFlags(pauses[0].target, await readViews(views, at), at);
    const repeated = views.flatMap((question, place) => {
      const isSet = now[place] === true;

      return isSet === flags[place] ? { question, index: 0, mask: 1n, expected: BigInt(isSet) } : [];
    });

    return { calls: [writePause(pauses[0].target, flags), ...others], repeated };
  },
};
