import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { DeskReader } from "../../../../committee/jobs/deleverager/desk.ts";
import { createSimulator } from "../../../../committee/jobs/deleverager/executor.ts";
import type { Simulator } from "../../../../committee/jobs/deleverager/executor.ts";
import { packBatch } from "../../../../committee/jobs/deleverager/packing.ts";
import { Backlog } from "../../../../committee/jobs/deleverager/backlog.ts";
import { planBatch } from "../../../../committee/jobs/deleverager/batch-plan.ts";
import { Failures } from "../../../../committee/jobs/deleverager/failures.ts";
import { createOutletReader } from "../../../../committee/jobs/deleverager/outlets.ts";
import { surveyLoans } from "../../../../committee/jobs/deleverager/survey.ts";
import { Turns } from "../../../../committee/jobs/deleverager/turns.ts";
import { systemClock as clock } from "../../../../committee/lib/clock.ts";
import { Trials } from "../../../../committee/jobs/deleverager/trials.ts";
import type { TriedPlan } from "../../../../committee/jobs/deleverager/trials.ts";
import { Watchlist } from "../../../../committee/jobs/deleverager/watchlist.ts";
import { KEEPER, aKeeper, deploySelling, openLoans } from "./aKeeper.ts";
import type { Kept } from "./aKeeper.ts";

const connection = await network.create();

const { signal } = new AbortController();

/** Sets the base fee of the newest block and of the next. */
async function holdBaseFee({ connection: { networkHelpers } }: Kept, gwei: number): Promise<void> {
  const wei = parseUnits(String(gwei), "gwei");

  await networkHelpers.setNextBlockBaseFeePerGas(wei);
  await networkHelpers.mine();
  await networkHelpers.setNextBlockBaseFeePerGas(wei);
}

/** Each of these loans gains the keeper about USD 9. The first order of a batch takes 870,000 gas, and each later one 510,000. */
async function openDueLoans(count: number, settings = {}) {
  const kept = await connection.networkHelpers.loadFixture(deploySelling);
  await openLoans(kept, count);
  const deps = aKeeper(kept, { settings });
  await deps.look();
  await kept.moveEther(130);

  const lookAt = async (gwei: number): Promise<void> => {
    for (let look = 0; look < 4; look++) {
      await holdBaseFee(kept, gwei);
      await deps.look(35_000);
    }
  };
  return { ...deps, kept, lookAt };
}

/** The steps of a look, up to the packing. */
async function tryPlans(deps: Awaited<ReturnType<typeof openDueLoans>>) {
  const { rpc, config, keeper, kept } = deps;
  const sender = { account: lowerHex(KEEPER), executor: keeper.state.executor! };
  const head = await rpc.head(signal);
  const at = { reader: rpc, multicall: lowerHex(kept.multicall), blockHash: head.hash, signal };
  const reader = new DeskReader({ ...deps, settings: config.deleverager!, account: sender.account });
  const desk = await reader.readDesk(await reader.readMoment(Number(head.timestamp), at), sender.executor);

  const watchlist = new Watchlist();
  await watchlist.refresh(desk);

  const { account } = sender;
  const failures = new Failures(undefined, clock);
  const readOutlets = createOutletReader({ account, rpc, clock, failures });
  const memory = { failures, readOutlets, turns: new Turns(), backlog: new Backlog(clock) };
  const survey = await surveyLoans(
    watchlist.estimateDue(desk),
    { account, block: head.number, ...memory },
    desk,
  );

  const rules = { failures, sellers: null, isFirstReserved: false };
  const simulate = createSimulator(sender, rpc, at);
  const tried = await new Trials(survey, desk, rules).run(
    planBatch(survey, desk, new Set(), rules),
    simulate,
  );

  return { tried, simulate, rules: { ...rules, survey, desk, mostGas: Infinity } };
}

async function tryPlansAt(gwei: number) {
  const deps = await openDueLoans(6);
  await holdBaseFee(deps.kept, gwei);

  return tryPlans(deps);
}

/** Lets one loan gain a multiple of what it does, as a larger or a smaller loan would. */
const scaleGain =
  (simulate: Simulator, { plan }: TriedPlan, factor: number): Simulator =>
  async (orders, gasLimit) =>
    (await simulate(orders, gasLimit)).map((trial, index) =>
      orders[index]?.borrower === plan.offer.loan.borrower
        ? { ...trial, gain: BigInt(Math.round(factor * Number(trial.gain))) }
        : trial,
    );

