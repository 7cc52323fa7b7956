import { expect } from "chai";
import { utc } from "../../app/format.ts";
import type { OwnVote } from "../../app/own-vote.ts";
import { findScales } from "../../app/vote-view/bars.ts";
import type { ConditionState, VoteState } from "../../committee/page/types.ts";
import { BEGUN, WETH_MARKET } from "./sixProposals.ts";
import { DAY, DEFEATED, DRAIN, HARMLESS, PENDING, UNSCORED } from "./voteCases.ts";
import { toWei, viewOf, withRisk, withTally } from "./voteCases.ts";

const CANCEL = { to: `0x${"ca".repeat(20)}`, data: "0x03" } as const;
const STEPS = { queue: "0x01", execute: "0x02", value: "0" } as const;
const HOLDING: ConditionState = { marketId: WETH_MARKET, belowBps: 30_00, nowBps: 2_00, holds: true };
const FAILING: ConditionState = { ...HOLDING, nowBps: null, holds: false };

describe("The votes that a proposal needs", () => {
  const RAISED = "Needs 80,000 votes instead of 40,000 because";
  const USUAL = "Needs 40,000 votes as usual";
  const flagged = { ...UNSCORED.score!, status: "stale", isFlagged: true } as const;
  const awaiting = withRisk(UNSCORED, { reason: "awaiting-score", isFinal: false });

  const cases: Readonly<Record<string, readonly [VoteState, string]>> = {
    "high risk": [DRAIN, `${RAISED} its risk class is Strict: it lets 60.4 % of the treasury's value leave.`],
    "a class that the newest findings do not explain": [
      withRisk(DRAIN, { class: "Elevated" }),
      `${RAISED} its risk class was fixed as Elevated.`,
    ],
    "a finding about the votes": [
      { ...DRAIN, why: ["one voter cast all votes"] },
      `${RAISED} its risk class is Strict: one voter cast all votes, as of ${utc(BEGUN)}.`,
    ],
    "no score in time": [UNSCORED, `${RAISED} the committee did not score it in time.`],
    "no score yet": [awaiting, `${RAISED} the committee's score is not in yet. It may need fewer later.`],
    "a flagged score": [{ ...UNSCORED, score: flagged }, `${RAISED} the committee's score is flagged.`],
    "low risk": [HARMLESS, `${USUAL}, because its risk class is Low.`],
    "a low class beside a high score": [
      { ...HARMLESS, score: DRAIN.score },
      `${USUAL}, because its risk class was fixed as Low.`,
    ],
    "a class that the DAO asks no more of": [withTally(DRAIN, { needed: toWei(40_000) }), `${USUAL}.`],
    "exempt calls": [withRisk(HARMLESS, { reason: "exempt" }), `${USUAL}: it is exempt from the risk gate.`],
    "no gate": [{ ...HARMLESS, risk: null }, `${USUAL}: no risk gate was found for it.`],
    "an unknown gate": [
      { ...HARMLESS, risk: null, isGateUnknown: true },
      "Needs 40,000 votes or more. It is not known",
    ],
    "an unknown normal quorum": [
      withTally(DRAIN, { neededWithoutGate: null }),
      "Needs 80,000 votes because its risk class is Strict",
    ],
    "a closed vote": [DEFEATED, "Needed 80,000 votes instead of 40,000 because"],
    "a vote that has not opened": [PENDING, "Its quorum is set when voting opens and is raised if"],
    "an unknown quorum": [withTally(HARMLESS, { needed: null }), "Its quorum is not known"],
  };
  for (const [what, [vote, start]] of Object.entries(cases)) {
    it(`are explained for ${what}`, () => {
      const { headline, reason } = viewOf(vote).need!;

      expect(`${headline} ${reason}`.slice(0, start.length)).to.equal(start);
    });
  }

  it("are not stated for a draft, whose gate was not asked", () => {
    const { need } = viewOf({ ...HARMLESS, id: "draft", state: "pending", risk: null });

    expect(need).to.include({ headline: "Its quorum is set when voting opens", reason: "" });
  });

  it("are not put down to risk where the score is missing, though a late high score still warns", () => {
    expect(JSON.stringify(viewOf(UNSCORED))).not.to.match(/class Strict|of 100/i);
    expect(viewOf(UNSCORED).standing).to.deep.equal({ riskClass: null, words: "Not scored in time" });

    const { standing, need } = viewOf({ ...UNSCORED, score: DRAIN.score });
    expect([standing.words, need?.reason]).to.deep.equal([
      "Risk class Strict",
      "because the committee did not score it in time.",
    ]);
  });
});

