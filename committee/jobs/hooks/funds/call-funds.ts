import type { Config } from "../../../config.ts";
import type { View } from "../../../lib/calls.ts";
import { messageOf } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { HookDeps } from "../due.ts";
import { findEdgeDue, findGateDue } from "./due.ts";
import type { Due, FundDeps } from "./due.ts";

export type FundContracts = Pick<NonNullable<Config["hooks"]>, "incentives" | "treasury">;

/** A gate or an edge. */
interface Subject {
  readonly name: string;
  readonly findDue: () => Promise<Due>;
}

export interface FundCalls {
  readonly sent: readonly {
    readonly act: string;
    readonly to: Hex;
    readonly outcome: "mined" | "refused" | "stopped";
    readonly txHash?: Hex;
  }[];
  /** What the scores ask for and stays undone, a sentence each. */
  readonly problems: readonly string[];
  /** Whether another try may do more, because a call did not reach a block. */
  readonly isHindered: boolean;
}

/** A gate that has just resumed can release a period too. */
const MOST_CALLS_EACH = 2;

export const listFundSubjects = (
  { incentives = [], treasury = [] }: FundContracts,
  deps: FundDeps,
): Subject[] => [
  ...incentives.map((gate) => ({
    name: `The incentive gate ${gate}`,
    findDue: () => findGateDue(gate, incentives, deps),
  })),
  ...treasury.flatMap(({ rebalancer, edges }) =>
    edges.map((edgeId) => ({
      name: `The treasury's edge ${edgeId.slice(0, 10)}`,
      findDue: () => findEdgeDue(rebalancer, edgeId, edges, deps),
    })),
  ),
];

async function send(call: View, round: bigint, deps: HookDeps): Promise<FundCalls["sent"][number]> {
  const { target: to, data, name: act } = call;
  const estimate = BigInt(
    (await deps.rpc.send(
      "eth_estimateGas",
      [{ from: deps.address, to, data }, "pending"],
      deps.signal,
    )) as string,
  );

  const gas = (5n * estimate) / 4n + 50_000n;
  const sent = await deps.send({ round, to, data, gas: gas < deps.maxGas ? gas : deps.maxGas }, deps.signal);
  if (sent.outcome === "busy") return { act, to, outcome: "stopped" };

  const outcome = ({ mined: "mined", reverted: "refused", pending: "stopped" } as const)[sent.outcome];
  return { act, to, outcome, txHash: sent.txHash };
}

/** Calls each gate and each edge in a transaction of its own, so that one that fails holds up no other. */
export async function callFunds(
  contracts: FundContracts,
  round: bigint,
  deps: HookDeps & FundDeps,
): Promise<FundCalls> {
  const sent: FundCalls["sent"][number][] = [];
  const problems: string[] = [];
  let isHindered = false;

  /** Resolves with what stays undone. */
  async function serve({ findDue }: Subject): Promise<string | undefined> {
    for (let calls = 0; ; calls++) {
      const { call, problem } = await findDue();
      if (call === undefined || deps.dryRun || calls === MOST_CALLS_EACH) return problem;

      const result = await send(call, round, deps);
      sent.push(result);
      isHindered ||= result.outcome === "stopped";
      if (result.outcome === "refused") return `the transaction ${result.txHash ?? ""} failed`;
      if (result.outcome === "stopped") return "its transaction is not mined yet";
    }
  }

  for (const subject of listFundSubjects(contracts, deps)) {
    const problem = await serve(subject).catch((error: unknown) => {
      deps.signal.throwIfAborted();
      isHindered = true;
      return messageOf(error).replace(/\.$/, "");
    });

    if (problem !== undefined) problems.push(`${subject.name}: ${problem}.`);
  }

  return { sent, problems, isHindered };
}
