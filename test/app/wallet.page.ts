import { parseEther } from "ethers";
import type { Page } from "playwright-core";
import { expect } from "chai";
import { SELECTORS } from "../../app/wallet.ts";
import { HAS_VOTED } from "../../committee/proposals/chain/governors/getters.ts";
import { aState, aVote } from "./aState.ts";
import { expectUsable, says, stateOf, textOf, visit } from "./browser.ts";
import { BEGUN, WETH_MARKET } from "./sixProposals.ts";

/** How a wallet of the test behaves; it is on the vote's chain and has 25,000 votes unless this says otherwise. */
interface Manners {
  readonly name?: string;
  readonly chainId?: number;
  /** It must be told of the vote's chain before it can switch. */
  readonly isNetworkUnknown?: boolean;
  readonly votes?: number;
  /** Null where the governor does not answer. */
  readonly hasVoted?: boolean | null;
  /** Whether its owner has connected it to the page before. */
  readonly isConnected?: boolean;
  /** The data of the account's events at the governor; its endpoint refuses the search without them. */
  readonly events?: readonly string[];
  /** What becomes of the transaction. */
  readonly sends?: "mined" | "reverted" | "refused" | "never" | "under another hash" | "lost";
}

const MISTYPED = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BD";

const word = (value: bigint) => `0x${value.toString(16).padStart(64, "0")}`;

/** Puts a wallet into the page as an extension would: it announces itself, and answers as it is told to. */
const wallet = (manners: Manners) => async (page: Page) => {
  const answers: Readonly<Record<string, string>> = {
    [SELECTORS["proposalSnapshot(uint256)"]]: word(7n),
    [SELECTORS["getVotes(address,uint256)"]]: word(parseEther(String(manners.votes ?? 25_000))),
    [HAS_VOTED[0]]: manners.hasVoted === null ? "0x" : word(manners.hasVoted === true ? 1n : 0n),
    // Defeated: the vote is over.
    [SELECTORS["state(uint256)"]]: word(3n),
  };
  await page.addInitScript(
    ({ name, chainId, sends, answers, hasVoted, isConnected, events, isNetworkUnknown }) => {
      let chain = chainId;
      let isUnknown = isNetworkUnknown;
      const mined = sends === "mined" ? "0x1" : "0x0";
      const replies: Record<string, (params: readonly unknown[]) => unknown> = {
        eth_accounts: () => (isConnected ? ["0x00000000000000000000000000000000000000a1"] : []),
        eth_getLogs: () => events?.map((data) => ({ data })) ?? Promise.reject(new Error("Range too wide.")),
        eth_requestAccounts: () => ["0x00000000000000000000000000000000000000a1"],
        eth_chainId: () => `0x${chain.toString(16)}`,
        wallet_addEthereumChain: ([added]) => {
          isUnknown = (added as { rpcUrls: readonly string[] }).rpcUrls.length === 0;
        },
        wallet_switchEthereumChain: ([to]) => {
          if (isUnknown) throw Object.assign(new Error("Unrecognized chain."), { code: 4902 });
          chain = Number((to as { chainId: string }).chainId);
          return null;
        },
        eth_call: ([call]) => {
          const selector = (call as { data: string }).data.slice(0, 10);
          const isCounted = sends === "under another hash" && "sent" in globalThis && selector === hasVoted;
          return isCounted ? `0x${"1".padStart(64, "0")}` : answers[selector];
        },
        eth_sendTransaction: ([sent]) => {
          Object.assign(globalThis, { sent });
          if (sends === "refused")
            throw Object.assign(new Error("User rejected the request."), { code: 4001 });
          return sends === "never" ? new Promise(() => undefined) : `0x${"ab".repeat(32)}`;
        },
        eth_getTransactionReceipt: () =>
          sends === "mined" || sends === "reverted" ? { status: mined } : null,
      };
      const provider = {
        request: ({ method, params = [] }: { method: string; params?: readonly unknown[] }) =>
          Promise.resolve().then(() => replies[method]?.(params)),
      };
      const detail = Object.freeze({ info: { uuid: name, name, icon: "data:,", rdns: "test" }, provider });
      const announce = () => dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail }));
      addEventListener("eip6963:requestProvider", announce);
      announce();
    },
    {
      name: manners.name ?? "Test wallet",
      chainId: manners.chainId ?? 31_337,
      sends: manners.sends ?? "mined",
      answers,
      isConnected: manners.isConnected,
      events: manners.events,
      isNetworkUnknown: manners.isNetworkUnknown,
      hasVoted: HAS_VOTED[0],
    },
  );
};

const vote = aVote("hidden");
const path = `vote/${vote.marketId}`;
const against = (page: Page) => page.getByRole("button", { name: "Vote against" }).click();

