import { expect } from "chai";
import { toBeHex } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { HealthCheck } from "../../../committee/lib/http-server.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { createMetrics } from "../../../committee/lib/metrics.ts";
import type { BorrowerState } from "../../../committee/page/borrower/types.ts";
import { createLoanRoute } from "../../../committee/page/borrower/answers.ts";
import { UNJUDGED } from "../../../committee/page/borrower/loans.ts";
import { openSeatlessPage } from "../../../committee/page/seatless.ts";
import type { PageState } from "../../../committee/page/types.ts";
import { openVisitorAccess } from "../../../committee/page/access.ts";
import { hardhatEndpoint, hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { deployKept } from "../jobs/deleverager/aKeeper.ts";
import type { Kept } from "../jobs/deleverager/aKeeper.ts";
import { aLoanKeeper } from "./aLoanView.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { FakeClock, NEVER } from "../../fixtures/endpoints/withProviders.ts";

describe("The page of a node without a seat", function () {
  this.timeout(120_000);
  let kept: Kept;
  before(async () => {
    kept = await deployKept(await network.create());
    await kept.protect();
  });

  /** The statuses and answers of /api/state and /api/loan, where node.json has no `pools`. */
  async function ask(deleverager: string | undefined, checks: readonly HealthCheck[] = []) {
    const server = await openSeatlessPage({
      config: {
        chain: { chainId: 31_337, multicall: lowerHex(kept.multicall) },
        pools: [],
        deleverager: deleverager === undefined ? undefined : { address: lowerHex(deleverager) },
        page: { listen: "127.0.0.1:0" },
      },
      rpc: hardhatRpc(kept.connection.provider),
      log: silentLogger,
      clock: { now: () => 0 },
      checks: () => checks,
      keeper: aLoanKeeper(),
    });

    try {
      const state = await fetch(`http://${server!.address}/api/state`);
      const loan = await fetch(`http://${server!.address}/api/loan?address=${kept.borrower.address}`);
      return {
        state: (await state.json()) as PageState,
        status: loan.status,
        loan: (await loan.json()) as BorrowerState,
      };
    } finally {
      await server!.close();
    }
  }

  it("takes the pool from the deleverager, and gives a loan's protection without a chance", async () => {
    const { state, loan } = await ask(kept.address);
    const [pool] = loan.pools;

    expect(state).to.deep.include({ seatless: { hasLoans: true }, markets: [], votes: [] });
    expect([pool!.pool, pool!.protection!.isProtected, pool!.loans![0]!.chance]).to.deep.equal([
      lowerHex(kept.pool),
      true,
      null,
    ]);
  });

  it("K12: calls no loan protected while the node sees no new blocks, whatever its keeper says", async () => {
    const readVerdict = async (name: string) => {
      const { loan } = await ask(kept.address, [{ name, ok: false }]);
      const { isProtected, keeper } = loan.pools[0]!.protection!;
      return [isProtected, keeper?.stoppage];
    };

    expect(await readVerdict("head")).to.deep.equal([false, "ChainStalled"]);
    expect(await readVerdict("endpoints")).to.deep.equal([true, undefined]);
    expect(await readVerdict("tripwires")).to.deep.equal([true, undefined]);
  });

  it("refuses strangers who ask about many loans once their share of requests is used up", async () => {
    let requests = 0;
    const clock = new FakeClock();
    const endpoints = [hardhatEndpoint(kept.connection.provider, undefined, () => void (requests += 1))];
    const rpc = createRpc({
      endpoints,
      chainId: 31_337,
      clock,
      log: silentLogger,
      onFailure: () => undefined,
    });

    const chain = { chainId: 31_337, multicall: lowerHex(kept.multicall) };
    const config = { chain, pools: [], deleverager: { address: lowerHex(kept.address) } };
    const deps = {
      config,
      rpc,
      endpoints,
      clock,
      log: silentLogger,
      metrics: createMetrics(""),
      pollMs: 1_000,
    };
    const node = { head: await rpc.head(NEVER), chainHealth: { headAgeMs: 0, healthyEndpoints: 1 } };
    const readLoan = createLoanRoute(
      { ...deps, ...openVisitorAccess(deps, node) },
      { read: () => Promise.resolve({}), createJudge: () => UNJUDGED },
    );

    requests = 0;
    const answers: unknown[] = [];
    for (let stranger = 1; stranger <= 200; stranger++)
      answers.push(await readLoan(new URLSearchParams({ address: toBeHex(stranger, 20) })).catch(String));

    expect(requests).to.be.at.most(32);
    expect(answers.at(-1)).to.include("waits for its turn");

    clock.time += 10_000;
    const loan = await readLoan(new URLSearchParams({ address: kept.borrower.address }));
    expect(loan!.pools[0]!.loans).to.have.length(1);
  });

  it("knows no loans without a deleverager, and refuses to answer where that does not name its pool", async () => {
    const { state, loan } = await ask(undefined);

    expect([state.seatless, loan.pools]).to.deep.equal([{ hasLoans: false }, []]);
    expect((await ask(kept.multicall)).status).to.equal(503);
  });
});
