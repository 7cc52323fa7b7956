import { expect } from "chai";
import { messageOf } from "../../../committee/lib/errors.ts";
import { startChain } from "../../../scripts/local-chain/chain.ts";
import type { LocalChain } from "../../../scripts/local-chain/chain.ts";

const START = 1_600_000_000;
const PHASE = START + 15;

describe("The time on the demo's chain", function () {
  this.timeout(60_000);
  let chain: LocalChain;

  /** Mines as a slow machine does, on which a minute has passed since the last block. Resolves with the block's time. */
  async function mineLate(): Promise<number> {
    const { provider } = chain.connection;

    await provider.request({ method: "evm_increaseTime", params: [60] });
    await provider.request({ method: "evm_mine", params: [] });
    return chain.now();
  }

  beforeEach(async () => {
    chain = await startChain(START - 3_600, 0);
    await chain.setGasPrice(10);
  });

  afterEach(() => chain.close());

  it("is the same in every block while it is held, and goes on afterwards", async () => {
    const times = await chain.holdTime(START, async () => [await mineLate(), await mineLate()]);

    expect(times).to.deep.equal([PHASE, PHASE]);
    expect(await mineLate()).to.be.above(PHASE);
  });

  it("is held at the newest block's time where a slow report has passed the phase's start", async () => {
    await chain.mineAt(PHASE + 100);

    expect(await chain.holdTime(START, mineLate)).to.equal(PHASE + 100);
  });

  it("goes on after the action has failed", async () => {
    const failure = await chain
      .holdTime(START, () => Promise.reject(new Error("No report.")))
      .catch(messageOf);

    expect(failure).to.equal("No report.");
    expect(await mineLate()).to.be.above(PHASE);
  });
});
