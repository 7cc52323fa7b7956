import { expect } from "chai";
import { createPulse, lookWithin, systemClock } from "../../../committee/lib/clock.ts";

const NEVER = new AbortController().signal;
const PATIENCE_MS = 50;

/** Looks for the block 3. `duringLook` lists the blocks that arrive while another one is looked at. */
function aSearch(duringLook: Readonly<Record<number, readonly number[]>> = {}) {
  const heads = createPulse<number>();
  const looked: number[] = [];

  const look = (block: number): Promise<number | null> => {
    looked.push(block);
    for (const next of duringLook[block] ?? []) heads.fire(next);

    return Promise.resolve(block === 3 ? block : null);
  };
  const start = (seenBefore?: number) =>
    lookWithin(PATIENCE_MS, { clock: systemClock, heads }, look, NEVER, seenBefore);

  return { heads, looked, start };
}

describe("A member that waits for its turn", () => {
  it("looks at the newest of the blocks that arrived during a look", async () => {
    const { heads, looked, start } = aSearch({ 1: [2, 3] });

    const found = start();
    heads.fire(1);

    expect(await found).to.equal(3);
    expect(looked).to.deep.equal([1, 3]);
  });

  it("looks at a block that arrived during its own first look", async () => {
    const { heads, start } = aSearch();

    const seenBefore = heads.count();
    heads.fire(3);

    expect(await start(seenBefore)).to.equal(3);
  });

  it("does not look at a block from before the wait, and gives up when the time is over", async () => {
    const { heads, looked, start } = aSearch();

    heads.fire(3);

    expect(await start()).to.equal(null);
    expect(looked).to.deep.equal([]);
  });
});
