import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { asText } from "../../../scripts/proposals/text.ts";
import { aCall } from "../../committee/proposals/aJudgedCall.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { VOTE_TERMS, deployGovernance, percentOfVotes } from "../../fixtures/deployGovernance.ts";
import type { GovernanceOptions } from "../../fixtures/deployGovernance.ts";
import { openTestReviewer } from "./aReviewer.ts";

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;
const FRESH_BLOCKS = 7_200;

type TestDao = Awaited<ReturnType<typeof deployGovernance>>;

describe("The review of a draft", () => {
  const cache = mkdtempSync(join(tmpdir(), "breakwater-foresee-"));
  after(() => {
    rmSync(cache, { recursive: true });
  });

  async function openFor(dao: TestDao) {
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    const governor = lowerHex(await dao.governor.getAddress());

    return openTestReviewer(hardhatRpc(provider), governor, { cache, multicall, "from-block": 0 });
  }

  /** A harmless draft's review, and what the nodes' rules make of the same proposal once voting has opened. */
  async function compare(options: Partial<GovernanceOptions>, prepare: (dao: TestDao) => Promise<unknown>) {
    const dao = await deployGovernance(connection, options);
    const reviewer = await openFor(dao);
    await prepare(dao);

    const action = aCall(lowerHex(dao.stranger.address), "0x");
    const draft = await reviewer.reviewNewProposal(
      { description: "Nothing", actions: [action] },
      await reviewer.read(),
      lowerHex(dao.proposer.address),
    );

    const proposal = await dao.propose([{ target: action.target, data: "0x" }], "Nothing");
    if (options.token === "BlockVotes")
      await networkHelpers.mine(Number(await dao.governor.votingDelay()) + 2);
    else await dao.untilVote(proposal);

    const read = await reviewer.read();
    const scored = await reviewer.reviewProposal(read.history.proposals[0]!, read);
    expect(draft.review).to.deep.equal(scored.review);
    return draft;
  }

  const age = (): Promise<void> => networkHelpers.mine(FRESH_BLOCKS + 1);

  it("is Low only so far where power is old and the vote is long, and says what can still change", async () => {
    const draft = await compare({}, age);

    expect(draft.review.class).to.equal("Low");
    expect(asText(draft))
      .to.contain("Low so far.")
      .and.to.contain("Not known yet:\n  - Who votes.")
      .and.not.to.contain("all of it was checked");
  });

  it("has the nodes' class on a young chain, where all power is new", async () => {
    const draft = await compare({}, () => Promise.resolve());

    expect(draft.review.class).to.equal("Strict");
    expect(draft.why.join()).to.contain("changed hands");
  });

  it("counts a delegation in the newest block", async () => {
    const draft = await compare({}, async ({ token, whale, stranger }) => {
      await age();
      await token.connect(whale).delegate(stranger);
    });

    expect(draft.review.class).to.equal("Strict");
  });

  it("has the nodes' score where the governor's times are short", async () => {
    const voteTerms = { ...VOTE_TERMS, votingDelay: 60, votingPeriod: 43_200, voteExtension: 600 };
    const draft = await compare({ voteTerms }, age);

    expect(draft.why).to.deep.equal(["it can take effect 60.0 hours after it was proposed"]);
  });

  it("knows that power ages during a delay that counts blocks", async () => {
    const voteTerms = {
      ...VOTE_TERMS,
      votingDelay: FRESH_BLOCKS + 10,
      votingPeriod: 400_000,
      proposalThreshold: percentOfVotes(1),
    };
    const draft = await compare({ token: "BlockVotes", voteTerms }, () => networkHelpers.mine(1_000));

    expect(draft.review.class).to.equal("Low");
  });
});
