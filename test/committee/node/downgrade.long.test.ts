import { expect } from "chai";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { beginNextHour } from "../../fixtures/committee/aCommittee.ts";
import { startCommand } from "../../fixtures/committee/aProcess.ts";
import type { RunningCommand } from "../../fixtures/committee/aProcess.ts";
import { extractNode } from "../../fixtures/committee/extractNode.ts";
import { RUN, aLoneMember } from "./aLoneMember.ts";
import type { LoneMember } from "./aLoneMember.ts";

const RELEASES = { "0.7.0": "4ae5c073", "0.6.0": "e8393b6d" };

describe("The way back to an earlier release", function () {
  this.timeout(600_000);
  let member: LoneMember;
  let running: RunningCommand | undefined;

  const downgrade = (release: string): RunningCommand["ended"] =>
    startCommand(member.folder, ["downgrade", "--store", "store.sqlite", "--to", release]).ended;

  /** Runs a node until it logs the event, and resolves with all that it has logged. */
  async function runUntil(event: string, release = {}): Promise<string> {
    running = startCommand(member.folder, RUN, [], release);
    await running.waitFor(event);

    return (await running.stop()).output;
  }

  beforeEach(async () => {
    member = await aLoneMember();
  });

  afterEach(async () => {
    await running?.stop();
    await member.close();
  });

  for (const [release, commit] of Object.entries(RELEASES))
    it(`lets ${release} sign new rounds but no pruned one, and leads forward again`, async () => {
      const { chain, folder } = member;
      const old = { command: extractNode(commit, join(folder, release)) };
      const start = await chain.connection.networkHelpers.takeSnapshot();

      let round = 0n;
      for (let count = 0; count < 3; count++) {
        round = await beginNextHour(chain);
        await runUntil("round.signed");
      }

      const store = openSqliteStore(join(folder, "store.sqlite"));
      store.pruneRounds(round, 1n);
      store.close();

      if (release === "0.6.0")
        expect(await runUntil("node.ready", old).catch(String)).to.include("newer than");
      expect((await downgrade(release)).code).to.equal(0);

      // The three rounds come again with other prices. The first is pruned, and the last is kept.
      await start.restore();
      for (let count = 0; count < 3; count++) {
        await beginNextHour(chain, [0.9, 0.9]);
        expect(await runUntil("round.unsigned", old))
          .to.include("was signed before")
          .and.not.include("round.signed");
      }

      for (const node of [old, {}]) {
        await beginNextHour(chain);
        await runUntil("round.signed", node);
      }
    });

  it("refuses a store that is missing, or in use", async () => {
    const file = join(member.folder, "store.sqlite");
    expect((await downgrade("0.6.0")).output).to.include("There is no store");
    expect(existsSync(file)).to.equal(false);

    const store = openSqliteStore(file);
    expect((await downgrade("0.6.0")).output).to.include("in use by another process");
    store.close();
  });
});
