// A file states the values of a calm market. A value that the hooks have cut for a while is no reason to correct it.
import type { CollateralSteward } from "../../types/ethers-contracts/index.ts";
import { DeployError } from "./errors.ts";
import type { MarketParameters } from "./parameters.ts";
import type { ReserveTerms } from "./schemas/policies.ts";
import type { CollateralMarket } from "./markets.ts";
import { orNull } from "./listings.ts";

/** In the order of the contracts' `Parameter`. */
const PARAMETERS = ["ltv", "threshold", "supplyCap"] as const;

/** Adds the steward's baseline of each parameter that its live policy has a rule for. */
export function addBaselines(
  steward: CollateralSteward,
  markets: readonly CollateralMarket[],
): Promise<readonly CollateralMarket[]> {
  return Promise.all(
    markets.map(async (market) => {
      const policy = await orNull(steward.policyOf(market.marketId));
      const all = policy && (await orNull(steward.baselinesOf(market.marketId)));
      const baselines = [...(all ?? [])].map((one, index) =>
        policy?.rules[index]?.anchor === 0n ? null : one,
      );

      return { ...market, baselines };
    }),
  );
}

/** The steward has written the value that it saw last, and a guardian writes 0. Any other value is the admin's, and stays. */
export function findCalmValue(
  { baselines }: Pick<CollateralMarket, "baselines">,
  parameter: (typeof PARAMETERS)[number],
  live: bigint,
): bigint {
  const baseline = baselines?.[PARAMETERS.indexOf(parameter)];

  return baseline && [baseline.seen, 0n].includes(live) ? baseline.calm : live;
}

/** In basis points, with the protocol's words for them. */
interface LiveRatios {
  readonly ltv: bigint;
  readonly threshold: bigint;
  readonly words?: readonly [ltv: string, threshold: string];
}

/** A market has other ratios than its file. */
export class RatiosError extends DeployError {
  /** The message without its advice. */
  readonly difference: string;

  constructor(symbol: string, difference: string) {
    super(`${difference}: review its policies again, then correct reserves.${symbol}.`);
    this.difference = difference;
  }
}

/** An error if a steward's policy was reviewed for other ratios than the market has when it is calm. */
export function compareRatios(
  market: Pick<CollateralMarket, "symbol" | "baselines">,
  reviewed: ReserveTerms | undefined,
  { words = ["an LTV", "a threshold"], ...live }: LiveRatios,
): RatiosError | null {
  const ltv = Number(findCalmValue(market, "ltv", live.ltv));
  const threshold = Number(findCalmValue(market, "threshold", live.threshold));
  const { ltvBps = 0, liquidationThresholdBps = 0 } = reviewed ?? {};
  if (ltv === ltvBps && threshold === liquidationThresholdBps) return null;

  return new RatiosError(
    market.symbol,
    `${market.symbol} has ${words[0]} of ${ltv} and ${words[1]} of ${threshold} bps on this market, but the parameters say ` +
      `${ltvBps} and ${liquidationThresholdBps}`,
  );
}

/** Throws that error, if the market is to have a steward's policy. */
export function requireRatios(
  market: CollateralMarket,
  { reserves }: MarketParameters,
  live: LiveRatios,
): void {
  const problem = market.steward && compareRatios(market, reserves[market.symbol], live);
  if (problem !== null) throw problem;
}
