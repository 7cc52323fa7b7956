// Reads a pool for a draft, with the reader of its protocol.
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { providerAbi } from "../../../committee/pool/aave/abi.ts";
import { addressAt } from "../../../committee/pool/gauge.ts";
import type { Chain } from "../../command-line/chain.ts";
import { requirePool } from "../../live-pool/protocol.ts";
import { AssessError } from "../../live-pool/errors.ts";
import type { Market, NamedFeeds } from "../../protocols/draft.ts";
import { LENDING_PROTOCOLS } from "../../protocols/table.ts";

/** The pool that an address means. Aave's may also be named by its addresses provider. */
const resolvePool = async (address: Hex, at: PinnedReader): Promise<Hex> =>
  (await addressAt(providerAbi.at(address).getPool(), at)) ?? address;

export async function readAnyMarket(
  address: Hex,
  at: PinnedReader,
  chain: Chain,
  named: NamedFeeds = [],
): Promise<Market> {
  const pool = await resolvePool(address, at);
  const found = await requirePool(pool, at);

  const read = LENDING_PROTOCOLS[found.protocol]?.draft;
  if (read === undefined)
    throw new AssessError(
      `--parameters cannot draft for a ${found.title}: draft each asset with --bands, as docs/your-own-market.md shows.`,
    );

  return { pool, protocol: found.protocol, ...(await read(pool, found, at, chain, named)) };
}
