// Proves that an incentive gate can switch and pay its rewards, once its owner has appointed it.
import { DAY_S } from "../../../../../committee/proposing/funds.ts";
import { callOf } from "../../../../planning/plan.ts";
import type { Call, Plan } from "../../../../planning/plan.ts";
import { moment } from "../../../../report/words.ts";
import type { Objection, Storage, Trial } from "./run.ts";
import { endPeriod, provideTokens } from "./storage.ts";

export interface TriedGate {
  readonly plan: Plan;
  readonly key: string;
  readonly address: string;
  /** Who appoints it, with which call. A gate that has its say needs none. */
  readonly sender: string;
  readonly appointment: readonly Call[];
}

export interface AaveProgramme {
  readonly manager: string;
  readonly asset: string;
  readonly reward: string;
  readonly rate: bigint;
  readonly endsAt: bigint;
}

export interface StakingProgramme {
  readonly distributor: string;
  readonly token: string;
  readonly decimals: bigint;
  /** In seconds. */
  readonly period: bigint;
  /** Of the last period that was paid for. */
  readonly endsAt: bigint;
}

/** As in StakingRewardsGate.sol. */
const MAX_PERIOD_S = 7n * DAY_S;

const describeAppointment = ({ key, sender }: TriedGate, reason: string): Objection => ({
  sentence: `${key}: in a simulation, the owner ${sender} could not appoint the gate (${reason}). Remove this gate`,
});

export async function tryAaveGate(
  trial: Trial,
  gate: TriedGate,
  { manager, asset, reward, rate, endsAt }: AaveProgramme,
): Promise<Objection | null> {
  const { plan, key, address, sender, appointment } = gate;
  if (endsAt <= trial.now)
    return {
      sentence: `${key} can pay nothing, because its programme ended at ${moment(Number(endsAt))}, and a gate cannot extend it. Have another emission admin set a later end, or remove this gate`,
    };

  const rehearsal = plan.at("FundsRehearsal", address);
  const switches = [0n, rate || 1n].map((one) => callOf(rehearsal, "setRate", [manager, asset, reward, one]));

  const { failure } = await trial.run(sender, [...appointment, ...switches]);
  if (failure === null) return null;
  if (failure.index < appointment.length) return describeAppointment(gate, failure.reason);

  return {
    sentence: `${key}: in a simulation, the gate could not stop and resume its rewards (${failure.reason}). Remove this gate`,
  };
}

export async function tryStakingGate(
  trial: Trial,
  gate: TriedGate,
  { distributor, token, decimals, period, endsAt }: StakingProgramme,
): Promise<Objection | null> {
  const { plan, key, address, sender, appointment } = gate;
  if (period === 0n || period > MAX_PERIOD_S)
    return {
      sentence: `${key} can pay nothing, because the periods of ${distributor} last ${period} seconds, and a gate pays only for 1 to ${MAX_PERIOD_S} (7 days). Change its rewardsDuration, or remove this gate`,
    };

  // About one token, at a whole rate.
  const amount = (10n ** decimals / period + 1n) * period;
  const tokens = await provideTokens(trial, token, address, amount);
  const release = callOf(plan.at("FundsRehearsal", address), "release", [distributor, amount]);
  const tryWith = async (storage: Storage) =>
    (await trial.run(sender, [...appointment, release], { ...tokens, ...storage })).failure;

  // The gate waits for the end of a period, and some staking contracts take nothing before it.
  let failure = await tryWith({});
  if (failure !== null && endsAt > trial.now)
    failure = await tryWith(await endPeriod(trial, plan, distributor, endsAt));

  if (failure === null) return null;
  if (failure.index < appointment.length) return describeAppointment(gate, failure.reason);

  return {
    sentence:
      failure.error === "TrialLacksTokens"
        ? `${key} is not proven to work, because a simulation cannot create the token ${token}: send ${amount} of its base units to the gate ${address}, and run this again`
        : `${key} can pay nothing: in a simulation, ${distributor} did not take a period's rewards by a transfer and notifyRewardAmount(uint256) (${failure.reason}). Remove this gate`,
  };
}