describe("Packing a batch", () => {
  it("keeps the last order, although the others take more gas once the trial's first order is left out", async () => {
    const { tried, rules, simulate } = await tryPlans(await openDueLoans(3));

    const batch = await packBatch(tried.slice(1), rules, simulate);

    expect(tried).to.have.length(3);
    expect(batch?.orders).to.have.length(2);
  });

  it("K1: simulates the others again once an order has failed, and counts the gas that they take there", async () => {
    const { tried, rules, simulate } = await tryPlans(await openDueLoans(3));
    const { borrower } = tried[0]!.plan.offer.loan;
    const failFirst: Simulator = (orders, gasLimit) =>
      simulate(
        orders.map((order) => (order.borrower === borrower ? { ...order, minGain: 2n ** 100n } : order)),
        gasLimit,
      );

    const { orders, gasLimit } = (await packBatch(tried, rules, failFirst))!;
    const sent = await simulate(
      orders.map(({ order }) => order),
      gasLimit,
    );

    expect(orders).to.have.length(2);
    expect(orders.map(({ gasUsed }) => gasUsed)).to.deep.equal(sent.map(({ gasUsed }) => gasUsed));
    expect(rules.survey.holdups.get(borrower)?.reason).to.equal("Failed");
  });

  it("K11: names the cap on fees where only a batch beyond it would pay, whichever plan comes first", async () => {
    const { tried, rules, simulate } = await tryPlansAt(105);

    for (const plans of [tried, tried.toReversed()]) {
      const batch = await packBatch(plans, { ...rules, mostGas: 2_000_000 }, simulate);
      const reasons = tried.map(({ plan }) => rules.survey.holdups.get(plan.offer.loan.borrower)?.reason);

      expect(batch).to.equal(null);
      expect(reasons).to.deep.equal(Array(5).fill("BatchOverFeeCap"));
    }
  });

  it("puts the plan that gains most first where the small ones before it do not pay, and takes one of them along", async () => {
    const { tried, rules, simulate } = await tryPlansAt(105);
    const [a, b, last] = tried as [TriedPlan, TriedPlan, TriedPlan];
    const best = { ...last, gainUsd: 5 * last.gainUsd };

    const batch = await packBatch(
      [a, b, best],
      { ...rules, mostGas: 2_300_000 },
      scaleGain(simulate, best, 5),
    );

    expect(batch?.orders).to.have.length(2);
    expect(batch?.orders[0]?.plan).to.equal(best.plan);
  });

  it("finds the one plan that pays alone, although the gas of its trial ranks it last", async () => {
    const { tried, rules, simulate } = await tryPlansAt(105);
    const [a, b, last] = tried as [TriedPlan, TriedPlan, TriedPlan];
    const best = { ...last, gainUsd: 1.5 * last.gainUsd, gasUsd: 1.49 * last.gainUsd };

    const batch = await packBatch(
      [a, b, best],
      { ...rules, mostGas: 1_500_000 },
      scaleGain(simulate, best, 1.5),
    );

    expect(batch?.orders.map(({ plan }) => plan)).to.deep.equal([best.plan]);
  });

  it("K4: repays a loan alone where another, before it or behind it, loses more than it gains", async () => {
    const { tried, rules, simulate } = await tryPlansAt(105);
    const [first, loser] = tried as [TriedPlan, TriedPlan];
    const best = { ...first, gainUsd: 1.5 * first.gainUsd };
    const scaled = scaleGain(scaleGain(simulate, best, 1.5), loser, 0.1);

    for (const plans of [
      [best, loser],
      [loser, best],
    ]) {
      const batch = await packBatch(plans, rules, scaled);

      expect(batch?.orders.map(({ plan }) => plan)).to.deep.equal([best.plan]);
      expect(rules.survey.holdups.get(best.plan.offer.loan.borrower)).to.equal(undefined);
      expect(rules.survey.holdups.get(loser.plan.offer.loan.borrower)?.reason).to.equal("Crowded");
    }
  });

  for (const [limit, ether, settings, words] of [
    ["its gas money", "0.35", {}, "that batch could cost more than the keeper's account holds"],
    [
      "its budget for failures",
      "10",
      { failureGasPerHour: 5_000_000 },
      "that batch would put more gas at risk",
    ],
  ] as const)
    it(`K7: names ${limit} where only a batch beyond that would pay`, async () => {
      const { kept, keeper, lookAt, advice } = await openDueLoans(6, settings);
      await kept.connection.networkHelpers.setBalance(KEEPER, parseEther(ether));

      await lookAt(105);

      expect(keeper.state).to.include({ repayments: 0, blocked: 5 });
      expect(advice()).to.include(words);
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
      const { keeper, lookAt, advice } = await openDueLoans(loans);
      const before = keeper.state;

      await lookAt(gwei);

      const { repayments, gainUsd, gasUsd } = keeper.state;
      expect(repayments > 0).to.equal(outcome === "repays");
      expect(gainUsd).to.be.at.least(gasUsd - before.gasUsd);
      expect(advice()).to.equal("");
    });
});
