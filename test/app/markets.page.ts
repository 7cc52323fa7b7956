import { expect } from "chai";
import { toBeHex } from "ethers";
import type { Page } from "playwright-core";
import { RULE_NAMES } from "../../committee/jobs/tripwires/rules.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { PageInput } from "../../committee/page/listener.ts";
import {
  DAY,
  HELD_FUNDS,
  POOL,
  aRestriction,
  aStuckFeed,
  anEntry,
  someAnswers,
  someLosses,
} from "./aDashboard.ts";
import type { Changes } from "./aDashboard.ts";
import { LOOKS, expectOnFirstScreen, expectUsable, says, textOf, visit } from "./browser.ts";

const HOUR = 3_600;

function createRoutes(changes: Changes): PageInput["routes"] {
  const { state, dashboard, timeline } = someAnswers(changes);
  const times = Array.from({ length: 720 }, (_, i) => (Math.floor(state.block.time / HOUR) - 719 + i) * HOUR);
  const past = { times, scoresBps: times.map(() => 25_00), pricesUsd: times.map(() => 2_100) };

  return {
    "/api/state": () => Promise.resolve(state),
    "/api/dashboard": () => Promise.resolve(dashboard),
    "/api/timeline": (query) =>
      Promise.resolve({ ...timeline, entries: timeline.entries.slice(0, Number(query.get("limit") ?? 20)) }),
    "/api/history": () => Promise.resolve(past),
    "/api/prices": () => Promise.resolve(past),
  };
}

const readPanel = async (page: Page, title: string | RegExp): Promise<string> =>
  (
    await page.locator(".panel, .card", { has: page.getByRole("heading", { name: title }) }).innerText()
  ).replaceAll(/\s+/g, " ");

