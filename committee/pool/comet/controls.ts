import { readViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import { matchCalls } from "../controls.ts";
import type { Controls } from "../controls.ts";
import { cometAbi, settingsAbi } from "./abi.ts";
import { FINE_PAUSE_EVENTS, readFinePauses } from "./fine-pauses.ts";

const pauseAbi = new Abi(["function pause(bool, bool, bool, bool, bool)"]);

/** In the order of `pause`. As in `stopOf`, a market without supply is paused, and one without withdrawals is frozen. */
const FLAGS = ["paused", "transfer-off", "frozen", "liquidation-off"] as const;

export const describeUnpausing = (pool: string): string =>
  `pause(false, false, false, false, false) on the market ${pool}`;

export const cometControls: Controls = {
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
    const market = { ...cometAbi.at(pool), ...settingsAbi.at(pool) };
    const flags = await readViews(
      [
        market.isSupplyPaused(),
        market.isTransferPaused(),
        market.isWithdrawPaused(),
        market.isAbsorbPaused(),
      ],
      at,
    );

    const set = FLAGS.filter((_, place) => flags[place]);
    const lifts = [pauseAbi.at(pool).pause(false, false, false, false, false)];
    const isEndedBy = matchCalls(...lifts);

    const coarse = set
      .filter((setting) => setting !== "transfer-off" || !set.includes("frozen"))
      .map((setting) => ({ asset: pool, setting, calls: [describeUnpausing(pool)], isEndedBy, lifts }));

    return [...coarse, ...(await readFinePauses(pool, at))];
  },
};
