import { artifacts } from "hardhat";
import { useFastCrypto } from "../../committee/lib/fast-crypto.ts";
import { dateOf, usd } from "../../scripts/evaluation/cells.ts";
import { findCrises, marketIndex } from "../../scripts/evaluation/forecast/crises.ts";
import { openHistory } from "../../scripts/evaluation/forecast/history.ts";
import { MEMBERS_FOLDER, readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import { fellAfter, fitBefore, listOffers } from "./offers.ts";
import { replay } from "./replay.ts";
import { ASSETS, COVER_USD } from "./settings.ts";
import { coverTable } from "./table.ts";

interface CoverOptions {
  readonly data: string;
  readonly later: string;
  /** Unix seconds. */
  readonly from: number;
}

export async function main({ data, later, from }: CoverOptions): Promise<void> {
  const members = readForecasters(MEMBERS_FOLDER, null);
  const earlier = openHistory(data, ASSETS);
  const history = later === data ? earlier : openHistory(later, ASSETS);
  for (const notice of new Set([...earlier.notices, ...history.notices])) console.error(notice);

  console.error("Fitting the buyer and running the models.");
  const offers = await listOffers(history, members, await fitBefore(earlier, members, from), from);

  console.error(`Replaying ${offers.length} offers in each pool.`);
  // Hardhat would load every build to explain reverts, which takes seconds and much memory.
  artifacts.getAllBuildInfoIds = () => Promise.resolve(new Set());
  useFastCrypto();
  const trades = await replay(history, offers);

  const first = trades[0]?.offeredAt ?? from;
  const last = trades.at(-1)?.offeredAt ?? from;
  const crises = findCrises(history, marketIndex(history), []).filter(({ troughAt }) => troughAt >= first);
  const falls = offers.filter((offer) => fellAfter(history, offer));

  console.log(
    `Covers of USD ${usd(COVER_USD)}, ${dateOf(first)} to ${dateOf(last)}. Gains are in USD, with 90 % bounds.`,
  );
  console.log(
    `Offers: ${offers.length}. Followed by a fall: ${falls.length || "none"}. Crises: ${crises.length || "none"}.\n`,
  );
  console.log(coverTable(trades));
}
