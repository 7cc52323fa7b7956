import { Abi } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { providerAbi, scaledTokenAbi } from "../../committee/pool/aave/abi.ts";
import { marketAbi } from "../../committee/pool/compound-v2/abi.ts";
import { addressAt } from "../../committee/pool/gauge.ts";
import { findPool, KINDS_OF_POOL, PROTOCOLS } from "../../committee/pool/protocols.ts";
import type { FoundPool } from "../../committee/pool/protocols.ts";
import { createNamer } from "../../committee/pool/symbols.ts";
import { AssessError } from "./errors.ts";
import { readOracle } from "./oracles.ts";
import type { Oracle } from "./oracles.ts";

const aaveV2Abi = new Abi(["function getAddressesProvider() view returns (address)"]);

export type KnownPool = FoundPool & { readonly title: string; readonly root: Hex };

/** What a pool says of itself. Throws a sentence if it is none that can be read. */
export async function requirePool(pool: Hex, at: PinnedReader): Promise<KnownPool> {
  const found = await findPool(pool, at);
  if (found !== null) return { title: PROTOCOLS[found.protocol].words.title, root: pool, ...found };
  const neighbours = [
    providerAbi.at(pool).getPool(),
    scaledTokenAbi.at(pool).POOL(),
    aaveV2Abi.at(pool).getAddressesProvider(),
    marketAbi.at(pool).comptroller(),
  ];
  const [ofProvider, ofToken, ofV2, ofMarket] = await Promise.all(
    neighbours.map((view) => addressAt(view, at)),
  );
  const meant = ofProvider ?? ofToken ?? ofMarket;
  const hint =
    (meant && `It belongs to the pool at ${meant}: name that with --pool.`) ??
    (ofV2 && "It looks like a pool of Aave v2: write its loans into a book for --book.") ??
    "Check --pool.";
  throw new AssessError(`The contract at ${pool} is no ${KINDS_OF_POOL}. ${hint}`);
}

/** An asset of the pool with what stands behind its price. */
export interface Known {
  readonly token: Hex;
  readonly bufferBps?: number | undefined;
  readonly name: string;
  readonly symbol: string;
  readonly oracle: Oracle;
}

/** A symbol is anybody's text. One that is no plain word, or that an earlier token has, gives way to the address. */
export async function readListings(
  { protocol, assets, lent, lentFeed = null }: KnownPool,
  at: PinnedReader,
): Promise<Known[]> {
  const tokens = assets.map(({ asset }) => ({ asset, price: 0n, unit: 1n }));
  const symbols = (await createNamer()(tokens, at)).map(({ symbol }, i) => symbol ?? assets[i]?.symbol);
  const known = assets.map(async ({ asset: token, feed, bufferBps }, i) => {
    const symbol = symbols[i] ?? "";
    const isFirst = symbols.findIndex((one) => one?.toLowerCase() === symbol.toLowerCase()) === i;
    const isPlain = /^[a-z\d][\w.+₮-]{0,31}$/i.test(symbol);
    const name = isPlain ? `${symbol}${isFirst ? "" : `-${token.slice(2, 10)}`}` : token;
    const source = feed ?? (token === lent ? lentFeed : null);
    const oracle = await readOracle(source, at, PROTOCOLS[protocol].countsInUsd ? `${name} / USD` : "");
    return { token, bufferBps, symbol, name, oracle };
  });
  return Promise.all(known);
}
