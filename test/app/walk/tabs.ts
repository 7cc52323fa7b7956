import type { Browser, Locator, Page } from "playwright-core";
import { VISITOR } from "../../../scripts/dev/accounts.ts";
import {
  readAlertClaims,
  readLoanClaims,
  readLossClaims,
  readMarketClaims,
  readPoolClaims,
  readVoteClaims,
} from "./claims.ts";
import type { AlertClaims } from "./claims.ts";
import { check, compareAlert, compareLoan, compareMarket, compareTimeline, compareVote } from "./compare.ts";
import type { Contracts } from "./contracts.ts";
import type { Facts, VoteFacts } from "./facts.ts";
import { compareLosses, readLossFacts } from "./losses.ts";
import { comparePool, compareReserve, readPoolFacts } from "./pool.ts";
import { compareRecord } from "./record.ts";
import { compareActions } from "./timeline.ts";

/** Each open tab costs the nodes' machine some work. Later proposals are seen on their cards. */
const MOST_VOTE_TABS = 5;
/** Tall, because the browser lays out a card only when it comes into sight. */
const VIEWPORT = { width: 1280, height: 4_000 };

/** The pages ask their node every ten seconds, which would be most of the walk's time. */
function shortenPauses(): void {
  const wait = window.setTimeout.bind(window);

  Object.assign(window, {
    setTimeout: (action: TimerHandler, ms = 0): number => wait(action, ms === 10_000 ? 1_500 : ms),
  });
}

/** Empty if there is no such element. */
const readText = async (place: Locator): Promise<string> => (await place.allInnerTexts()).join("\n");

const label = (place: string, contradictions: readonly string[]): string[] =>
  contradictions.map((contradiction) => `${place}, ${contradiction}`);

/** Tabs that stay open, and are never reloaded. Each has its own browser context, so none learns of another's actions. */
export class OpenTabs {
  readonly #browser: Browser;
  readonly #pageUrl: string;
  readonly #contracts: Contracts;
  readonly #pages = new Map<string, Page>();
  readonly #scriptErrors: string[] = [];

  constructor(browser: Browser, pageUrl: string, contracts: Contracts) {
    this.#browser = browser;
    this.#pageUrl = pageUrl;
    this.#contracts = contracts;
  }

  /** Everything that a tab says and the chain denies, a sentence each. */
  async findContradictions(facts: Facts): Promise<string[]> {
    return [
      ...(await this.#compareCards(facts)),
      ...(await this.#compareVotePages(facts)),
      ...(await this.#compareMarkets(facts)),
      ...(await this.#compareLoan(facts)),
      ...label(
        "The alerts",
        (await this.readAlerts()).flatMap((alert) => compareAlert(alert, facts)),
      ),
      ...label("The timeline", await compareActions(await this.#findTab("markets"), this.#contracts)),
      ...label("Record", await compareRecord(await this.#findTab("record"), this.#contracts)),
      ...this.#scriptErrors,
    ];
  }

  async readAlerts(): Promise<AlertClaims[]> {
    const page = await this.#findTab("markets");

    return (await page.locator(".incident > p").allInnerTexts()).map(readAlertClaims);
  }

  /** Opens the tab at the first call. */
  async #findTab(path: string): Promise<Page> {
    const known = this.#pages.get(path);
    if (known !== undefined) return known;

    const page = await this.#browser.newPage({ viewport: VIEWPORT });
    page.on("pageerror", (error) => this.#scriptErrors.push(`#/${path} has thrown ${String(error)}`));
    await page.addInitScript(shortenPauses);
    await page.goto(`${this.#pageUrl}#/${path}`);

    this.#pages.set(path, page);
    return page;
  }

  async #compareCards(facts: Facts): Promise<string[]> {
    const page = await this.#findTab("");
    const folded = page.locator("details:not([open]) > summary", { hasText: "Ended votes" });
    for (const summary of await folded.elementHandles()) await summary.dispatchEvent("click");

    const compare = async (vote: VoteFacts): Promise<string[]> => {
      const text = await readText(page.locator(`a.card[href="#/vote/${vote.marketId}"]`));
      if (text === "") return [`The card of “${vote.title}” is missing`];

      return label(
        `The card of “${vote.title}”`,
        await compareVote(readVoteClaims(text), vote, facts, this.#contracts),
      );
    };

    return (await Promise.all(facts.votes.map(compare))).flat();
  }

  async #compareVotePages(facts: Facts): Promise<string[]> {
    const compare = async (vote: VoteFacts): Promise<string[]> => {
      const page = await this.#findTab(`vote/${vote.marketId}`);
      const text = await readText(page.getByRole("main"));
      if (!text.includes(vote.title)) return [`The page of “${vote.title}” does not show it`];

      const claims = readVoteClaims(text);
      return label(`The page of “${vote.title}”`, [
        ...(await compareVote(claims, vote, facts, this.#contracts)),
        ...compareTimeline(claims, vote, facts),
      ]);
    };

    return (await Promise.all(facts.votes.slice(0, MOST_VOTE_TABS).map(compare))).flat();
  }

  async #compareMarkets(facts: Facts): Promise<string[]> {
    const page = await this.#findTab("markets");
    const pool = await readPoolFacts(this.#contracts, facts);
    const firstScreen = readPoolClaims(await readText(page.locator(".headline, .stake, .in-force")));

    const compared = pool.reserves.map(async (reserve) => {
      const card = page.getByRole("listitem", { name: reserve.symbol, exact: true });
      const claims = readMarketClaims(await readText(card));

      return label(`The card of ${reserve.symbol}`, [
        ...compareMarket(claims, reserve),
        ...compareReserve(claims, reserve),
      ]);
    });

    const losses = await readLossFacts(this.#contracts, facts.now);
    const ofVotes = readPoolClaims(await readText((await this.#findTab("")).locator(".headline")));

    return [
      ...label("Markets", comparePool(firstScreen, pool, losses.unpaidUsd)),
      ...label("Markets", compareLosses(readLossClaims(await readText(page.locator(".lost"))), losses)),
      ...label("Votes", check("verdict", ofVotes.verdict, [firstScreen.verdict])),
      ...(await Promise.all(compared)).flat(),
    ];
  }

  async #compareLoan({ loan }: Facts): Promise<string[]> {
    const page = await this.#findTab(`loan/${VISITOR.address}`);

    return label("My loan", compareLoan(readLoanClaims(await readText(page.getByRole("main"))), loan));
  }
}
