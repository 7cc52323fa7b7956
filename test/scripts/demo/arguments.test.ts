import { expect } from "chai";
import { readArguments, UsageError } from "../../../committee/lib/command-line/command.ts";
import { startCommand } from "../../../scripts/demo/arguments.ts";
import type { DemoOptions } from "../../../scripts/demo/arguments.ts";

const read = (...args: string[]): DemoOptions => readArguments(startCommand, args);

describe("npm start, its arguments", () => {
  it("replays Black Thursday on a free port by default", () => {
    expect(read()).to.deep.include({ scenario: "black-thursday", port: 0, kill: 0, json: false });
  });

  it("reads a data window", () => {
    const { data } = read("--data", "d", "--from", "2020-03-11T00", "--to", "2020-03-15T00");
    expect(data).to.deep.equal({ folder: "d", from: 1_583_884_800, to: 1_584_230_400 });
  });

  it("takes nodes killed in the scenario of the DAO", () => {
    expect(read("--scenario", "governance", "--kill", "2")).to.deep.include({
      scenario: "governance",
      kill: 2,
    });
  });

  const wrong: [string[], string][] = [
    [["--kill", "8"], '--kill must be a whole number from 0 to 7, not "8"'],
    [["--port", "70000"], "--port must be a whole number from 0 to 65535"],
    [["--recording", "run.jsonl", "--json"], "--recording shows what was run"],
    [["--quick", "--scenario", "governance"], "--quick shortens the replay of a crisis"],
    [["--data", "d"], "--data needs --from and --to"],
    [["--from", "2020-03-11T00"], "--from and --to belong to --data"],
    [
      ["--data", "d", "--scenario", "calm", "--from", "2020-03-11T00", "--to", "2020-03-12T00"],
      "exclude each other",
    ],
    [["--scenario", "governance", "--hours", "3"], "--hours belongs to the crises"],
    [
      ["--data", "d", "--scenario", "governance", "--from", "2020-03-11T00", "--to", "2020-03-12T00"],
      "exclude each other",
    ],
    [["--scenario", "governance", "--from", "2020-03-11T00"], "--from and --to belong to --data"],
    [["--data", "d", "--from", "2020-02-30T00", "--to", "2020-03-15T00"], "--from must be an hour in UTC"],
    [["--data", "d", "--from", "2020-03-15T00", "--to", "2020-03-15T00"], "is not after --from"],
  ];
  for (const [argv, sentence] of wrong) {
    it(`refuses ${argv.join(" ")} with a sentence`, () => {
      expect(() => read(...argv)).to.throw(UsageError, sentence);
    });
  }
});
