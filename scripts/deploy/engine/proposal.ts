import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Interface, ZeroAddress } from "ethers";
import type { ParamType, Result, TransactionDescription } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import { GAS, NoSimulation, openRun } from "../../../committee/proposals/simulation/run.ts";
import type { Payload } from "../../../committee/proposals/simulation/run.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { tokenAbi } from "../../../committee/lib/token.ts";
import { describePolicy } from "./policy-words.ts";
import type { PolicyAsset } from "./policy-words.ts";
import { answerOf, orNull } from "../../planning/listings.ts";
import { DeployError } from "../../planning/errors.ts";
import type { Chain } from "../../planning/chain.ts";
import { findGovernorOf, readForms } from "./governor-calldata.ts";
import type { Forms } from "./governor-calldata.ts";
import { addressOf, callOf } from "../../planning/plan.ts";
import type { Call, Plan, Step } from "../../planning/plan.ts";
import type { Protocol } from "../../protocols/deploy.ts";
import { explainWith } from "./reverts.ts";
import { forSafe } from "../../../committee/lib/safe-file.ts";
import { argumentsOf } from "../../planning/timelock.ts";

/** Leaves room for what governors and Safes do around the calls (EIP-7825: 16.8M gas). */
const GAS_OF_A_PROPOSAL = 15_500_000;

/** What the executor has to do, and behind it what anybody may, as far as one transaction takes it. */
export const proposedSteps = (open: readonly Step[]): readonly Step[] => {
  const executor = open[0]?.by;
  let gas = 0;
  const end = open.findIndex((step) => {
    gas += step.gas;
    return gas > GAS_OF_A_PROPOSAL || (step.by !== null && step.by !== executor);
  });
  return end === -1 ? open : open.slice(0, end);
};

/** Leaves out the last steps if they need one that a limit has cut off. */
export const dropUnfinished = (steps: readonly Step[]): readonly Step[] =>
  steps.slice(0, steps.findLastIndex(({ needsNext }) => needsNext !== true) + 1);

/** The market's contracts that calls may reach, by name. */
type Others = Protocol["contracts"];

type Names = ReadonlyMap<string, { readonly name: string; readonly abi: Interface }>;

/** The contracts that calls may reach, by address. */
const namesIn = ({ contracts }: Plan, others: Others): Names => {
  const names = new Map(
    contracts.map(({ id, address, artifact }) => [address, { name: id, abi: artifact.interface }]),
  );
  for (const [name, contract] of Object.entries(others))
    names.set(addressOf(contract), { name, abi: contract.interface });
  return names;
};

/** Its address stands in for a symbol that is no plain word. */
async function readPolicyAsset(plan: Plan, address: string): Promise<PolicyAsset> {
  const token = tokenAbi.at(address);
  const [symbol, decimals] = await Promise.all([
    answerOf(plan, token.symbol()),
    answerOf(plan, token.decimals()),
  ]);

  return {
    name: symbol !== null && /^[\w.+-]{1,20}$/.test(symbol) ? symbol : address,
    decimals: decimals === null || decimals > 36n ? null : Number(decimals),
  };
}

/** Undefined for any other call. */
async function describeNewPolicy(plan: Plan, contract: string, call: TransactionDescription, names: Names) {
  const [subject, policy] = call.args as unknown as [string, Result];
  const type = call.fragment.inputs[1];
  if (call.name !== "setPolicy" || !type?.isTuple()) return undefined;

  const { asset = subject, target, adapter } = policy.toObject() as Partial<Record<string, string>>;
  const named =
    asset === ZeroAddress ? { name: "the pool", decimals: null } : await readPolicyAsset(plan, asset);
  const sentences = describePolicy(contract, policy, named);
  const where =
    adapter === undefined ? "" : ` in ${nameOf(target, names)}, through ${nameOf(adapter, names)}`;

  return (
    sentences && [
      `${contract}.setPolicy(${call.fragment.inputs[0]?.name ?? ""}: ${subject}) for ${named.name}${where}:`,
      ...sentences.map((one) => `  ${one}`),
    ]
  );
}

