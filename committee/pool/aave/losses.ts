import { readView } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { unitOf } from "../gauge.ts";
import type { Amount, Loss, LossEvent, Losses } from "../losses.ts";
import { poolAbi } from "./abi.ts";

export const aaveLosses: Losses = {
  events: [
    "event LiquidationCall(address indexed collateral, address indexed debt, address indexed borrower, uint256 repaid, uint256 taken, address, bool)",
    "event DeficitCreated(address indexed borrower, address indexed debt, uint256 lost)",
  ],

  async open(pool, at) {
    const reserves = await readView(poolAbi.at(pool).getReservesList(), at);
    const units = new Map(
      await Promise.all(reserves.map(async (one) => [one, await unitOf(one, at)] as const)),
    );

    const toAmount = (asset: unknown, amount: unknown): Amount => ({
      asset: asset as Hex,
      tokens: Number(amount) / (units.get(asset as Hex) ?? NaN),
    });

    const toLoss = (event: LossEvent): Loss => {
      const { collateral, debt, repaid, taken, lost } = event.args;

      return event.name === "DeficitCreated"
        ? { kind: "write-off", event, debt: toAmount(debt, lost), taken: [] }
        : { kind: "liquidation", event, debt: toAmount(debt, repaid), taken: [toAmount(collateral, taken)] };
    };

    return { emitters: [pool], read: (events) => Promise.resolve(events.map(toLoss)) };
  },
};
