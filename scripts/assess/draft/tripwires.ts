// What a draft says of each asset's tripwires: what they hold it against, and whether they act.
import { getAddress } from "ethers";
import { PANEL_FEEDS } from "../../../committee/commands/config/decided.ts";
import { LEAST_REFERENCES } from "../../../committee/jobs/tripwires/caution.ts";
import { chooseModes, countReferences } from "../../../committee/jobs/tripwires/modes.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import { DOLLAR } from "../../../committee/scoring/scores/pool/types.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import { familyOf, isPrincipalToken, linkOf } from "../../market-data/symbols.ts";
import type { Reserve } from "../../protocols/draft.ts";
import { listed } from "../../report/words.ts";
import { backsLoans } from "./choices.ts";
import type { Choice } from "./choices.ts";
import type { SecondPrices } from "./reference-prices.ts";

interface Found {
  readonly chainId: number;
  readonly seconds: SecondPrices;
  /** By coin, where the pool has a feed of its own. */
  readonly modelFeeds?: Readonly<Record<string, string>>;
}

/** Those that are independent of the asset's own feeds, and work now. */
const countWorking = ({ token }: Reserve, { seconds }: Found): number => seconds.counting.get(token) ?? 0;

/** A name that only looks like a claim on a coin proves too little for an alert. */
function findLeader({ name, priceUsd }: Reserve, { chainId, modelFeeds }: Found): string | undefined {
  const { follows, knownBy } = linkOf(name, priceUsd);
  if (follows === null || knownBy !== "symbol") return undefined;
  if (follows === DOLLAR) return "dollar";

  const feed = modelFeeds?.[follows] ?? PANEL_FEEDS[chainId]?.[MARKET_ASSETS.indexOf(follows)];
  return feed && getAddress(feed);
}

/** The keys of a reserve in the parameters. */
export function draftTripwires({ reserve, role }: Choice, found: Found): object {
  const { feeds, exchanges } = found.seconds.sources[reserve.token] ?? {};
  const follows = findLeader(reserve, found);
  const isGuarded = role !== "left out";
  const rules = {
    ...chooseModes(countWorking(reserve, found), found.chainId),
    ...(isPrincipalToken(reserve.name) && { "supply-jump": "alert" }),
  };

  return {
    ...((feeds ?? follows) !== undefined && { secondPrices: { feeds, exchanges, follows } }),
    ...(isGuarded && { rules }),
    ...(isGuarded && countReferences({ feeds, exchanges }) === 0 && { blind: true }),
  };
}

/** A coin that its own chain issues has no backing to watch. */
const isNative = ({ name }: Reserve): boolean =>
  familyOf(name)?.follows === "ETH" && familyOf(name)?.pricedBy === undefined;

export function describeTripwires(guarded: readonly Choice[], found: Found): readonly string[] {
  const reserves = guarded.map(({ reserve }) => reserve);
  const nameThose = (matches: (reserve: Reserve) => boolean): string =>
    listed(
      reserves.filter(matches).map(({ name }) => name),
      70,
    );

  const enough = nameThose((one) => countWorking(one, found) >= LEAST_REFERENCES);
  const single = nameThose((one) => countWorking(one, found) === 1);
  const blind = nameThose((one) => countWorking(one, found) === 0);
  const mintable = nameThose(({ name }) => isPrincipalToken(name));
  const unbacked = nameThose((one) => backsLoans(one) && !isNative(one));

  return trueOf([
    "Nodes freeze an asset whose price jumps or collapses. The command check says for each asset which mint they would stop.",
    mintable !== "" &&
      `For ${mintable} a leap of the supply only alerts, because anybody can mint a principal token.`,
    enough !== "" && `They also freeze ${enough} when the price leaves its reference prices.`,
    single !== "" &&
      `For ${single} a gap only alerts, because whoever moves the one reference price could cause a freeze: name another with --second.`,
    blind !== "" &&
      `No rule would see a stuck or drifting price of ${blind}: these stay blind until --second names a source.`,
    unbacked !== "" &&
      `Nobody watches the backing of ${unbacked}: where a token has a proof of reserve or a bridge, add "reserveFeed" or "escrow" to its "secondPrices".`,
    ...found.seconds.problems,
  ]);
}
