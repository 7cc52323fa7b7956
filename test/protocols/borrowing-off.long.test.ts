import { expect } from "chai";
import { readGuardian } from "../../committee/consensus/orders/guardian.ts";
import { faultsOf } from "../../committee/consensus/orders/terms.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { NEVER } from "../committee/jobs/tripwires/aWatchedPool.ts";
import { hardhatRpc } from "../fixtures/committee/hardhatEndpoint.ts";
import { RUNG, UNUSED_RUNG, aGuardianPolicy } from "../fixtures/deployHooks.ts";
import { STATUS, aScore } from "../fixtures/aScore.ts";
import { succeeds } from "./row.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const ROWS_WITH_OWN_FREEZE = ["aave", "cometNext", "venusCore", "venusIsolated"];

/** What `sign-pause` and `send-pause` have against an order for "borrowing off". */
async function listFaults(guarded: GuardedPool): Promise<readonly string[]> {
  const contracts = {
    chainId: 31_337,
    guardian: lowerHex(await guarded.guardian.getAddress()),
    oracle: lowerHex(await guarded.oracle.getAddress()),
    committee: lowerHex(await guarded.committee.getAddress()),
    multicall: guarded.multicall,
  };
  const about = { marketId: guarded.markets[0]!.id, rung: "borrow-off" } as const;
  const rpc = hardhatRpc(guarded.connection.provider);
  const view = await readGuardian(about, { rpc, contracts, say: () => undefined, signal: NEVER });

  const { current: from, nonce, committeeDigest, block } = view;
  const terms = { from, nonce, committeeDigest, validUntil: block.timestamp + 60n };
  return faultsOf({ ...about, ...terms, reasonHash: committeeDigest }, view);
}

describeRows('A frozen asset does not hide "borrowing off"', (open, name) => {
  if (!ROWS_WITH_OWN_FREEZE.includes(name)) return;

  /** The first collateral has a rung "borrowing off" and is frozen, and the second can be borrowed against. */
  async function aFreeze() {
    const guarded = await open();
    const { connection, pool, guardian, oracle, markets, pauseAdapter } = guarded;
    const { id, subject } = markets[0]!;
    const holder = await connection.ethers.provider.getSigner(10);
    await pool.collaterals[1].supply(holder, 80_000);

    await guardian.setPolicy(id, {
      ...aGuardianPolicy(await pauseAdapter.getAddress(), subject),
      target: pool.address,
      rungs: [
        { enter: 50_00, exit: 20_00, dwell: 1, minContributors: 1 },
        UNUSED_RUNG,
        UNUSED_RUNG,
        UNUSED_RUNG,
      ],
      emergency: { ceiling: RUNG.freeze, signers: 5, operators: 3, budget: 2, validity: 3_600 },
    });
    await guarded.order(RUNG.freeze);

    const canBorrow = (): Promise<boolean> => succeeds(pool.collaterals[1].borrow(holder, 1_000));
    expect(await canBorrow()).to.equal(true);

    async function scoreHigh(round: number): Promise<void> {
      await oracle.set(id, aScore({ score: 70_00, round }), STATUS.fresh);
      await guardian.trigger([id]);
    }

    return { guarded, canBorrow, scoreHigh };
  }

  it("G4 stops the pool's loans on a high score, and keeps the freeze", async () => {
    const { guarded, canBorrow, scoreHigh } = await aFreeze();

    await scoreHigh(1);

    expect([await canBorrow(), await guarded.readRung()]).to.deep.equal([false, RUNG.freeze]);
    expect((await guarded.guardian.stateOf(guarded.markets[0]!.id)).spent[0]).to.equal(true);
  });

  it("G4 stops them on an order, which members can sign until they are stopped", async () => {
    const { guarded, canBorrow } = await aFreeze();
    expect(await listFaults(guarded)).to.deep.equal([]);

    await guarded.order(RUNG.borrowOff);

    expect([await canBorrow(), await guarded.readRung()]).to.deep.equal([false, RUNG.freeze]);
    expect((await listFaults(guarded)).join()).to.contain("would do nothing");
  });
});
