import { expect } from "chai";
import { RUNG } from "../fixtures/deployHooks.ts";
import { createDice } from "../simulator/dice.ts";
import { addTimelock, startNode } from "./incidents.ts";
import type { Execute } from "./incidents.ts";
import { succeeds } from "./row.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const SEEDS = [1, 2, 3, 4, 5, 6];
const STEPS = 14;

/** One time that an asset's market price stays far below the pool's. */
interface Gap {
  isAccepted: boolean;
}

/** `gap` is the one that the voters saw on the asset. */
interface Vote {
  readonly gap: Gap | null;
  readonly execute: Execute;
}

/** The asset for which the guardian last froze the pool. */
async function findLastOrdered({ guardian, markets }: GuardedPool): Promise<number> {
  const last = (await guardian.queryFilter(guardian.filters.EmergencyRaised())).at(-1);

  return markets.findIndex(({ id }) => id === last?.args.marketId);
}

/** Resolves with the number of liftings that were executed beside a gap that nobody had accepted. */
async function play(guarded: GuardedPool, seed: number, row: string): Promise<number> {
  const dice = createDice(seed);
  const queueLifting = await addTimelock(guarded, seed % 2 === 0 ? "Compound" : "OpenZeppelin");
  const node = await startNode(guarded);
  const gaps: (Gap | null)[] = [null, null];
  const votes: Vote[] = [];
  const story: string[] = [];
  let riskyLiftings = 0;

  const steps = {
    async move(place: number): Promise<void> {
      gaps[place] = gaps[place] === null ? { isAccepted: false } : null;
      await node.setMarket(place, gaps[place] === null ? 1 : 0.3);
    },
    async vote(place: number): Promise<void> {
      // Where the same call lifts every freeze, a vote is about the asset for which the pool was frozen.
      const gap = gaps[row === "comet" ? await findLastOrdered(guarded) : place] ?? null;

      // A vault refuses a submission that waits already.
      const execute = await queueLifting(place).catch(() => null);
      if (execute === null) return;
      votes.push({ gap, execute });

      // Here the submission itself is the lifting.
      if (row === "metaMorpho") {
        if (gap !== null) gap.isAccepted = true;
        await node.react();
      }
    },
    async execute(): Promise<void> {
      const [{ gap, execute }] = votes.splice(dice.between(0, votes.length - 1), 1) as [Vote];
      if (gap !== null) gap.isAccepted = true;

      // A pool may refuse to open what is open.
      if ((await succeeds(execute())) && gaps.some((one) => one?.isAccepted === false)) riskyLiftings += 1;

      // The node may miss the execution.
      if (dice.chance(0.2)) await node.restart();
      await node.react();
    },
    async restart(): Promise<void> {
      await node.restart();
      await node.react();
    },
  };

  while (story.length < STEPS) {
    const step = dice.pick(["move", "move", "vote", "vote", "execute", "execute", "restart"] as const);
    const place = dice.between(0, 1);
    if (step === "execute" && votes.length === 0) continue;

    story.push(`${step} ${place}`);
    await steps[step](place);

    for (const [one, gap] of gaps.entries()) {
      const isAnswered = (await guarded.readRung(one)) >= RUNG.freeze || node.refused.has(one);
      if (gap?.isAccepted === false)
        expect(isAnswered, `collateral ${one}, seed ${seed}: ${story.join(", ")}`).to.equal(true);
    }
  }
  return riskyLiftings;
}

describeRows("Random orders of two incidents, votes, executions and restarts", (open, name) => {
  it("W6 leave each gap that no vote has accepted frozen, or reported once the budget is spent", async () => {
    let riskyLiftings = 0;
    for (const seed of SEEDS) riskyLiftings += await play(await open(), seed, name);

    expect(riskyLiftings).to.be.above(0);
  });
});
