import { expect } from "chai";
import { formatEther } from "ethers";
import { network } from "hardhat";
import { judge } from "../../../committee/page/findings.ts";
import type { Answer, Finding } from "../../../committee/page/findings.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { explain } from "../../../committee/commands/explain.ts";
import type { CallChain } from "../../../app/check/chain.ts";
import { checkShown } from "../../../app/check/steps.ts";
import { castVote } from "../../../app/wallet.ts";
import type { Provider } from "../../../app/transaction.ts";
import type { CheckState } from "../../../committee/page/check-types.ts";
import type { HistoryState, PageState, VoteState } from "../../../committee/page/types.ts";
import { beginNextHour, eventually } from "../../fixtures/committee/aCommittee.ts";
import {
  deployGovernedChain,
  notesOf,
  startGovernedCommittee,
  untilBeforeVote,
} from "../../fixtures/committee/aGovernedCommittee.ts";
import type { GovernedChain, GovernedCommittee } from "../../fixtures/committee/aGovernedCommittee.ts";
import type { Proposal } from "../../fixtures/deployGovernance.ts";

describe("The page of a node on the real contracts", function () {
  this.timeout(300_000);
  let world: GovernedChain;
  let committee: GovernedCommittee;
  let harmless: Proposal;
  let hostile: Proposal;
  /** In an ordinary hour, before the vote. */
  let calm: PageState;

  const ask = async (path: string): Promise<unknown> => {
    const response = await fetch(`http://${committee.nodes.get(0)!.pageAddress!}${path}`);
    expect(response.headers.get("content-security-policy")).to.match(/^default-src 'none'/);
    return response.json();
  };
  const stateNow = async () => (await ask("/api/state")) as PageState;
  const voteNow = async (proposal = hostile): Promise<VoteState> =>
    (await stateNow()).votes.find(({ id }) => id === String(proposal.id))!;
  const isFixed = (proposal: Proposal) =>
    eventually("its class is fixed", async () =>
      (await stateNow()).votes.some(
        ({ id, risk }) => id === String(proposal.id) && risk?.reason === "scored",
      ),
    );

  before(async () => {
    world = await deployGovernedChain(await network.create());
    const { addresses } = world.chain;
    // The example's guardian is a precompile, which burns all gas that it is given.
    const chain = { ...addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined };
    committee = await startGovernedCommittee(world, [0, 1, 2, 3, 4], (member) =>
      member === 0 ? { config: { chain, page: { listen: "127.0.0.1:0" } } } : {},
    );
    await beginNextHour(world.chain);
    await eventually(
      "the markets are scored",
      async () => (calm = await stateNow()).markets[1]!.score !== null,
    );
    harmless = await world.proposeHarmless();
    await world.beginVote(harmless);
    await isFixed(harmless);
    await world.settle();
    hostile = await world.proposeHostile();
    await untilBeforeVote(world, hostile);
    await world.borrow(20);
    await world.beginVote(hostile);
    await isFixed(hostile);
  });

  after(() => committee.close());

  it("tells what a proposal does, its class, and the votes that it needs", async () => {
    const vote = await voteNow();
    expect(vote).to.include({ id: String(hostile.id), marketId: hostile.marketId, state: "active" });
    expect(vote.title).to.equal("A small correction");
    expect(vote.does.join(" ")).to.match(
      /90,000 VOTE worth USD [\d.]+ million \(\d+\.\d % of the treasury\) go from the treasury to 0x/,
    );
    expect(vote.calls.map(({ path }) => path)).to.deep.equal(["1", "2", "3"]);
    expect(vote.calls[1]!.problems.join()).to.contain("no contract");
    expect(vote.risk).to.include({
      class: "Strict",
      isFinal: true,
      elevatedFromBps: 1_000,
      strictFromBps: 3_000,
    });
    const { needed, neededWithoutGate } = vote.tally;
    expect(BigInt(needed!)).to.equal(2n * BigInt(neededWithoutGate!));
  });

  it("tells each market's score and price, and who contributed", () => {
    const { markets, committee: told } = calm;
    expect(markets.map(({ id }) => id)).to.have.members([...world.chain.marketIds]);
    expect(markets[1]!.score).to.include({ contributors: 5, status: "fresh" });
    expect(markets[1]!.priceUsd).to.be.within(190, 210);
    expect(markets[1]!.members).to.have.length(5);
    expect(
      markets[1]!.members.map(({ scoreBps }) => scoreBps),
      "the explanation leads from a calm day to a member's score",
    ).to.include(markets[1]!.movedBy!.reduce((sum, { bps }) => sum + bps, markets[1]!.baselineBps!));
    expect(told).to.include({ members: 7, needed: 5, isUnrated: true });
    expect(told.seats.map(({ silentFor }) => silentFor > 0)).to.deep.equal([
      false,
      false,
      false,
      false,
      false,
      true,
      true,
    ]);
  });

  it("tells a market's scores and prices hour by hour, though it has just been started", async () => {
    const { score, priceUsd, id } = calm.markets[1]!;
    let past: HistoryState;
    await eventually("the past is read", async () => {
      past = (await ask(`/api/history?market=${id}`)) as HistoryState;
      return "scoresBps" in past && past.scoresBps[0] !== null;
    });
    const at = past!.times.indexOf(score!.observedAt - (score!.observedAt % 3_600));
    expect(past!.scoresBps[at]).to.equal(score!.scoreBps);
    expect(past!.pricesUsd[at]).to.be.within(priceUsd! - 5, priceUsd! + 5);
    expect((await stateNow()).outcomes).to.not.equal(null);
    expect(await ask("/api/history?market=0x12")).to.deep.equal({ error: "This node knows no such market." });
  });

  it("claims nothing in its timeline while a pool of node.json does not answer", async () => {
    expect(await ask("/api/timeline")).to.include({ completeSince: null, restrictions: null });
  });

  it("tells a harmless proposal from a hostile one", async () => {
    expect((await voteNow(harmless)).risk).to.include({ class: "Low", riskBps: 0 });
    expect((await voteNow(harmless)).does[0]).to.match(
      /^100 VOTE worth USD [\d,]+ \(0.1 % of the treasury\) go from the treasury to 0x/,
    );
  });

  it("gives all that is needed to compute a proposal's score again", async () => {
    const { marketId, score } = await voteNow();
    const check = (await ask(`/api/check?market=${marketId}`)) as CheckState;
    const run = () => Promise.reject(new Error("no model runs"));
    const findings: Finding[] = [];
    for await (const finding of judge({
      report: check,
      grounds: check,
      shown: score!,
      by: "it",
      run,
      who: "I",
    }))
      findings.push(finding);
    expect(findings.map(({ isFine }) => isFine)).to.deep.equal([true, true, true, true]);
    expect(findings[0]!.text).to.equal("5 nodes signed it; 5 must.");
    expect(findings[2]!.text).to.match(/^I applied the rules to what node 0 read: \d+\.\d.%, the same\.$/);
  });

  /** "Check this score", with the wallet's chain or without. */
  const checked = async (vote: VoteState, check: CheckState, hasWallet = false) => {
    const { provider } = world.chain.connection;
    const call: CallChain = (to, data) =>
      provider.request({ method: "eth_call", params: [{ to, data }, "latest"] }).then(String, () => null);
    const noWallet = hasWallet ? null : "No wallet.";
    const request = { check, vote, chainId: 31_337, marketId: vote.marketId, score: vote.score!, noWallet };
    const all: Answer[] = [];
    for await (const one of checkShown(request, () => Promise.reject(new Error("no model runs")), call))
      all.push(one);
    const those = (isFine: boolean | null) =>
      all.filter((one) => one.isFine === isFine).map(({ text }) => text);
    return { failed: those(false).join(" "), open: those(null).join(" ") };
  };
  const checkOf = async ({ marketId }: VoteState) =>
    (await ask(`/api/check?market=${marketId}`)) as CheckState;

  it("lets a voter check the proposal, its class and its words, and says whom a check without a wallet trusts", async () => {
    const vote = await voteNow();
    expect(await checked(vote, await checkOf(vote), true)).to.deep.equal({ failed: "", open: "" });
    const { failed, open } = await checked(vote, await checkOf(vote));
    expect(failed).to.equal("");
    expect(open).to.include("trusts node 0, which serves this page, with the list of members");
  });

  it("fails that check where the page shows other words, another class, or another proposal's report", async () => {
    const [vote, grant] = [await voteNow(), await voteNow(harmless)];
    const check = await checkOf(vote);
    const lies: readonly (readonly [Partial<VoteState>, string])[] = [
      [{ does: grant.does }, "other things of its calls"],
      [{ calls: grant.calls }, "other things of its calls"],
      [{ text: grant.text }, "another text"],
      [{ risk: { ...vote.risk!, class: "Low" } }, "the votes needed are those of the class Low"],
      [{ risk: grant.risk, score: grant.score }, "this page shows less"],
      [{ id: grant.id }, "another proposal"],
      [{ governor: world.chain.addresses.oracle as Hex }, "another proposal"],
    ];
    for (const [lie, found] of lies)
      expect((await checked({ ...vote, ...lie }, check)).failed).to.include(found);
    const other = await checkOf(grant);
    const borrowed = { ...vote, risk: grant.risk, score: grant.score };
    expect((await checked(borrowed, other)).failed).to.include("another proposal");
    expect((await checked(borrowed, { ...other, marketId: vote.marketId })).failed).to.include(
      "another proposal",
    );
  });

  it("finds with a wallet what the node alone vouches for: the members, the oracle and the bands", async () => {
    const vote = await voteNow();
    const check = await checkOf(vote);
    const lax = {
      ...vote,
      risk: { ...vote.risk!, class: "Low", elevatedFromBps: 20_000, strictFromBps: 20_000 },
    } as const;
    expect((await checked(lax, check)).failed).to.equal("");
    expect((await checked(lax, check, true)).failed).to.include("another class, or other bands");
    const members = check.members.toReversed();
    expect((await checked(vote, { ...check, members }, true)).failed).to.include(
      "other members than this node says",
    );
    const domain = { ...check.domain, oracle: vote.governor };
    expect((await checked(vote, { ...check, domain }, true)).failed).to.include(
      "the governor asks the oracle",
    );
  });

  it("still lets a voter check a score that has not been sent again for five rounds", async () => {
    const store = committee.stores.get(0)!;
    const { marketId } = await voteNow();
    const roundsKept = () => store.proposalSnapshots(marketId, 0n).map(({ round }) => Number(round));
    let age = 0;
    for (let hours = 0; hours < 16 && age < 5; hours++) {
      const round = await beginNextHour(world.chain);
      await eventually("the round is over", () =>
        [...committee.nodes.values()].every((node) =>
          notesOf(node).some(
            (note) => note.marketId === marketId && note.round === round && note.outcome !== null,
          ),
        ),
      );
      age = Number(round) - (await checkOf(await voteNow())).header.round;
    }
    const vote = await voteNow();
    expect(age).to.equal(5);
    expect(await checked(vote, await checkOf(vote), true)).to.deep.equal({ failed: "", open: "" });
    expect(roundsKept()).to.have.length(4);
  });

  it("says why a proposal has its score, by the rules that speak against it", async () => {
    const page = `http://${committee.nodes.get(0)!.pageAddress!}`;
    const input = { market: hostile.marketId as Hex, page, round: undefined, chain: null, json: false };
    const lines: string[] = [];
    expect(await explain(input, (line) => void lines.push(line)), lines.join("\n")).to.equal(true);
    expect(lines[0]).to.match(/^A small correction: \d+\.\d % in round \d+/);
    expect(lines[3]).to.match(/^ +\+\d+\.\d % {2}[a-z ]+: /);
    expect(lines.at(-1)).to.equal("ok    Node 0 signed the explanation that it gives.");
  });

  it("answers what it does not know with a sentence", async () => {
    expect(await ask("/api/check?market=0x12")).to.deep.equal({ error: "This node knows no such market." });
    expect(await ask("/status")).to.deep.equal({ error: "There is no such page here." });
  });

  it("has a wallet's vote counted, and shows it", async () => {
    const { provider } = world.chain.connection;
    const { whale } = world.dao;
    const wallet: Provider = {
      request: ({ method, params }) =>
        method === "eth_requestAccounts"
          ? Promise.resolve([whale.address])
          : provider.request({ method, params: [...(params ?? [])] }),
    };
    const proposal = await voteNow();
    const input = {
      proposal,
      chainId: 31_337,
      support: "against",
      wallet,
      onState: () => undefined,
    } as const;
    expect(formatEther((await castVote(input))!)).to.equal("300000.0");
    expect(formatEther((await voteNow()).tally.against)).to.equal("300000.0");
    const again = await castVote(input).catch((error: unknown) => error);
    expect(again).to.have.property("message", "This account has voted already. Nothing was sent.");
  });
});
