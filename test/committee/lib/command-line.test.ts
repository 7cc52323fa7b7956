import { expect } from "chai";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  defineCommand,
  helpOf,
  readArguments,
  UsageError,
} from "../../../committee/lib/command-line/command.ts";
import {
  DAY,
  FOLDER,
  HOUR,
  MOMENT,
  namesOf,
  oneOf,
  text,
  whole,
} from "../../../committee/lib/command-line/values.ts";

const command = defineCommand({
  call: "npm run weigh --",
  about: "Weighs a folder.",
  options: {
    data: { value: FOLDER, required: true, about: "what to weigh" },
    "how-often": { value: whole(1, 9), default: "2", about: "how often" },
    scale: { value: oneOf("SCALE", ["kitchen", "bridge"]), about: "on which" },
    token: {
      value: { ...text("WORD", "a word of four letters"), isSecret: true, parse: () => undefined },
      about: "who",
    },
    json: { about: "as JSON" },
  },
  example: "--data data",
  read: (values) => values,
});

const read = (...args: string[]): unknown => readArguments(command, args);

describe("readArguments", () => {
  it("reads values by their kind, switches as true or false, and defaults as if they were typed", () => {
    const rest = { scale: undefined, token: undefined };
    expect(read("--data", "a b")).to.deep.equal({ data: "a b", "how-often": 2, json: false, ...rest });
    expect(read("--data=-b", "--how-often", "9", "--json", "--scale=bridge")).to.deep.equal({
      ...rest,
      data: "-b",
      "how-often": 9,
      json: true,
      scale: "bridge",
    });
  });

  for (const [args, sentence] of [
    [[], "--data is missing"],
    [["--data"], "--data needs a value, a folder"],
    [["--data", "--json"], "--data needs a value, a folder"],
    [["--data="], "--data needs a value, a folder"],
    [["--data", "d", "--how-often", "10"], '--how-often must be a whole number from 1 to 9, not "10"'],
    [["--data", "d", "--scale", "letter"], '--scale must be one of kitchen, bridge, not "letter"'],
    [["--data", "d", "--json=yes"], "--json takes no value"],
    [["--data", "d", "-x"], "-x is no option of npm run weigh"],
    [["--data", "d", "--constructor"], "--constructor is no option of npm run weigh"],
    [["--data", "d", "--token", "hunter2"], "--token must be a word of four letters"],
    [["--data", "d", "hunter2"], "a word follows no option"],
  ] as const) {
    it(`refuses ${args.join(" ") || "nothing"} in one sentence that points to the help`, () => {
      expect(() => read(...args))
        .to.throw(UsageError)
        .with.property("message", `${sentence}: see npm run weigh -- --help.`);
    });
  }
});

describe("readArguments of a command that calls another program", () => {
  it("leaves what it does not list to that program, in its order", () => {
    const caller = defineCommand({
      call: "npm run weigh --",
      about: "Weighs.",
      words: "[FILE...]",
      passesOn: true,
      example: "a.txt",
      options: { json: { about: "as JSON" } },
      read: ({ json }, words) => ({ json, words }),
    });
    const args = ["a.txt", "--grep", "b c", "--json", "-vvv", "--unit=kg"];
    expect(readArguments(caller, args)).to.deep.equal({ json: true, words: args.toSpliced(3, 1) });
    expect(helpOf(caller)).to.match(/^Usage: npm run weigh -- \[options\] \[FILE\.\.\.\]\n/);
  });
});

describe("helpOf", () => {
  it("lists every option with its value and its default", () => {
    expect(helpOf(command).split("\n")).to.deep.equal([
      "Usage: npm run weigh -- --data FOLDER [options]",
      "",
      "Weighs a folder.",
      "",
      "  --data FOLDER  what to weigh",
      "  --how-often N  how often (default 2)",
      "  --scale SCALE  on which",
      "  --token WORD   who",
      "  --json         as JSON",
      "  --help         this text (or -h)",
      "",
      "Example: npm run weigh -- --data data",
      "",
    ]);
  });
});

describe("A command whose reader has read enough", () => {
  function runIntoHead(body: string): string {
    const command = pathToFileURL(
      join(import.meta.dirname, "../../../committee/lib/command-line/command.ts"),
    );
    const program = `
      import { runAsProcess } from "${command.href}";
      const write = () => process.stdout.write("a line\\n".repeat(100_000));
      await runAsProcess(async () => { ${body} });`;
    const shell = '"$0" --input-type=module --eval "$1" 2>&1 | head -1; echo "${PIPESTATUS[0]}"';

    return execFileSync("bash", ["-c", shell, process.execPath, program], { encoding: "utf8" });
  }

  it("ends without a word, and claims no success", () => {
    expect(runIntoHead("await new Promise(() => setInterval(write, 1));")).to.equal("a line\n141\n");
  });

  it("keeps the exit code of its result", () => {
    expect(runIntoHead("write(); return 0;")).to.equal("a line\n0\n");
    expect(runIntoHead("write(); return 3;")).to.equal("a line\n3\n");
  });
});

describe("The kinds of values", () => {
  it("read times in UTC and refuse days that no calendar has", () => {
    expect(DAY.parse("2024-02-29")).to.equal(Date.UTC(2024, 1, 29) / 1000);
    expect(HOUR.parse("2022-06-12T20")).to.equal(Date.UTC(2022, 5, 12, 20) / 1000);
    expect([MOMENT.parse("2024-02-29"), MOMENT.parse("2024-02-29T01")]).to.deep.equal([
      1709164800, 1709168400,
    ]);
    for (const words of ["2023-02-29", "2023-13-01", "29.02.2024", "yesterday", "2024-02-29T24"]) {
      expect(
        [DAY, HOUR, MOMENT].map((kind) => kind.parse(words)),
        words,
      ).to.deep.equal([undefined, undefined, undefined]);
    }
  });

  it("read whole numbers and lists of names, each in its limits", () => {
    const count = whole(0, 7);
    expect(["0", "7", "8", "-1", "1e0", "1.5", " "].map((words) => count.parse(words))).to.deep.equal([
      0,
      7,
      ...Array<undefined>(5).fill(undefined),
    ]);
    const some = namesOf(["a", "b"]);
    expect([some.parse("b, a"), some.parse("a,c"), some.parse("")]).to.deep.equal([
      ["b", "a"],
      undefined,
      undefined,
    ]);
  });
});
