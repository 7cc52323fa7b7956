import { expect } from "chai";
import { aVote } from "./aState.ts";
import { visit } from "./browser.ts";

const KB = 1_000;
/** 1.6 Mbit/s with the delay of a phone. */
const SLOW = { offline: false, latency: 150, downloadThroughput: 200 * KB, uploadThroughput: 90 * KB };

describe("The size of the page", () => {
  it("is at most 60 KB for the first view, which says what the calls do within two seconds on a slow phone", () =>
    visit({ path: `vote/${aVote("hidden").marketId}` }, async (page) => {
      const session = await page.context().newCDPSession(page);
      await session.send("Network.enable");
      await session.send("Network.setCacheDisabled", { cacheDisabled: true });
      await session.send("Network.emulateNetworkConditions", SLOW);
      let bytes = 0;
      // A request of the view before the reload may finish after it, and is no part of this view.
      const begun = new Set<string>();
      session.on("Network.requestWillBeSent", ({ requestId, type }) => {
        if (type === "Document") begun.clear();
        begun.add(requestId);
      });
      session.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
        if (begun.has(requestId)) bytes += encodedDataLength;
      });
      const load = async (): Promise<number> => {
        bytes = 0;
        await page.reload();
        await page.getByText("2,000 WETH").first().waitFor();
        return page.evaluate(() => performance.now());
      };
      // The best of three: the machine that runs the tests may be busy.
      let seenMs = Infinity;
      for (let i = 0; i < 3 && seenMs >= 2_000; i++) seenMs = await load();
      expect(bytes).to.be.within(KB, 60 * KB);
      expect(seenMs).to.be.below(2_000);
    }));

  it("is at most 4 MB for checking a score", () =>
    visit({}, async (page) => {
      const sizes = await page.evaluate(() =>
        Promise.all(
          ["/checker.js", "/onnxruntime.wasm"].map(async (path) =>
            Number((await fetch(path)).headers.get("content-length")),
          ),
        ),
      );
      expect(Math.min(...sizes)).to.be.above(0);
      expect(sizes.reduce((sum, size) => sum + size)).to.be.below(4_000 * KB);
    }));
});
