import { expect } from "chai";
import { network } from "hardhat";
import { timingSchema } from "../../../../committee/config/sections.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import type { Model } from "../../../../committee/scoring/inference/model.ts";
import {
  deployCommitteeChain,
  playRound,
  startMember,
  withTime,
} from "../../../fixtures/committee/aCommittee.ts";
import { aModel } from "../../../fixtures/committee/aModel.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import type { Fault } from "../../../fixtures/committee/memoryHub.ts";
import { modelHashOf } from "../../../fixtures/deployOracle.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";

const TIMING = timingSchema.parse({});
const NEVER = new AbortController().signal;
const USUAL_WORK_MS = 800;
/** Later than the others by more than `revealDelayMs` and `graceMs` together. */
const WORRIED_WORK_MS = 4_000;

function aSlowModel(member: number, chance: number, workMs: number): Model {
  const model = aModel(modelHashOf(member % 3), chance + member / 1_000);

  return {
    ...model,
    horizons: (windows) => testClock.sleep(workMs, NEVER).then(() => model.horizons(windows)),
  };
}

const connection = await network.create();

describe("Seven nodes with the default waits, whose scores take long", function () {
  this.timeout(300_000);

  const nodes: RunningNode[] = [];
  afterEach(() => Promise.all(nodes.splice(0).map((node) => node.close())));

  async function start(
    worried: readonly number[],
    fault: (from: number, to: number) => Fault = () => undefined,
  ) {
    const chain = await connection.networkHelpers.loadFixture(deployCommitteeChain);
    const hub = createMemoryHub({ fault });

    for (let member = 0; member < 7; member++) {
      const model = worried.includes(member)
        ? aSlowModel(member, 0.9, WORRIED_WORK_MS)
        : aSlowModel(member, 0.02, USUAL_WORK_MS);
      nodes.push(
        await withTime(startMember(chain, member, { hub, config: { timing: TIMING }, parts: { model } })),
      );
    }

    return chain;
  }

  it("report a worried member that works five times as long as the others", async () => {
    expect((await playRound(await start([6]))).contributors).to.equal(7n);
  });

  it("report all worried members where the others are no quorum", async () => {
    expect((await playRound(await start([3, 4, 5, 6]))).contributors).to.equal(7n);
  });

  for (const worried of [[], [5], [2, 3, 4, 5]])
    it(`report ${worried.length} worried members, and do without one that is connected and silent`, async () => {
      // If it heard the others, it would send a report of all seven whenever its turn comes first.
      const chain = await start(worried, (from, to) => (from === 6 || to === 6 ? "drop" : undefined));

      expect((await playRound(chain)).contributors).to.equal(6n);
    });
});
