import { expect } from "chai";
import { getEventListeners } from "node:events";
import { withSignals } from "../../../committee/lib/signals.ts";

describe("withSignals", () => {
  const { signal: lasting } = new AbortController();

  it("fires with the reason of the signal that fired, and not before", async () => {
    const stop = new AbortController();

    await withSignals([lasting, stop.signal], (signal) => {
      expect(signal.aborted).to.equal(false);
      stop.abort("stopped");
      expect(signal.reason).to.equal("stopped");
      return Promise.resolve();
    });
  });

  it("has fired already if one of its signals has", async () => {
    const signals = [lasting, AbortSignal.abort()];

    expect(await withSignals(signals, ({ aborted }) => Promise.resolve(aborted))).to.equal(true);
  });

  it("leaves no listener behind, whether the action succeeds or fails", async () => {
    await withSignals([lasting], () => Promise.resolve());
    await withSignals([lasting], () => Promise.reject(new Error("failed"))).catch(String);

    expect(getEventListeners(lasting, "abort")).to.deep.equal([]);
  });
});
