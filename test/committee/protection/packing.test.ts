import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { planBatch } from "../../../committee/protection/batch-plan.ts";
import { DeskReader } from "../../../committee/protection/desk.ts";
import { createSimulator } from "../../../committee/protection/executor.ts";
import { packBatch } from "../../../committee/protection/packing.ts";
import { createFreshRules } from "../../../committee/protection/single-look.ts";
import { surveyLoans } from "../../../committee/protection/survey.ts";
import { Trials } from "../../../committee/protection/trials.ts";
import { Watchlist } from "../../../committee/protection/watchlist.ts";
import { KEEPER, aKeeper, deploySelling, openLoans } from "./aKeeper.ts";

const { signal } = new AbortController();

describe("Packing a batch", () => {
  it("keeps the last order, although the others take more gas once the trial's first order is left out", async () => {
    const kept = await deploySelling(await network.create());
    await openLoans(kept, 3);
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
    const rules = createFreshRules();
    const simulate = createSimulator(sender, rpc, at);
    const tried = await new Trials(survey, desk, rules).run(planBatch(survey, desk), simulate);

    const batch = await packBatch(tried.slice(1), { ...rules, survey, desk, mostGas: Infinity }, simulate);

    expect(tried).to.have.length(3);
    expect(batch?.orders).to.have.length(2);
  });
});
