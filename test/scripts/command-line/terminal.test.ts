import { mock } from "node:test";
import { expect } from "chai";
import { keepTalking, say } from "../../../scripts/command-line/terminal.ts";

describe("keepTalking", () => {
  it("breaks every silence before 15 seconds are over, and stops with its action", async () => {
    let nowMs = performance.now();
    const saidAt = [nowMs];

    function pass(seconds: number): void {
      for (let step = 0; step < 10 * seconds; step++) {
        nowMs += 100;
        mock.timers.tick(100);
      }
    }

    mock.timers.enable({ apis: ["setInterval"] });
    mock.method(performance, "now", () => nowMs);
    mock.method(process.stderr, "write", () => saidAt.push(nowMs) > 0);

    // Nothing else may run while the clock is mocked, so the action ends at once.
    const talking = keepTalking(() => {
      pass(33);
      say("Found a loan.");
      pass(60);
      return Promise.resolve(nowMs);
    });

    try {
      const endedAt = await talking;
      pass(60);

      const silences = [...saidAt.slice(1), endedAt].map((time, place) => time - saidAt[place]!);
      expect(Math.max(...silences)).to.be.below(15_000);
      expect(saidAt.at(-1)).to.be.at.most(endedAt);
    } finally {
      mock.reset();
    }
  });
});