/** A call in words, with the calls that a timelock's batch makes below it. */
async function describeCall({ to, data }: Call, plan: Plan, names: Names): Promise<readonly string[]> {
  const target = names.get(to);
  const call = target?.abi.parseTransaction({ data }) ?? null;
  if (target === undefined || call === null) return [`${to} ${data}`];

  if (call.name === "executeBatch" || call.name === "scheduleBatch") {
    const [targets, , payloads] = call.args as unknown as [string[], bigint[], string[]];
    const inner = [...targets].map((one, i) =>
      describeCall({ to: one, data: payloads[i] ?? "0x" }, plan, names),
    );

    return [
      `${target.name}.${call.name}, which calls`,
      ...(await Promise.all(inner)).flat().map((line) => `  ${line}`),
    ];
  }

  const words = call.fragment.inputs.map((type, i) => `${type.name}: ${show(call.args[i], type, names)}`);

  return (
    (await describeNewPolicy(plan, target.name, call, names)) ?? [
      `${target.name}.${call.name}(${words.join(", ")})`,
    ]
  );
}

function nameOf(value: unknown, names: Names): string {
  const name = names.get(String(value))?.name;

  return name === undefined ? String(value) : `${String(value)} (${name})`;
}

const show = (value: unknown, type: ParamType, names: Names): string => {
  const parts = value as readonly unknown[];
  const { arrayChildren, components } = type;
  if (arrayChildren !== null) return `[${parts.map((one) => show(one, arrayChildren, names)).join(", ")}]`;
  if (components !== null) {
    return `{${components.map((field, i) => `${field.name}: ${show(parts[i], field, names)}`).join(", ")}}`;
  }
  return nameOf(value, names);
};

/** Of Aave's governance v3. An action is a plain call by the executor of level 1, with its selector in `callData`. */
const PAYLOADS_CONTROLLER = new Abi([
  "function createPayload((address target, bool withDelegateCall, uint8 accessLevel, uint256 value, string signature, bytes callData)[] actions) returns (uint40)",
]);
export const DESCRIPTION = "Let Breakwater act on this market within its reviewed policies.";

/** `failed` has the call's index and what it reverted with. `partly passed` leaves out the calls of the governor itself. */
type SimulationResult =
  | { readonly outcome: "passed" | "partly passed" | "untried" }
  | { readonly outcome: "failed"; readonly action: number; readonly reason: string };

export const toActions = (calls: readonly Call[]): Payload["actions"] =>
  calls.map(({ to, data }) => ({
    target: lowerHex(to),
    value: 0n,
    signature: null,
    calldata: data as Hex,
    encoding: "selector",
    delegatecall: false,
  }));

/** Makes the calls from the executor's address on a copy of the chain's state. */
export const simulate = async (
  steps: readonly Call[],
  executor: string,
  { rpc }: Pick<Chain, "rpc">,
  governor = executor,
): Promise<SimulationResult> => {
  const signal = new AbortController().signal;
  const from = lowerHex(executor);
  const { hash: blockHash } = await rpc.head(signal);
  const actions = toActions(steps);
  const gas = BigInt(
    ((await rpc.send("eth_getBlockByNumber", ["latest", false], signal)) as { gasLimit: string }).gasLimit,
  );
  const tryWith = (most: bigint) =>
    openRun(
      { actions, timelock: from, governor: lowerHex(governor), gas: most },
      { reader: rpc, blockHash, signal },
    ).catch((error: unknown) => {
      if (!(error instanceof NoSimulation)) throw error;
      if (error.code === "REFUSED" || (error.code === "FAILED" && most > GAS)) return null;

      throw new DeployError(
        `The calls could not be tried (${error.message.replace(/\.$/, "")}): run this again, or name another endpoint.`,
        error,
      );
    });
  // From Amsterdam on, new state is paid for above the cap of EIP-7825.
  const capped = await tryWith(GAS);
  const result = capped?.reverts && gas > GAS ? ((await tryWith(gas)) ?? capped) : capped;
  if (result === null) return { outcome: "untried" };
  if (result.reverts !== null) return { outcome: "failed", ...result.reverts };

  return { outcome: result.skipped.length > 0 ? "partly passed" : "passed" };
};

