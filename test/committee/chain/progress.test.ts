import { expect } from "chai";
import { Progress } from "../../../committee/chain/progress.ts";

const GENESIS = 1_700_000_000;

/** A node that follows blocks of 12 s. Its machine's clock is right unless the chain is a local one. */
function aFollower(chainId: number) {
  let seconds = 0;
  const progress = new Progress({
    chainId,
    clock: { now: () => 1_000 * seconds },
    readTime: () => GENESIS + seconds + (chainId === 31_337 ? 1e8 : 0),
    stallMs: 60_000,
  });

  /** Lets a block's time pass, and then sees this block. */
  const see = (number: number): string | false => {
    seconds += 12;
    const timestamp = BigInt(GENESIS + 12 * number);
    progress.note({ number: BigInt(number), hash: `0x${number}`, parentHash: "0x", timestamp });
    return progress.describe();
  };
  return (...numbers: number[]) => numbers.map(see).at(-1);
}

const countUp = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

describe("The progress of the chain", () => {
  for (const chainId of [1, 31_337]) {
    it(`is stale after a minute without a new block, and fresh with the next one, on chain ${chainId}`, () => {
      const see = aFollower(chainId);

      expect(see(1, 1, 1, 1, 1, 1)).to.equal(false);
      expect(see(1)).to.match(/No block has followed block 1 for 72 seconds: .* stalled/);
      expect(see(8)).to.equal(false);
    });

    it(`is stale where two stalled endpoints take turns, on chain ${chainId}`, () => {
      expect(aFollower(chainId)(1, 2, 1, 2, 1, 2, 1, 2)).to.include("No block has followed");
    });

    it(`is stale where the blocks come, but three minutes late, on chain ${chainId}`, () => {
      const see = aFollower(chainId);
      see(...Array<number>(16).fill(1));

      expect(see(...countUp(2, 30))).to.include("180 seconds old: the endpoints trail");
    });
  }

  it("is stale from the start where a public chain's head is an hour old", () => {
    expect(aFollower(1)(-299)).to.include("3600 seconds old");
  });
});
