// Lets real nodes score some hours, and notes hour by hour what steward and guardian make of them.
import { lowerHex } from "../../../committee/lib/hex.ts";
import { percent } from "../../../committee/lib/words.ts";
import type { OpenDeployment } from "../../deploy/targets/pool/open.ts";
import { readRung } from "../../fork/freeze.ts";
import type { System } from "../../fork/system.ts";
import { readTerms, requireIntendedPrices } from "../stage.ts";
import type { Terms } from "../stage.ts";
import type { Course } from "../types.ts";

/** A collateral's price, or a reserve's peg or liquidity. */
export type GuardedMarket = OpenDeployment["breakwater"]["guarded"][number];

interface Hour {
  readonly round: number;
  readonly price: number;
  readonly scoreBps: number | null;
  readonly terms: Terms | null;
  readonly rung: number;
  /** The highest rung that the guardian has raised on this market's own score. */
  readonly raised: number;
  /** The steward's band; 0 below the first. */
  readonly band: number;
}

/** A market's hours. The first is the deployment as it was before any node ran. */
export interface History {
  readonly market: GuardedMarket;
  readonly hours: readonly Hour[];
}

async function readHour(system: System, deployment: OpenDeployment, market: GuardedMarket): Promise<Hour> {
  const token = lowerHex(market.asset);
  const feed = system.market.assets.find((asset) => asset.token === token)?.scored;
  const { record } = await deployment.breakwater.oracle.score(market.marketId);
  const state = market.steward && (await deployment.breakwater.steward.stateOf(market.marketId));
  const round = Math.floor(system.market.pricedAt / deployment.input.parameters.oracle.roundLength);

  const { guardian } = deployment.breakwater;
  const rung = market.guardian === null ? 0 : await readRung(system, { token });
  const raises =
    rung === 0
      ? []
      : await guardian.queryFilter(
          guardian.filters.RungRaised(market.marketId),
          system.fork.source.block.number + 1,
        );

  return {
    round,
    price: feed == null ? 1 : system.market.levelOf(feed),
    scoreBps: Number(record.round) === round ? Number(record.score) : null,
    terms: market.steward && (await readTerms(deployment, token)),
    rung,
    raised: Math.max(0, ...raises.map(({ args }) => Number(args.to))),
    band: Number(state?.band ?? 0),
  };
}

/** The same histories, with the present hour at their end. */
export async function addHour(
  system: System,
  deployment: OpenDeployment,
  histories: readonly History[],
): Promise<readonly History[]> {
  await requireIntendedPrices(system);

  return Promise.all(
    histories.map(async ({ market, hours }) => ({
      market,
      hours: [...hours, await readHour(system, deployment, market)],
    })),
  );
}

export const beginHistories = (system: System, deployment: OpenDeployment): Promise<readonly History[]> =>
  addHour(
    system,
    deployment,
    deployment.breakwater.guarded.map((market) => ({ market, hours: [] })),
  );

/** The highest rung that these hours have added; 0 if they have added none. */
export function findNewRung({ hours }: History): number {
  const highest = Math.max(...hours.map(({ rung }) => rung));

  return highest > (hours[0]?.rung ?? 0) ? highest : 0;
}

export const toCourse = ({ market, hours }: History): Course => ({
  symbol: market.symbol,
  prices: hours.map(({ price }) => price),
  scoresBps: hours.map(({ scoreBps }) => scoreBps),
  ltvsBps: market.steward && hours.map(({ terms }) => Number(terms?.ltvBps)),
  rungs: hours.map(({ rung }) => rung),
});

/** The first hour in which a ratio or a cap was below its start; -1 if there is none. */
export function findTightening({ hours }: History): number {
  const start = hours[0]?.terms;
  const isLower = (terms: Terms): boolean =>
    (Object.keys(terms) as (keyof Terms)[]).some((key) => start != null && terms[key] < start[key]);

  return hours.findIndex(({ terms }) => terms !== null && isLower(terms));
}

export function findPeak({ hours }: History): number | null {
  const scores = hours.flatMap(({ scoreBps }) => scoreBps ?? []);

  return scores.length === 0 ? null : Math.max(...scores);
}

export const describePeak = (history: History): string => {
  const peak = findPeak(history);
  return peak === null ? "none" : percent(peak);
};

export function describeUnscored({ market, hours }: History): readonly string[] {
  const missing = hours.slice(1).filter(({ scoreBps }) => scoreBps === null).length;

  return missing === 0
    ? []
    : [`${market.symbol} had no score in ${missing} of ${hours.length - 1} hours. The nodes' logs say why.`];
}

export function describeLtv(history: History): string {
  if (history.market.steward === null) return "not steered";

  const hour = findTightening(history);
  const [start = 0, ...later] = toCourse(history).ltvsBps ?? [];
  const least = Math.min(...later);
  if (hour < 0) return "unchanged";

  const firstFall = later.findIndex((ltv) => ltv < start) + 1;
  return least < start
    ? `fell in hour ${firstFall}, from ${percent(start)}, and reached ${percent(least)} in hour ${later.indexOf(least) + 1}`
    : `a cap fell in hour ${hour}`;
}
