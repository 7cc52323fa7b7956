import { bondSpec, bondSteps } from "../../../planning/bonds.ts";
import { policyBatches, setupBatches } from "./configuration.ts";
import { collateralMarkets, forecastMarkets, poolMarkets, scoreIdsOf } from "../../../planning/markets.ts";
import { createCore } from "../../../planning/core.ts";
import type { Adapters, MarketInput } from "../../../planning/core.ts";
import { planDeleverager } from "../deleverager/with-committee.ts";
import { ParametersError } from "../../../planning/parameters.ts";
import { addressOf } from "../../../planning/plan.ts";
import type { Plan, Step } from "../../../planning/plan.ts";
import type { Protocol } from "../../../protocols/deploy.ts";
import { batchSteps, closing, operationOf } from "../../../planning/timelock.ts";
import { planFunds } from "../funds/plan.ts";
import { planPriceBounds } from "./price-bounds.ts";
import { planScoreFeeds } from "./score-feeds.ts";
import { planTrailingCaps } from "./trailing-caps.ts";

/**
 * Plans every transaction that puts Breakwater on a lending market. First what needs no right on it; with it the timelock closes
 * and the deployer's part ends, the policies being scheduled. Then the market's admin grants the adapters their roles, anybody
 * executes the policies, and a deployer that is this admin gives the market to the timelock.
 */
export const planOnMarket = async <A extends Adapters>(
  plan: Plan,
  input: MarketInput<A> & { readonly admin?: string },
  deployer: string,
) => {
  const { market, parameters, members, proposers = [deployer] } = input;
  if (parameters.holds && market.canHold !== true)
    throw new ParametersError(
      'This protocol has no switch that a hold could set and open again: remove "holds".',
    );

  const { chainId } = await plan.provider.getNetwork();
  const terms = { deployer, proposers, delay: parameters.timelock.minDelay };
  const core = createCore(plan, input, terms);
  // Each pool counts its losses on a feed of its own.
  const losses = (parameters.pool === undefined ? [] : (market.pools ?? [])).map((pool, i) => {
    // The pool stands in for a feed, which no market of new bad debt is settled on.
    if (market.writesNothingOff) return { pool, feed: pool };

    const { lossFeed = "PoolLossFeed" } = market;
    return { pool, feed: addressOf(plan.create(lossFeed, [pool], i === 0 ? lossFeed : `${lossFeed}${i}`)) };
  });
  const { grants, ...adapters } = market.createAdapters(plan, core);
  const scored = { market, parameters, chainId };
  const markets = collateralMarkets(scored, adapters);
  const pools = losses.flatMap((pool, i) => poolMarkets(scored, pool, i === 0 ? markets : [], adapters));
  const forecasts = forecastMarkets(scored, adapters);
  const scoreIds = scoreIdsOf(markets, pools, forecasts);
  const caps = planTrailingCaps(plan, core, { ...input, chainId, scoreIds });
  const deleverager = planDeleverager(plan, core, { ...input, scoreIds });
  const governance = input.planGovernor?.(plan, { ...core, caps, deleverager }) ?? null;
  const canceller = input.planCanceller?.(plan, { ...core, caps, deleverager }) ?? null;
  const { timelock, oracle, bonds } = core;
  if (input.scoreCondition === true && governance === null) plan.create("ScoreCondition", [oracle]);
  const priceBounds = await planPriceBounds(plan, input);

  const bond = bondSpec(market, parameters);
  if (bonds && bond) plan.steps.push(...(await bondSteps(plan, bonds, bond, members, deployer)));
  for (const batch of setupBatches(core, markets, [...pools, ...forecasts], input)) {
    plan.steps.push(...batchSteps(timelock, batch, deployer));
  }
  const others = parameters.allScoreFeeds === true ? { pools, forecasts } : { pools: [], forecasts: [] };
  const feeds = planScoreFeeds(plan, core, { markets, ...others });
  const executor = canceller?.timelock ?? (governance === null ? input.proposers?.[0] : undefined);
  const dao = executor ?? addressOf(timelock);
  const funds = await planFunds(plan, core, { ...input, scoreIds, dao });
  const guarded = [...markets, ...forecasts.filter(({ guardian }) => guardian !== null)];
  const hookPolicies = [
    ...policyBatches(core, guarded, pools, market.rehearsalGas),
    ...(caps?.batches ?? []),
  ];
  const policies = [...hookPolicies, ...(deleverager?.batches ?? []), ...(funds?.batches ?? [])];
  const policySteps = policies.map((batch) => batchSteps(timelock, batch, deployer));
  plan.steps.push(...policySteps.map(([schedule]) => schedule));
  if (governance !== null) plan.steps.push(...batchSteps(timelock, governance.setup, deployer));
  plan.steps.push(...batchSteps(timelock, closing(timelock, terms), deployer));

  const roles = [...grants, ...(caps?.grants ?? [])].map((step): Step => ({ ...step, kind: "role" }));
  plan.steps.push(...roles, ...policySteps.map(([, execute]) => execute));
  plan.steps.push(...(priceBounds?.steps ?? []), ...(market.handOver?.(addressOf(timelock)) ?? []));
  // They come last, because their owners are asked for nothing else, and must hold up no protection.
  plan.steps.push(...(funds?.grants ?? []));
  return {
    ...core,
    ...adapters,
    markets,
    /** The markets of reserves that have a policy: `markets`, and those of `forecasts` that the guardian follows. */
    guarded,
    pools,
    /** Members score these only with a model that carries the forecasters. */
    forecasts,
    /** Null where no cap trails usage. */
    caps,
    /** Null where the parameters have none. */
    deleverager,
    /** Null without a governor. */
    governance,
    /** Null unless the DAO's own governor gets the gate. */
    canceller,
    /** Null without incentive gates and rebalancers. */
    funds,
    /** Null without bounds on prices. */
    priceBounds,
    /** In a change, these steps must hold up no others. */
    lastSteps: [...(priceBounds?.steps ?? []), ...(funds?.grants ?? [])],
    /** Of the collaterals, by symbol; none without the readers. */
    scoreFeeds: Object.fromEntries(
      markets.slice(0, feeds.length).map(({ symbol }, place) => [symbol, feeds[place]?.address ?? ""]),
    ),
    /** All score feeds, and the incentive gates. */
    eventCopies: [...feeds, ...(funds?.gates ?? [])],
    /** The steps that execute the policies of the steward, the guardian and the trailing caps. */
    hookPolicySteps: policySteps.slice(0, hookPolicies.length).map(([, execute]) => execute),
    /** Operations of the timelock that wait for the adapters' roles. */
    policyOperations: policies.map(({ calls }) => operationOf(calls)),
  };
};

/** The same on a protocol that the commands know. */
export const planOnProtocol = async <A extends Adapters>(
  plan: Plan,
  input: Omit<MarketInput, "market"> & { readonly protocol: Protocol<A> },
  deployer: string,
) => {
  const { protocol } = input;
  return {
    ...(await planOnMarket(plan, { ...input, market: protocol, admin: protocol.admin }, deployer)),
    protocol,
  };
};

/** A Breakwater on a market of any protocol. */
export type OwnBreakwater = Awaited<ReturnType<typeof planOnMarket<Adapters>>>;

/** A Breakwater on any protocol that the commands know. */
export type AnyBreakwater = Awaited<ReturnType<typeof planOnProtocol<Adapters>>>;
