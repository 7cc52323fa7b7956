import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { DeskReader } from "../../../../committee/jobs/deleverager/desk.ts";
import { simulate } from "../../../../committee/jobs/deleverager/executor.ts";
import { listRoutes } from "../../../../committee/jobs/deleverager/planner.ts";
import {
  assessLoan,
  buildBatch,
  planBatch,
  surveyLoans,
} from "../../../../committee/jobs/deleverager/single-look.ts";
import { Watchlist } from "../../../../committee/jobs/deleverager/watchlist.ts";
import { KEEPER, aKeeper, deploySelling } from "./aKeeper.ts";

const { signal } = new AbortController();

describe("The steps of a look, called as in release 0.6.0", () => {
  it("assess a loan, and lead to a batch that repays it", async () => {
    const kept = await deploySelling(await network.create());
    await kept.protect();
    const deps = aKeeper(kept);
    await deps.look();
    await kept.moveEther(130);

    const { rpc, config, keeper } = deps;
    const sender = { account: lowerHex(KEEPER), executor: keeper.state.executor! };
    const head = await rpc.head(signal);
    const at = { reader: rpc, multicall: lowerHex(kept.multicall), blockHash: head.hash, signal };
    const reader = new DeskReader({ ...deps, settings: config.deleverager!, account: sender.account });
    const desk = await reader.readDesk(await reader.readMoment(Number(head.timestamp), at), sender.executor);

    const watchlist = new Watchlist();
    await watchlist.refresh(desk);
    const survey = await surveyLoans(watchlist.estimateDue(desk), sender, desk);
    const [{ offer }] = planBatch(survey, desk) as [ReturnType<typeof planBatch>[number]];
    const batch = await buildBatch(survey, desk, sender, rpc);

    expect(listRoutes([offer], desk)).to.have.length(1);
    expect((await assessLoan(offer.loan.borrower, offer.loan.terms, desk)).gaps).to.deep.equal([]);
    expect((await simulate(batch!.orders, sender, rpc, at)).map(({ outcome }) => outcome)).to.deep.equal([
      "Repaid",
    ]);
  });
});
