import { expect } from "chai";
import { createHash } from "node:crypto";
import {
  hashCloses,
  jsonOfCloses,
  noteSuccession,
  numbersOfCloses,
} from "../../../../committee/chain/feeds/closes.ts";
import { createDice } from "../../../simulator/dice.ts";

describe("A window of closes", () => {
  it("has the same hash, JSON and numbers whether it goes on from the hour before or not", () => {
    const dice = createDice(1);
    const draw = () => (dice.chance(0.3) ? null : BigInt(dice.hex(dice.between(1, 12))));
    let before = Array.from({ length: 6 }, draw);
    for (let hour = 0; hour < 300; hour++) {
      const closes = [...before.slice(1), draw()];
      // A reorganisation, or another limit for stale prices, changes the past.
      if (dice.chance(0.2)) closes[dice.between(0, 4)] = draw();
      noteSuccession(before, closes);
      expect(hashCloses(closes)).to.equal(`0x${createHash("sha256").update(closes.join()).digest("hex")}`);
      expect(JSON.parse(`[${jsonOfCloses(closes)}]`)).to.deep.equal(
        closes.map((one) => one?.toString() ?? null),
      );
      expect(numbersOfCloses(closes)).to.deep.equal(closes.map((one) => (one === null ? null : Number(one))));
      before = closes;
    }
  });
});
