import { writeFileSync } from "node:fs";
import { MaxUint256, WeiPerEther, toQuantity } from "ethers";
import type { Page } from "playwright-core";
import type { PanelAction, PanelState } from "../../../scripts/dev/panel-types.ts";
import type { Dev } from "../aDev.ts";
import { findReserve } from "./contracts.ts";
import type { Contracts } from "./contracts.ts";
import type { VoteFacts } from "./facts.ts";

/** Carries out the walk's steps: in a tab of its own, in a terminal, or with the visitor's key, as a second device would. */
export class Actor {
  readonly #page: Page;
  readonly #dev: Dev;
  readonly #contracts: Contracts;

  constructor(page: Page, dev: Dev, contracts: Contracts) {
    this.#page = page;
    this.#dev = dev;
    this.#contracts = contracts;
  }

  /** Presses a button on a vote's page, and waits until its transaction is mined. */
  async send(vote: VoteFacts, button: string): Promise<void> {
    await this.#open(`vote/${vote.marketId}`);

    const sent = this.#page.waitForResponse(
      (response) => response.request().postData()?.includes("eth_sendTransaction") === true,
    );
    await this.#press(button);

    const { result, error } = (await (await sent).json()) as { result?: string; error?: { message: string } };
    if (result === undefined) throw new Error(`"${button}" was refused: ${error?.message ?? ""}`);
    await this.#contracts.provider.waitForTransaction(result);
  }

  /** Resolves with the panel's news. */
  async skipTo(vote: VoteFacts): Promise<string> {
    await this.#open(`vote/${vote.marketId}`);

    return this.#pressInPanel("Skip to the vote's next stage");
  }

  /** Resolves with the panel's news. */
  async changeFeed(button: string, symbol: string, percent = 0): Promise<string> {
    await this.#open("markets");
    await this.#page.getByRole("complementary").getByLabel("Asset").selectOption(symbol);
    await this.#page.getByLabel("Change in %").fill(String(percent));

    return this.#pressInPanel(button);
  }

  async propose(text: string): Promise<void> {
    writeFileSync(this.#dev.proposalFile, text);
    await this.#dev.propose("--accept Strict");
  }

  async protect(expiry: number): Promise<void> {
    const { deleverager, collateralToken } = this.#contracts;
    const terms = {
      collaterals: [findReserve(this.#contracts, "WETH").asset],
      debts: [findReserve(this.#contracts, "USDC").asset],
      lowTrigger: 115_00,
      highTrigger: 124_00,
      maxFee: 2_50,
      expiry,
    };

    await (await deleverager.protect(terms, [])).wait();
    await (await collateralToken.approve(deleverager, MaxUint256)).wait();
  }

  async revokeTerms(): Promise<void> {
    await (await this.#contracts.deleverager.revoke()).wait();
  }

  async revokeAllowance(): Promise<void> {
    const { deleverager, collateralToken } = this.#contracts;

    await (await collateralToken.approve(deleverager, 0)).wait();
  }

  /** As the DAO's timelock, without its vote. */
  async lift(symbol: string): Promise<void> {
    const { provider, timelock, configurator } = this.#contracts;
    const from = await timelock.getAddress();
    const { asset } = findReserve(this.#contracts, symbol);
    const call = await configurator.setReserveFreeze.populateTransaction(asset, false);

    await provider.send("hardhat_impersonateAccount", [from]);
    await provider.send("hardhat_setBalance", [from, toQuantity(WeiPerEther)]);
    await provider.waitForTransaction(
      (await provider.send("eth_sendTransaction", [{ ...call, from }])) as string,
    );
  }

  async restartNode(): Promise<void> {
    const body = JSON.stringify({ action: "restart", node: 0 } satisfies PanelAction);
    const response = await fetch(`${this.#dev.pageUrl}dev/action`, { method: "POST", body });

    if (!response.ok) throw new Error(`The node was not restarted: ${await response.text()}`);
  }

  /** The symbols whose feeds the panel has stuck. */
  async listStuck(): Promise<readonly string[]> {
    const { assets } = (await (await fetch(`${this.#dev.pageUrl}dev/state`)).json()) as PanelState;

    return assets.filter(({ isStuck }) => isStuck).map(({ symbol }) => symbol);
  }

  async #open(path: string): Promise<void> {
    await this.#page.goto("about:blank");
    await this.#page.goto(`${this.#dev.pageUrl}#/${path}`);
  }

  #press(name: string): Promise<void> {
    return this.#page.getByRole("button", { name, exact: true }).click();
  }

  async #pressInPanel(button: string): Promise<string> {
    const answered = this.#page.waitForResponse("**/dev/action");
    await this.#press(button);
    await answered;

    const news = this.#page.getByRole("complementary", { name: "Test chain" }).getByRole("status");
    return news.filter({ hasNotText: "the nodes are at work" }).innerText();
  }
}
