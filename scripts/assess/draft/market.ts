// What a draft has to know of a lending pool, whatever its protocol.
import { getAddress } from "ethers";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { addressAt } from "../../../committee/pool/gauge.ts";
import { providerAbi } from "../../../committee/pool/aave/abi.ts";
import type { ProtocolName } from "../../../committee/pool/protocols.ts";
import type { Chain } from "../../command-line/chain.ts";
import { requirePool } from "../chain/protocol.ts";
import type { KnownPool } from "../chain/protocol.ts";
import { AssessError } from "../subject.ts";
import { readCometMarket } from "./protocols/comet.ts";
import { readCompoundV2Market } from "./protocols/compound-v2.ts";
import { readMorphoMarket } from "./protocols/morpho.ts";
import { readMarket as readAaveMarket } from "./reserves.ts";
import type { Reserve } from "./reserves.ts";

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
  /** The strictest rung. */
  readonly ceiling: "freeze" | "pause";
}

export type ReadMarket = (
  pool: Hex,
  found: KnownPool,
  at: PinnedReader,
  chain: Chain,
) => Promise<Omit<Market, "pool" | "protocol">>;

const readAave: ReadMarket = async (pool, _, at) => {
  const { provider, admin, reserves } = await readAaveMarket(pool, at);

  return {
    admin,
    reserves,
    describe: () => ({ addressesProvider: getAddress(provider) }),
    canStopBorrowing: true,
    ceiling: "pause",
  };
};

/** A protocol that somebody has added to the readers has no row here. */
const READERS: Readonly<Partial<Record<string, ReadMarket>>> = {
  aave: readAave,
  comet: readCometMarket,
  compoundV2: readCompoundV2Market,
  venus: readCompoundV2Market,
  morpho: readMorphoMarket,
};

/** The pool that an address means. Aave's may also be named by its addresses provider. */
export const resolvePool = async (address: Hex, at: PinnedReader): Promise<Hex> =>
  (await addressAt(providerAbi.at(address).getPool(), at)) ?? address;

export async function readAnyMarket(address: Hex, at: PinnedReader, chain: Chain): Promise<Market> {
  const pool = await resolvePool(address, at);
  const found = await requirePool(pool, at);

  const read = READERS[found.protocol];
  if (read === undefined)
    throw new AssessError(
      `--parameters cannot draft for a ${found.title}: draft each asset with --bands, as docs/your-own-market.md shows.`,
    );

  return { pool, protocol: found.protocol, ...(await read(pool, found, at, chain)) };
}
