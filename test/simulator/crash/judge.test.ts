import { expect } from "chai";
import { GWEI } from "./chain.ts";
import { DEADLINES, Judge } from "./judge.ts";
import type { CrashNode } from "./node.ts";
import { drawPlan } from "./plan.ts";
import type { Plan } from "./plan.ts";

const CALM: Plan = { ...drawPlan(1), gwei: 1, obstacle: null, hasPrivateMempool: false, restarts: new Map() };
const STALL: Plan = { ...CALM, obstacle: { kind: "every endpoint stalls", from: 0, to: 16 } };

/** The kinds of violation where a report is due for so many blocks, at a node that says this in a check and in an alert. */
function judgeReport(
  plan: Plan,
  blocks: number,
  said: { readonly check?: string; readonly alert?: string } = {},
) {
  const checks = () => (said.check === undefined ? [] : [{ name: "head", ok: false, advice: said.check }]);
  const node = { name: "member-0", index: 0, running: { checks } } as unknown as CrashNode;
  const judge = new Judge(plan);
  if (said.alert !== undefined)
    judge.alerts.push({ node: node.name, event: "check.failed", text: said.alert });

  for (let block = 0; block < blocks; block++)
    judge.see(block, [{ action: "report", name: "The report", nodes: [node] }]);
  return judge.violations.map(({ kind }) => kind);
}

describe("The judge of a simulated crash", () => {
  const stalled = { check: "The endpoints have stalled.", alert: "The endpoints have stalled." };

  it("allows an action its deadline, and no block more", () => {
    expect(judgeReport(CALM, DEADLINES.report)).to.deep.equal([]);
    expect(judgeReport(CALM, DEADLINES.report + 1, stalled)).to.deep.equal(["report"]);
  });

  it("counts the deadline from the end of an obstacle that a check and an alert name", () => {
    expect(judgeReport(STALL, 16 + DEADLINES.report, stalled)).to.deep.equal([]);
    expect(judgeReport(STALL, 17 + DEADLINES.report, stalled)).to.deep.equal(["report"]);
  });

  it("accepts neither silence, nor a check without an alert, nor a wrong cause", () => {
    const wrong = "The account cannot pay for gas.";

    for (const said of [
      {},
      { check: stalled.check },
      { alert: stalled.alert },
      { check: wrong, alert: wrong },
    ])
      expect(judgeReport(STALL, 16, said)).to.deep.equal(["unexplained"]);
  });

  it("notes a tip above the cap, a false nonce, and a private transaction in public", () => {
    const judge = new Judge({ ...CALM, hasPrivateMempool: true });
    const offer = { from: "0x01", nonce: 7, maxPriorityFeePerGas: 16n * GWEI };

    judge.seeOffer(offer, "private.org");
    expect(judge.violations).to.deep.equal([]);

    judge.seeOffer({ from: "0x01", nonce: 1_000_000_001, maxPriorityFeePerGas: 17n * GWEI }, "public-0.org");
    expect(judge.violations.map(({ kind }) => kind)).to.deep.equal(["tip", "nonce", "leak"]);
  });
});
