// A DAO member's whole job on the real `breakwater dev`, in a browser of a phone's width and without a terminal.
import { expect } from "chai";
import { Contract, Interface, JsonRpcProvider, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Preview } from "../../committee/page/propose/types.ts";
import { aDev } from "./aDev.ts";
import type { Dev } from "./aDev.ts";
import { expectUsable, launchBrowser, says } from "./browser.ts";

const PATIENCE_MS = 120_000;
const STRANGER = `0x${"a1".repeat(20)}`;
const TREASURY_USDC = 500_000;

interface Parameters {
  readonly incentives: { readonly WETH: Readonly<Record<"emissionManager" | "asset" | "reward", string>> };
  readonly treasury: {
    readonly USDC: { readonly edges: readonly Readonly<Record<"from" | "refuge", string>>[] };
  };
}

interface DeploymentRecord {
  readonly contracts: Readonly<Record<string, { readonly address: string }>>;
}

const ABI = [
  "function getRewardsController() view returns (address)",
  "function getRewardsData(address, address) view returns (uint256, uint256 rate, uint256, uint256)",
  "function totalAssets() view returns (uint256)",
  "function totalCap() view returns (uint128 cap, uint256)",
  "function setTotalCap(uint128)",
];

describe("A member of the DAO in breakwater dev", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  const errors: Error[] = [];
  let dev: Dev;
  let browser: Browser;
  let page: Page;
  let chain: JsonRpcProvider;

  const see = (text: string | RegExp): Promise<void> => says(page, text, PATIENCE_MS);
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const open = (name: string | RegExp): Promise<void> => page.getByRole("link", { name }).first().click();
  const find = (label: string) => page.getByRole("main").getByLabel(label);
  const call = <Answer>(to: string, name: string, ...args: string[]): Promise<Answer> =>
    new Contract(to, ABI, chain).getFunction(name)(...args) as Promise<Answer>;

  /** From the chain: what Aave's controller pays a day, and the dollars in both vaults. */
  async function readFunds(): Promise<{ perDay: number; normal: number; refuge: number }> {
    const file = join(dirname(dev.recordFile), "../parameters/dev.json");
    const { incentives, treasury } = JSON.parse(readFileSync(file, "utf8")) as Parameters;
    const { emissionManager, asset, reward } = incentives.WETH;
    const { from, refuge } = treasury.USDC.edges[0]!;

    const controller = await call<string>(emissionManager, "getRewardsController");
    const { rate } = await call<{ rate: bigint }>(controller, "getRewardsData", asset, reward);
    const readHeld = async (vault: string): Promise<number> =>
      Number(await call<bigint>(vault, "totalAssets")) / 1e6;

    return {
      perDay: Math.round(Number(rate * 86_400n) / Number(parseEther("1"))),
      normal: await readHeld(from),
      refuge: await readHeld(refuge),
    };
  }

  async function addChange(
    kind: string,
    picks: Record<string, string | RegExp>,
    texts: Record<string, string>,
  ): Promise<void> {
    await find("Kind of change").selectOption(kind);
    for (const [label, text] of Object.entries(picks)) {
      const select = page.getByRole("main").getByRole("combobox", { name: label, exact: true });
      await select.selectOption(await select.locator("option", { hasText: text }).first().elementHandle());
    }
    for (const [label, text] of Object.entries(texts)) await find(label).fill(text);

    await press("Add to the proposal");
  }

  async function openForm(): Promise<void> {
    await open("Votes");
    await open("New proposal");
  }

  async function deleteDraft(): Promise<void> {
    await page.getByText("Share or delete this proposal").click();
    await press("Delete the proposal");
  }

  async function preview(): Promise<Preview> {
    const answer = page.waitForResponse("**/api/preview");
    await page.getByRole("button", { name: /^Preview/ }).click();

    return (await (await answer).json()) as Preview;
  }

  /** Checks that the wallet gets the previewed transaction. */
  async function propose(): Promise<void> {
    const previewed = await preview();
    expect(previewed, JSON.stringify(previewed)).to.include({ failure: null, refusal: null });

    const sent = page.waitForRequest(
      (request) => request.postData()?.includes("eth_sendTransaction") === true,
    );
    await press("Sign and propose");
    expect(((await sent).postDataJSON() as { params: object[] }).params[0]).to.include(previewed.transaction);
    await see("Proposed.");
  }

  async function skip(news: string): Promise<void> {
    await press("Skip to the vote's next stage");
    await see(news);
  }

  async function pass(title: string, reason = ""): Promise<void> {
    await open("Votes");
    await open(new RegExp(title));
    await skip(`${title}” has opened.`);
    await find("Your reason").fill(reason);
    await press("Vote for");
    await see("You voted for");

    await skip(`${title}” has closed.`);
    await press("Queue");
    await see("It can be executed in");
    await skip("This vote can be executed now.");
    await see("Anybody may execute it now.");
    await press("Execute");
    await see("Passed and executed");
  }

  before(async () => {
    dev = await aDev();
    chain = new JsonRpcProvider(dev.rpcUrl, undefined, { cacheTimeout: -1 });
    browser = await launchBrowser();
    page = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    page.on("pageerror", (error) => errors.push(error));

    await page.goto(dev.pageUrl);
    await page.getByText("Test chain: move a price or skip time").click();
  });

  after(async () => {
    chain.destroy();
    await dev.stop();
    await browser.close();
  });

  afterEach(() => {
    expect([...new Set(errors.map(String))]).to.deep.equal([]);
  });

  it("is warned of liquidations and of a call that fails, and loses the preview with any change", async () => {
    await openForm();
    await addChange("Change a ratio or a cap", { Asset: /^WETH/, Term: "LTV" }, { "New value": "40" });
    await preview();
    await page.getByRole("button", { name: "Sign and propose" }).waitFor();

    await addChange(
      "Change a ratio or a cap",
      { Asset: /^WETH/, Term: "liquidation threshold" },
      { "New value": "45" },
    );
    expect(await page.getByRole("button", { name: "Sign and propose" }).count()).to.equal(0);
    await preview();
    await see(/It would make \d+ loans with USD\s[\d,]+ of debt liquidatable at once/);

    await addChange(
      "Pay from the treasury",
      { Token: /^WETH/ },
      { Amount: "99999", "Recipient's address": STRANGER },
    );
    await preview();
    await see("A call would fail");
    expect(await page.getByRole("button", { name: "Sign and propose" }).count()).to.equal(0);

    await deleteDraft();
  });

  it("keeps a proposal over a reload and in a link, and gives a Safe a file of the previewed call", async () => {
    await addChange("Change a ratio or a cap", { Asset: "LINK", Term: "LTV" }, { "New value": "67" });
    await addChange("Only while a score is low", { Score: "WETH" }, { Below: "30" });
    await find("Title").fill("Raise the LTV of LINK");
    await find("Why, in Markdown").fill(
      "LINK is **deep** enough für 67 %.\n\n![x](https://example.org/x.png) <b>raw</b>",
    );

    await page.reload();
    await page.getByText("Test chain: move a price or skip time").click();
    expect(await find("Change 2").first().inputValue()).to.equal("only if WETH's score is below 30 %");
    await page.getByText("Share or delete this proposal").click();
    const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
    const own = await preview();

    const other = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
    await other.goto(link);
    await other.getByText("Propose from a Safe").click();
    await other.getByLabel("The Safe's address").fill(STRANGER);
    await other.getByRole("button", { name: "Preview" }).click();
    await says(other, "This account may not propose: it has 0 votes", PATIENCE_MS);

    const file = await other.getByRole("link", { name: /Safe's Transaction Builder/ }).getAttribute("href");
    const batch = JSON.parse(decodeURIComponent(file!.replace(/^[^,]*,/, ""))) as {
      transactions: object[];
    };
    expect(batch.transactions).to.have.length(1);
    expect(batch.transactions[0]).to.include(own.transaction);
    await other.context().close();
  });

  it("changes a ratio under a condition, and gives a reason", async () => {
    await see("Expected class: Low. It then needs 40,000 votes.");
    await see(/voting opens about .*, and closes about .* It can be executed from/);
    await see("Its condition holds now.");
    await expectUsable(page);
    await propose();

    await pass("Raise the LTV of LINK", "Liquidity has doubled – I checked.");
    await see("Liquidity has doubled – I checked.");
    const stages = page.locator(".timeline li", { has: page.locator(".transaction") });
    await stages.nth(2).waitFor();
    expect((await stages.allInnerTexts()).map((text) => /^(\w+)\s.*UTC/.exec(text)?.[1])).to.deep.equal([
      "Proposed",
      "Queued",
      "Executed",
    ]);

    await page.getByText("The whole text").click();
    await page.locator(".their-words strong", { hasText: "deep" }).waitFor();
    expect(await page.locator(".their-words img").count()).to.equal(0);
    await see("<b>raw</b>");
    await expectUsable(page);

    await open("Markets");
    await page
      .getByRole("listitem", { name: "LINK", exact: true })
      .filter({ hasText: /LTV67\.0\s%/ })
      .waitFor();
  });

  it("proposes to reopen a frozen market, and is warned while the price is still wrong", async () => {
    await open("Markets");
    await page.getByRole("complementary").getByLabel("Asset").selectOption("LINK");
    await press("Stick the feed");
    await see("The market is frozen.");

    await page.getByRole("alert").getByRole("link", { name: "Propose to reopen" }).click();
    await find("Change 1").first().waitFor();
    await propose();
    await see("The price of LINK is still wrong");

    // Voters are warned by the calls, for as long as the price is wrong.
    await open("Votes");
    await open(/Reopen LINK/);
    await see("The price of LINK is still wrong");
    await press("Release the feed");
    await page.getByText("The price of LINK is still wrong").first().waitFor({ state: "hidden" });
  });

  it("moves and pays treasury funds by vote", async () => {
    await openForm();
    await addChange("Move treasury funds", { From: "lendUSDC", To: "own balance" }, { Amount: "20000" });
    await addChange("Move treasury funds", { From: "own balance", To: "safeUSDC" }, { Amount: "15000" });
    await addChange(
      "Pay from the treasury",
      { Token: /^USDC/ },
      { Amount: "5000", "Recipient's address": STRANGER },
    );
    await propose();
    await page.getByText("All calls").click();
    await see("Moves 20,000 USDC from lendUSDC to the treasury's balance.");
    await see(/Lets safeUSDC take 15,000 USDC/);
    await see("Moves 15,000 USDC from the treasury's balance to safeUSDC.");
    await pass("Move treasury funds");

    expect(await readFunds()).to.include({ normal: TREASURY_USDC - 20_000, refuge: 15_000 });
  });

  it("suspends the rewards and, with a pasted file, the treasury's moves, and gets a button on Markets to undo each", async () => {
    const record = JSON.parse(readFileSync(dev.recordFile, "utf8")) as DeploymentRecord;
    const to = record.contracts["USDCTreasuryRebalancer"]!.address;
    const data = new Interface(ABI).encodeFunctionData("setTotalCap", [0]);
    const readCap = async (): Promise<bigint> => (await call<{ cap: bigint }>(to, "totalCap")).cap;
    expect((await readFunds()).perDay).to.equal(864);

    await openForm();
    await addChange("Suspend or resume rewards", {}, {});
    await page.getByText("Calls from a file").click();
    await find("Paste a file").fill(JSON.stringify([{ to, data }]));
    await find("Title").fill("Stop the moves");
    await propose();
    await pass("Stop the moves");
    expect([await readCap(), (await readFunds()).perDay]).to.deep.equal([0n, 0]);

    await open("Markets");
    await open("Propose to resume");
    expect(await find("Change 1").first().inputValue()).to.match(/ at 864 a day$/);
    expect(await preview()).to.include({ failure: null, refusal: null });
    await deleteDraft();

    await open("Markets");
    await see("Limited all moves of the treasury to 0 USDC a day.");
    await open("Propose to let the score decide");
    await see("It will be 1,000,000 USDC");
    await expectUsable(page);
    expect(await preview()).to.include({ failure: null, refusal: null });
  });

  it("sees the own votes, and changes the delegate without an open proposal", async () => {
    await open("Votes");
    await see("No vote is open");
    await open("My votes and delegate");
    await see("You have 65,000 votes. You are your own delegate.");
    await see("“Stop the moves” You voted for.");

    await find("Delegate's address").fill(STRANGER);
    await press("Delegate");
    await see(`You have 0 votes. Your own tokens count for your delegate, ${STRANGER}.`);
    await expectUsable(page);
  });
});
