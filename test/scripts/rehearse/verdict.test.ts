import { expect } from "chai";
import { toHtml } from "../../../scripts/rehearse/html.ts";
import { notRun } from "../../../scripts/rehearse/types.ts";
import type { Findings, Report } from "../../../scripts/rehearse/types.ts";
import { judge, judgeDrill, toText } from "../../../scripts/rehearse/verdict.ts";

const PASSED: Findings = { summary: "It held.", failures: [] };
const FAILED: Findings = { summary: "It broke.", failures: ["A loan was lost."] };
const SKIPPED = notRun("There is no pool.");

function aReport(...findings: readonly Findings[]): Report {
  const drills = findings.map((one) => judgeDrill("crash", one));
  const block = { number: 1, hash: "0xb10c", time: 0 };

  return {
    ...judge(drills, []),
    chainId: 1,
    block,
    parameters: { file: "pool.json", sha256: "5ha", hashed: "file" },
    gaps: [],
    warnings: [],
    drills,
  };
}

describe("The verdict of a rehearsal", () => {
  it("passes only if no drill has failed and one has run", () => {
    expect(aReport(PASSED, SKIPPED)).to.include({
      outcome: "passed",
      verdict: "1 drill passed, and none failed. 1 was not run.",
    });
    expect(aReport(PASSED, FAILED).outcome).to.equal("failed");
    expect(aReport(SKIPPED, SKIPPED).outcome).to.equal("not run");
  });

  it("counts a failure even where the rest of the drill was not run", () => {
    expect(aReport({ ...FAILED, isNotRun: true }, PASSED).outcome).to.equal("failed");
  });

  it("repeats the caveats of a drill that has passed", () => {
    expect(aReport({ ...PASSED, caveats: ["LINK is blind."] }).verdict).to.contain("LINK is blind.");
  });

  it("is green on the page only without a caveat", () => {
    expect(toHtml(aReport(PASSED))).to.contain('"verdict passed"');
    expect(toHtml(aReport({ ...PASSED, caveats: ["LINK is blind."] }))).to.not.contain('"verdict passed"');
  });

  it("keeps a token's name text", () => {
    const name = "<script>[x](https://example.com)</script>";
    const course = { symbol: name, prices: [1, 0.5], scoresBps: [null, 40_00], ltvsBps: null, rungs: [0, 1] };
    const table = { head: ["asset"], rows: [[name]] };
    const report = {
      ...aReport({ summary: name, failures: [name], notes: [name], table, courses: [course] }),
      gaps: [name],
      warnings: [name],
    };

    expect(toHtml(report)).to.contain("&#60;script&#62;").and.not.contain("<script");
    expect(toText(report))
      .to.contain("\\<script>\\[x\\]")
      .and.not.match(/[^\\]<script/);
  });
});
