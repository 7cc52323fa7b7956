import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { isAccepted } from "./capital.ts";
import type { HeldUsd } from "./capital.ts";
import type { Desk } from "./desk.ts";
import { ExchangeReader } from "./exchange.ts";
import type { Exchange } from "./exchange.ts";
import type { Failures } from "./failures.ts";
import type { Offer } from "./offers.ts";
import { Purchases } from "./purchases.ts";

/** Where the collateral of some offers can go: to the exchange, or into the keeper's own account. */
export interface Outlets extends Exchange {
  readonly heldUsd: HeldUsd;
}

interface OutletDeps {
  readonly account: Hex;
  readonly rpc: Rpc;
  readonly clock: Pick<Clock, "now">;
  readonly failures: Failures;
}

export type OutletReader = (offers: readonly Offer[], desk: Desk, block: bigint) => Promise<Outlets>;

export function createOutletReader(deps: OutletDeps): OutletReader {
  const exchangeReader = new ExchangeReader(deps);
  const purchases = new Purchases(deps);

  return async (offers, desk, block) => {
    const exchange = await exchangeReader.read(offers, desk, block);
    const unsold = offers
      .filter(({ main, debt }) => main.collateral !== debt)
      .filter(({ main, debt }) => !exchange.hasMarket(main.collateral.asset, debt.asset))
      .map(({ main }) => main.collateral);

    const heldUsd = new Map<Hex, number | null>();
    for (const stock of new Set(unsold))
      if (isAccepted(stock, desk.settings))
        heldUsd.set(stock.asset, await purchases.readHeldUsd(stock, desk, block));
    return { ...exchange, heldUsd };
  };
}
