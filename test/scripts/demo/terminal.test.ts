import { expect } from "chai";
import { describeProgress, openTerminal } from "../../../scripts/demo/terminal.ts";

const CLEAR = "\r\u001b[2K";

/** What an output gets for a status, a row, and the end of the status. */
function writeTo(output: { readonly isTTY?: boolean; readonly columns?: number }, term = "xterm"): string {
  let written = "";
  const write = (text: string | Uint8Array): boolean => (written += String(text)) !== "";
  const { say, showStatus } = openTerminal({ ...output, write }, term);

  showStatus("round 1 of 9");
  say("A row.");
  showStatus("");
  return written;
}

describe("A run's status", () => {
  it("stands below the rows in a terminal, and is cut to its width", () => {
    expect(writeTo({ isTTY: true, columns: 8 })).to.equal(`${CLEAR}round 1${CLEAR}A row.\nround 1${CLEAR}`);
  });

  it("is left out of a file, and of a terminal that cannot clear a row", () => {
    expect(writeTo({})).to.equal("A row.\n");
    expect(writeTo({ isTTY: true }, "dumb")).to.equal("A row.\n");
  });

  it("estimates the time left from the rounds after the first three", () => {
    const endedAt = [9_000, 15_000, 20_000, 22_000, 24_000];

    expect(describeProgress(endedAt.slice(0, 3), 10)).to.equal("[######..............] round 3 of 10");
    expect(describeProgress(endedAt, 20)).to.match(/round 5 of 20, about 30 s left$/);
    expect(describeProgress(endedAt, 95)).to.match(/about 3 min left$/);
  });
});
