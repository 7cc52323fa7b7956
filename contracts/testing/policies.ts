import type { ICollateralSteward } from "../../types/ethers-contracts/contracts/CollateralSteward.ts";
import type { IPauseGuardian } from "../../types/ethers-contracts/contracts/PauseGuardian.ts";
import type { CollateralAdapter, PauseAdapter } from "./worlds.ts";
import { PARAMETERS, UNLIMITED } from "./worlds.ts";

// Policies for tests: round figures that act at once. deployments/parameters/ in the repository has policies for real markets.

const [HOUR, DAY] = [3_600, 86_400];

/** From each score on, the parameter is cut by this many per cent of its present value. */
const BANDS = [
  { enter: 20_00, cut: 5n },
  { enter: 40_00, cut: 10n },
  { enter: 60_00, cut: 20n },
] as const;

/** The scores from which borrowing off, LTV 0, freeze and pause are due. */
const RUNGS = [60_00, 70_00, 80_00, 90_00] as const;

/** Moves the LTV, or the first cap that the adapter can move instead. One call reaches a band's target. */
export async function stewardPolicyFor(
  adapter: CollateralAdapter,
  target: string,
  asset: string,
): Promise<ICollateralSteward.PolicyStruct> {
  const [bits, state] = await Promise.all([
    adapter.adjustable(target, asset),
    adapter.collateralState(target, asset),
  ]);
  const { ltvBps, liquidationThresholdBps, supplyCap, borrowCap } = state.parameters;
  const now = { ltvBps, liquidationThresholdBps, supplyCap, borrowCap };
  const moved = PARAMETERS.find(
    (name, i) =>
      ((bits >> BigInt(i)) & 1n) === 1n && name !== "liquidationThresholdBps" && now[name] !== UNLIMITED,
  );
  if (moved === undefined || now[moved] === 0n)
    throw new Error(
      "The adapter can move no LTV and no cap that is set: give it its role in deployAdapter, and list the asset in your protocol.",
    );
  if (moved === "ltvBps" && ltvBps >= liquidationThresholdBps)
    throw new Error(
      `The adapter reports an LTV of ${ltvBps} and a liquidation threshold of ${liquidationThresholdBps}: the steward needs a threshold above the LTV.`,
    );
  const bands = [];
  let before = now[moved];
  for (const { enter, cut } of BANDS) {
    const wanted = { ...now, [moved]: (now[moved] * (100n - cut)) / 100n };
    const value = (await adapter.quantise(target, asset, wanted, false))[moved];
    const targets = PARAMETERS.map((name) => (name === moved ? value : 0n)) as [
      bigint,
      bigint,
      bigint,
      bigint,
    ];
    // A protocol with coarse values may hold the same one for two bands.
    if (value < before) bands.push({ enter, exit: enter - 5_00, targets });
    before = value;
  }
  const taken = now[moved] - before;
  // Of a cap, bounds are parts of the anchor.
  const drift = moved === "ltvBps" ? taken : (taken * 100_00n) / now[moved] + 1n;
  const steps = { drift, tightenStep: drift, tightenBudget: drift, loosenStep: drift };
  const times = { tightenDelay: 1, budgetPeriod: HOUR, loosenDelay: HOUR };
  const unused = { anchor: 0, drift: 0 };
  const rules = PARAMETERS.map((name) => ({
    anchor: now[name],
    ...steps,
    ...times,
    ...(name !== moved && unused),
  }));
  return {
    adapter,
    target,
    asset,
    minGap: ltvBps < liquidationThresholdBps ? 1 : 0,
    maxSpreadToLoosen: 10_00,
    minContributorsToLoosen: 3,
    dwell: 0,
    loosenExpiry: DAY,
    ramp: { notice: 0, expiry: 0, liquidationGrace: 0 },
    eModes: {
      fromBand: 0,
      followed: 0,
      left: (await adapter.getFunction("eModesOf")(target, asset)) as bigint,
    },
    rules: rules as ICollateralSteward.PolicyStruct["rules"],
    bands,
  };
}

/** Each rung that the adapter has is due after two rounds in a row. */
export async function guardianPolicyFor(
  adapter: PauseAdapter,
  target: string,
  asset: string,
): Promise<IPauseGuardian.PolicyStruct> {
  const bits = await adapter.supportedRungs(target, asset);
  const rungs = RUNGS.map((enter, i) =>
    ((bits >> BigInt(i + 1)) & 1n) === 1n
      ? { enter, exit: enter - 10_00, dwell: 2, minContributors: 3 }
      : { enter: 0, exit: 0, dwell: 0, minContributors: 0 },
  );
  return {
    adapter,
    target,
    asset,
    budget: 16,
    budgetPeriod: DAY,
    silence: 90 * DAY,
    emergency: { ceiling: 0, signers: 0, operators: 0, budget: 0, validity: 0 },
    rungs: rungs as IPauseGuardian.PolicyStruct["rungs"],
  };
}
