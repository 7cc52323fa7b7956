import { expect } from "chai";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { beginNextHour } from "../../fixtures/committee/aCommittee.ts";
import { startCommand } from "../../fixtures/committee/aProcess.ts";
import type { RunningCommand } from "../../fixtures/committee/aProcess.ts";
import { RUN, openMemberFolders } from "./memberFolders.ts";
import type { MemberFolders } from "./memberFolders.ts";

/** Compiled code would otherwise come and go in the heap. */
const STEADY_HEAP = ["--expose-gc", "--no-opt", "--no-maglev", "--no-sparkplug", "--no-flush-bytecode"];
const PROBE = new URL("heapProbe.ts", import.meta.url).href;
const REQUESTS_A_ROUND = 1_000;
const MOST_BYTES_A_REQUEST = 100;
/** The timers of the last requests run out in this time. */
const REST_MS = 11_000;

/** Returns the path of the program. */
function installNode(major: number, folder: string): string {
  if (process.versions.node.startsWith(`${major}.`)) return process.execPath;

  const { platform, arch } = process;
  const name = `${platform === "darwin" && arch === "arm64" ? "node-bin" : "node"}-${platform}-${arch}`;
  execFileSync("npm", ["install", "--prefix", folder, "--no-save", "--no-audit", `${name}@${major}`]);

  return join(folder, "node_modules", name, "bin/node");
}

describe("A member that runs for long", function () {
  this.timeout(900_000);
  let member: MemberFolders;
  let running: RunningCommand;

  async function countRequests(): Promise<number> {
    const metrics = await (await running.get("/metrics")).text();
    const counts = [...metrics.matchAll(/^breakwater_endpoint_requests_total\S+ (\d+)$/gm)];

    return counts.reduce((sum, [, count]) => sum + Number(count), 0);
  }

  async function soak(rounds: number): Promise<{ requests: number; bytes: number }> {
    for (let round = 0; round < rounds; round++) {
      const goal = (await countRequests()) + REQUESTS_A_ROUND;
      await beginNextHour(member.chain);

      while ((await countRequests()) < goal)
        for (let block = 0; block < 100; block++) {
          await member.chain.connection.networkHelpers.mine();
          await delay(5);
        }
    }

    await delay(REST_MS);
    const heap = await fetch((await running.waitFor("probe.ready"))["url"]!);
    return { requests: await countRequests(), bytes: Number(await heap.text()) };
  }

  beforeEach(async () => {
    member = await openMemberFolders(1);
  });

  afterEach(async () => {
    await running.stop();
    await member.close();
  });

  for (const major of [22, 24])
    it(`keeps no memory for its requests on Node ${major}`, async () => {
      const node = installNode(major, member.folders[0]!);
      running = startCommand(member.folders[0]!, RUN, [...STEADY_HEAP, "--import", PROBE], { node });

      const warm = await soak(2);
      const soaked = await soak(4);
      await running.waitFor("round.signed");

      const bytes = Math.round((soaked.bytes - warm.bytes) / (soaked.requests - warm.requests));
      process.stdout.write(`Node ${major} keeps ${bytes} bytes a request.\n`);
      expect(bytes).to.be.below(MOST_BYTES_A_REQUEST);
    });
});
