import { expect } from "chai";
import { MissedPrice, keepFailures } from "../../../scripts/rehearse/stage.ts";
import { notRun } from "../../../scripts/rehearse/types.ts";
import { judgeDrill } from "../../../scripts/rehearse/verdict.ts";

describe("A drill in which the pool misses a price", () => {
  it("still fails by what it had found before", async () => {
    const missed = new MissedPrice("No price.");

    await keepFailures(
      () => Promise.reject(missed),
      () => ["A rung came."],
    ).catch(() => undefined);

    expect(judgeDrill("calm-day", { ...notRun(missed.message), failures: missed.failures }).outcome).to.equal(
      "failed",
    );
  });
});
