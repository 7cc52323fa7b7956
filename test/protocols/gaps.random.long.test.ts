import { expect } from "chai";
import { RUNG } from "../fixtures/deployHooks.ts";
import { createDice } from "../simulator/dice.ts";
import { acceptGap, addTimelock, startNode } from "./incidents.ts";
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

/** Resolves with the number of liftings that were executed beside a gap that nobody had accepted. */
async function play(guarded: GuardedPool, seed: number): Promise<number> {
  const dice = createDice(seed);
  const queueLifting = await addTimelock(guarded, seed % 2 === 0 ? "Compound" : "OpenZeppelin");
  const node = await startNode(guarded);
  const gaps: (Gap | null)[] = [null, null];
  const votes: Execute[] = [];
  const story: string[] = [];
  let riskyLiftings = 0;

  const steps = {
    async move(place: number): Promise<void> {
      gaps[place] = gaps[place] === null ? { isAccepted: false } : null;
      await node.setMarket(place, gaps[place] === null ? 1 : 0.3);
    },
    async vote(place: number): Promise<void> {
      // A vault refuses a submission that waits already.
      const execute = await queueLifting(place).catch(() => null);
      if (execute === null) return;
      votes.push(execute);

      // On MetaMorpho, the submission itself is the lifting.
      await node.react();
    },
    async accept(place: number): Promise<void> {
      const gap = gaps[place];
      if (gap == null) return;

      await acceptGap(guarded, place, 30);
      gap.isAccepted = true;
      await node.react();
    },
    async execute(): Promise<void> {
      const [execute] = votes.splice(dice.between(0, votes.length - 1), 1) as [Execute];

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
    const step = dice.pick([
      "move",
      "move",
      "vote",
      "vote",
      "execute",
      "execute",
      "accept",
      "restart",
    ] as const);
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

describeRows("Random orders of two incidents, votes, executions and restarts", (open) => {
  it("W6 leave each gap that the DAO has not named frozen, or reported once the budget is spent", async () => {
    let riskyLiftings = 0;
    for (const seed of SEEDS) riskyLiftings += await play(await open(), seed);

    expect(riskyLiftings).to.be.above(0);
  });
});