describe("The tab Markets", () => {
  const cut = aRestriction(HOUR, { kind: "lowered-ltv", title: "WETH's LTV is cut" });
  const states: Readonly<Record<string, readonly [Changes, ...texts: string[]]>> = {
    "on a calm day": [{}, "The pool is calm", "Nothing is frozen"],
    "after a crash": [
      { market: { priceUsd: 1_700 }, timeline: { restrictions: [cut] } },
      "is in danger",
      "WETH fell 15 %",
      "LTV cut: WETH",
    ],
    "with a stuck feed": [
      { state: aStuckFeed(), timeline: { restrictions: [aRestriction(60)] } },
      "is in danger",
      "trades at USD 1,700",
      "Frozen: WETH",
    ],
    "twelve days into a freeze": [
      { timeline: { restrictions: [aRestriction(12 * DAY)] } },
      "needs attention",
      "(12 days). At that time: The pool's price was",
      "Only a vote",
    ],
    "with a silent committee": [{ scoreAge: DAY }, "risk is unknown", "no score for 1 day"],
  };

  it("says what would stop a loss through an asset, and that nothing would once the guardian's authority has ended", async () => {
    const asset = toBeHex(1, 20) as Hex;
    const watched = {
      pool: POOL,
      asset,
      name: "WETH",
      secondPrices: 2,
      hasBacking: false,
      isBlind: false,
      isSupplyWatched: false,
      faults: [],
    };
    const tripwires = { block: 1, problems: [], alerts: [], assets: [{ ...watched, acting: RULE_NAMES }] };

    for (const [freezesUntil, words] of [
      [
        Date.now() / 1_000 + DAY,
        "A wrong price: A freeze if it jumps or collapses, or once the reference prices show",
      ],
      [1, "A wrong price: Nothing."],
    ] as const) {
      const market = { freezesUntil, trailedCaps: { supply: true, borrow: false } };
      await visit(
        { path: "markets", routes: createRoutes({ market, state: { tripwires } }) },
        async (page) => {
          await page.getByRole("heading", { name: "WETH" }).getByRole("link").click();
          await says(page, words);
          await says(page, "A trailing cap limits its deposits, but nothing limits new loans.");
          await expectUsable(page);
        },
      );
    }
  });

  for (const [when, [changes, ...texts]] of Object.entries(states)) {
    it(`shows the danger, the stake and what was done on its first screen ${when}`, () =>
      visit({ path: "markets", routes: createRoutes(changes) }, async (page) => {
        for (const { viewport, colorScheme } of LOOKS) {
          await page.setViewportSize(viewport);
          await page.emulateMedia({ colorScheme });

          for (const text of [...texts, "USD 10M", "1.23M", "74K", "All of the debt was judged"])
            await expectOnFirstScreen(page, text);
          await expectUsable(page);
        }
      }));
  }

  it("says on a phone's first screen what was lost, and claims no saving", () => {
    const timeline = { ...someLosses({ amount: 221_357 }), restrictions: [cut] };
    const routes = createRoutes({ totals: { writtenOffUsd: 221_357 }, timeline });

    return visit({ path: "markets", routes }, async (page) => {
      const sums = ["Liquidations: 12", "1.33M", "66.5K (5 %)", "Early repayments: 7", "2K (1 %)"];
      for (const text of ["is in danger", "nobody has covered it", "LTV cut: WETH", ...sums])
        await expectOnFirstScreen(page, text);

      await page.getByText("hour by hour").click();
      await says(page, "no measured saving");
      await expectUsable(page);
    });
  });

  it("says of every figure that rests on a stuck price that it does, also of another asset's and the pool's", () => {
    const { markets } = someAnswers().state;
    const losses = [...markets, { ...markets[0]!, name: POOL }].map(({ asset, ...market }, i) => ({
      ...market,
      ...(market.name !== POOL && { asset: asset! }),
      id: toBeHex(100 + i, 32) as Hex,
      kind: "pool" as const,
      score: { ...market.score!, scoreBps: 0 },
    }));
    const state = { ...aStuckFeed(), markets: [...markets, ...losses] };
    const doubt = "The pool's price of WETH is in doubt";

    return visit(
      { path: "markets", routes: createRoutes({ state, timeline: someLosses({}) }) },
      async (page) => {
        await says(page, "At stake");
        for (const title of ["At stake", /^Lost/]) expect(await readPanel(page, title)).to.include(doubt);
        expect(await readPanel(page, "WETH"))
          .to.include("USD 2,000.00 (in doubt)")
          .and.include("USD 5M at a price in doubt");
        expect((await readPanel(page, "TOKEN-1")).match(/\w+ risk [^A-Z]*in doubt|in doubt/g)).to.deep.equal([
          "Loss risk < 0.2 % at a price in doubt",
        ]);

        await page.getByRole("link", { name: "WETH" }).click();
        await says(page, "Liquidatable now");
        for (const title of ["History", "Fall risk of WETH", "Loss risk of WETH", "Loans by distance"])
          expect(await readPanel(page, title)).to.include(doubt);
        expect(await textOf(page)).not.to.include("no loans");
        await expectUsable(page);

        await page.evaluate((id) => (location.hash = `#/markets/${id}`), losses[2]!.id);
        await says(page, "The pool's loss risk");
        expect(await readPanel(page, "Loss risk of the pool")).to.include(doubt);
      },
    );
  });

  it("says that the stake is being updated while it is from before repayments that Lost counts", () => {
    const timeline = { ...someLosses({}), block: 5, entries: [anEntry(0, { kind: "repayment", block: 5 })] };
    const routes = { ...createRoutes({ timeline }) };
    let block = 1;
    routes["/api/dashboard"] = () =>
      Promise.resolve(
        someAnswers({ totals: { block, time: Date.now() }, loans: { block, time: Date.now() } }).dashboard,
      );

    return visit({ path: "markets", routes, prepare: (page) => page.clock.install() }, async (page) => {
      await says(page, "Early repayments: 7");
      for (const title of ["At stake", "WETH"])
        expect(await readPanel(page, title)).to.include("Being updated");
      expect(await page.locator(".headline").innerText()).to.include("Being updated");
      expect(await readPanel(page, /^Lost/)).not.to.include("Being updated");
      await expectUsable(page);

      block = 5;
      await page.clock.runFor(10_500);
      await page.getByText("being updated").first().waitFor({ state: "detached" });
    });
  });

  it("names suspended rewards and a moved treasury in its verdict, and keeps the losses on a phone's first screen", () => {
    const timeline = { ...someLosses({ amount: 221_357 }), restrictions: [cut], funds: HELD_FUNDS };
    const routes = createRoutes({
      market: { priceUsd: 1_700 },
      totals: { writtenOffUsd: 221_357 },
      timeline,
    });

    return visit({ path: "markets", routes }, async (page) => {
      for (const text of ["LTV cut: WETH", "Rewards suspended", "Treasury moved", /^Written off/])
        await expectOnFirstScreen(page, text);
    });
  });

  it("says which fall a card's risk means, and leads from a calm day to this node's own score", () =>
    visit({ path: "markets", routes: createRoutes({}) }, async (page) => {
      await says(page, "At stake");
      expect(await readPanel(page, "WETH")).to.include("the price falls by 3.6 % or more within 1 day");

      await page.getByRole("link", { name: "WETH" }).click();
      await says(page, "Why this node's model says 10.0 %");
      expect(await readPanel(page, "Fall risk of WETH"))
        .to.include("The committee's 3 % is the median")
        .and.match(/On a calm day 2.0 % .* \+16.0 .* −8.0 This node's model 10.0 %/);
    }));

  it("opens an hour's liquidations, each with its transaction", () => {
    const aSale = (secondsAgo: number) =>
      anEntry(secondsAgo, { kind: "liquidation", action: `Sale ${secondsAgo}.` });
    const sum = { ...aSale(1), action: "Liquidated 3 times in this hour.", folded: { hour: HOUR, count: 3 } };
    const parts = [aSale(1), anEntry(2, { kind: "write-off" }), aSale(3), aSale(4)];
    const routes = { ...createRoutes({}) };
    routes["/api/timeline"] = (query) =>
      Promise.resolve(
        someAnswers({ timeline: { entries: query.get("hour") === String(HOUR) ? parts : [sum] } }).timeline,
      );

    return visit({ path: "markets", routes }, async (page) => {
      await page.getByText("All 3 liquidations").click();
      await says(page, "Sale 4.");

      expect((await page.locator(".action-log li li code").allTextContents()).map(Number)).to.deep.equal([
        1, 3, 4,
      ]);
      await expectUsable(page);
    });
  });

  it("shows price, score and actions on one chart above a wide screen's fold, beside tables that fill their panels", () => {
    const timeline = {
      ...someLosses({ amount: 221_357 }),
      restrictions: [cut],
      funds: HELD_FUNDS,
      entries: [anEntry(HOUR)],
    };
    const routes = createRoutes({
      market: { priceUsd: 1_700 },
      totals: { writtenOffUsd: 221_357 },
      timeline,
    });

    return visit({ path: "markets", routes, ...LOOKS[1] }, async (page) => {
      await page.locator(".u-over").nth(2).waitFor();
      expect((await page.locator(".legend").allInnerTexts()).join()).to.match(
        /Price USD\s1,700[^]*Fall risk[^]*LTV/,
      );
      for (const text of ["Each mark is an action", "Early repayments: 7", "74K"])
        await expectOnFirstScreen(page, text);

      for (const panel of [".lost", ".stake"]) {
        const measure = async (selector: string) => (await page.locator(selector).boundingBox())!.width;
        expect((await measure(`${panel} table`)) / (await measure(panel))).to.be.above(0.85);
      }
      await expectUsable(page);

      await page.getByLabel("History of").selectOption("TOKEN-1");
      await page.locator(".legend").getByText("USD 2,000.00").waitFor();
    });
  });

  it("shows a lowered LTV's latest step beside its first, each with its own transaction", () => {
    const aStep = (secondsAgo: number, action: string) =>
      anEntry(secondsAgo, { by: "steward", action, reason: "" });
    const cause = aStep(5 * HOUR, "Lowered it to 79.0 %.");
    const latest = aStep(2 * HOUR, "Lowered it to 76.0 %.");
    const timeline = { restrictions: [{ ...cut, cause, latest }], entries: [] };

    return visit({ path: "markets", routes: createRoutes({ timeline }) }, async (page) => {
      await says(page, "Latest step");
      const text = (await page.getByRole("listitem").filter({ hasText: "Latest step" }).textContent())!;
      const parts = [
        /Latest step, 2\sh ago: Lowered it to 76/,
        latest.txHash,
        /First step: Lowered it to 79/,
        cause.txHash,
      ];
      const places = parts.map((part) => text.search(part!));

      expect(places, text)
        .to.deep.equal(places.toSorted((a, b) => a - b))
        .and.not.include(-1);
    });
  });

  it("folds a deployment's settings into one row, but never a freeze", () => {
    const settings = [1, 2, 3, 4, 5, 6].map((i) =>
      anEntry(HOUR + i, { by: "admin", kind: "setting", action: `Set number ${i}.` }),
    );
    const entries = settings.toSpliced(3, 0, anEntry(HOUR, { by: "admin" }));

    return visit({ path: "markets", routes: createRoutes({ timeline: { entries } }) }, async (page) => {
      await says(page, "6 settings within an hour");
      expect(await textOf(page))
        .to.include("Froze WETH.")
        .and.not.include("Set number 6");

      await page.getByText("6 settings within an hour").click();
      await says(page, "Set number 6.");
    });
  });

  it("gives an asset a page with its own title, its loans, the reasons of its score, and one time axis", () => {
    const action = "Lowered the LTV of WETH from 81.0 % to 80.0 %.";
    const entries = [anEntry(12 * HOUR, { kind: "ltv", action, ltv: { fromBps: 81_00, toBps: 80_00 } })];

    return visit(
      {
        path: "markets",
        routes: createRoutes({ timeline: { entries } }),
        viewport: { width: 1280, height: 1200 },
      },
      async (page) => {
        await page.getByRole("link", { name: "WETH" }).click();
        await says(
          page,
          "raised most by the size of today's swings, and lowered most by the share of sudden moves",
        );
        await says(page, "USD 2M, 2 loans");
        await page.getByRole("button", { name: "Day" }).click();
        await page.getByText("As a table").click();
        await says(page, "USD 2,100.00");
        expect(await page.locator(".stacked tbody tr").count()).to.equal(25);
        expect(await page.title()).to.equal("WETH · Breakwater");

        const plot = page.locator(".u-over").last();
        const { width } = (await plot.boundingBox())!;
        await plot.hover({ position: { x: (11 / 23.5) * width, y: 20 } });
        await page.locator(".marks").getByText(action).waitFor();
        expect((await page.locator(".legend").allInnerTexts()).join()).to.match(
          /Price USD\s2,100[^]*Fall risk 25\s%[^]*LTV 80.0/,
        );
        await expectUsable(page);
      },
    );
  });

  it("shows the dollars, the caps and the prices on a node without a seat, and no risk score", () => {
    const state = { markets: [], seatless: { hasLoans: true, hasPools: true } };

    return visit({ path: "markets", routes: createRoutes({ state }) }, async (page) => {
      for (const text of ["1.23M", "62 % used", "cannot tell whether LTVs"]) await says(page, text);
      expect(await textOf(page)).not.to.include("Fall risk");

      await page.getByRole("link", { name: "WETH" }).click();
      await page.getByText("As a table").click();
      await says(page, "USD 2,100.00");
    });
  });

  it("asks for the chosen asset's actions, and offers the same as a download", () =>
    visit({ path: "markets", routes: createRoutes({}) }, async (page) => {
      const filter = `asset=${toBeHex(2, 20)}`;
      const asking = page.waitForRequest((request) => request.url().endsWith(filter));

      await page.getByLabel("Show").selectOption({ label: "TOKEN-1" });

      expect((await asking).url()).to.contain("/api/timeline?");
      expect(await page.getByText("Download as CSV").getAttribute("href")).to.equal(
        `/api/timeline.csv?${filter}`,
      );
    }));

  it("draws a month with an action in every hour without an element for each", () => {
    const entries = Array.from({ length: 720 }, (_, hour) =>
      anEntry(hour * HOUR, { kind: "ltv", ltv: { fromBps: 80_00 + hour, toBps: 79_99 + hour } }),
    );

    return visit(
      { path: "markets", routes: createRoutes({ markets: 30, timeline: { entries } }) },
      async (page) => {
        await page.getByRole("link", { name: "WETH" }).click();
        await page.locator(".u-over").last().waitFor();

        const session = await page.context().newCDPSession(page);
        await session.send("Performance.enable", { timeDomain: "threadTicks" });
        await page.getByRole("button", { name: "Month" }).click();
        await page.locator(".u-over").last().hover();
        await page.locator(".marks").getByText("Froze WETH.").first().waitFor();

        const { metrics } = await session.send("Performance.getMetrics");
        const seconds = metrics.find(({ name }) => name === "TaskDuration")!.value;
        process.stdout.write(`The month took ${Math.round(1_000 * seconds)} ms of the browser's CPU time.\n`);
        expect(await page.locator("main *").count()).to.be.below(entries.length);
      },
    );
  });

  it("lays out only the newest of a year's actions beside 30 markets", () => {
    const entries = Array.from({ length: 365 * 24 }, (_, hour) => anEntry(hour * HOUR));

    return visit(
      { path: "markets", routes: createRoutes({ markets: 30, timeline: { entries } }) },
      async (page) => {
        await says(page, "the market's USD 1,700");

        expect(await page.locator("li.asset").count()).to.equal(30);
        expect(await page.locator("main *").count()).to.be.below(2_500);
      },
    );
  });
});
