import { readViews } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Amount, Loss, LossEvent, Losses } from "../losses.ts";
import { cometAbi } from "./abi.ts";

/** The events of a loan's collaterals come right before that of its debt, and each says what it was worth. */
export const cometLosses: Losses = {
  events: [
    "event AbsorbCollateral(address indexed, address indexed borrower, address indexed asset, uint256 amount, uint256 worth)",
    "event AbsorbDebt(address indexed, address indexed borrower, uint256 amount, uint256 worth)",
  ],

  async open(pool, at) {
    const market = cometAbi.at(pool);
    const [lent, scale] = await readViews([market.baseToken(), market.baseScale()], at);

    function describe(event: LossEvent, seizures: readonly LossEvent[]): Loss[] {
      const paid = Number(event.args["amount"]) / Number(scale);
      const seizedWorth = seizures.reduce((sum, { args }) => sum + Number(args["worth"]), 0);
      const takenWorth = (paid * seizedWorth) / Number(event.args["worth"]) || 0;
      const taken = seizures.map(({ args }): Amount => ({ asset: args["asset"] as Hex, tokens: NaN }));

      const debt = { asset: lent, tokens: Math.min(paid, takenWorth) };
      const shortfall = { asset: lent, tokens: paid - takenWorth };
      return [
        { kind: "liquidation", event, debt, taken, takenWorth },
        ...(shortfall.tokens > 0 ? [{ kind: "write-off", event, debt: shortfall, taken: [] } as const] : []),
      ];
    }

    function read(events: readonly LossEvent[]): Promise<Loss[]> {
      const losses: Loss[] = [];
      const seizures: LossEvent[] = [];

      for (const event of events) {
        if (event.name === "AbsorbCollateral") seizures.push(event);
        else losses.push(...describe(event, seizures.splice(0)));
      }

      return Promise.resolve(losses);
    }

    return { emitters: [pool], read };
  },
};
