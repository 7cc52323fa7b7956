import { expect } from "chai";
import { parseUnits } from "ethers";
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
import type { Kept } from "./aKeeper.ts";

const { signal } = new AbortController();

/** Sets the base fee of the newest block and of the next. */
async function holdBaseFee({ connection: { networkHelpers } }: Kept, gwei: number): Promise<void> {
  const wei = parseUnits(String(gwei), "gwei");

  await networkHelpers.setNextBlockBaseFeePerGas(wei);
  await networkHelpers.mine();
  await networkHelpers.setNextBlockBaseFeePerGas(wei);
}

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

  // The trial's first order pays for the first access to every contract. The later ones look cheaper than they are without it.
  for (const [loans, gwei, outcome] of [
    [2, 40, "repays"],
    [2, 105, "leaves"],
    [3, 105, "leaves"],
    [3, 120, "leaves"],
    [6, 105, "repays"],
  ] as const)
    it(`${outcome} ${loans} small loans at ${gwei} gwei, loses nothing, and does not blame its endpoints`, async () => {
      const kept = await deploySelling(await network.create());
      await openLoans(kept, loans);
      const { keeper, look, advice } = aKeeper(kept);
      await look();
      await kept.moveEther(130);
      const before = keeper.state;

      for (let count = 0; count < 4; count++) {
        await holdBaseFee(kept, gwei);
        await look(35_000);
      }

      const { repayments, gainUsd, gasUsd } = keeper.state;
      expect(repayments > 0).to.equal(outcome === "repays");
      expect(gainUsd).to.be.at.least(gasUsd - before.gasUsd);
      expect(advice()).to.equal("");
    });
});
