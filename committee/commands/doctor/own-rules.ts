import type { Roster } from "../../chain/roster.ts";
import type { NodeConfig } from "../../config.ts";
import { findMarket } from "../../jobs/tripwires/freeze-order.ts";
import { OwnChains } from "../../jobs/tripwires/own-rules/chains.ts";
import { describeReading } from "../../jobs/tripwires/own-rules/evidence.ts";
import { secondsBetweenReadings } from "../../jobs/tripwires/own-rules/rule.ts";
import type { OwnRule } from "../../jobs/tripwires/own-rules/rule.ts";
import { OwnSource } from "../../jobs/tripwires/own-rules/source.ts";
import { guardianOf, marketsOf } from "../../jobs/tripwires/plans.ts";
import type { Watcher } from "../../jobs/tripwires/watcher.ts";
import { systemClock } from "../../lib/clock.ts";
import { silentLogger } from "../../lib/logger.ts";
import type { Doctor } from "./check.ts";

type Examined = Doctor<NodeConfig> & {
  readonly roster: Pick<Roster, "markets">;
  readonly watchers: readonly Watcher[];
  readonly signal: AbortSignal;
};

const DAY_SECONDS = 86_400;

/** A line for each of the DAO's own rules. It fails where the source cannot be read, or this member could never order the freeze. */
export async function diagnoseOwnRules(doctor: Examined): Promise<void> {
  const { config, rpc, check, signal } = doctor;
  const chains = new OwnChains({ config, rpc, clock: systemClock, log: silentLogger });

  for (const rule of config.tripwires?.own ?? [])
    await check(`rule "${rule.name}"`, async () => {
      const head = await chains.readHead(rule, await rpc.head(signal), signal);
      const verdict = await new OwnSource(rule).judge(head, { rpc: chains.rpcOf(rule), signal });
      const now = { calm: "It does not trip.", unconfirmed: "It is about to trip." };

      return [
        typeof verdict === "string" ? now[verdict] : describeReading(rule, verdict),
        `It is read up to ${Math.ceil(DAY_SECONDS / secondsBetweenReadings(rule))} times a day.`,
        ...(await listObstacles(rule, doctor)),
      ].join(" ");
    });

  chains.close();
}

/** What keeps a freeze from coming now, a sentence each. */
async function listObstacles(
  rule: OwnRule,
  { config, rpc, roster, watchers, signal }: Examined,
): Promise<string[]> {
  if (rule.mode !== "act" || !("model" in config)) return [];

  const guardian = guardianOf(config);
  if (guardian === undefined) throw new Error('It acts: name the PauseGuardian in "chain.guardian".');

  const obstacles: string[] = [];
  for (const asset of rule.assets) {
    const listing = watchers.filter(({ survey }) => survey.assets.some((one) => one.asset === asset));
    if (listing.length === 0)
      throw new Error(`No watched pool lists ${asset}, so the rule cannot freeze it.`);

    for (const { plan } of listing) {
      const ids = marketsOf(roster.markets, plan.pool, asset).map(({ id }) => id);
      const market = await findMarket(ids, { rpc, contracts: { ...config.chain, guardian }, signal });
      if (typeof market === "string") obstacles.push(`${asset} cannot be frozen now. ${market}`);
    }
  }

  return obstacles;
}
