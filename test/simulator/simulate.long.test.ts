import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import type { Violation } from "./judge.ts";
import type { FAULT_NAMES } from "./planted.ts";

interface Figures {
  readonly rounds: number;
  readonly accepted: number;
  readonly missed: number;
  readonly violations: readonly Violation[];
  readonly trace: string;
}

function simulate(...words: readonly (string | number)[]) {
  const args = [join(import.meta.dirname, "main.ts"), "--json", "--replay", "0", ...words.map(String)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stdout, stderr).to.not.equal("");
  return { status, ...(JSON.parse(stdout) as Figures) };
}

/** What each fault leads to, and a seed that shows it early. If the node changes, the seeds after it are tried too. */
const FOUND_AS: Record<(typeof FAULT_NAMES)[number], readonly [Violation["kind"], number]> = {
  "signs-again": ["signed-twice", 1],
  "trusts-peers": ["report-missed", 1],
  "first-sender-only": ["report-missed", 1],
  "one-reading": ["false-freeze", 1],
  "trusts-evidence": ["false-freeze", 2],
  "forgets-report": ["false-status", 1],
  "forgets-order": ["order-missed", 20],
  "counts-own-feed": ["order-missed", 1],
  "trusts-one-source": ["order-missed", 1],
  "freezes-again": ["false-freeze", 1],
  "stays-lifted": ["order-missed", 1],
  "hides-blindness": ["false-status", 1],
  "no-catching-up": ["report-missed", 1],
};

describe("The simulator", function () {
  this.timeout(1_800_000);

  for (const [fault, [kind, seed]] of Object.entries(FOUND_AS)) {
    it(`finds the planted fault ${fault}`, () => {
      const { status, violations } = simulate("--plant", fault, "--seed", seed, "--rounds", 5_000);
      expect(violations.map((one) => one.kind)).to.include(kind);
      expect(status).to.equal(1);
    });
  }

  it("plays a violation again exactly, and finds none there in the node as it is", () => {
    const found = simulate("--plant", "trusts-peers", "--seed", 1, "--rounds", 5_000);
    const { seed, rounds } = found.violations[0]!;
    const again = simulate("--plant", "trusts-peers", "--seed", seed, "--rounds", rounds);
    expect([again.violations, again.trace]).to.deep.equal([found.violations, found.trace]);
    const sound = simulate("--seed", seed, "--rounds", rounds);
    expect([sound.status, sound.violations, sound.accepted + sound.missed]).to.deep.equal([0, [], rounds]);
    expect(sound.trace).to.not.equal(found.trace);
  });
});
