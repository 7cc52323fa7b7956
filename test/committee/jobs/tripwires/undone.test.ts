import { expect } from "chai";
import { describeUndone, readUndoneTime } from "../../../../committee/jobs/tripwires/undone.ts";
import type { Undone } from "../../../../committee/jobs/tripwires/undone.ts";
import type { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";

const watcher = { plan: { pool: `0x${"1".repeat(40)}` } } as unknown as Watcher;
const UNDONE: Undone = { watcher, asset: `0x${"2".repeat(40)}`, name: "WBTC", rule: "undone", at: 1_000 };

describe("The reason of an order that restores a freeze", () => {
  it("is taken from a peer that has seen another block", () => {
    expect(readUndoneTime(describeUndone({ ...UNDONE, at: 1_012 }), UNDONE)).to.equal(1_012);
  });

  it("is refused for another asset, with padding, and without a time", () => {
    const reasons = [
      describeUndone({ ...UNDONE, asset: `0x${"3".repeat(40)}` }),
      ` ${describeUndone(UNDONE)}`,
      describeUndone({ ...UNDONE, at: NaN }),
    ];

    expect(reasons.map((reason) => readUndoneTime(reason, UNDONE))).to.deep.equal([null, null, null]);
  });
});
