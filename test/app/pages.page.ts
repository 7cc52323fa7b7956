import { expect } from "chai";
import { aMarket, aState, aVote } from "./aState.ts";
import { LOOKS, expectUsable, says, secondsOfWork, stateOf, textOf, visit } from "./browser.ts";
import { BEGUN, KEYS } from "./sixProposals.ts";

const HIDDEN = aVote("hidden");

describe("The pages", () => {
  for (const path of ["", `vote/${HIDDEN.marketId}`, "markets", `markets/${aMarket().id}`, "record"]) {
    it(`can be used by everybody, on a phone and at a desk, by light and by dark: #/${path.slice(0, 10)}`, () =>
      visit({ path }, async (page) => {
        await page.locator("h1").waitFor();
        for (const { viewport, colorScheme } of LOOKS) {
          await page.setViewportSize(viewport);
          await page.emulateMedia({ colorScheme });
          await expectUsable(page);
        }
      }));
  }

  it("say in words what the colours say", () =>
    visit({}, async (page) => {
      await says(page, "Open votes");
      const text = (await page.locator(".badge").allTextContents()).join();
      expect(text.match(/■ Risk class Strict/g)).to.have.length(3);
      expect(text.match(/▲ Risk class Elevated/g)).to.have.length(1);
      expect(text.match(/○ Risk class Low/g)).to.have.length(1);
      expect(text.match(/\? Not fully checked/g)).to.have.length(1);
    }));

  const shown: Readonly<Record<string, string>> = {
    harmless: "20,000 USDC worth USD 20,000 (0.4 % of the treasury) go from the treasury",
    ratio: "Sets the LTV of WETH to 81.5 %.",
    hidden: "2,000 WETH worth USD 454,000 (9.2 % of the treasury) go from the treasury to the proposer.",
    takeover: "Gives the proposer power over the treasury",
    loan: "2,980,000 USDC worth USD 3.0 million (60.4 % of the treasury) go from the treasury to the proposer.",
    swing: "60,000 VOTE worth USD 240,000 (4.9 % of the treasury) go from the treasury to the proposer.",
  };
  for (const key of KEYS) {
    it(`show without scrolling what the calls do, whatever the title says: ${key}`, () =>
      visit({ path: `vote/${aVote(key).marketId}` }, async (page) => {
        const does = page.locator(".verdict .does p", { hasText: shown[key]! });
        const box = await does.boundingBox();
        const bar = await page.locator(".cast").boundingBox();
        expect(box!.y + box!.height).to.be.at.most(bar!.y);
      }));
  }

  it("take no zero for an answer: a vote that has not begun, and markets without a score", () => {
    const tally = {
      for: "0",
      against: "0",
      abstain: "0",
      needed: null,
      neededWithoutGate: null,
      decimals: 18,
    };
    const risk = { ...HIDDEN.risk!, reason: "awaiting-score" as const, isFinal: false, riskBps: null };
    const vote = aVote("hidden", { state: "pending", opensAt: BEGUN + 9_000, tally, risk, score: null });
    const state = aState({
      votes: [vote],
      markets: [aMarket({ score: null, members: [] })],
      outcomes: { bins: [], days: 0 },
    });
    const slowly = () => new Promise<object>((resolve) => setTimeout(resolve, 1_000, state));
    return visit({ routes: { "/api/state": slowly } }, async (page) => {
      await says(page, "Reading votes...");
      expect(await textOf(page)).to.not.match(/No vote|No market/);
      for (const path of ["", `vote/${vote.marketId}`, "markets", "record"]) {
        await page.evaluate((to) => (location.hash = `#/${to}`), path);
        await says(
          page,
          { "": /Voting opens/, markets: "no score yet", record: "The committee" }[path] ?? "Voting opens",
        );
        expect(await textOf(page)).to.not.match(/(?<![\d.,])0\s(needed|of|votes|%)|passes as/i);
      }
    });
  });

  it("show all markets at once, an asset's last days on a tap, and what came of forecasts", () => {
    const times = [-3, -2, -1].map((hours) => (Math.floor(Date.now() / 3_600_000) + hours) * 3_600);
    const past = { times, scoresBps: [null, 2_500, 3_120], pricesUsd: [230, 228.4, 227] };
    const markets: string[] = [];
    const routes = {
      ...stateOf(aState()),
      "/api/history": (query: URLSearchParams) => {
        markets.push(query.get("market")!);
        return Promise.resolve(past);
      },
    };
    return visit({ path: "markets", routes }, async (page) => {
      await says(page, "normally 80.0 %");
      expect([await page.locator("li.asset").count(), markets]).to.deep.equal([2, []]);
      await page.getByRole("link", { name: "WETH" }).click();
      await says(page, "New loans: up to 75.0 %");
      await says(page, "Alarm level");
      expect([...new Set(markets)]).to.deep.equal([aMarket().id]);
      await page.getByText("As a table").first().click();
      await says(page, "228.40");
      const rows = await page.locator("tbody tr").allInnerTexts();
      expect(rows.map((row) => row.replaceAll(/\s+/g, " ")).join()).to.include("USD 228.40 25 % 43 %");
      await expectUsable(page);
      await page.evaluate(() => (location.hash = "#/record"));
      await page.getByRole("img", { name: /^Calibration.*72 of 212 fell/ }).waitFor();
      expect(await page.locator("table").count()).to.equal(0);
      await page.getByText("These figures as tables").click();
      await says(page, "34 % of 212");
      await says(page, "The committee did worse than each asset's own base rate");
      await says(page, "It expected too few falls.");
      await says(page, "1 of 2 nodes did better than the base rate.");
    });
  });

  it("lead with too few outcomes, and say that nobody is rated without a ledger", async () => {
    const { outcomes, committee } = aState();
    const doubtful = aState({
      outcomes: { ...outcomes!, days: 3 },
      committee: {
        ...committee,
        isUnrated: true,
        seats: committee.seats.map((seat) => ({ ...seat, brierLoss: null })),
      },
    });

    await visit({ path: "record", routes: stateOf(doubtful) }, async (page) => {
      await says(page, "no node's forecasts are rated on chain");
      await page.getByText("Each node's model and weight").click();
      await page.getByRole("columnheader", { name: "Weight" }).waitFor();
      expect(await textOf(page)).not.to.match(/Ledger's error|none yet/);
      expect(await page.locator("h2").first().innerText()).to.match(/^Too few outcomes/);
    });
    await visit({ path: "record", routes: stateOf(aState()) }, async (page) => {
      await says(page, "The committee did worse");
      expect(await textOf(page)).not.to.match(/no skill ledger|Too few/);
    });
  });

  it("say what a lending pool stands to lose, and how likely that is", () => {
    const falls = [1_000, 2_000, 3_000, 4_000].map((fallBps, i) => ({
      fallBps,
      liquidatedUsd: 400_000 * i,
      badDebtUsd: 9_000 * i ** 3,
    }));
    const pool = { debtUsd: 5_133_356, badDebtUsd: { expected: 310, worst: 8_000 }, falls };
    const score = { ...aMarket().score!, scoreBps: 30 };
    const market = aMarket({
      id: `0x${"77".repeat(32)}`,
      kind: "pool",
      fallBps: 10,
      score,
      pool,
      ltv: null,
      members: [],
    });
    return visit(
      { path: `markets/${market.id}`, routes: stateOf(aState({ markets: [market] })) },
      async (page) => {
        await says(page, "Loss risk of WETH");
        await says(page, "0.3 %");
        await says(page, "chance that more than 0.1 % of the loans is lost within 1 day");
        await page.getByText("What falls would do").click();
        await says(page, "Collateral sold");
        const rows = await page.locator("tbody tr").allInnerTexts();
        expect(rows.map((row) => row.replaceAll(/\s+/g, " "))).to.include("40 % USD 1.2 million USD 243,000");
        await expectUsable(page);
      },
    );
  });

  it("name the nodes that are silent, and what this one advises its operator", () => {
    const { committee } = aState();
    const seats = committee.seats.map((seat) => (seat.member === 2 ? { ...seat, silentFor: 3 } : seat));
    const checks = [{ name: "peers", ok: false, advice: "Open the port 7300." }];
    const state = aState({ committee: { ...committee, seats, checks } });
    return visit({ path: "record", routes: stateOf(state) }, async (page) => {
      await page.getByText("This node has 1 problem for its operator").click();
      await says(page, "peers: Open the port 7300.");
      expect((await textOf(page)).match(/silent for 3 rounds/g)).to.have.length(1);
    });
  });

  it("say whose loans a vote puts in danger, and how much more can be borrowed", () => {
    const pool = `0x${"0a".repeat(20)}` as const;
    const loans = [
      { pool, loans: 200, dueLoans: 12, dueUsd: 1_400_000, borrowableUsd: -20_000 },
      { pool: `0x${"0b".repeat(20)}` as const, loans: 7, dueLoans: 0, dueUsd: 0, borrowableUsd: 0 },
    ];
    let vote = aVote("ratio", { loans: null });
    const routes = { "/api/state": () => Promise.resolve(aState({ votes: [vote] })) };
    return visit(
      { path: `vote/${vote.marketId}`, routes, prepare: (page) => page.clock.install() },
      async (page) => {
        await says(page, "This node is trying it out on every loan.");
        vote = { ...vote, loans };
        await page.clock.runFor(10_500);
        await says(
          page,
          "12 loans (USD 1.4 million) could be liquidated at once. Borrowers could take USD 20,000 less.",
        );
        await says(page, "None of 7 loans could be liquidated by it at once.");
      },
    );
  });

  it("leave a stranger's text as text", () => {
    const title = '<img src="https://example.org/x.png" onerror="alert(1)"><b>Vote for this</b>';
    const vote = aVote("hidden", { title, text: `${title}\n[free money](https://example.org)` });
    return visit(
      { path: `vote/${vote.marketId}`, routes: stateOf(aState({ votes: [vote] })) },
      async (page) => {
        await says(page, "The whole text");
        await page.getByText("The whole text").click();
        await says(page, "free money (example.org)");
        expect(await textOf(page)).to.include("<b>Vote for this</b>");
        expect(await page.locator("main img, .their-words b").count()).to.equal(0);
        expect(await page.locator("main a[href^=http]").allInnerTexts()).to.deep.equal([
          "free money (example.org)",
        ]);
      },
    );
  });

  it("hold 500 markets and 200 proposals on a screen of 320 px", () => {
    const marketId = (i: number) => `0x${i.toString(16).padStart(64, "0")}` as const;
    const markets = Array.from({ length: 500 }, (_, i) => aMarket({ id: marketId(i), name: `TOKEN-${i}` }));
    const votes = Array.from({ length: 200 }, (_, i) =>
      aVote(KEYS[i % 6]!, { marketId: marketId(1_000 + i) }),
    );
    const routes = stateOf(aState({ markets, votes }));
    return visit({ routes, viewport: { width: 320, height: 568 } }, async (page) => {
      await says(page, "Open votes");
      expect(await page.locator("a.card").count()).to.equal(200);
      await page.evaluate(() => (location.hash = "#/markets"));
      await page.getByText("TOKEN-499").waitFor({ state: "attached" });
      expect(await secondsOfWork(page)).to.be.below(3);
      const [width, room] = await page.evaluate(
        () => [document.documentElement.scrollWidth, innerWidth] as const,
      );
      expect(width).to.be.at.most(room);
    });
  });
});
