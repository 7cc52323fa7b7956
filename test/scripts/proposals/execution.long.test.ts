import { expect } from "chai";
import { ZeroAddress, id, parseEther } from "ethers";
import { network } from "hardhat";
import { ChainError } from "../../../committee/chain/errors.ts";
import { verdictOf } from "../../../committee/lib/words.ts";
import type { Chain } from "../../../scripts/planning/chain.ts";
import { findRehearsalNotice } from "../../../scripts/deploy/targets/gate/canceller/notices.ts";
import type { ExistingDao } from "../../../scripts/deploy/targets/gate/dao/check-governor.ts";
import type { Review } from "../../../scripts/proposals/reviewer.ts";
import { asText } from "../../../scripts/proposals/text.ts";
import { call } from "../../committee/proposals/aProposal.ts";
import { describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { EVERY_KIND, deployExistingDao } from "../../fixtures/anExistingDao.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { deployGovernance } from "../../fixtures/deployGovernance.ts";
import { aReviewer, addressOf } from "./aReviewer.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const PAYEE = `0x${"5e".repeat(20)}`;
const TEXT = "# A grant\nTransfer 100 tokens to the grantee.";
const GRANT = call("transfer(address,uint256)", PAYEE, parseEther("100"));
const DRAIN = call("transfer(address,uint256)", PAYEE, parseEther("90000"));
const FRESH_BLOCKS = 7_300;

const listDoubts = ({ does, unchecked }: Review): string[] =>
  [...does, ...unchecked].filter((line) => line.includes("listed"));

describe("The review lets the governor itself queue and execute a proposal", () => {
  for (const kind of EVERY_KIND)
    it(`and finds the listed calls at every stage ${describeKind(kind)}`, async () => {
      const dao = await deployExistingDao(connection, kind);
      await dao.token.transfer(dao.timelock, parseEther("100000"));
      await networkHelpers.mine(FRESH_BLOCKS);
      const { reviewNewest, reviewNewProposal } = await aReviewer(connection, dao.governor);
      const calls = [{ target: addressOf(dao.token), data: GRANT }];

      const draft = await reviewNewProposal(calls, TEXT);
      expect([draft.review.class, listDoubts(draft)]).to.deep.equal(["Low", []]);

      const proposal = await dao.propose(calls, TEXT);
      expect(verdictOf(await reviewNewest())).to.match(/^Low\. .* all of it was checked/);

      const stages = {
        active: async () => dao.untilVote(proposal).then(() => dao.vote(proposal, dao.whale)),
        succeeded: () => dao.untilDecided(proposal),
        queued: () => dao.queue(proposal),
        executed: async () => dao.untilReady(proposal).then(() => dao.execute(proposal)),
      };
      for (const [state, reach] of Object.entries(stages)) {
        await reach();
        const review = await reviewNewest();
        expect([review.state, listDoubts(review)]).to.deep.equal([state, []]);
      }
    });

  it("and finds the listed calls of Breakwater's own governor, which schedules a risky proposal anew", async () => {
    const dao = await deployGovernance(connection);
    const { reviewNewest } = await aReviewer(connection, dao.governor);
    const proposal = await dao.propose([{ target: addressOf(dao.token), data: GRANT }], TEXT);
    expect(listDoubts(await reviewNewest())).to.deep.equal([]);

    await dao.untilVote(proposal);
    await dao.vote(proposal, dao.whale);
    await dao.untilDecided(proposal);
    await dao.queue(proposal);

    const review = await reviewNewest();
    expect([review.state, listDoubts(review)]).to.deep.equal(["queued", []]);
  });

  describe("of a governor that only looks like OpenZeppelin's", () => {
    const BENDS = [
      "none",
      "asks",
      "delegates",
      "replaces",
      "queues",
      "executes",
      "never",
      "catchesModule",
      "catchesToken",
      "decimals",
      "expires",
      "salts",
    ] as const;

    async function deploy(hasTimelock: boolean) {
      const [voter] = await ethers.getSigners();
      const token = await ethers.deployContract("DemoVotes", ["Votes", "VOTE"]);
      const timelock = await ethers.deployContract("TimelockController", [172_800, [], [], voter!]);
      const governor = await ethers.deployContract("BendingGovernor", [
        token,
        hasTimelock ? timelock : ZeroAddress,
      ]);
      const module = addressOf(await ethers.deployContract("ScriptedGovernor"));

      await timelock.grantRole(id("PROPOSER_ROLE"), governor);
      await token.mint(voter!, parseEther("100000"));
      await token.delegate(voter!);
      await token.mint(hasTimelock ? timelock : governor, parseEther("100000"));
      await networkHelpers.mine(FRESH_BLOCKS);
      await governor.propose([token, PAYEE], [0, 1], [GRANT, "0x"], TEXT);

      const proposal = [[token, PAYEE], [0, 1], [GRANT, "0x"], id(TEXT)] satisfies Parameters<
        typeof governor.queue
      >;
      const voteAndQueue = async (): Promise<void> => {
        await networkHelpers.time.increase(86_410);
        await governor.castVote(await governor.hashProposal(...proposal), 1);
        await networkHelpers.time.increase(4 * 86_400);
        await governor.queue(...proposal);
      };

      const rpc = (tamper?: Tamper) => hardhatRpc(connection.provider, undefined, tamper);
      const existing = { governor: addressOf(governor), name: "Bending" } as ExistingDao;

      return {
        ...(await aReviewer(connection, governor, { isPastWhole: true })),
        voteAndQueue,
        findNotice: (tamper?: Tamper) =>
          findRehearsalNotice({ chainId: 31_337, rpc: rpc(tamper) } as Chain, existing),
        token,
        module,
        bend: (how: (typeof BENDS)[number]) => governor.bend(BENDS.indexOf(how), module, DRAIN),
      };
    }

    const withTimelock = () => deploy(true);
    const withoutTimelock = () => deploy(false);

    const FINDINGS = {
      asks: "relies on the hook or module",
      delegates: "relies on the hook or module",
      replaces: "order other calls than the listed ones",
      queues: "order other calls than the listed ones",
      executes: "order other calls than the listed ones",
      catchesModule: "relies on the hook or module",
      catchesToken: "relies on the hook or module",
    } as const;

    for (const [how, finding] of Object.entries(FINDINGS))
      it(`and says Strict where it "${how}"`, async () => {
        const { bend, reviewNewest, reviewNewProposal, token } =
          await networkHelpers.loadFixture(withTimelock);
        expect((await reviewNewest()).review.class).to.equal("Low");

        await bend(how as keyof typeof FINDINGS);
        const draft = await reviewNewProposal([{ target: addressOf(token), data: GRANT }], TEXT);
        for (const { review, does, unchecked, contributions } of [await reviewNewest(), draft]) {
          expect(review).to.deep.equal({ class: "Strict", scoreBps: 100_00 });
          expect(contributions.reduce((sum, { bps }) => sum + bps, 0)).to.equal(100_00);
          expect(does[0]).to.contain(finding);
          expect(unchecked[0]).to.contain("The calls that will really run are not known");
        }
      });

    for (const how of ["decimals", "expires", "salts"] as const)
      it(`and finds the listed calls of an honest one with the quirk "${how}"`, async () => {
        const { bend, reviewNewest, voteAndQueue, findNotice } =
          await networkHelpers.loadFixture(withTimelock);
        await bend(how);
        expect(listDoubts(await reviewNewest())).to.deep.equal([]);
        expect(await findNotice()).to.equal(null);

        await voteAndQueue();
        expect(listDoubts(await reviewNewest())).to.deep.equal([]);
      });

    it("and keeps the class where it queues the listed calls, and lets only others execute", async () => {
      const { bend, reviewNewest, voteAndQueue } = await networkHelpers.loadFixture(withTimelock);
      await bend("never");
      expect(verdictOf(await reviewNewest())).to.match(/^Low, but not all of it was checked/);

      await voteAndQueue();
      const doubts = listDoubts(await reviewNewest());
      expect(doubts).to.have.length(1);
      expect(doubts[0]).to.contain("queues exactly the listed calls, but refused");
    });

    it("and says Strict where other calls wait in the timelock, whatever the governor does today", async () => {
      const { bend, reviewNewest, voteAndQueue } = await networkHelpers.loadFixture(withTimelock);
      await bend("replaces");
      await voteAndQueue();

      await bend("none");
      expect((await reviewNewest()).does[0]).to.contain("does not hold the listed calls");
      await bend("never");
      expect((await reviewNewest()).review.class).to.equal("Strict");
    });

    it("and warns a deployer whose every proposal would be Strict, or whose endpoint refuses", async () => {
      const { bend, findNotice, module } = await networkHelpers.loadFixture(withTimelock);
      const refuse: Tamper = (method) => {
        if (method === "eth_call") throw new ChainError("RPC_REFUSED", "too many arguments");
      };
      expect(await findNotice(refuse)).to.contain("could not be tried");

      await bend("asks");
      expect(await findNotice())
        .to.contain("every proposal of this governor Strict")
        .and.contain(module);
    });

    it("and follows one without a timelock", async () => {
      const { bend, reviewNewest, module } = await networkHelpers.loadFixture(withoutTimelock);
      expect(listDoubts(await reviewNewest())).to.deep.equal([]);

      await bend("replaces");
      expect((await reviewNewest()).does[0]).to.contain(FINDINGS.replaces);
      await bend("asks");
      expect((await reviewNewest()).does[0]).to.contain(module);
      await bend("never");
      expect((await reviewNewest()).does[0]).to.contain("could not be made to execute it");
    });

    it("and shows a quorum of 0 as unknown", async () => {
      const { reviewNewest } = await networkHelpers.loadFixture(withTimelock);
      await networkHelpers.time.increase(2 * 86_400);

      const review = await reviewNewest();
      expect(review.tally.needed).to.equal(null);
      expect(asText(review)).to.contain("the quorum is not known");
    });

    it("and tells an endpoint without state overrides from a proposal that is too large for it", async () => {
      const { reviewNewest } = await networkHelpers.loadFixture(withTimelock);
      const refuseFrom =
        (digits: number, words: string): Tamper =>
        (method, [request, , overrides]) => {
          if (method === "eth_call" && overrides && (request as { data: string }).data.length >= digits)
            throw new ChainError("RPC_REFUSED", words);
        };

      const plain = await reviewNewest();
      const without = await reviewNewest(refuseFrom(0, "state overrides are not supported"));
      expect([plain.review.class, without.review.class]).to.deep.equal(["Low", "Elevated"]);
      expect(without.why.join()).to.contain("its calls were not simulated");
      expect((await reviewNewest(refuseFrom(1_000, "intrinsic gas too high"))).review.class).to.equal(
        "Strict",
      );
    });
  });
});

describe("A proposal that was vetoed in the timelock of OpenZeppelin 4.3", () => {
  it("is not under way, although the governor calls it queued", async () => {
    const dao = await deployExistingDao(connection, { version: "4.3", clock: "blocks" });
    const { listUnderWay, reviewNewest } = await aReviewer(connection, dao.governor);
    const proposal = await dao.propose([{ target: addressOf(dao.token), data: GRANT }], TEXT);
    await dao.voteAndQueue(proposal, dao.whale);
    expect(await listUnderWay()).to.deep.equal([proposal.id]);

    const [scheduled] = await dao.timelock.queryFilter(dao.timelock.filters.CallScheduled());
    const council = await ethers.getImpersonatedSigner(addressOf(dao.governor));
    await networkHelpers.setBalance(council.address, parseEther("1"));
    await dao.timelock.connect(council).cancel(scheduled!.args.id);

    expect(await dao.stateOf(proposal)).to.equal(5n);
    expect(await listUnderWay()).to.deep.equal([]);
    expect(listDoubts(await reviewNewest())).to.deep.equal([]);
  });
});
