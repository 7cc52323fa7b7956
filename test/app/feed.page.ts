import { expect } from "chai";
import { aMarket, aState } from "./aState.ts";
import { hurry, says, visit } from "./browser.ts";

const nextAnswer = 10_500;

describe("What the page does when news stops", () => {
  it("says that a score has become old while somebody watches", () => {
    let state = aState();
    const routes = { "/api/state": () => Promise.resolve(state) };
    return visit(
      { path: `markets/${aMarket().id}`, routes, prepare: (page) => page.clock.install() },
      async (page) => {
        await says(page, "New loans: up to 75.0 %");
        const score = {
          ...aMarket().score!,
          observedAt: state.block.time - 3 * 3_600,
          status: "stale" as const,
        };
        state = aState({ markets: [aMarket({ score })] });
        await page.clock.runFor(nextAnswer);
        await says(page, "This score is 3 h old. It says nothing about now.");
      },
    );
  });

  it("asks nothing while its tab is hidden, and calls the old answer outdated until there is a new one", () => {
    const later = Promise.withResolvers<object>();
    let asked = 0;
    const routes = { "/api/state": () => (++asked === 1 ? Promise.resolve(aState()) : later.promise) };

    return visit({ routes, prepare: (page) => page.clock.install() }, async (page) => {
      const setHidden = (isHidden: boolean): Promise<void> =>
        page.evaluate((value) => {
          Object.defineProperty(document, "hidden", { value, configurable: true });
          document.dispatchEvent(new Event("visibilitychange"));
        }, isHidden);

      await says(page, "Open votes");
      await setHidden(true);
      await page.clock.runFor(10 * nextAnswer);
      expect(asked).to.equal(1);

      await setHidden(false);
      await says(page, /This tab was hidden/);
      later.resolve(aState());
      await page.getByText("This tab was hidden").waitFor({ state: "detached" });
    });
  });

  it("says that the chain stands still", () => {
    const state = aState();
    const old = { ...state, block: { ...state.block, time: state.block.time - 7_300 } };
    return visit({ routes: { "/api/state": () => Promise.resolve(old) } }, (page) =>
      says(page, "This is 2 h old: the node has seen no newer block. It says nothing about now."),
    );
  });

  it("says that a node has stopped, since when, and asks it again", () => {
    let isAlive = true;
    const routes = {
      "/api/state": () =>
        isAlive ? Promise.resolve(aState()) : Promise.reject(new Error("The node has stopped.")),
    };
    return visit({ routes, prepare: (page) => page.clock.install() }, async (page) => {
      await says(page, "Open votes");
      isAlive = false;
      // The next question is planned only once the one before has failed.
      const alert = page.getByRole("alert");
      for (let i = 0; i < 50 && (await alert.count()) === 0; i++) await page.clock.runFor(nextAnswer);
      await says(page, /The node has stopped\. What you see is from/);
      isAlive = true;
      await page.getByRole("button", { name: "Try again" }).click();
      await page.getByText("The node has stopped.").waitFor({ state: "detached" });
    });
  });

  it("does not wait for ever for a node that never answers", () =>
    visit({ routes: { "/api/state": () => new Promise(() => undefined) }, prepare: hurry }, async (page) => {
      await says(page, "Reading votes...");
      await says(page, "The node has not answered.");
    }));

  it("says when too few nodes answered", () => {
    const { committee, ...state } = aState();
    const round = { number: 1, outcome: "no-quorum", reason: null, members: [0, 1, 2, 3] };
    return visit(
      { routes: { "/api/state": () => Promise.resolve({ ...state, committee: { ...committee, round } }) } },
      (page) => says(page, "Only 4 of 5 needed nodes answered."),
    );
  });
});