describe("Voting with a wallet", () => {
  it("goes from the click to the count, and shows the new tally without a reload", () => {
    let tally = vote.tally;
    const routes = { "/api/state": () => Promise.resolve(aState({ votes: [{ ...vote, tally }] })) };
    return visit({ path, routes, prepare: wallet({}) }, async (page) => {
      await says(page, "Against 0");
      tally = { ...tally, against: parseEther("25000").toString() };
      await against(page);
      await says(page, "Counted: 25,000 votes against.");
      await says(page, "Against 25,000");
      const sent = await page.evaluate(
        () => (globalThis as unknown as { sent: { to: string; data: string } }).sent,
      );
      expect(sent.to).to.equal(vote.governor);
      expect(sent.data).to.equal(`0x56781388${word(BigInt(vote.id)).slice(2)}${word(0n).slice(2)}`);
      await expectUsable(page);
    });
  });

  const eventOf = (id: bigint, side: bigint): string => `${word(id)}${word(side).slice(2)}`;
  const earlier: readonly (readonly [sentence: string, events?: readonly string[]])[] = [
    ["You voted against", [eventOf(1n, 1n), eventOf(BigInt(vote.id), 0n)]],
    ["You have voted"],
  ];
  for (const [sentence, events] of earlier) {
    it(`says "${sentence}" after a reload, on the card too, and offers no second vote`, () =>
      visit(
        { prepare: wallet({ isConnected: true, hasVoted: true, ...(events && { events }) }) },
        async (page) => {
          await says(page, "Connected: 0x0000…00a1");
          await page.locator(`a[href$="${vote.marketId}"]`, { hasText: `${sentence}.` }).click();

          await says(page, `${sentence}, with 25,000 votes.`);
          expect(await page.getByRole("button", { name: "Vote for" }).count()).to.equal(0);
        },
      ));
  }

  it("lists the account's vote under the voters before the node has, also after the vote", () => {
    const voters = { count: 0, asOf: BEGUN, largest: [] };
    const tally = { ...vote.tally, for: "0", against: parseEther("25000").toString() };
    const routes = stateOf(aState({ votes: [{ ...vote, state: "defeated", tally, voters }] }));
    const prepare = wallet({ isConnected: true, hasVoted: true, events: [eventOf(BigInt(vote.id), 0n)] });

    return visit({ path, routes, prepare }, async (page) => {
      await says(page, "1 address voted.");
      expect(await page.locator(".voters tbody tr").allInnerTexts()).to.deep.equal(["You\tAgainst\t25,000"]);
    });
  });

  it("says so where the governor does not tell whether the account has voted", () =>
    visit({ path, prepare: wallet({ isConnected: true, hasVoted: null }) }, (page) =>
      says(page, "The governor does not tell whether you have voted."),
    ));

  it("shows no account until the wallet is connected", () =>
    visit({ path, prepare: wallet({}) }, async (page) => {
      await page.getByRole("button", { name: "Connect wallet" }).click();

      await says(page, "Connected: 0x0000…00a1");
      await says(page, "You have 25,000 votes.");
    }));

  it("can be done with the keyboard alone, from the first page to the count", () =>
    visit({ prepare: wallet({}) }, async (page) => {
      await says(page, "Open votes");
      await page.keyboard.press("Tab");
      await page.keyboard.press("Enter");
      expect(await page.evaluate(() => document.activeElement?.id)).to.equal("main");
      // Past "Connect wallet", to the first card.
      await page.keyboard.press("Tab");
      await page.keyboard.press("Tab");
      await page.keyboard.press("Enter");
      await says(page, "What its calls do");
      const isReached = () => page.evaluate(() => document.activeElement?.textContent === "Vote against");
      for (let i = 0; i < 30 && !(await isReached()); i++) await page.keyboard.press("Tab");
      await page.keyboard.press("Enter");
      await says(page, "Counted: 25,000 votes against.");
    }));

  const failures: readonly (readonly [string, Manners, string])[] = [
    ["is cancelled", { sends: "refused" }, "You cancelled. Nothing was sent."],
    [
      "comes too late",
      { sends: "reverted" },
      "Your vote was not counted: voting had ended. The network fee is spent.",
    ],
    ["has no votes", { votes: 0 }, "This account had no votes when the vote began. Nothing was sent."],
    ["has voted", { hasVoted: true }, "This account has voted already. Nothing was sent."],
    ["is sped up, or sent by a Safe", { sends: "under another hash" }, "Counted: 25,000 votes against."],
    [
      "is never mined",
      { sends: "lost" },
      "Your vote was not counted: voting ended before it reached the chain.",
    ],
  ];
  for (const [what, manners, sentence] of failures) {
    it(`ends in a sentence when it ${what}`, () =>
      visit({ path, prepare: wallet(manners) }, async (page) => {
        await against(page);
        await says(page, sentence);
        expect(await page.getByRole("button", { name: "Vote against" }).isEnabled()).to.equal(true);
      }));
  }

  it("says where to look when the wallet does not answer, and asks it no second time until that is checked", () => {
    const prepare = async (page: Page) => {
      await page.clock.install();
      await wallet({ sends: "never" })(page);
    };
    return visit({ path, prepare }, async (page) => {
      await against(page);
      await says(page, "Confirm in your wallet.");
      await page.clock.runFor(8_000);
      await says(page, "Your wallet has not answered. Look for its window.");
      expect(await page.getByRole("button", { name: "Vote against" }).isEnabled()).to.equal(false);

      await page.getByRole("button", { name: "I have checked my wallet" }).click();
      await against(page);
      await says(page, "Confirm in your wallet.");
    });
  });

  it("does not execute a proposal before its time, or while its condition fails", () => {
    const steps = { queue: "0x01", execute: "0x02", value: "0" } as const;
    const conditions = [{ marketId: WETH_MARKET, belowBps: 4_300, nowBps: null, holds: false }];
    const queued = { ...vote, state: "queued", steps } as const;
    const votes = [
      { ...queued, executableAt: BEGUN + 3 * 86_400 },
      { ...queued, id: "7", marketId: "0x07" as const, conditions },
    ];
    return visit({ path, routes: stateOf(aState({ votes })), prepare: wallet({}) }, async (page) => {
      const isOffered = () => page.getByRole("button", { name: "Execute" }).isEnabled();
      await says(page, "It can be executed in 2 days");
      expect(await isOffered()).to.equal(false);
      await page.evaluate(() => (location.hash = "#/vote/7"));
      await says(page, "It cannot be executed while its condition on WETH fails.");
      expect(await isOffered()).to.equal(false);
    });
  });

  it("offers to change the network when the wallet is on another", () =>
    visit({ path, prepare: wallet({ chainId: 137 }) }, async (page) => {
      await against(page);
      await says(page, "Your wallet is on Polygon, this vote on chain 31337.");
      await page.getByRole("button", { name: "Switch" }).click();
      await says(page, "Your wallet is on chain 31337. You can vote.");
      await against(page);
      await says(page, "Counted: 25,000 votes against.");
    }));

  it("offers to add a network that the wallet does not know", () => {
    const routes = stateOf(aState({ chainId: 8_453 }));

    return visit({ path, routes, prepare: wallet({ chainId: 1, isNetworkUnknown: true }) }, async (page) => {
      await against(page);
      await page.getByRole("button", { name: "Switch" }).click();

      await says(page, "Your wallet is on Base. You can vote.");
    });
  });

  it("says what to do if the wallet cannot connect because another request is open", () => {
    const prepare = async (page: Page) => {
      await page.addInitScript(`window.ethereum = { request: () => Promise.reject({ code: -32002 }) }`);
    };

    return visit({ path, prepare }, async (page) => {
      await page.getByRole("button", { name: "Connect wallet" }).click();

      await says(page, "Another request may be open in your wallet. Answer it there");
    });
  });

  it("delegates to no address whose checksum fails", () => {
    const routes = stateOf(aState({ votes: [{ ...vote, token: `0x${"70".repeat(20)}` }] }));

    return visit({ path, routes, prepare: wallet({}) }, async (page) => {
      const button = page.getByRole("button", { name: "Delegate", exact: true });
      await page.getByText("Delegate your votes").click();
      await says(page, "the next proposals need more votes, up to the class Strict.");

      await page.getByLabel("Delegate's address").fill(MISTYPED);
      await says(page, "The delegate has a wrong digit");
      expect(await button.isEnabled()).to.equal(false);

      await page.getByLabel("Delegate's address").fill(MISTYPED.replace(/D$/, "C"));
      await page.getByText("Copy the transaction,").nth(1).waitFor();
      expect(await button.isEnabled()).to.equal(true);
    });
  });

  it("looks up no loan by an address whose checksum fails", () =>
    visit({ path: `loan/${MISTYPED}` }, (page) => says(page, "The borrower has a wrong digit")));

  it("lets people choose between two wallets on any tab, and remembers that", () => {
    const prepare = async (page: Page) => {
      await wallet({ name: "One", votes: 0 })(page);
      await wallet({ name: "Two" })(page);
    };
    return visit({ path, prepare }, async (page) => {
      await page.getByRole("link", { name: "My loan" }).click();
      await page.getByLabel("Wallet").selectOption("Two");
      await page.goBack();
      await page.reload();

      await against(page);
      await says(page, "Counted: 25,000 votes against.");
    });
  });

  it("gives the transaction to those without a wallet", () =>
    visit({ path, permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
      await page.getByRole("button", { name: "How to vote" }).click();
      await page.getByText("Copy the transaction,").click();
      await page.getByLabel("Vote for").check();
      expect(await page.getByLabel("To", { exact: true }).inputValue()).to.equal(vote.governor);
      expect(await page.getByLabel("Data", { exact: true }).inputValue()).to.match(
        /^0x56781388[0-9a-f]{127}1$/,
      );
      await page.getByRole("button", { name: "Copy data" }).click();
      await says(page, "Copied");
      expect(await page.evaluate(() => navigator.clipboard.readText())).to.match(
        /^0x56781388[0-9a-f]{127}1$/,
      );
      expect(await textOf(page)).to.include("Reading needs no wallet.");
      await expectUsable(page);
    }));

  it("takes no votes once they are over", () =>
    visit({ path, routes: stateOf(aState({ votes: [{ ...vote, state: "defeated" }] })) }, async (page) => {
      await says(page, "Defeated: 70,000 votes short.");
      expect(await page.locator(".cast").count()).to.equal(0);
    }));
});
