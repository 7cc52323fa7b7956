import { expect } from "chai";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Interface, parseEther, solidityPacked } from "ethers";
import { network } from "hardhat";
import { tallyInWords } from "../../../app/count.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { choose } from "../../../scripts/proposals/choose.ts";
import { asText } from "../../../scripts/proposals/text.ts";
import { call } from "../../committee/proposals/aProposal.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { openTestReviewer } from "./aReviewer.ts";

const { ethers, networkHelpers, provider } = await network.create();
const [THIEF, VOTER] = [`0x${"5e".repeat(20)}`, `0x${"70".repeat(20)}`];
const CALLS = "address[], uint256[], string[], bytes[]";
const PLAIN = `ProposalCreated(uint256, address, ${CALLS}, uint256, uint256, string)`;
const VOTE = "VoteCast(address indexed, uint256, uint8, uint256, string)";
const BRAVO =
  "proposals(uint256) returns (uint256, address, uint256, uint256, uint256, uint256, uint256, uint256, bool, bool)";
const [STATE, COUNT] = [
  "state(uint256) returns (uint8)",
  "proposalVotes(uint256) returns (uint256, uint256, uint256)",
];
const [ACTIVE, DEFEATED] = [1, 3];

async function aScript() {
  const contract = await ethers.deployContract("ScriptedGovernor");
  return {
    address: lowerHex(await contract.getAddress()),
    answer: (signature: string, args: unknown[], ...result: unknown[]) => {
      const abi = new Interface([`function ${signature}`]);
      const name = signature.split("(")[0]!;
      return contract.answer(abi.encodeFunctionData(name, args), abi.encodeFunctionResult(name, result));
    },
    emit: (signature: string, ...args: unknown[]) => {
      const { topics, data } = new Interface([`event ${signature}`]).encodeEventLog(
        signature.split("(")[0]!,
        args,
      );
      return contract.tell(topics, data);
    },
  };
}

/** A governor that has a token and a timelock with 100,000 of it, and says nothing else yet. */
async function aGovernor() {
  const token = await ethers.deployContract("DemoToken", ["Votes", "VOTE", 18]);
  const timelock = await ethers.deployContract("TimelockController", [172_800, [], [], THIEF]);
  await token.mint(timelock, parseEther("100000"));
  const governor = await aScript();
  await governor.answer("token() returns (address)", [], token.target);
  await governor.answer("timelock() returns (address)", [], timelock.target);
  const now = await networkHelpers.time.latestBlock();
  const drain = [[token.target], [0], [""], [call("transfer(address,uint256)", THIEF, parseEther("90000"))]];
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  return {
    ...governor,
    token,
    multicall,
    drain,
    now,
    fields: [THIEF, ...drain, now, now + 9_000, "A grant"],
  };
}

type Governor = Awaited<ReturnType<typeof aGovernor>>;

