// The verdict on a price with the real watcher, history, freeze notes and open gaps, in the modes that a draft gives.
import { expect } from "chai";
import { id } from "ethers";
import { Alerts } from "../../../../committee/jobs/tripwires/alerts.ts";
import { Freezes } from "../../../../committee/jobs/tripwires/freezes.ts";
import { PriceVerdicts } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import type { Verdict } from "../../../../committee/jobs/tripwires/holds/prices.ts";
import { listTripwires } from "../../../../committee/jobs/tripwires/modes.ts";
import { planOf } from "../../../../committee/jobs/tripwires/plans.ts";
import { tripwiresSchema } from "../../../../committee/jobs/tripwires/settings.ts";
import { Watcher, pin } from "../../../../committee/jobs/tripwires/watcher.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { ASSET, DOLLAR, ETHER, GUARDIAN, POOL, ScriptedPool, steady } from "./aScriptedPool.ts";
import type { Path, Position } from "./aScriptedPool.ts";

export const deep = (ratio: number): Position[] => [{ from: ratio / 2, to: ratio * 2, usd: 5e6 }];

export interface JudgingNode {
  readonly watcher: Watcher;
  readonly freezes: Freezes;
  readonly prices: PriceVerdicts;
  readonly alerts: Alerts;
}

/** In minutes. */
interface Course {
  readonly restartAt?: number;
  readonly liftAt?: number;
  readonly afterLook?: (node: JudgingNode) => void;
}

/** Looks as `TripwireJob` and `Actor` do. Gives the verdict on the asset by the minute. */
export async function run(
  pool: ScriptedPool,
  minutes: number,
  { restartAt, liftAt = Infinity, afterLook }: Course = {},
): Promise<Verdict[]> {
  const store = openSqliteStore(":memory:");
  const tripwires = tripwiresSchema.parse(listTripwires({ chainId: 1, secondPrices: pool.sources }));
  const feeds = { markets: {}, staleAfterSeconds: 7_200, staleAfterSecondsOf: {}, sequencer: undefined };
  const start = async (): Promise<JudgingNode> => ({
    watcher: await Watcher.open(
      planOf(POOL, { tripwires, pools: [], feeds }, () => []),
      pool.head,
      { ...pool.deps, store },
    ),
    freezes: new Freezes(GUARDIAN, pool.deps.rpc, store),
    prices: new PriceVerdicts(POOL, store),
    alerts: new Alerts({
      config: aConfig({}),
      log: silentLogger,
      metrics: createMetrics("test"),
      clock: systemClock,
      store,
      signal: pool.deps.signal,
    }),
  });
  let node = await start();
  let frozenAt = Infinity;
  pool.isFrozen = (minute) => minute >= frozenAt && minute < liftAt;

  const verdicts: Verdict[] = [];
  for (pool.minute = 0; pool.minute < minutes; pool.minute++) {
    if (pool.minute === restartAt) node = await start();
    const { watcher, freezes, prices, alerts } = node;
    const { head } = pool;
    const watched = { watcher, asset: ASSET };
    if (pool.minute % 600 === 599) await watcher.refresh(head);
    await watcher.advance(head);
    await freezes.follow(watcher, GUARDIAN, head, pin(head, pool.deps));

    const findings = watcher.findings();
    alerts.see(POOL, findings, Number(head.timestamp), () => undefined);
    alerts.followGaps(watcher, findings);
    for (const { asset, mode } of pool.minute < liftAt ? findings : []) {
      if (mode !== "act") continue;

      frozenAt = Math.min(frozenAt, pool.minute);
      freezes.begin({ watcher, asset }, { marketId: id(asset) as Hex, block: head });
    }
    afterLook?.(node);

    verdicts.push(
      prices.judge(watcher, ASSET, findings, {
        isAccepted: (finding) => freezes.isAccepted(finding),
        acceptedRatio: freezes.readAccepted(watched).ratio,
        acceptedAt: freezes.readAccepted(watched).at,
        isGapOpen: alerts.isGapOpen(POOL, ASSET),
      }),
    );
  }

  return verdicts;
}

export const describeCourse = (verdicts: readonly Verdict[]): string =>
  verdicts.flatMap((one, minute) => (one === verdicts[minute - 1] ? [] : `${minute}: ${one}`)).join(", ");

/** The asset is wstETH. Its price rests on the feed of ether, and its exchanges pay in ether. */
export function aStakedEther(feed: Path, { market = steady(100), discount = 0 } = {}): ScriptedPool {
  const pool = new ScriptedPool();
  pool.isStakedEther = true;
  pool.prices[ASSET] = pool.prices[ETHER] = feed;
  for (let i = 0; i < 2; i++) {
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, ETHER], steady(1 - discount), () => deep(1)));
    pool.sources[ETHER]!.exchanges.push(
      pool.exchange([ETHER, DOLLAR], market, (minute) => deep(market(minute))),
    );
  }

  return pool;
}

export function expectThroughout(verdicts: readonly Verdict[], verdict: Verdict): void {
  expect([...new Set(verdicts)], describeCourse(verdicts)).to.deep.equal([verdict]);
}
