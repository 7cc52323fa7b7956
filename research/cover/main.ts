import { artifacts } from "hardhat";
import { useFastCrypto } from "../../committee/lib/fast-crypto.ts";
import { dateOf, usd } from "../../scripts/evaluation/cells.ts";
import { findCrises, marketIndex } from "../../scripts/evaluation/forecast/crises.ts";
import { openHistory } from "../../scripts/evaluation/forecast/history.ts";
import { MEMBERS_FOLDER, readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import { fellAfter, fitBefore, listOffers } from "./offers.ts";
import type { Offer } from "./offers.ts";
import { replay } from "./replay.ts";
import type { Trade } from "./replay.ts";
import { ASSETS, COVER_USD } from "./settings.ts";
import { coverTable } from "./table.ts";

interface CoverOptions {
  readonly data: string;
  readonly later: string;
  /** Unix seconds. */
  readonly from: number;
  readonly samples: number;
}

export async function main({ data, later, from, samples }: CoverOptions): Promise<void> {
  const members = readForecasters(MEMBERS_FOLDER, null);
  const earlier = openHistory(data, ASSETS);
  const history = later === data ? earlier : openHistory(later, ASSETS);
  for (const notice of new Set([...earlier.notices, ...history.notices])) console.error(notice);

  console.error("Fitting the buyer.");
  const fitted = await fitBefore(earlier, members, from);

  // Hardhat would load every build to explain reverts, which takes seconds and much memory.
  artifacts.getAllBuildInfoIds = () => Promise.resolve(new Set());
  useFastCrypto();

  // Few hours hold all payouts, so the result of one sample is largely chance.
  const offers: Offer[] = [];
  const trades: Trade[] = [];
  for (let phase = 0; phase < samples; phase++) {
    const sample = await listOffers(history, members, fitted, from, phase);
    console.error(`Replaying sample ${phase + 1} of ${samples}, with ${sample.length} offers in each pool.`);

    offers.push(...sample);
    for (const trade of await replay(history, sample)) trades.push(trade);
  }
  trades.sort((a, b) => a.offeredAt - b.offeredAt);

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
