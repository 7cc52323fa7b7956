// The forks' oracles differ. Those of Moonwell's and the older Venus's kind name a feed by its token's symbol.
import { Abi } from "../../../committee/lib/calls.ts";
import { tokenAbi } from "../../../committee/lib/token.ts";
import { addressFrom, answerOf, toCall } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";
import type { PriceSources } from "../../planning/price-sources.ts";
import { NATIVE, listMarketsOf } from "./pool.ts";
import type { Pool } from "./pool.ts";

export const FEED_ORACLE = new Abi([
  "function admin() view returns (address)",
  "function getFeed(string symbol) view returns (address)",
  "function setFeed(string symbol, address feed)",
]);

export async function openCompoundV2Prices(pool: Pool): Promise<PriceSources> {
  const { reader, comptroller, calls, admin } = pool;
  const address = await comptroller.askAddress(calls.oracle());
  const oracle = FEED_ORACLE.at(address);

  if ((await addressFrom(reader, oracle.admin())) !== admin)
    throw new ParametersError(
      `"bounds" needs an oracle whose feeds the pool's admin ${admin} sets, and ${address} names another admin or none: remove the section.`,
    );

  return {
    admin,
    contracts: { Oracle: reader.connect(address, FEED_ORACLE) },

    async locate(symbol, token) {
      const [market] = listMarketsOf(pool, symbol);
      const name = await answerOf(reader, tokenAbi.at(token === NATIVE ? market : token).symbol());
      if (name === null || (await addressFrom(reader, oracle.getFeed(name))) === null)
        throw new ParametersError(
          `The pool's oracle ${address} names no feed for ${symbol}: remove bounds.${symbol}.`,
        );

      return {
        question: toCall(oracle.getFeed(name)),
        index: 0,
        callToSet: (source) => toCall(oracle.setFeed(name, source)),
      };
    },
  };
}
