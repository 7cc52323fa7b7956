import { BrowserProvider } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { z } from "zod";
import { multicallAbi } from "../../../../committee/lib/abi.ts";
import { MULTICALL_CODE } from "../../../../committee/lib/bytecode.ts";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { findMissingPowers, findOtherRatios, readAdapters } from "../../checks/adapters.ts";
import type { Ask } from "../../checks/adapters.ts";
import { checkBounds } from "../../bounds.ts";
import { checkOwnRules, schema } from "../../network-parameters.ts";
import { refuseUnprovenFunds } from "../funds/plan.ts";
import type { OwnBreakwater } from "../pool/plan.ts";
import type { MarketInput } from "../../../planning/core.ts";
import { CREATE2_FACTORY, CREATE2_FACTORY_CODE } from "../../../planning/create2-factory.ts";
import { findFineSteps, roundByAdapter } from "../../checks/fine-steps.ts";
import { newestAnswer } from "../../../planning/listings.ts";
import { ParametersError, horizonProblem, parseWith, problemsIn } from "../../../planning/parameters.ts";
import { Plan, addressOf, openSteps } from "../../../planning/plan.ts";
import type { Call, PlannedContract, Step } from "../../../planning/plan.ts";
import { NO_RULE } from "../../../planning/schemas/policies.ts";
import { explainWith } from "../../engine/reverts.ts";

/** A deployment on one's own protocol that is planned, and of which nothing need have been sent. */
export interface OwnPlan {
  readonly connection: NetworkConnection;
  readonly input: MarketInput;
  readonly plan: Plan;
  readonly breakwater: OwnBreakwater;
  readonly deployer: string;
  /** What the market's own functions create, and how they grant roles. */
  readonly created: readonly PlannedContract[];
  readonly grants: readonly Step[];
}

/** Throws ParametersError with what the contracts or the adapters would refuse. Resolves with what else the reviewer should know. */
export async function checkOwnPlan(own: OwnPlan): Promise<readonly string[]> {
  const { connection, input, breakwater } = own;
  checkParameters(own);
  refuseUnprovenFunds(breakwater.funds);

  const untried = await rehearseAdapters(own);
  // Hardhat's own provider does not report a revert as ethers does.
  const reader = new Plan(new BrowserProvider(connection.provider), "feeds");
  const feeds = await Promise.all(
    breakwater.markets.map(({ symbol, feed }) =>
      newestAnswer(reader, feed, `market.feeds.${symbol}`).then(
        () => null,
        (error: unknown) => `${messageOf(error)} Nodes cannot score ${symbol} on this one.`,
      ),
    ),
  );

  return [untried, ...feeds, horizonProblem(input.parameters)].filter((notice) => notice !== null);
}

function checkParameters({ input: { parameters, members, market }, breakwater }: OwnPlan): void {
  // `lent` is read on Aave alone.
  const [problem] = problemsIn({ ...parameters, lent: undefined });
  if (problem !== undefined) throw new ParametersError(problem);

  parseWith(z.object({ ownRules: schema.shape.ownRules }), () => [], "parameters", parameters);
  checkOwnRules("parameters", parameters);

  const ofVault = Object.entries(parameters.steward).map(
    ([symbol, policy]) => [symbol, { ...policy, ltv: NO_RULE }] as const,
  );
  const steward = market.capDecimals === undefined ? parameters.steward : Object.fromEntries(ofVault);
  const { markets, pools, forecasts } = breakwater;
  checkBounds({ ...parameters, steward }, members, markets.length + pools.length + forecasts.length);
}

/**
 * Creates the adapters, grants their roles and asks them, all within one `eth_call`. Resolves with a sentence where that shows
 * nothing, as with an adapter whose constructor calls the steward, which does not stand yet.
 */
async function rehearseAdapters(own: OwnPlan): Promise<string | null> {
  const { plan, input, breakwater, created, grants } = own;
  const creations = plan.steps.filter(({ creates }) => created.some(({ id }) => id === creates));
  const steps = await openSteps([...creations, ...grants]);
  const admin = grants.find(({ by }) => by !== null)?.by ?? own.deployer;

  const outcomes = await callAs(own, admin, steps).catch(() => null);
  if (outcomes === null)
    return "The adapters were not tried beforehand, since the endpoint did not run a call with state overrides.";

  const failed = outcomes.findIndex(({ success }) => !success);
  if (failed !== -1) {
    const why = explainWith(plan)(outcomes[failed]?.returnData ?? "0x");
    return `The adapters were not tried beforehand, since "${steps[failed]?.title ?? ""}" fails so far: ${why}.`;
  }

  const ask: Ask = async (calls) =>
    (await callAs(own, admin, [...steps, ...calls]))
      .slice(steps.length)
      .map(({ success, returnData }) => (success ? returnData : null));
  const adapters = {
    collateral: addressOf(breakwater.collateralAdapter),
    pause: addressOf(breakwater.pauseAdapter),
  };
  const answers = await readAdapters(plan, input, adapters, ask);

  const problems = [
    ...answers.flatMap(findOtherRatios),
    ...answers
      .flatMap(findMissingPowers)
      .map((lack) => `After the grants ${lack}: change the policy or the grants.`),
  ];
  if (problems.length > 0) throw new ParametersError(problems.join(" "));

  const found = await Promise.all(breakwater.markets.map((one) => findFineSteps(one, roundByAdapter(ask))));
  const fineSteps = found.flat();
  if (fineSteps.length > 0) throw new ParametersError(`${fineSteps.join(". ")}.`);

  return null;
}

/** Multicall3's code stands in for the account, so that the calls come from its address. */
async function callAs({ connection }: OwnPlan, account: string, calls: readonly Call[]) {
  const { data, decode } = multicallAbi
    .at(account)
    .aggregate3(calls.map(({ to, data: callData }) => ({ target: to, allowFailure: true, callData })));
  const overrides = {
    [account]: { code: MULTICALL_CODE },
    [CREATE2_FACTORY]: { code: CREATE2_FACTORY_CODE },
  };

  const params = [{ from: CREATE2_FACTORY, to: account, data }, "latest", overrides];
  const outcomes = decode((await connection.provider.request({ method: "eth_call", params })) as string);
  if (outcomes === null) throw new RangeError("The endpoint has left the override out.");

  return outcomes;
}
