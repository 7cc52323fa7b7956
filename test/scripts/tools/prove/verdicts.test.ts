import { expect } from "chai";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { conclusionOf } from "../../../../scripts/tools/prove/mutate/conclusion.ts";
import { Judge } from "../../../../scripts/tools/prove/mutate/judge.ts";
import type { Mutant } from "../../../../scripts/tools/prove/mutate/mutants.ts";
import type { Request } from "../../../../scripts/tools/prove/mutate/parent.ts";
import { Results } from "../../../../scripts/tools/prove/mutate/results.ts";

const aMutant = (id: string) =>
  ({ id, file: "contracts/One.sol", place: { form: "statement" } }) as unknown as Mutant;

describe("The last line of a mutation run", () => {
  it("names the mutants without a verdict, and fails while chosen ones are among them", () => {
    const { line, passed } = conclusionOf({
      killed: 4_046,
      survived: 0,
      chosen: 6_309,
      all: 6_309,
      isSample: false,
    });
    expect(line).to.include("4046 of 4046 tried mutants killed; 2263 of 6309 have no verdict.");
    expect(passed).to.equal(false);
    expect(conclusionOf({ killed: 0, survived: 0, chosen: 0, all: 6_309, isSample: false }).passed).to.equal(
      false,
    );
  });

  it("gives bounds for a whole sample alone, and fails below the goal", () => {
    const sample = { killed: 297, survived: 3, chosen: 300, all: 6_000, isSample: true };
    expect(conclusionOf(sample)).to.deep.equal({
      line: "297 of 300 tried mutants killed (95 % bounds for all: 97.1 to 99.7 %); 5700 of 6000 have no verdict.",
      passed: true,
    });
    expect(conclusionOf({ ...sample, killed: 200 }).line).not.to.include("bounds");
    expect(conclusionOf({ ...sample, killed: 284, survived: 16 }).passed).to.equal(false);
  });
});

describe("A verdict on a mutant", () => {
  let root: string;
  const [killed, survivor] = [aMutant("killed"), aMutant("survivor")];
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  };
  const verdicts = (isSample = false) =>
    [killed, survivor].map((mutant) => new Results(isSample, root).of(mutant));

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "verdicts-"));
    for (const file of [
      "contracts/One.sol",
      "test/contracts/one.test.ts",
      "test/contracts/other.test.ts",
      "test/fixtures/deploy.ts",
      "test/snapshots/x",
    ])
      write(file, "as it was");
    const results = new Results(false, root);
    results.set(killed, "test/contracts/one.test.ts");
    results.set(survivor, undefined);
    results.share([killed, survivor]);
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  for (const file of ["contracts/One.sol", "test/contracts/one.test.ts", "test/fixtures/deploy.ts"]) {
    it(`ends with a change in ${file}`, () => {
      expect(verdicts()).to.deep.equal(["killed", "survived"]);
      write(file, "changed");
      expect(verdicts()).to.deep.equal([undefined, undefined]);
    });
  }

  it("ends when the tests are removed", () => {
    rmSync(join(root, "test/contracts"), { recursive: true });
    expect(verdicts()).to.deep.equal([undefined, undefined]);
  });

  it("outlives a change in another test only if it was a kill", () => {
    write("test/contracts/other.test.ts", "changed");
    expect(verdicts()).to.deep.equal(["killed", undefined]);
  });

  it("counts on another machine, but not for a sample", () => {
    rmSync(join(root, ".breakwater"), { recursive: true });
    expect([verdicts(), verdicts(true)]).to.deep.equal([
      ["killed", "survived"],
      [undefined, undefined],
    ]);
  });
});

describe("The judge of mutants", () => {
  const tests = ["broken", "blind", "sharp"].map((title, i) => ({
    name: `a.test.ts: ${title}`,
    ms: i,
    reached: title === "sharp" ? [] : ["1", "2"],
  }));
  /** One test always fails; one notices the first mutant, which its fixture reaches. */
  const worker = {
    ask: ({ id, tests: names = [] }: Request) => {
      const killer = names.find((name) => name.endsWith("broken") || (name.endsWith("sharp") && id === "1"));
      return Promise.resolve(killer === undefined ? {} : { killer });
    },
  };

  it("takes no failure for a kill that comes without the mutant too, and asks the other tests of the file", async () => {
    const judge = new Judge(tests, { build: () => "", imports: () => false });
    expect(await judge.killerOf(aMutant("1"), worker)).to.equal("a.test.ts: sharp");
    expect(await judge.killerOf(aMutant("2"), worker)).to.equal(undefined);
  });
});
