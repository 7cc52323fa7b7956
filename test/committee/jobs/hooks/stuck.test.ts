import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { askChain, findFineSteps, roundByAdapter } from "../../../../scripts/deploy/checks/fine-steps.ts";
import { THRESHOLD_RULE, aFullPolicy } from "../../../fixtures/aFullPolicy.ts";
import { deployHooksOn } from "../../../fixtures/adapters/hooks.ts";
import { CALM, STORM, startHookRounds } from "../../../fixtures/committee/hookRounds.ts";
import {
  LTV_RULE,
  RUNG,
  STEWARD_REASON,
  aCollateralState,
  aStewardPolicy,
  assetAt,
  deployHooks,
} from "../../../fixtures/deployHooks.ts";
import type { RuleInput } from "../../../fixtures/deployHooks.ts";

const connection = await network.create();
const { ethers } = connection;
const ASSET = assetAt(0);

type PassHour = Awaited<ReturnType<typeof startHookRounds>>["passHour"];

const readReport = async (passHour: PassHour, score: number): Promise<string> =>
  (await passHour(score)).undone.map(({ act, refusal }) => `${act}: ${refusal}`).join("\n");

describe("A policy on a lender that counts in whole per cent", () => {
  async function deployWith(rule: Partial<RuleInput>) {
    const lender = await ethers.deployContract("RatioLender");
    const target = await lender.getAddress();
    await lender.set(ASSET, { ltv: 80, threshold: 83, isListed: true, isStopped: false, hasRole: true });

    const admin = (await ethers.provider.getSigner()).address;
    const hooks = await deployHooksOn(connection, { target, asset: ASSET, admin });
    const { steward, guardian, id } = hooks;
    const adapter = await ethers.deployContract("RatioLenderAdapter", [
      lender,
      steward,
      guardian,
      100,
      RUNG.freeze,
    ]);
    const policy = { ...aStewardPolicy(await adapter.getAddress(), ASSET), target };
    policy.rules[0] = { ...LTV_RULE, ...rule };
    await steward.setPolicy(id, policy);

    const refusals = await findFineSteps(
      { symbol: "COIN", steward: policy },
      roundByAdapter(askChain(ethers)),
    );
    return { ...hooks, ...(await startHookRounds(connection, hooks, [lowerHex(id)])), refusals };
  }

  it("is refused with a step of 99 bps, and reported once a cut is due", async () => {
    const { passHour, refusals } = await deployWith({ tightenStep: 99, loosenStep: 99 });

    expect(refusals[0]).to.contain("steward.COIN.ltv.tightenStepBps (99) is finer");
    expect(await readReport(passHour, CALM)).to.equal("");
    expect(await readReport(passHour, STORM)).to.match(/^tighten: the LTV cannot fall.*finer/);
  });

  it("is refused and reported if only the step back is too fine", async () => {
    const { passHour, refusals } = await deployWith({ loosenStep: 99 });

    expect(refusals.join()).to.match(/^steward.COIN.ltv.loosenStepBps/);
    expect(await readReport(passHour, STORM)).to.equal("");
    expect(await readReport(passHour, CALM)).to.match(/^queueLoosening: the LTV cannot rise.*finer/);
  });

  it("is not reported while its budget recharges towards one per cent", async () => {
    const rule = { tightenStep: 1_00, tightenBudget: 1_00, loosenStep: 1_00, loosenDelay: 86_400 };
    const { passHour, refusals, steward, id } = await deployWith(rule);
    await passHour(STORM);

    expect(refusals).to.deep.equal([]);
    expect(await readReport(passHour, STORM)).to.equal("");
    expect((await steward.preview(id)).outlooks[0].reason).to.equal(STEWARD_REASON.stepTooFine);
  });

  it("is refused if the adapter does not answer", async () => {
    const market = { symbol: "COIN", steward: aStewardPolicy(assetAt(1), ASSET) };

    expect((await findFineSteps(market, roundByAdapter(askChain(ethers)))).join()).to.contain(
      "cannot be tried",
    );
  });
});

describe("A node's report of moves that cannot come", () => {
  const CAPS = { supplyCap: 1_000n, borrowCap: 500n };

  async function deployWith(state: Parameters<typeof aCollateralState>[0], aPolicy = aFullPolicy) {
    const hooks = await deployHooks(connection);
    await hooks.steward.setPolicy(hooks.id, {
      ...aPolicy(await hooks.adapter.getAddress(), ASSET),
      dwell: 0,
    });
    await hooks.adapter.setState(ASSET, aCollateralState(state));

    return { ...hooks, ...(await startHookRounds(connection, hooks, [lowerHex(hooks.id)])) };
  }

  it("names a cap that somebody has removed, while the other parameters move", async () => {
    const { passHour, ltv } = await deployWith({ borrowCap: 500n });

    expect(await readReport(passHour, STORM)).to.match(/^tighten: the supply cap cannot fall.*drift.*$/);
    expect(await ltv()).to.equal(75_00);
  });

  it("names an LTV that a lowered threshold keeps from coming back", async () => {
    const { passHour, leaveAt } = await deployWith({}, aStewardPolicy);
    await leaveAt(aCollateralState({ ltvBps: 75_00, liquidationThresholdBps: 76_00 }));

    expect(await readReport(passHour, CALM)).to.match(/^queueLoosening: the LTV cannot rise.*closer/);
  });

  it("leaves out an LTV that waits for the threshold to rise", async () => {
    const { passHour, leaveAt, steward, id } = await deployWith(CAPS);
    const liquidationThresholdBps = Number(THRESHOLD_RULE.anchor) - THRESHOLD_RULE.drift;
    await leaveAt(aCollateralState({ ...CAPS, ltvBps: 76_00, liquidationThresholdBps }));

    expect(await readReport(passHour, CALM)).to.equal("");
    expect((await steward.preview(id)).outlooks[0].reason).to.equal(STEWARD_REASON.gapViolated);
  });

  it("leaves out a frozen market", async () => {
    const { passHour } = await deployWith({ ...CAPS, held: true });

    expect(await readReport(passHour, STORM)).to.equal("");
  });
});