describe("A review of a governor", () => {
  const cache = mkdtempSync(join(tmpdir(), "breakwater-governors-"));
  after(() => {
    rmSync(cache, { recursive: true });
  });
  const load = () => networkHelpers.loadFixture(aGovernor);

  async function review({ address, multicall }: Governor, given: { from?: number; tamper?: Tamper } = {}) {
    const rpc = hardhatRpc(provider, undefined, given.tamper);
    const reviewer = await openTestReviewer(rpc, address, { cache, multicall, "from-block": given.from });
    const dao = await reviewer.read();
    const { chosen, ...doubts } = await choose(dao, undefined, given.from);
    return { ...doubts, votes: await Promise.all(chosen.map((one) => reviewer.reviewProposal(one, dao))) };
  }

  it("reads Optimism's proposals, their quorum, and a delegate who votes in parts", async () => {
    const governor = await load();
    const { emit, answer, fields } = governor;
    await emit(
      `ProposalCreated(uint256 indexed, address indexed, ${CALLS}, uint256, uint256, string, uint8)`,
      7,
      ...fields,
      0,
    );
    await answer(
      "COUNTING_MODE() returns (string)",
      [],
      "support=bravo&quorum=against,for,abstain&params=modules",
    );
    await answer("quorum(uint256) returns (uint256)", [7], 50);
    await answer(STATE, [7], ACTIVE);
    for (const weight of [10, 20]) await emit(VOTE, VOTER, 7, 1, weight, "");
    await emit(VOTE, THIEF, 7, 0, 20, "");
    await answer(COUNT, [7], 20, 30, 0);
    const [vote] = (await review(governor)).votes;
    expect([vote?.review.class, vote?.tally.needed, vote?.voters?.largest[0]?.weight]).to.deep.equal([
      "Strict",
      "50",
      "30",
    ]);
    expect(tallyInWords(vote!, 0)).to.match(/^Has its quorum, and its type sets the majority/);
  });

  it("keeps a proposal Strict whose calls a voting module chooses, and says why", async () => {
    const governor = await load();
    const event =
      "ProposalCreated(uint256 indexed, address indexed, address indexed, bytes, uint256, uint256, string, uint8)";
    await governor.emit(event, 7, THIEF, VOTER, "0x", governor.now, governor.now + 900, "Choose", 1);
    await governor.answer(STATE, [7], ACTIVE);
    const [vote] = (await review(governor)).votes;
    expect([vote?.review.class, vote?.does[0]]).to.deep.equal([
      "Strict",
      `The votes choose its calls, in the module ${VOTER}: they were not read.`,
    ]);
  });

  it("runs a proposal of Venus from the timelock of its type, and counts only votes for it towards the quorum", async () => {
    const governor = await load();
    const { emit, answer, fields, now, token } = governor;
    const fast = await ethers.deployContract("TimelockController", [3_600, [], [], THIEF]);
    await token.mint(fast, parseEther("180000"));
    await emit(
      `ProposalCreated(uint256, address, ${CALLS}, uint256, uint256, string, uint8)`,
      1,
      ...fields.with(-1, '{"version":"v2","title":"VIP-1 A grant"}'),
      2,
    );
    await answer("proposalTimelocks(uint256) returns (address)", [2], fast.target);
    await answer("quorumVotes() returns (uint256)", [], parseEther("50"));
    await answer(STATE, [1], ACTIVE);
    for (const [voter, side] of [
      [VOTER, 1],
      [THIEF, 2],
    ])
      await emit(VOTE, voter, 1, side, parseEther("30"), "");
    const counted = [parseEther("30"), 0, parseEther("30")];
    await answer(
      BRAVO.replace(/\)$/, ", uint8)"),
      [1],
      1,
      THIEF,
      0,
      now,
      now + 9_000,
      ...counted,
      false,
      false,
      2,
    );
    const [vote] = (await review(governor)).votes;
    expect(vote?.does.join()).to.contain("(50.0 % of what the treasury holds of it)");
    expect([vote?.title, vote?.delaySeconds]).to.deep.equal(["VIP-1 A grant", 3_600]);
    expect(tallyInWords(vote!, 0)).to.match(/^Would fail now: 20 votes short/);
  });

  it("splits Compound's fractional votes, and takes the same bytes for nothing at a governor without them", async () => {
    const parts = solidityPacked(["uint128", "uint128", "uint128"], [1, 5, 0]);
    for (const [support, counted, sides] of [
      [255, [2, 10, 0], ["for 10", "against 2"]],
      [1, [0, 6, 0], ["for 6"]],
    ] as const) {
      const governor = await load();
      await governor.emit(PLAIN, 1, ...governor.fields);
      await governor.answer(STATE, [1], ACTIVE);
      await governor.answer(COUNT, [1], ...counted);
      const event = "VoteCastWithParams(address indexed, uint256, uint8, uint256, string, bytes)";
      for (let i = support === 255 ? 2 : 1; i > 0; i--)
        await governor.emit(event, VOTER, 1, support, 6, "", parts);
      const { count, largest } = (await review(governor)).votes[0]!.voters!;
      expect([count, largest.map((one) => `${one.support} ${one.weight}`)]).to.deep.equal([1, sides]);
    }
  });

  it("dates the vote of a governor that counts its parent chain's blocks, as Arbitrum's does", async () => {
    const governor = await load();
    await governor.answer("clock() returns (uint48)", [], 20_000_000);
    await governor.emit(PLAIN, 1, THIEF, ...governor.drain, 20_000_300, 20_007_500, "A grant");
    await governor.answer(STATE, [1], 0);
    const now = await networkHelpers.time.latest();
    const [vote] = (await review(governor)).votes;
    expect([vote!.opensAt - now, vote!.closesAt - now]).to.deep.equal([3_600, 90_000]);
  });

  it("refuses Nouns' governor with the true cause, by an edit and by its record", async () => {
    const causeOf = async (more: (governor: Governor) => Promise<unknown>) => {
      const governor = await load();
      await governor.emit(PLAIN, 1, ...governor.fields);
      await more(governor);
      return review(governor).then(() => "", String);
    };
    const edit = `ProposalTransactionsUpdated(uint256 indexed, address indexed, ${CALLS}, string)`;
    expect(await causeOf(({ emit, drain }) => emit(edit, 1, THIEF, ...drain, ""))).to.contain(
      "replace the calls",
    );
    const record = "proposals(uint256) returns (uint256[15])";
    expect(await causeOf(({ answer }) => answer(record, [1], Array(15).fill(0)))).to.contain(
      "in another form",
    );
  });

  it("calls neither a state nor a count that it could not read pending, or zero", async () => {
    const governor = await load();
    await governor.emit(PLAIN, 1, ...governor.fields);
    for (const state of [null, 9]) {
      if (state !== null) await governor.answer(STATE, [1], state);
      const [vote] = (await review(governor)).votes;
      expect(asText(vote!)).to.contain("Its state is not known: the governor does not tell its votes.");
    }
  });

  describe("says that nothing is open", () => {
    const TRACES: Readonly<Record<string, (governor: Governor) => Promise<unknown>>> = {
      "its count": ({ answer }) => answer("proposalCount() returns (uint256)", [], 2),
      "a vote": ({ emit }) => emit(VOTE, VOTER, 2, 1, 5, ""),
      "an event of another form": ({ emit }) => emit("Proposed(uint256 indexed, string)", 2, ""),
    };
    for (const [trace, leave] of Object.entries(TRACES)) {
      it(`only if the proposal that ${trace} shows is over`, async () => {
        const governor = await load();
        await governor.emit(PLAIN, 1, ...governor.fields);
        for (const id of [1, 2]) await governor.answer(STATE, [id], DEFEATED);
        await leave(governor);
        expect((await review(governor)).missing).to.equal(undefined);
        await governor.answer(STATE, [2], ACTIVE);
        expect((await review(governor)).missing).to.contain("has proposal 2 under way");
      });
    }

    it("of a governor without proposals only if its events reach back to its creation", async () => {
      const governor = await load();
      await governor.emit("VotingPeriodSet(uint256, uint256)", 0, 900);
      expect(await review(governor)).to.deep.equal({ votes: [] });
      const from = (await networkHelpers.time.latestBlock()) + 1;
      await networkHelpers.mine();
      expect((await review(governor, { from })).missing).to.contain("nothing shows that it has none");
    });
  });

  it("goes on where an interrupted search of a long chain stopped, and asks for no old block again", async () => {
    const governor = await load();
    await governor.emit(PLAIN, 1, THIEF, ...governor.drain, 900_000, 990_000, "A grant");
    await governor.answer(STATE, [1], 0);
    await networkHelpers.mine(120_000);
    let asked: number[] = [];
    let most = 5;
    const tamper: Tamper = (method, [filter]) => {
      if (method !== "eth_getLogs") return;
      const { fromBlock, toBlock } = filter as Record<string, string>;
      if (Number(toBlock) - Number(fromBlock) >= 10_000)
        throw new ChainError("RPC_REFUSED", "range too wide");
      if (asked.push(Number(fromBlock)) > most) throw new ChainError("RPC_REFUSED", "no credit");
    };
    expect(await review(governor, { tamper }).catch(String)).to.contain("no credit");
    expect(existsSync(join(cache, readdirSync(cache)[0]!))).to.equal(true);
    for (const newest of [70_000, -1]) {
      [asked, most] = [[], Infinity];
      expect((await review(governor, { tamper })).votes).to.have.length(1);
      expect(asked.filter((block) => block > newest && block < 119_000)).to.deep.equal([]);
    }
  });
});
