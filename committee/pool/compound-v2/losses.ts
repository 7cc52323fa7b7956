import { readView } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Amount, EventBlock, Loss, LossEvent, Losses } from "../losses.ts";
import { marketAbi } from "./abi.ts";
import { readComptroller, unitOf } from "./markets.ts";

/** Only Venus's isolated pools write debt off. */
export const compoundV2Losses: Losses = {
  events: [
    "event LiquidateBorrow(address, address borrower, uint256 repaid, address collateral, uint256 shares)",
    "event LiquidateBorrow(address indexed, address indexed borrower, uint256 repaid, address indexed collateral, uint256 shares)",
    "event BadDebtIncreased(address indexed borrower, uint256 lost, uint256, uint256)",
  ],

  async open(pool, at) {
    const { markets = [] } = (await readComptroller(pool, at)) ?? {};

    function toAmount(address: Hex, amount: number): Amount {
      const market = markets.find((one) => one.address === address);

      return { asset: market?.asset ?? address, tokens: market ? amount / unitOf(market) : NaN };
    }

    async function toLoss(event: LossEvent, block: EventBlock): Promise<Loss> {
      const { address, name, args } = event;
      if (name === "BadDebtIncreased")
        return { kind: "write-off", event, debt: toAmount(address, Number(args["lost"])), taken: [] };

      const collateral = args["collateral"] as Hex;
      const rate = await block.orUnknown(
        readView(marketAbi.at(collateral).exchangeRateStored(), block.at).then(Number),
      );
      const taken = toAmount(collateral, (Number(args["shares"]) * rate) / 1e18);

      return { kind: "liquidation", event, debt: toAmount(address, Number(args["repaid"])), taken: [taken] };
    }

    return {
      emitters: markets.map(({ address }) => address),
      read: (events, block) => Promise.all(events.map((event) => toLoss(event, block))),
    };
  },
};
