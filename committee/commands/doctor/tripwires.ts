import type { NodeConfig } from "../../config.ts";
import { trueOf } from "../../lib/words.ts";
import type { Roster } from "../../chain/roster.ts";
import { findMarket } from "../../jobs/tripwires/freeze-order.ts";
import { UnknownPoolError } from "../../jobs/tripwires/listings.ts";
import { guardianOf, marketsOf, planOf, poolsOf } from "../../jobs/tripwires/plans.ts";
import { GAP_RULES, RULE_NAMES } from "../../jobs/tripwires/rules.ts";
import type { WatchedState } from "../../jobs/tripwires/types.ts";
import { Watcher } from "../../jobs/tripwires/watcher.ts";
import { sentenceOf } from "../../jobs/tripwires/words.ts";
import type { Doctor } from "./check.ts";
import { diagnoseOwnRules } from "./own-rules.ts";

type Examined = Doctor<NodeConfig> & {
  readonly roster: Pick<Roster, "markets">;
  readonly signal: AbortSignal;
};

/** Checks what the section `tripwires` names: pools that can be watched, sources that count, and markets that can be frozen. */
export async function diagnoseTripwires(
  doctor: Omit<Examined, "signal">,
  signal: AbortSignal,
): Promise<void> {
  const { config, rpc, roster, check } = doctor;
  const { tripwires } = config;
  if (tripwires === undefined) return;
  const own = { ...config, tripwires };
  const unlisted = new Set(Object.keys(tripwires.assets));
  const watchers: Watcher[] = [];
  for (const pool of poolsOf(own, roster.markets)) {
    const open = async () => {
      const deps = { rpc, multicall: config.chain.multicall, signal };
      return Watcher.open(
        planOf(pool, own, () => roster.markets),
        await rpc.head(signal),
        deps,
      ).catch((error: unknown) => {
        // A member has its rounds to do all the same.
        if (error instanceof UnknownPoolError && "model" in config) return error.message;
        throw error;
      });
    };
    const watcher = await check("tripwires", open, (one) => (typeof one === "string" ? one : summaryOf(one)));
    if (!(watcher instanceof Watcher)) continue;
    watchers.push(watcher);
    for (const problem of watcher.survey.problems ?? [])
      await check("tripwires", () => Promise.reject(new Error(problem)));
    for (const watched of watcher.coverage()) {
      unlisted.delete(watched.asset);
      await diagnoseAsset(watched, watcher, { ...doctor, signal });
    }
  }
  await diagnoseOwnRules({ ...doctor, watchers, signal });
  if (unlisted.size === 0) return;
  await check("tripwires", () => {
    throw new Error(`no watched pool lists ${[...unlisted].join(", ")}: correct "tripwires.assets"`);
  });
}

function summaryOf(watcher: Watcher): string {
  const all = watcher.coverage();
  const alone = all.filter(({ secondPrices }) => secondPrices === 0).map(({ name }) => name);
  const blind = all.filter(({ isBlind }) => isBlind).map(({ name }) => name);
  const past = `${Math.floor(watcher.span / 60)} min of their past`;
  return `${all.length} assets of ${watcher.plan.pool}, and ${past}; without a reference price: ${alone.join(", ") || "none"}; blind: ${blind.join(", ") || "none"}`;
}

/** A line for each asset that has sources or a market, or on which a rule trips. */
async function diagnoseAsset(watched: WatchedState, watcher: Watcher, doctor: Examined): Promise<void> {
  const { config, rpc, roster, check, signal } = doctor;
  const { pool, asset, name, secondPrices, hasBacking, isBlind, faults } = watched;
  const { reserveFeed, escrow } = watcher.plan.sourcesOf(asset);
  const ids = marketsOf(roster.markets, pool, asset).map(({ id }) => id);
  const trips = watcher.findings().filter((one) => one.asset === asset);
  const isMisnamed = secondPrices === 0 && watcher.hasLostSources(asset);
  const isUnbacked = (reserveFeed ?? escrow) !== undefined && !hasBacking;
  if (ids.length + trips.length + faults.length + secondPrices === 0 && !hasBacking) return;
  const guardian = "model" in config ? guardianOf(config) : undefined;
  const acts =
    "model" in config &&
    guardian !== undefined &&
    RULE_NAMES.some((rule) => watcher.plan.modeOf(asset, rule) === "act");
  const actsOnGaps = acts && GAP_RULES.some((rule) => watcher.plan.modeOf(asset, rule) === "act");
  await check(`tripwires of ${name}`, async () => {
    const isWrong = watcher.survey.assets.some(
      (one) => one.asset === asset && watcher.mistakesOf(one).length > 0,
    );
    if (isMisnamed || isUnbacked || isWrong) throw new Error(faults.join(" "));
    const market = acts
      ? await findMarket(ids, { rpc, contracts: { ...config.chain, guardian }, signal })
      : null;
    return trueOf([
      `${secondPrices} reference price(s), ${hasBacking ? "a" : "no"} backing.`,
      isBlind && "It is blind: a wrong feed may go unnoticed.",
      ...faults,
      actsOnGaps && secondPrices === 1 && "Whoever moves that one source can freeze the market: name three.",
      actsOnGaps && secondPrices === 2 && "One wrong source of two hides a wrong price: name a third.",
      typeof market === "string" && `It cannot be frozen now. ${market}`,
      ...trips.map(({ rule, trip }) => `${rule} trips now. ${sentenceOf(rule, name, trip)}`),
    ]).join(" ");
  });
}