const OUTCOMES = {
  passed: "Tried on a copy of the chain's state: every call goes through.",
  "partly passed":
    "Tried on a copy of the chain's state, except the calls of the governor itself: no call fails.",
  untried: "This endpoint cannot try the calls: it takes no eth_call with state overrides.",
};

export const describeSimulation = (result: SimulationResult, explain: (data: string) => string): string =>
  result.outcome === "failed"
    ? `Tried on a copy of the chain's state: call ${result.action} FAILS with ${explain(result.reason)}.`
    : OUTCOMES[result.outcome];

/** Simulates the calls, and resolves with a sentence for people. */
export const rehearse = async (
  steps: readonly Call[],
  executor: string,
  chain: Pick<Chain, "rpc">,
  explain: (data: string) => string,
  governor = executor,
): Promise<string> => describeSimulation(await simulate(steps, executor, chain, governor), explain);

export const describeStep = ({ title, reason }: Step): string =>
  reason === undefined ? title : `${title}: ${reason}`;

interface ProposalInput {
  readonly steps: readonly Step[];
  readonly executor: string;
  readonly chain: Pick<Chain, "rpc" | "chainId">;
  readonly plan: Plan;
  readonly others: Others;
  readonly now: number;
  /** Where the executor is its timelock. */
  readonly governor?: string | undefined;
  /** Markdown whose first line is the title. */
  readonly description?: string | undefined;
  /** The governor's calldata, where the caller has found it already. */
  readonly forms?: Forms | undefined;
}

/** Writes the proposal for people, governors, timelocks and Safes; resolves with what came of trying it. */
export const writeProposal = async (folder: string, input: ProposalInput): Promise<string> => {
  const { steps, executor, chain, plan, others, now, description = DESCRIPTION } = input;
  const timelock = plan.at("TimelockController", executor);
  const delay = await orNull(timelock.getMinDelay());
  const { data: scheduleBatch } = callOf(timelock, "scheduleBatch", [...argumentsOf(steps), delay ?? 0n]);
  const { data: executeBatch } = callOf(timelock, "executeBatch", argumentsOf(steps));
  const governor = input.governor ?? (await findGovernorOf(plan, executor));
  const forms = input.forms ?? (await readForms(plan, { governor, executor }, steps, description));
  const calls = {
    chainId: chain.chainId,
    executor,
    description,
    calls: steps.map(({ to, data, title, reason }) => ({ to, value: "0", data, title, reason })),
    governor: { address: governor, ...forms },
    aave: {
      createPayload: PAYLOADS_CONTROLLER.at(executor).createPayload(
        steps.map(({ to, data }) => [to, false, 1, 0, "", data] as const),
      ).data,
    },
    ...(delay === null ? {} : { timelock: { scheduleBatch, executeBatch } }),
  };
  const names = namesIn(plan, others);
  const told = await Promise.all(steps.map((step) => describeCall(step, plan, names)));
  const lines = steps.map((step, i) =>
    [`${i + 1}. ${describeStep(step)}.`, "", ...(told[i] ?? []).map((line) => `       ${line}`)].join("\n"),
  );
  const tried = await rehearse(steps, executor, chain, explainWith(plan), input.governor);
  const heading = description.includes("\n") ? "## The calls\n\n" : "";
  const text = `# ${description}\n\n${heading}${steps.length} calls by ${executor} on chain ${chain.chainId}. ${tried}\n\n${lines.join("\n\n")}\n`;
  mkdirSync(folder, { recursive: true });
  const write = (file: string, json: object) => {
    writeFileSync(join(folder, file), `${JSON.stringify(json, null, 2)}\n`);
  };
  writeFileSync(join(folder, "proposal.md"), text);
  write("calls.json", calls);
  write(
    "safe-transaction-builder.json",
    forSafe(steps, {
      name: "Breakwater",
      description,
      safe: executor,
      chainId: chain.chainId,
      now,
    }),
  );
  return tried;
};