describe("The gate's delay", () => {
  const readLastStep = (vote: VoteState): string => viewOf(vote).timeline.at(-1)!.when;

  it("is stated as a fact once the class is final, and the timeline includes it", () => {
    expect(viewOf(DRAIN).delay).to.equal("If it passes, it waits 3 days longer.");
    expect(readLastStep(DRAIN)).to.contain(utc(DRAIN.closesAt + 5 * DAY));
  });

  it("is only a possibility before that, in the timeline too", () => {
    expect(viewOf(PENDING).delay).to.equal("Its execution may wait up to 3 days longer.");
    expect(readLastStep(PENDING))
      .to.contain(utc(PENDING.closesAt + 2 * DAY))
      .and.contain("or up to 3 days later");
  });

  it("is left out where there is none, or nothing to execute", () => {
    expect([viewOf(HARMLESS).delay, viewOf(DEFEATED).delay]).to.deep.equal([null, null]);
    expect(readLastStep(HARMLESS)).not.to.match(/gate|later/);
  });

  it("has not begun while nobody has queued the proposal", () => {
    const now = DRAIN.closesAt + 10 * DAY;
    const { timeline } = viewOf({ ...DRAIN, state: "succeeded" }, { now });

    expect(timeline.at(-1)!.when).to.contain(utc(now + 5 * DAY));
  });
});

describe("A failed proposal without the gate", () => {
  const PASSED = "Without the gate, this would have passed.";
  const FAILED = "It would have failed without the gate too.";
  const UNKNOWN = "Whether it would have passed without the gate is not known.";
  const cancelled: VoteState = { ...DRAIN, state: "canceled", cancel: CANCEL, closesAt: BEGUN - 1 };

  const cases: Readonly<Record<string, readonly [VoteState, string | null]>> = {
    "exactly the normal quorum": [withTally(DEFEATED, { for: toWei(40_000) }), PASSED],
    "one vote less": [withTally(DEFEATED, { for: toWei(39_999) }), FAILED],
    "abstentions that count": [withTally(DEFEATED, { for: toWei(30_000), abstain: toWei(10_000) }), PASSED],
    "abstentions that do not": [
      withTally(DEFEATED, { for: toWei(30_000), abstain: toWei(10_000), quorumOf: ["for"] }),
      FAILED,
    ],
    "a tie": [withTally(DEFEATED, { against: toWei(60_000) }), FAILED],
    "low risk": [{ ...HARMLESS, state: "defeated" }, FAILED],
    "an unknown count": [withTally(DEFEATED, { isUnknown: true }), UNKNOWN],
    "an unknown way of counting": [withTally(DEFEATED, { quorumOf: null }), UNKNOWN],
    "an unknown normal quorum": [withTally(DEFEATED, { neededWithoutGate: null }), UNKNOWN],
    "a majority of its own": [withTally(DEFEATED, { hasOwnMajority: true }), UNKNOWN],
    "a canceller that stopped it": [cancelled, PASSED],
    "a canceller that had nothing to stop": [{ ...DEFEATED, cancel: CANCEL }, FAILED],
    "a cancellation during the vote": [{ ...cancelled, closesAt: BEGUN + 1 }, null],
    "no gate": [{ ...DEFEATED, risk: null }, null],
    "an open vote": [DRAIN, null],
  };
  for (const [what, [vote, sentence]] of Object.entries(cases)) {
    it(`is judged rightly with ${what}`, () => {
      expect(viewOf(vote).withoutGate).to.equal(sentence);
    });
  }
});

describe("The bars", () => {
  const scales = findScales([
    DRAIN,
    HARMLESS,
    { ...withTally(DRAIN, { for: toWei(1e9) }), governor: "0x01" },
  ]);
  const place = (vote: VoteState) => {
    const { counted, marks } = viewOf(vote, { scales }).bars!;
    return [...counted, ...marks].map(({ label, percent }) => `${label} at ${percent}`);
  };

  it("share one scale within a DAO, and mark the normal quorum only beside a raised one", () => {
    expect(place(DRAIN)).to.deep.equal(["For 60,000 at 75", "Normal 40,000 at 50", "Quorum 80,000 at 100"]);
    expect(place(HARMLESS)).to.deep.equal(["For 36,000 at 45", "Quorum 40,000 at 50"]);
  });

  it("mark no quorum that the count cannot be compared with, and draw no unknown count", () => {
    expect(place(withTally(DRAIN, { quorumOf: null }))).to.deep.equal(["For 60,000 at 75"]);
    expect([viewOf(withTally(DRAIN, { isUnknown: true })).bars, viewOf(PENDING).bars]).to.deep.equal([
      null,
      null,
    ]);
  });
});

