import { expect } from "chai";
import { createTimepoints } from "../../../../committee/proposals/chain/clock.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import { NEVER, blockAt } from "./aChainOfLogs.ts";

/** A reader of nothing but blocks. */
const reading = (block: (number: bigint) => Promise<Block | null>) => {
  const refuse = () => Promise.reject(new Error("a clock asks for blocks alone"));
  return { reader: { block, head: refuse, call: refuse }, signal: NEVER };
};
const AT = reading((number) => Promise.resolve(blockAt(number)));
const HEAD = blockAt(5_000n);
const timeOf = (number: bigint) => blockAt(number).timestamp;

describe("A governor's clock that counts seconds", () => {
  const times = createTimepoints(HEAD, true, AT);

  it("is the block's time, and its moments are itself", async () => {
    expect(times.now).to.equal(HEAD.timestamp);
    expect(await times.momentOf(7n)).to.equal(7n);
    expect(await times.timepointOf(12n)).to.equal(timeOf(12n));
  });

  it("finds the last block that counts as of a timepoint", async () => {
    expect(await times.blockAt(timeOf(100n))).to.equal(100n);
    expect(await times.blockAt(timeOf(100n) + 11n)).to.equal(100n);
    expect(await times.blockAt(timeOf(100n) - 1n)).to.equal(99n);
    expect(await times.blockAt(HEAD.timestamp)).to.equal(HEAD.number);
  });
});

describe("A governor's clock that counts blocks", () => {
  const times = createTimepoints(HEAD, false, AT);

  it("is the block's number; past blocks have their own time", async () => {
    expect(times.now).to.equal(HEAD.number);
    expect(await times.blockAt(77n)).to.equal(77n);
    expect(await times.timepointOf(77n)).to.equal(77n);
    expect(await times.momentOf(77n)).to.equal(timeOf(77n));
  });

  it("takes the pace of the last thousand blocks for those to come", async () => {
    expect(await times.momentOf(HEAD.number + 100n)).to.equal(HEAD.timestamp + 1_200n);
    const young = createTimepoints(blockAt(0n), false, AT);
    expect(await young.momentOf(5n), "no pace yet").to.equal(timeOf(0n));
  });

  it("refuses a past block that the endpoint does not know", async () => {
    const lost = createTimepoints(
      HEAD,
      false,
      reading(() => Promise.resolve(null)),
    );
    const error = await lost.timeOf(3n).catch((caught: unknown) => caught);
    expect(error).to.have.property("code", "BLOCK_MISSING");
  });

  it("asks again for what it was refused, and not for what it knows", async () => {
    let asked = 0;
    const at = reading((number) => Promise.resolve(++asked === 1 ? null : blockAt(number)));
    const recovering = createTimepoints(HEAD, false, at);
    await recovering.timeOf(3n).catch(() => undefined);
    expect(await recovering.timeOf(3n)).to.equal(timeOf(3n));
    expect(await recovering.timeOf(3n)).to.equal(timeOf(3n));
    expect(asked).to.equal(2);
  });
});
