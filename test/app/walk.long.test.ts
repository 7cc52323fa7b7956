// A seeded random walk on the real `breakwater dev`. After every step, what the open pages claim must agree with the chain.
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import type { Browser } from "playwright-core";
import { createRandom, seedOf } from "../../scripts/simulation/random.ts";
import { aDev } from "./aDev.ts";
import type { Dev } from "./aDev.ts";
import { launchBrowser } from "./browser.ts";
import { Actor } from "./walk/actor.ts";
import { readPanelClaims } from "./walk/claims.ts";
import { comparePanel, compareRestart } from "./walk/compare.ts";
import { connectContracts } from "./walk/contracts.ts";
import type { Contracts } from "./walk/contracts.ts";
import { readFacts } from "./walk/facts.ts";
import { KINDS, drawStep } from "./walk/steps.ts";
import type { Step } from "./walk/steps.ts";
import { OpenTabs } from "./walk/tabs.ts";

/** "3", or "1-5". */
const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] =
  process.env["BREAKWATER_SEEDS"]?.split("-").map(Number) ?? [];
/** A walk goes on beyond this until it has taken every kind of step. */
const LEAST_STEPS = Number(process.env["WALK_STEPS"] ?? 12);
const MOST_STEPS = LEAST_STEPS + 60;
/** Another checkout, whose `dev` is walked. */
const CHECKOUT = process.env["WALK_CHECKOUT"];

const ACTION_MS = 180_000;
/** How long the pages may take to agree with the chain. A walk that has failed already goes on with less patience. */
const CATCHING_UP_MS = { first: 90_000, later: 15_000 };
const LOOK_MS = 500;
/** A restarted node has looked at some blocks by then, and the tabs have asked it. */
const RESUMING_MS = 30_000;

/** What the pages still get wrong when their time is over; nothing as soon as they agree with the chain. */
async function awaitAgreement(tabs: OpenTabs, contracts: Contracts, patienceMs: number): Promise<string[]> {
  const deadline = Date.now() + patienceMs;

  for (;;) {
    const contradictions = await tabs.findContradictions(await readFacts(contracts));
    if (contradictions.length === 0 || Date.now() > deadline) return contradictions;
    await delay(LOOK_MS);
  }
}

/** Resolves with every contradiction that it has met. It prints each step, and each contradiction where it first appears. */
async function walk(seed: number, dev: Dev, browser: Browser, contracts: Contracts): Promise<string[]> {
  const random = createRandom(seedOf(seed, "walk"));
  const tabs = new OpenTabs(browser, dev.pageUrl, contracts);
  const page = await browser.newPage();
  page.setDefaultTimeout(ACTION_MS);
  const actor = new Actor(page, dev, contracts);

  const taken: Step[] = [];
  const found = new Set<string>();
  const look = async (ofPanel: readonly string[]): Promise<void> => {
    const ofTabs = await awaitAgreement(
      tabs,
      contracts,
      found.size === 0 ? CATCHING_UP_MS.first : CATCHING_UP_MS.later,
    );

    for (const contradiction of [...ofPanel, ...ofTabs].filter((one) => !found.has(one))) {
      found.add(contradiction);
      console.log(`          ✗ ${contradiction}`);
    }
  };
  const listMissing = (): string[] => KINDS.filter((kind) => !taken.some((step) => step.kind === kind));

  console.log(`      Seed ${seed} begins.`);
  await look([]);

  while (taken.length < LEAST_STEPS || listMissing().length > 0) {
    expect(taken.length, `steps without ${listMissing().join(", ")}`).to.be.below(MOST_STEPS);

    const facts = await readFacts(contracts);
    const step = drawStep({ facts, stuck: await actor.listStuck(), taken }, random);
    taken.push(step);
    console.log(`      ${taken.length}. ${step.title}`);

    const alerts = await tabs.readAlerts();
    const news = await step.take(actor);
    const ofPanel =
      typeof news === "string"
        ? comparePanel(readPanelClaims(news), step.vote, facts, await readFacts(contracts))
        : [];
    await look(ofPanel.map((contradiction) => `The panel, ${contradiction}`));

    if (step.kind === "restart") {
      await delay(RESUMING_MS);
      await look(compareRestart(alerts, await tabs.readAlerts()));
    }
  }

  return [...found];
}

describe("A random walk on breakwater dev", function () {
  this.timeout(600_000 + LEAST_STEPS * 120_000);
  let dev: Dev;
  let browser: Browser;
  let contracts: Contracts;

  beforeEach(async () => {
    dev = await aDev(CHECKOUT);
    browser = await launchBrowser();
    contracts = await connectContracts(dev);
  });

  afterEach(async () => {
    await dev.stop();
    await browser.close();
    contracts.provider.destroy();
  });

  for (let seed = FIRST_SEED; seed <= LAST_SEED; seed++)
    it(`finds that the open pages agree with the chain after every step of seed ${seed}`, async () => {
      const contradictions = await walk(seed, dev, browser, contracts);

      expect(
        contradictions.length,
        `BREAKWATER_SEEDS=${seed} finds:\n${contradictions.join("\n")}\n`,
      ).to.equal(0);
    });
});
