import { expect } from "chai";
import { network } from "hardhat";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  playRound,
  startCommittee,
  statusOf,
} from "../../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain, RunningCommittee } from "../../../fixtures/committee/aCommittee.ts";
import { aMarket } from "../../../fixtures/deployOracle.ts";

const BROKEN_FEED = `0x${"0b".repeat(20)}`;

const setFeedCode = ({ connection }: CommitteeChain, code: string): Promise<unknown> =>
  connection.ethers.provider.send("hardhat_setCode", [BROKEN_FEED, code]);

/** Answers every call that names the feed as geth answers one that has run for too long. */
function abortCallsToFeed({ connection: { provider } }: CommitteeChain): Promise<unknown> {
  const request = provider.request.bind(provider);
  const aborted = Object.assign(new Error("execution aborted (timeout = 5s)"), { code: -32_000 });

  provider.request = (call) =>
    call.method === "eth_call" && JSON.stringify(call.params).includes(BROKEN_FEED.slice(2))
      ? Promise.reject(aborted)
      : request(call);
  return Promise.resolve();
}

const connection = await network.create();

describe("One round of seven nodes on the real contracts", () => {
  let committee: RunningCommittee;
  afterEach(() => committee.close());

  for (const [fault, breakFeed] of [
    ["is no contract", (chain) => setFeedCode(chain, "0x")],
    ["uses up all gas", (chain) => setFeedCode(chain, "0xfe")],
    ["takes longer than the endpoint allows", abortCallsToFeed],
  ] satisfies [string, (chain: CommitteeChain) => Promise<unknown>][])
    it(`fails while a market's feed ${fault}, and goes on once the DAO has replaced that feed`, async () => {
      const chain = await connection.networkHelpers.loadFixture(deployCommitteeChain);
      const [first, second] = chain.feedAddresses as [string, string];
      const useFeeds = (...feeds: string[]) =>
        chain.oracle.configureMarkets(feeds.map((referenceFeed, i) => aMarket(i, { referenceFeed })));

      await breakFeed(chain);
      committee = await startCommittee(chain);

      await useFeeds(first, BROKEN_FEED);
      const round = await beginNextHour(chain);
      await eventually("every node has failed", () =>
        [...committee.nodes.values()]
          .map((node) => statusOf(node).lastRound)
          .every((last) => last?.round === round && last.outcome === "failed"),
      );

      await useFeeds(first, second);

      expect((await playRound(chain)).contributors).to.equal(7n);
    });
});
