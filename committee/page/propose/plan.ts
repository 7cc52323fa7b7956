// The calls of a proposal, and what they rest on. That always holds at the head, even where the simulation's block is older.
import { isDeepStrictEqual } from "node:util";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readMany, readOptionalViews } from "../../chain/views.ts";
import { callsFor } from "../../proposing/calls.ts";
import { checkPayees } from "../../proposing/fund-calls.ts";
import { cometAdapterAbi, stewardAbi } from "../../lib/abi.ts";
import type { Call } from "../../lib/calls.ts";
import { ReviewError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { listNamedAssets, readOffers } from "./choices.ts";
import type { ProposingDeps } from "./daos.ts";
import type { Form } from "./form.ts";
import { readAhead, recordCalls } from "./read-ahead.ts";
import { readStops } from "./reopened.ts";

export interface PlanInput {
  readonly form: Form;
  readonly config: ProposingDeps["config"];
  readonly marketIds: readonly Hex[];
}

interface Plan extends Awaited<ReturnType<typeof callsFor>> {
  /** Those that the calls may end. */
  readonly stops: Awaited<ReturnType<typeof readStops>>;
}

async function listAdapters({ config, marketIds }: PlanInput, at: PinnedRpc): Promise<Hex[]> {
  const steward = config.hooks?.steward;
  if (steward === undefined) return [];

  const policies = await readOptionalViews(
    marketIds.map((id) => stewardAbi.at(steward).policyOf(id)),
    at,
  );
  return [...new Set(policies.flatMap((policy) => policy?.adapter ?? []))];
}

/** A market of Compound v3 does not name its Configurator, but the steward's adapter does. */
async function findConfigurators(adapters: readonly Hex[], at: PinnedRpc): Promise<Hex[]> {
  const found = await readOptionalViews(
    adapters.map((one) => cometAdapterAbi.at(one).configurator()),
    at,
  );

  return found.filter((configurator) => configurator !== null);
}

async function planForm(input: PlanInput, dao: Dao): ReturnType<typeof callsFor> {
  const { form, config } = input;
  const { chain, pools = [], proposals } = config;
  const pool =
    form.pool === undefined ? pools[0] : pools.find((one) => one.pool === form.pool?.toLowerCase());
  if (pool === undefined && form.wishes[0] !== undefined)
    throw new ReviewError(
      `${form.wishes[0].place} changes a pool that this node does not follow: use another node's page, or the command propose.`,
    );

  const adapters = form.wishes.length === 0 ? [] : await listAdapters(input, dao.at);

  return callsFor(form.wishes, pool?.pool, proposals?.condition, dao.at, {
    funds: form.funds,
    gaps: form.gaps,
    guardian: chain.guardian ?? config.hooks?.guardian,
    now: dao.block.timestamp,
    conditions: form.conditions,
    file: form.file,
    executor: dao.timelock ?? dao.config.governor,
    chainId: chain.chainId,
    tokens: form.funds.length === 0 ? [] : (await readOffers(config, dao.at)).tokens,
    assets: listNamedAssets(pool),
    configurators: await findConfigurators(adapters, dao.at),
    listAdapters: () => Promise.resolve(adapters),
    vaults: dao.config.vaults,
  });
}

async function readPlan(input: PlanInput, dao: Dao): Promise<Plan> {
  const { wishes, file } = input.form;
  const calls = await planForm(input, dao);
  const mayReopen = wishes.length > 0 || file !== undefined;

  return { ...calls, stops: mayReopen ? await readStops(input, dao.at) : [] };
}

/** Whether `readPresentValues` knows all that the proposal changes. If not, it must be simulated at the head. */
export const mayShareBlock = ({ file, funds, gaps, conditions, wishes }: Form): boolean =>
  file === undefined &&
  gaps.length === 0 &&
  conditions.length === 0 &&
  funds.every(({ kind }) => kind === "payment") &&
  wishes.every(({ condition }) => condition === null);

/** The pool's values that the plan changes, and the balances that it pays from. */
async function readPresentValues({ actions, expected }: Plan, dao: Dao): Promise<unknown[]> {
  const { at } = dao;
  const executor = dao.timelock ?? dao.config.governor;
  const tokens = actions.filter(({ calldata }) => calldata?.startsWith(tokenAbi.selectorOf("transfer")));

  const values = expected.map(async ({ questions, read }) => read(await readMany(questions, at)));
  const balances = tokens.map(({ target }) => readMany([tokenAbi.at(target).balanceOf(executor)], at));
  const ether = actions.some(({ value }) => value > 0n)
    ? at.reader.send("eth_getBalance", [executor, { blockHash: at.blockHash }], at.signal)
    : null;

  return Promise.all([...values, ...balances, ether]);
}

/** With the plain data that must be equal at two blocks if one's simulation is to stand for the other's. */
async function readComparablePlan(input: PlanInput, dao: Dao): Promise<{ plan: Plan; facts: unknown }> {
  const plan = await readPlan(input, dao);
  const { actions, warnings, lacksCondition, stops } = plan;
  const stopped = stops.map(({ pool, asset }) => [pool, asset]);

  return { plan, facts: [actions, warnings, lacksCondition, stopped, await readPresentValues(plan, dao)] };
}

/**
 * The plan at the head. Rejects with ReviewError where the proposal is at fault there.
 * @param dao at the block of the simulation
 * @returns null if that block is too old for this proposal
 */
export async function planAtHead(input: PlanInput, dao: Dao, headHash: Hex): Promise<Plan | null> {
  if (headHash === dao.block.hash) {
    const [plan] = await Promise.all([readPlan(input, dao), checkPayees(input.form, dao.at)]);
    return plan;
  }

  const calls: Call[] = [];
  const earlier = await readComparablePlan(input, { ...dao, at: recordCalls(dao.at, calls) }).catch(
    () => null,
  );

  // Side by side, the two share one request.
  const head = { ...dao.at, blockHash: headHash };
  const [at] = await Promise.all([readAhead(head, calls), checkPayees(input.form, head)]);
  const { plan, facts } = await readComparablePlan(input, { ...dao, at });

  return isDeepStrictEqual(facts, earlier?.facts) ? plan : null;
}
