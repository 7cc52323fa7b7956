import { expect } from "chai";
import { OpenGaps } from "../../../../committee/jobs/tripwires/open-gaps.ts";
import type { WatchPlan } from "../../../../committee/jobs/tripwires/plans.ts";
import type { AlertState } from "../../../../committee/jobs/tripwires/types.ts";
import { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { ASSET, aStore, DOLLAR, ETHER, POOL, ScriptedPool, step } from "./aScriptedPool.ts";
import type { Position } from "./aScriptedPool.ts";

const DEEP: readonly Position[] = [{ from: 0.5, to: 2, usd: 5e6 }];
const FAR_FROM_PRICE: readonly Position[] = [
  { from: 0.5, to: 0.7, usd: 5e6 },
  { from: 1.05, to: 2, usd: 5e6 },
];

/** A depeg of 12 % at minute 0, which heals evenly from minute 30 to minute 54. */
const market = (minute: number): number =>
  minute < 0 ? 1 : Math.min(1, 0.88 + 0.005 * Math.max(0, minute - 30));

function aStakedPool(): ScriptedPool {
  const pool = new ScriptedPool();
  pool.isStakedEther = true;

  return pool;
}

type Setting = Partial<WatchPlan> & { readonly standIn?: Hex };

/** Whether the gap is open at each minute of three hours. */
async function followGap(pool: ScriptedPool, { standIn, ...changes }: Setting = {}): Promise<boolean[]> {
  const { plan } = await pool.watch();
  const sourcesOf = (asset: Hex) => ({
    ...plan.sourcesOf(asset),
    ...(asset === ASSET && standIn && { reference: standIn }),
  });
  const watcher = await Watcher.open({ ...plan, sourcesOf, ...changes }, pool.head, pool.deps);
  const gaps = new OpenGaps(aStore());
  const subject = { pool: POOL, asset: ASSET };
  const wasOpen: boolean[] = [];

  for (pool.minute = 0; pool.minute <= 180; pool.minute++) {
    if (pool.minute === 60) await watcher.refresh(pool.head);
    await watcher.advance(pool.head);
    const tripping = watcher.findings().map(({ asset, rule }) => ({ pool: POOL, asset, rule }) as AlertState);

    gaps.follow(watcher, tripping);
    wasOpen.push(gaps.isOpen(subject));
  }

  return wasOpen;
}

describe("OpenGaps", () => {
  it("closes the gap where the only independent source recovers first", async () => {
    const pool = aStakedPool();
    const { feeds, exchanges } = pool.sources[ASSET]!;
    feeds.push(pool.feed((minute) => Math.min(1, market(minute) + 0.006)));
    exchanges.push(...[1, 2].map(() => pool.exchange([ASSET, ETHER], market, () => DEEP)));

    const wasOpen = await followGap(pool);

    expect([wasOpen[25], wasOpen[90]]).to.deep.equal([true, false]);
  });

  it("closes it only once the independent source, which gave wide bounds for a while, is back", async () => {
    const pool = aStakedPool();
    const positionsAt = (minute: number) => (minute >= 20 && minute < 60 ? FAR_FROM_PRICE : DEEP);
    pool.sources[ASSET]!.exchanges.push(
      pool.exchange([ASSET, DOLLAR], market, positionsAt),
      pool.exchange([ASSET, ETHER], market, () => DEEP),
    );

    const wasOpen = await followGap(pool);

    expect([wasOpen[25], wasOpen[58], wasOpen[90]]).to.deep.equal([true, true, false]);
  });

  it("closes it where its witnesses agree, although an independent source that missed it is 3 % off", async () => {
    const pool = aStakedPool();
    const { feeds, exchanges } = pool.sources[ASSET]!;
    const settle = (worst: number, lasting: number) => (minute: number) =>
      minute < 30 ? step(1, worst)(minute) : lasting;
    feeds.push(pool.feed(settle(0.94, 0.97)));
    exchanges.push(...[1, 2].map(() => pool.exchange([ASSET, ETHER], settle(0.88, 0.975), () => DEEP)));

    const wasOpen = await followGap(pool);

    expect([wasOpen[25], wasOpen[90]]).to.deep.equal([true, false]);
  });

  it("closes a gap that only the stand-in saw, once every named source agrees", async () => {
    const pool = new ScriptedPool();
    const depeg = (minute: number) => (minute >= 0 && minute < 40 ? 0.88 : 1);
    const standIn = pool.feed((minute) => depeg(minute - 1));
    const atPeg = () => [{ from: 0.97, to: 1.03, usd: 5e6 }];
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], depeg, atPeg));

    const wasOpen = await followGap(pool, { standIn });

    expect([wasOpen[25], wasOpen[90]]).to.deep.equal([true, false]);
  });

  it("closes it on an exchange whose paying coin has working sources, although its rules are off", async () => {
    const pool = new ScriptedPool();
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], market, () => DEEP));
    pool.sources[DOLLAR]!.feeds.push(pool.feed(() => 1));

    const wasOpen = await followGap(pool, { modeOf: (asset) => (asset === DOLLAR ? "off" : "alert") });

    expect([wasOpen[25], wasOpen[90]]).to.deep.equal([true, false]);
  });

  it("keeps it open where a survey has dropped the only source of the paying coin", async () => {
    const pool = new ScriptedPool();
    const depeg = step(1, 0.88);
    const later = (minute: number) => depeg(minute - 30);
    const ratio = (minute: number) => depeg(minute) / later(minute);
    pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], ratio, () => DEEP));
    pool.sources[DOLLAR]!.exchanges.push(pool.exchange([DOLLAR, ETHER], later, () => DEEP));
    pool.prices[ETHER] = (minute) => (minute < 20 ? 1 : 0);

    const wasOpen = await followGap(pool);

    expect([wasOpen[59], wasOpen[180]]).to.deep.equal([true, true]);
  });

  for (const lag of [0, 10]) {
    it(`keeps it open where the paying coin depegs ${lag} minutes later, and then loses its source`, async () => {
      const pool = new ScriptedPool();
      const depeg = step(1, 0.88);
      const later = (minute: number) => depeg(minute - lag);
      const ratio = (minute: number) => depeg(minute) / later(minute);
      pool.sources[ASSET]!.feeds.push(pool.feed(depeg));
      pool.sources[ASSET]!.exchanges.push(pool.exchange([ASSET, DOLLAR], ratio, () => DEEP));
      pool.sources[DOLLAR]!.feeds.push(pool.feed(later, { heartbeat: 10, last: 20 }));

      const wasOpen = await followGap(pool);

      expect([wasOpen[15], wasOpen[180]]).to.deep.equal([true, true]);
    });
  }
});
