import { expect } from "chai";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

const LOGGER = new URL("../../../committee/lib/logger.ts", import.meta.url).href;

/** A process that logs three lines and exits at once, as soon as its input ends. */
function aLoggingProcess() {
  const program = `
    const log = (await import("${LOGGER}")).createLogger("info", {});
    process.stdin.resume().once("end", () => {
      for (const event of ["a", "b", "c"]) log.info({ event }, "A line.");
      process.exit(0);
    });`;
  return spawn(process.execPath, ["--input-type=module", "--eval", program], {
    timeout: 60_000,
    killSignal: "SIGKILL",
  });
}

describe("The log of a process that exits", () => {
  it("loses no line", async () => {
    const child = aLoggingProcess();
    child.stdin.end();
    const lines = (await text(child.stdout)).trim().split("\n");
    expect(lines.map((line) => (JSON.parse(line) as { event: string }).event)).to.deep.equal(["a", "b", "c"]);
  });

  it("does not hold the process when its reader has gone", async () => {
    const child = aLoggingProcess();
    child.stdout.destroy();
    await once(child.stdout, "close");
    child.stdin.end();
    expect(await once(child, "exit")).to.deep.equal([0, null]);
  });
});
