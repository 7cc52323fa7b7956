import { expect } from "chai";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { NodeLog } from "../../../../committee/jobs/governance/node-log.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { GOVERNOR, NEVER, aChainOfLogs, created } from "../../proposals/chain/aChainOfLogs.ts";

const HEAD = 20_000;

describe("A node's log of a governor", () => {
  let stop: AbortController;

  beforeEach(() => {
    stop = new AbortController();
  });
  afterEach(() => {
    stop.abort();
  });

  /** The endpoint answers about blocks before `heldBefore` only after `release`, and refuses those before `oldestLogs`. */
  function aLog(span: number) {
    const chain = aChainOfLogs([created(3, 1n), created(10_000, 2n), created(HEAD - 2_000, 3n)], span);
    const state = { heldBefore: 0, oldestLogs: 0, nowMs: 0 };
    const { promise: released, resolve: release } = Promise.withResolvers<null>();

    const send: typeof chain.rpc.send = async (method, params) => {
      const from = Number((params[0] as { readonly fromBlock: string }).fromBlock);
      if (from < state.oldestLogs) throw new ChainError("RPC_REFUSED", "Pruned.");
      if (from < state.heldBefore) await released;

      return chain.rpc.send(method, params);
    };
    const deps = {
      rpc: { ...chain.rpc, send },
      clock: { ...systemClock, now: () => state.nowMs },
      pollMs: 1,
    };
    const log = new NodeLog(deps, { name: "Harbour", governor: GOVERNOR, fromBlock: 0 }, stop.signal);

    const read = () => log.read(chain.blockOf(BigInt(HEAD)), NEVER);
    const listIds = async (): Promise<bigint[]> => (await read()).proposals.map(({ id }) => id);
    const untilWhole = (): Promise<void> =>
      eventually("the search ends", async () => (await read()).searchedFrom === undefined);

    return { chain, state, release, log, read, listIds, untilWhole };
  }

  it("gives the whole history at the first reading where that takes few requests", async () => {
    const { log, read, listIds } = aLog(100);

    expect(await read()).not.to.have.property("searchedFrom");
    expect(await listIds()).to.deep.equal([1n, 2n, 3n]);
    expect(log.findDelay(600_000)).to.equal(null);
  });

  it("gives the newest proposals of a long history first, and says after ten minutes that others may be missing", async () => {
    const { chain, state, release, log, read, listIds, untilWhole } = aLog(10);
    state.heldBefore = HEAD - 3_100;

    expect(await read()).to.have.property("searchedFrom");
    expect(chain.asked.length).to.be.below(350);
    expect(await listIds()).to.deep.equal([3n]);
    expect(log.findDelay(600_000)).to.equal(null);

    state.nowMs += 601_000;
    expect(log.findDelay(600_000)).to.contain("The old events of Harbour are still being searched");

    release(null);
    await untilWhole();
    expect(await listIds()).to.deep.equal([1n, 2n, 3n]);
    expect(log.findDelay(600_000)).to.equal(null);
  });

  it("takes a refusal for no end of the history, and goes on once the endpoint answers", async () => {
    const { state, log, read, listIds, untilWhole } = aLog(1_000);
    state.oldestLogs = 5_000;

    expect(await read()).to.have.property("searchedFrom", 5_000n);
    expect(log.findDelay(600_000)).to.match(/cannot be read: .* Pruned\./);

    state.oldestLogs = 0;
    await untilWhole();
    expect(await listIds()).to.deep.equal([1n, 2n, 3n]);
  });

  it("keeps each event once where a search for gaps runs beside it", async () => {
    const { state, release, log, read, listIds, untilWhole } = aLog(10);
    state.heldBefore = 15_000;
    await read();

    const again = log.searchAgain(0n, () => undefined, NEVER);
    release(null);
    await Promise.all([again, untilWhole()]);

    expect(await listIds()).to.deep.equal([1n, 2n, 3n]);
  });

  it("drops what it has found when a deep reorganisation meets its search", async () => {
    const { chain, state, release, read, listIds, untilWhole } = aLog(10);
    state.heldBefore = 15_000;
    await read();

    chain.reorganise();
    chain.logs.splice(2, 1, created(HEAD - 1_500, 9n));
    expect(await listIds()).to.deep.equal([]);

    release(null);
    await untilWhole();
    expect(await listIds()).to.deep.equal([1n, 2n, 9n]);
  });
});
