import type { Hex } from "../../lib/hex.ts";
import type { Channels } from "../../consensus/network/channels.ts";
import { Exchange } from "../../consensus/network/exchange.ts";
import type { ExchangeDeps, ShareInput, SharedRound } from "../../consensus/network/exchange.ts";

interface ProposalExchangeDeps extends Omit<ExchangeDeps, "transport" | "onObservation"> {
  readonly channels: Channels;
}

export type ProposalExchange = ReturnType<typeof createProposalExchange>;

/** Shares observations of proposals: one exchange a proposal, each on a channel of its own. */
export function createProposalExchange(deps: ProposalExchangeDeps) {
  const open = new Map<Hex, { readonly governor: Hex; readonly exchange: Exchange }>();
  const exchangeOf = (governor: Hex, marketId: Hex): Exchange => {
    const known = open.get(marketId);
    if (known !== undefined) return known.exchange;
    const exchange = new Exchange({
      ...deps,
      transport: deps.channels.channel(marketId),
      // Two observations of a proposal are refused, and prove nothing to anybody: no court is over this domain.
      onObservation: () => undefined,
    });
    void exchange.start();
    open.set(marketId, { governor, exchange });
    return exchange;
  };
  return {
    /** As `Exchange.share`, of one proposal. */
    share: (governor: Hex, marketId: Hex, input: ShareInput, signal: AbortSignal): SharedRound =>
      exchangeOf(governor, marketId).share(input, signal),
    /** Closes the channels of a governor's other proposals: what is still said about those is late. */
    keepOnly(governor: Hex, marketIds: ReadonlySet<Hex>): void {
      for (const [marketId, { governor: its, exchange }] of open) {
        if (its !== governor || marketIds.has(marketId)) continue;
        open.delete(marketId);
        void exchange.close();
      }
    },
  };
}
