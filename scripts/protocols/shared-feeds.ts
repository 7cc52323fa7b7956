// A wrong feed that two assets read cancels out in a loan of one against the other. A bound on only one would end that.
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { readFeedsBehind } from "../../committee/jobs/tripwires/own-oracle.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Listing } from "../../committee/pool/protocol.ts";

interface Bounded {
  readonly asset: string;
  readonly feed: string;
  /** A bound follows its base, so others may read that. */
  readonly base?: string | undefined;
}

/** The other assets of the pool whose prices read a feed that this bound would overrule. */
export async function listSharers(
  { asset, feed, base }: Bounded,
  listings: readonly Pick<Listing, "asset" | "feed">[],
  at: PinnedReader,
): Promise<Hex[]> {
  const others = listings.filter((one) => one.asset !== lowerHex(asset));
  const [own, ofBase, ...ofOthers] = await Promise.all([
    readFeedsBehind(lowerHex(feed), at),
    readFeedsBehind(base === undefined ? null : lowerHex(base), at),
    ...others.map((one) => readFeedsBehind(one.feed, at)),
  ]);
  const overruled = own.filter((one) => !ofBase.includes(one));

  return others.flatMap((one, place) =>
    ofOthers[place]?.some((read) => overruled.includes(read)) ? one.asset : [],
  );
}
