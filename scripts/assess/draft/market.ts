// What a draft has to know of a lending pool, whatever its protocol.
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { ProtocolName } from "../../../committee/pool/protocols.ts";
import type { Chain } from "../../command-line/chain.ts";
import type { KnownPool } from "../../live-pool/protocol.ts";
import type { AssessOptions } from "../command.ts";
import type { Reserve } from "../../protocols/aave/draft.ts";

export interface Market {
  readonly pool: Hex;
  readonly protocol: ProtocolName;
  readonly admin: Hex;
  readonly reserves: readonly Reserve[];
  /** The keys that name the market in the parameters. */
  readonly describe: (guarded: readonly Reserve[]) => object;
  /** The one asset that the pool lends. The parameters need its feed, although no policy guards it. */
  readonly lent?: Hex;
  /** Whether the guardian has a rung that stops only borrowing. A draft lets no score cause more than that. */
  readonly canStopBorrowing: boolean;
  /** Where a change is dear, a draft keeps only so many of the highest bands. Not for a pool with eModes. */
  readonly mostBands?: number;
  /** The strictest rung. */
  readonly ceiling: "freeze" | "pause";
}

/** What `--feed` has named. */
export type NamedFeeds = AssessOptions["feed"];

export type ReadMarket = (
  pool: Hex,
  found: KnownPool,
  at: PinnedReader,
  chain: Chain,
  named: NamedFeeds,
) => Promise<Omit<Market, "pool" | "protocol">>;
