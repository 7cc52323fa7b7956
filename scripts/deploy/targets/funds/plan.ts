// The sections `incentives` and `treasury` as a part of a pool's deployment, and of its later changes.
import { ZeroAddress } from "ethers";
import type { EventsOf } from "../../../protocols/deploy.ts";
import { DeployError } from "../../../planning/errors.ts";
import { addressOf, openSteps } from "../../../planning/plan.ts";
import type { Call, Plan, Step } from "../../../planning/plan.ts";
import type { Batch } from "../../../planning/timelock.ts";
import type { CoreContracts, MarketInput } from "../../../planning/core.ts";
import { planGate } from "./incentives.ts";
import type { PlannedGate } from "./incentives.ts";
import { planRebalancer } from "./treasury.ts";
import type { PlannedRebalancer } from "./treasury.ts";

type Input = Pick<MarketInput, "market" | "parameters" | "brake"> & {
  /** Ids of the listed markets, by the names that `market` may have. */
  readonly scoreIds: ReadonlyMap<string, string>;
  /** The account that executes the DAO's votes. */
  readonly dao: string;
  /** The pool's admin, where that is known. */
  readonly admin?: string | undefined;
};

export interface Funds {
  readonly gates: readonly PlannedGate[];
  readonly rebalancers: readonly PlannedRebalancer[];
  /** What the reviewers should know, a sentence each. */
  readonly advice: readonly string[];
  /** The calls that take the rights of others than Breakwater's timelock. */
  readonly grants: readonly Step[];
  /** What that timelock does in a first deployment. */
  readonly batches: readonly Batch[];
  /** What it has to do on a live one, to which the contracts may be new. */
  readonly changes: (eventsOf: EventsOf) => Promise<readonly Batch[]>;
  readonly differences: (eventsOf: EventsOf) => Promise<readonly string[]>;
}

const CALL_GAS = 150_000;

const RUN_CONFIG =
  "Nodes call only the gates and edges that their node.json lists. Once the new ones are created, every member must run config again.";

function toBatches(calls: readonly Call[]): Batch[] {
  const title = "Set up the incentive gates and the treasury";

  return calls.length === 0 ? [] : [{ kind: "policy", title, calls, gas: CALL_GAS * calls.length }];
}

const toCall = ({ to, data }: Step): Call => ({ to, data });

/** Comes before anything is sent or proposed. A gate or edge that has its rights already holds up no other change. */
export function refuseUnprovenFunds(funds: Funds | null): void {
  const parts = funds === null ? [] : [...funds.gates, ...funds.rebalancers];
  const refusals = parts.flatMap(({ refusals }) => refusals);

  if (refusals.length > 0) throw new DeployError(refusals.map((sentence) => `${sentence}.`).join("\n"));
}

/** Null where the parameters have neither section. A gate copies its market's event, so this comes after the listing. */
export async function planFunds(
  plan: Plan,
  { oracle, timelock }: Pick<CoreContracts, "oracle" | "timelock">,
  { market, parameters, brake = ZeroAddress, scoreIds, dao, admin }: Input,
): Promise<Funds | null> {
  const gates: PlannedGate[] = [];
  for (const [name, terms] of Object.entries(parameters.incentives ?? {}))
    gates.push(
      await planGate(plan, name, terms, { oracle, dao, marketId: scoreIds.get(terms.market) ?? "" }),
    );

  const rebalancers: PlannedRebalancer[] = [];
  for (const [symbol, terms] of Object.entries(parameters.treasury ?? {})) {
    const token = market.tokens[symbol] ?? "";
    const { decimals = 0 } = parameters.reserves[symbol] ?? {};

    rebalancers.push(
      await planRebalancer(plan, symbol, terms, {
        oracle,
        timelock,
        token,
        decimals,
        brake,
        dao,
        admin,
        scoreIds,
      }),
    );
  }
  if (gates.length + rebalancers.length === 0) return null;

  const parts = [...gates, ...rebalancers];
  const grants = [...gates.map(({ grant }) => grant), ...rebalancers.flatMap((one) => one.grants)];
  const ofTimelock = grants.filter(({ by }) => by === addressOf(timelock));

  const listMends = async ({ address, setup, compare }: PlannedRebalancer, eventsOf: EventsOf) =>
    (await plan.provider.getCode(address)) === "0x"
      ? setup
      : (await compare(eventsOf)).flatMap(({ call }) => call ?? []);

  return {
    gates,
    rebalancers,
    advice: [
      ...parts.flatMap(({ advice }) => advice),
      ...(parts.some(({ isNew }) => isNew) ? [RUN_CONFIG] : []),
    ],
    grants: grants.filter((grant) => !ofTimelock.includes(grant)),
    batches: toBatches([...rebalancers.flatMap(({ setup }) => setup), ...ofTimelock.map(toCall)]),

    async changes(eventsOf) {
      const mends = await Promise.all(rebalancers.map((one) => listMends(one, eventsOf)));

      return toBatches([...mends.flat(), ...(await openSteps(ofTimelock)).map(toCall)]);
    },

    async differences(eventsOf) {
      const ofRebalancers = rebalancers.map(async ({ address, symbol, compare }) =>
        (await plan.provider.getCode(address)) === "0x"
          ? [`treasury.${symbol}: its rebalancer is not deployed`]
          : (await compare(eventsOf)).map(({ difference }) => `treasury.${symbol}: ${difference}`),
      );
      const ofGrants = (await openSteps(grants)).map(({ title }) => `"${title}" is not done`);

      return [
        ...(await Promise.all(ofRebalancers)).flat(),
        ...parts.flatMap(({ blockages }) => blockages),
        ...ofGrants,
      ];
    },
  };
}
