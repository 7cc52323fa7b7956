import AxeBuilder from "@axe-core/playwright";
import { expect } from "chai";
import { chromium } from "playwright-core";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { startPage } from "../../committee/page/listener.ts";
import type { PageInput, Route } from "../../committee/page/listener.ts";
import { findBrowser } from "../../scripts/tools/find-browser.ts";
import { aState } from "./aState.ts";

const PHONE = { width: 360, height: 640 };
const DESK = { width: 1280, height: 800 };

/** Each width and each theme once: the theme changes only colours. */
export const LOOKS = [
  { viewport: PHONE, colorScheme: "light" },
  { viewport: DESK, colorScheme: "dark" },
] as const;

interface VisitOptions extends BrowserContextOptions {
  /** What stands behind #/. */
  readonly path?: string;
  readonly routes?: PageInput["routes"];
  readonly shows?: PageInput["shows"];
  /** Of a node that runs already, in the place of `routes`. */
  readonly node?: string;
  /** Before the first request. */
  readonly prepare?: (page: Page) => Promise<void>;
}

export const launchBrowser = (): Promise<Browser> => chromium.launch({ executablePath: findBrowser() });

let browser: Browser | null = null;
/** One server for each kind of page: only what it answers changes from visit to visit. */
const servers = new Map<string, ReturnType<typeof startPage>>();
let answers: Readonly<Record<string, Route>> = {};

async function serverOf(shows: PageInput["shows"]): Promise<string> {
  const paths = [
    "/api/state",
    "/api/vote",
    "/api/votes",
    "/api/history",
    "/api/run",
    "/api/check",
    "/api/loan",
    "/api/dashboard",
    "/api/prices",
    "/api/timeline",
  ];
  const routes = Object.fromEntries(
    paths.map((path) => [
      path,
      (...request: Parameters<Route>) => answers[path]?.(...request) ?? Promise.resolve(null),
    ]),
  );
  const server = servers.get(shows) ?? startPage({ listen: "127.0.0.1:0", shows, routes });
  servers.set(shows, server);
  return `http://${(await server).address}`;
}

export async function closeAll(): Promise<void> {
  await browser?.close();
  for (const server of servers.values()) await (await server).close();
}

/**
 * Opens the page on a phone as a node serves it, headers and all, and hands it to the test. Whatever the test does: a request
 * to another host, a violation of the policy or an error of a script fails it.
 */
export async function visit(
  { path = "", routes = stateOf(aState()), shows = "node", node, prepare, ...look }: VisitOptions,
  test: (page: Page) => Promise<void>,
): Promise<void> {
  browser ??= await launchBrowser();
  answers = routes;
  const origin = node ?? (await serverOf(shows));
  const context = await browser.newContext({ viewport: PHONE, ...look });
  const page = await context.newPage();
  const faults: string[] = [];
  page.on("request", (request) => {
    if (!request.url().startsWith(`${origin}/`)) faults.push(`asked ${request.url()}`);
  });
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on("console", (message) => {
    // An answer that is an error is for the page to tell.
    if (message.type() === "error" && !message.text().startsWith("Failed to load"))
      faults.push(message.text());
  });
  try {
    await prepare?.(page);
    await page.goto(`${origin}/#/${path}`);
    await test(page);
    expect(faults).to.deep.equal([]);
  } finally {
    await context.close();
  }
}

export const stateOf = (state: object): PageInput["routes"] => ({
  "/api/state": () => Promise.resolve(state),
});

/** Waits for a text that stands in one place, whatever is around it. */
export const says = (page: Page, text: string | RegExp, timeout = 10_000): Promise<void> =>
  page
    .getByText(text)
    .first()
    .waitFor({ timeout })
    .catch(async (cause: unknown) => {
      throw new Error(`The page does not say ${String(text)}, but:\n${await textOf(page)}`, { cause });
    });

/** For `prepare`: the page's timeouts of requests pass eight times faster. */
export const hurry = async (page: Page): Promise<void> => {
  await page.addInitScript(() => {
    const timeout = AbortSignal.timeout.bind(AbortSignal);
    AbortSignal.timeout = (ms) => timeout(ms / 8);
  });
};

export const textOf = (page: Page): Promise<string> => page.locator("body").innerText();

/** Processor time of the page's own thread so far, whatever else the machine does. */
export async function secondsOfWork(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const { metrics } = await session.send("Performance.getMetrics");
  return metrics.find(({ name }) => name === "ThreadTime")?.value ?? Infinity;
}

/** Nothing to scroll sideways, and nothing that a screen reader or weak eyes cannot use. */
export async function expectUsable(page: Page): Promise<void> {
  const [width, room] = await page.evaluate(
    () => [document.documentElement.scrollWidth, innerWidth] as const,
  );
  expect(width, "nothing is wider than the screen").to.be.at.most(room);
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
  const found = violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`);
  expect(found).to.deep.equal([]);
}

export async function expectOnFirstScreen(page: Page, text: string | RegExp): Promise<void> {
  await says(page, text);
  const { y, height } = (await page.getByText(text).first().boundingBox())!;

  expect(y + height, String(text)).to.be.at.most(page.viewportSize()!.height);
}