describe("A proposal's conditions", () => {
  const judge = (...conditions: ConditionState[]) =>
    viewOf({ ...HARMLESS, conditions }).alerts.map(({ text }) => text);

  it("hold only if all of them do", () => {
    expect(judge(HOLDING)).to.deep.equal(["Its condition holds now."]);
    expect(judge(HOLDING, FAILING)).to.deep.equal(["Its condition fails now, so it could not be executed."]);
    expect(judge({ ...HOLDING, fault: "it names no oracle" })[0]).to.contain("do not rely on it");
    expect(judge()).to.deep.equal([]);
  });

  it("do not hold by a state that is outdated", () => {
    const { alerts, conditions } = viewOf({ ...HARMLESS, conditions: [HOLDING] }, { isOutdated: true });

    expect(JSON.stringify([alerts, conditions]))
      .to.contain("is not known")
      .and.not.contain("holds");
  });

  it("call a flagged score flagged, and a missing one not", () => {
    expect(judge({ ...FAILING, isFlagged: true })).to.deep.equal([
      "Its condition fails now, because the risk score of WETH is flagged.",
    ]);
    expect(viewOf({ ...HARMLESS, conditions: [FAILING] }).conditions[0]).to.contain("no fresh score");
  });

  it("are no longer warned of once it has ended, nor is what was not checked", () => {
    const doubted = { conditions: [FAILING], unchecked: ["It was not simulated."] };
    const { alerts, conditions, doubts, findings } = viewOf({ ...DEFEATED, ...doubted });

    expect([alerts, conditions, doubts]).to.deep.equal([[], [], []]);
    expect(findings.reasons).to.include("It was not simulated.");
    expect(viewOf({ ...DRAIN, ...doubted }).doubts).to.have.length(1);
  });
});

describe("A warning that the score does not show", () => {
  it("stands beside the quorum, and only there", () => {
    const { alerts, doubts } = viewOf({ ...HARMLESS, warnings: ["It removes the risk gate."] });

    expect([alerts, doubts]).to.deep.equal([[{ text: "It removes the risk gate.", tone: "problem" }], []]);
  });
});

describe("The list of voters", () => {
  const whale = {
    voter: `0x${"c1".repeat(20)}`,
    support: "for",
    weight: toWei(60_000),
    castAt: BEGUN,
  } as const;
  const voters = { count: 1, asOf: BEGUN, largest: [whale] };
  const vote = withTally({ ...DRAIN, voters }, { for: toWei(105_000), against: "0" });
  const own: OwnVote = { account: "0xa1", power: BigInt(toWei(45_000)), cast: "for", isUnread: false };
  const list = (one: VoteState, account: OwnVote | null) => {
    const { rows, note } = viewOf(one, { own: account }).voters!;
    return [...rows.map(({ name, side, votes }) => `${name} ${side} ${votes}`), note];
  };

  it("has the connected account's vote before the node has listed it", () => {
    expect(list(vote, own)).to.deep.equal(["You for 45,000", "0xc1c1…c1c1 for 60,000", "2 addresses voted."]);
  });

  it("says how many votes it lacks", () => {
    for (const account of [null, { ...own, cast: null }])
      expect(list(vote, account)[1]).to.contain(`45,000 more votes came after ${utc(BEGUN)}.`);
  });

  it("has no vote twice, and none that the count lacks", () => {
    const before = withTally(vote, { for: toWei(60_000) });

    expect(list(before, own)).to.deep.equal(["0xc1c1…c1c1 for 60,000", "1 address voted."]);
    expect(list(vote, { ...own, account: whale.voter }).slice(0, -1)).to.deep.equal(["You for 60,000"]);
  });
});

describe("What can be done with a proposal", () => {
  const passed = withTally({ ...HARMLESS, state: "succeeded", steps: STEPS }, { for: toWei(50_000) });
  const queued: VoteState = { ...passed, state: "queued", executableAt: BEGUN };
  const offer = (vote: VoteState, chainId: number | null = 1): string => {
    const { ballot, action } = viewOf(vote, { chainId });
    return ballot === null
      ? `${action?.button ?? "Nothing"}${action?.isPossible === false ? " later" : ""}`
      : "Vote";
  };

  const cases: Readonly<Record<string, readonly [VoteState, string]>> = {
    pending: [PENDING, "Nothing"],
    active: [HARMLESS, "Vote"],
    defeated: [{ ...DEFEATED, steps: STEPS }, "Nothing"],
    passed: [passed, "Queue"],
    "passed without a timelock": [{ ...passed, steps: { ...STEPS, queue: null } }, "Execute"],
    due: [queued, "Execute"],
    "not due": [{ ...queued, executableAt: BEGUN + 1 }, "Execute later"],
    "held back by its condition": [{ ...queued, conditions: [FAILING] }, "Execute later"],
    "short of a canceller's quorum": [{ ...DRAIN, state: "queued", cancel: CANCEL }, "Cancel the proposal"],
    "short of it, and not queued": [
      { ...DRAIN, state: "succeeded", cancel: CANCEL },
      "Cancel the proposal later",
    ],
    "past a canceller's quorum": [{ ...queued, cancel: CANCEL }, "Execute"],
  };
  for (const [what, [vote, offered]] of Object.entries(cases)) {
    it(`is "${offered}" while it is ${what}, and nothing in a recording`, () => {
      expect([offer(vote), offer(vote, null)]).to.deep.equal([offered, "Nothing"]);
    });
  }
});

describe("The figures in a proposal's effects", () => {
  it("are dated where the node tells when it read them", () => {
    const { checkedAt } = HARMLESS;

    expect(viewOf(HARMLESS).effectsLabel).to.equal(`What its calls do, as of ${utc(checkedAt!)}`);
    expect(viewOf({ ...HARMLESS, checkedAt: null }).effectsLabel).to.equal("What its calls do");
  });
});
