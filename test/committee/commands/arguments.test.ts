import { expect } from "chai";
import { readCommandLine } from "../../../committee/commands/arguments.ts";
import { UsageError } from "../../../committee/lib/command-line/command.ts";

const MARKET = `0x${"Ab".repeat(32)}`;
const NEW_ORDER = [
  "sign-pause",
  "--config",
  "n.json",
  "--market",
  MARKET,
  "--rung",
  "freeze",
  "--reason",
  "A hack.",
];

describe("The command line of the node", () => {
  it("runs the node unless it is told otherwise", () => {
    expect(readCommandLine(["--config", "n.json", "--exit-when-stdin-closes"])).to.deep.equal({
      command: "run",
      config: "n.json",
      exitWhenStdinCloses: true,
    });
    expect(readCommandLine(["doctor", "--config", "n.json"])).to.deep.equal({
      command: "doctor",
      config: "n.json",
    });
    expect(readCommandLine(["--config", "doctor", "doctor"])).to.deep.equal({
      command: "doctor",
      config: "doctor",
    });
  });

  it("reads a model for the doctor, which needs no node.json", () => {
    const line = "doctor --model m.onnx --stride-hours 6 --out mine --architecture forest";

    expect(readCommandLine(line.split(" "))).to.deep.equal({
      command: "doctor",
      model: "m.onnx",
      strideHours: 6,
      out: { folder: "mine", architecture: "forest" },
    });
  });

  it("reads an order to sign, valid as long as the policy allows unless a time is given", () => {
    const request = { market: MARKET, rung: "freeze", reason: "A hack.", validUntil: null };
    expect(readCommandLine(NEW_ORDER)).to.deep.equal({
      command: "sign-pause",
      config: "n.json",
      request,
      out: undefined,
      yes: false,
    });
    for (const [time, seconds] of [
      ["2026-01-31T12:30:00Z", 1_769_862_600n],
      ["2026-01-31T13:30+01:00", 1_769_862_600n],
      ["1769862600", 1_769_862_600n],
    ] as const) {
      expect(readCommandLine([...NEW_ORDER, "--until", time, "--yes", "--out", "o.json"])).to.deep.equal({
        command: "sign-pause",
        config: "n.json",
        request: { ...request, validUntil: seconds },
        out: "o.json",
        yes: true,
      });
    }
  });

  it("reads the files to send", () => {
    expect(
      readCommandLine(["send-pause", "--config", "n.json", "--dry-run", "a.json", "b.json"]),
    ).to.deep.equal({ command: "send-pause", config: "n.json", files: ["a.json", "b.json"], dryRun: true });
  });

  it("reads the file of an order that another member signed", () => {
    const { request } = readCommandLine(["sign-pause", "--config", "n.json", "--order", "o.json"]) as {
      request: unknown;
    };
    expect(request).to.deep.equal({ order: "o.json" });
  });

  const without = (name: string) => NEW_ORDER.toSpliced(NEW_ORDER.indexOf(name), 2);
  const faults: readonly (readonly [string, readonly string[], string])[] = [
    ["an unknown command", ["stop", "--config", "n.json"], '"stop" follows no option: see npx breakwater'],
    ["no configuration", ["doctor"], "--config is missing: see npx breakwater doctor --help."],
    ["a model beside a node", ["doctor", "--model", "m", "--config", "n.json"], "leave out --config"],
    ["a folder without a model", ["doctor", "--config", "n.json", "--out", "o"], "--model is missing"],
    ["a folder of no kind", ["doctor", "--model", "m", "--out", "o"], "--out needs --architecture"],
    [
      "a kind without a folder",
      ["doctor", "--model", "m", "--architecture", "a"],
      "--architecture needs --out",
    ],
    ["an option of another command", ["--config", "n.json", "--yes"], "--yes is no option of npx breakwater"],
    ["signing in a dry run", [...NEW_ORDER, "--dry-run"], "--dry-run is no option of npx breakwater"],
    ["no market", without("--market"), "--market is missing"],
    ["a market that is none", [...without("--market"), "--market", "0x12"], "--market must be a market's id"],
    ["no rung", without("--rung"), "--rung is missing"],
    ["the rung none", [...without("--rung"), "--rung", "none"], "--rung must be one of borrow-off, ltv-zero"],
    ["no reason", without("--reason"), "--reason is missing"],
    ["an empty reason", [...without("--reason"), "--reason", " "], "--reason must be a sentence"],
    ["a time without its zone", [...NEW_ORDER, "--until", "2026-01-31T12:30"], "--until must be a time with"],
    ["a day that is none", [...NEW_ORDER, "--until", "2026-02-30T12:30Z"], "--until must be a time with"],
    ["milliseconds", [...NEW_ORDER, "--until", "1769862600000"], "--until must be a time with"],
    ["an order beside its parts", [...NEW_ORDER, "--order", "a.json"], "--order holds the whole order"],
    [
      "a port that no machine has",
      ["keys", "--out", "keys", "--address", "a:72010"],
      "--address must be a host and a port",
    ],
    [
      "a proposal without a market",
      ["propose-pause", ...without("--market").slice(1)],
      "--market is missing",
    ],
    ["an approval of whatever waits", ["approve-pause", "--config", "n.json", "--yes"], "--yes needs the id"],
    ["an approval of a market", ["approve-pause", "--config", "n.json", MARKET], "Name one order by the id"],
    ["nothing to send", ["send-pause", "--config", "n.json"], "No file with a signed order is named"],
  ];
  for (const [what, argv, sentence] of faults) {
    it(`refuses ${what}`, () => {
      expect(() => readCommandLine(argv)).to.throw(UsageError, sentence);
    });
  }
});
