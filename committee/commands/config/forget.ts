// What an update takes out of node.json before it lays the record over it, so that what the DAO has removed does not linger.
import { z } from "zod";
import type { NodeConfig } from "../../config.ts";
import { sourcesSchema } from "../../jobs/tripwires/settings.ts";
import type { Deployment } from "./deployment.ts";

const ASSET_KEYS = ["feed", "pricedBy"];
const GOVERNOR_KEYS = ["canceller", "formerCancellers", "pools", "vaults"];

const governorsSchema = z.object({ governors: z.array(z.object({ governor: z.string() })) });
const namedRules = z.array(z.looseObject({ name: z.string() })).default([]);
const ownRulesSchema = z.object({ tripwires: z.object({ own: namedRules }) });

const forget = (keys: readonly string[]): object => Object.fromEntries(keys.map((key) => [key, undefined]));

const isAmong = (token: string, byToken: object = {}): boolean =>
  Object.keys(byToken).some((one) => one.toLowerCase() === token);

/** Members must judge by the same assets, sources and modes. A node without a seat keeps whatever the record does not name. */
export function forgetDecided(config: NodeConfig, record: Deployment): object {
  const isMember = "member" in config;

  const pools = (record.pools ?? []).flatMap(({ pool, assets: recorded }) => {
    const tokens = Object.keys(config.pools.find((one) => one.pool === pool)?.assets ?? {});
    const assets = tokens
      .filter((token) => isMember || isAmong(token, recorded))
      .map((token) => [token, isAmong(token, recorded) ? forget(ASSET_KEYS) : undefined] as const);

    return assets.length > 0 ? { pool, assets: Object.fromEntries(assets) } : [];
  });

  const governors = (isMember ? (governorsSchema.safeParse(record.proposals).data?.governors ?? []) : []).map(
    ({ governor }) => ({ governor, ...forget(GOVERNOR_KEYS) }),
  );

  const sources = forget([...Object.keys(sourcesSchema.shape), ...(isMember ? ["rules"] : [])]);
  const watched = Object.keys(config.tripwires?.assets ?? {})
    .filter((token) => isMember || isAmong(token, record.secondPrices))
    .map((token) => [token, sources] as const);

  return {
    ...(pools.length > 0 && { pools }),
    ...(governors.length > 0 && { proposals: { governors } }),
    ...(config.tripwires && {
      tripwires: { own: undefined, ...(watched.length > 0 && { assets: Object.fromEntries(watched) }) },
    }),
  };
}

/** The rules of a node without a seat: the DAO's, and those of other names that its operator has written. */
export function keepOwnRules(config: NodeConfig, before: object, record: Deployment): object {
  const recorded = namedRules.parse(record.ownRules);
  const written = (ownRulesSchema.safeParse(before).data?.tripwires.own ?? []).filter(({ name }) =>
    recorded.every((one) => one.name !== name),
  );

  return "member" in config || written.length === 0 ? {} : { tripwires: { own: [...recorded, ...written] } };
}
