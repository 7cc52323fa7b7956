import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { expectNearly } from "../fixtures/nearly.ts";
import { describeObstacles } from "../../app/loan/obstacles.ts";
import { describeLoans } from "../../app/loan/view.ts";
import { NO_RUN, stateAt, withLines } from "../../app/run.ts";
import type { Line, Run } from "../../app/run.ts";
import { standingOf } from "../../app/standing.ts";
import { readRecording } from "../../scripts/demo/page.ts";
import { viewOf } from "./voteCases.ts";

const open = (file: string): Run => withLines(NO_RUN, readRecording(file) as readonly Line[]);
const listStates = (run: Run) => run.hours.map((_, at) => stateAt(run, at)!);

function openLines(...lines: readonly unknown[]): Run {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-recording-"));
  const file = join(folder, "run.jsonl");
  writeFileSync(file, lines.map((line) => JSON.stringify(line)).join("\n"));

  try {
    return open(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe("A recording without a version", () => {
  const head = { kind: "run", levels: {} };

  it("of a crisis without keepers has no figures for them, and names the asset of each action", () => {
    const run = open("test/stored/0.3.0/black-thursday.jsonl.gz");
    const { acts, markets } = listStates(run).at(-1)!;

    expect(run.hours.at(-1)!.guarded).to.include({ deleveragedUsd: null, borrowersPaidUsd: null });
    expect(acts).to.have.length.above(0);
    expect(acts.filter(({ what, marketId }) => !what.includes(marketId))).to.deep.equal([]);
    expect(markets[0]!.tightensFromBps).to.equal(run.head!.levels[markets[0]!.name]!.riskBps);
  });

  it("of votes shows each of them, and invents no voters and no dates", () => {
    const votes = listStates(open("test/stored/0.3.0/governance.jsonl.gz")).flatMap((state) => state.votes);

    expect(new Set(votes.map((vote) => standingOf(vote).riskClass))).to.include("Strict");
    expect(votes.filter(({ proposer }) => proposer !== null)).to.have.length.above(0);
    for (const vote of votes) {
      const { effectsLabel, voters } = viewOf(vote);

      expect(vote).to.include({ voters: null, createdAt: null, checkedAt: null });
      expect(effectsLabel).to.equal("What its calls do");
      expect(voters?.note ?? "").not.to.contain("Nobody");
    }
  });

  it("of loans calls none protected, and gives collateral the value that the loan's health implies", () => {
    const run = open("test/stored/0.5.0/black-thursday.jsonl.gz");
    const state = listStates(run)[0]!;
    const answers = run.loans.flatMap(({ loans }) => loans.map(({ view }) => view));
    const loans = answers.flatMap(({ pools }) => pools.flatMap((pool) => pool.loans ?? []));

    expect(loans).to.have.length.above(0);
    for (const { assets, health } of loans) {
      const sum = (key: "backingUsd" | "debtUsd"): number => assets.reduce((all, one) => all + one[key], 0);
      expectNearly(sum("backingUsd") / sum("debtUsd"), health!, 1e-9);
    }
    for (const answer of answers) {
      const view = describeLoans({
        answer,
        state,
        now: answer.time,
        trouble: null,
        isBehind: false,
        isRun: true,
      });
      expect(JSON.stringify(view)).not.to.match(/is protected|NaN|undefined/);
    }
  });

  it("takes every obstacle for blocking, and does not call the held collateral closed", () => {
    const protection = { obstacles: [{ reason: "LtvZero", names: ["WETH"] }], offer: null };
    const view = { pools: [{ loans: [], protection }] };
    const { loans } = openLines(head, { kind: "loans", loans: [{ view }] });

    const { problems } = describeObstacles(loans[0]!.loans[0]!.view.pools[0]!.protection!.obstacles);
    expect(problems[0]!.text).to.match(/^A collateral is closed to new loans/);
  });

  it("lets no condition hold at or above its bound, and leaves a failed simulation unchecked", () => {
    const conditions = [10, 20, null].map((nowBps) => ({ holds: true, nowBps, belowBps: 20 }));
    const state = {
      markets: [],
      votes: [{ id: "1", names: {}, why: ["simulation: it reverts"], conditions }],
    };
    const [vote] = openLines(head, { kind: "hour", state }).hours[0]!.state!.votes;

    expect(vote!.conditions!.map(({ holds }) => holds)).to.deep.equal([true, false, false]);
    expect(vote!.unchecked).to.deep.equal(["simulation: it reverts"]);
  });

  it("of an incident is blind without a second price, and does not say which rules act", () => {
    const tripwires = { assets: [{ secondPrices: 0 }], outflows: [{ alert: { usd: 1 } }] };
    const { assets, outflows } = openLines(head, { kind: "hour", tripwires }).hours[0]!.tripwires!;

    expect(assets[0]).to.include({ isBlind: true, acting: null, isSupplyWatched: null });
    expect(outflows![0]!.alert).to.include({ isOfPool: true });
  });

  it("is refused where a line is not of a run, and so is one of a later version", () => {
    expect(() => openLines(head, null, head)).to.throw("its line 2 is not of a run");
    expect(() => openLines({ ...head, version: 2 })).to.throw("is a recording of version 2");
  });
});
