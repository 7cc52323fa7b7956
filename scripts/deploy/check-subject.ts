// What `check` compares with the chain, for each kind of parameters file.
import { GATE_PART, checkDeployment } from "./check.ts";
import type { Finding } from "./check.ts";
import { checkAlone, isDeleveragerAlone, openAlone } from "./deleverager-alone.ts";
import { checkGate } from "./gate-check.ts";
import { isGateAlone, readGateParameters } from "./gate-parameters.ts";
import { openGate } from "./gate.ts";
import { readNetworkParameters } from "./network-parameters.ts";
import { openDeployment } from "./open.ts";
import { ParametersError, horizonProblem } from "./parameters.ts";

interface PlannedSubject {
  readonly findDifferences: () => AsyncIterable<Finding>;
  readonly notices: readonly string[];
  /** Whether some of the notices name values that are lower than the file says. */
  readonly hasLoweredValues?: boolean;
  /** Why nodes would score no market. */
  readonly unscored?: string | null;
}

/** Reads the file once, and returns what plans it on the chain as that is at the time. */
function readSubject(file: string, url: string, from: string | undefined) {
  if (isGateAlone(file)) {
    const reviewed = readGateParameters(file);
    const plan = async (): Promise<PlannedSubject> => {
      const gate = await openGate(reviewed, url);
      return { findDifferences: () => checkGate(gate), notices: await gate.listNotices() };
    };

    return { plan, hasGate: true };
  }

  if (isDeleveragerAlone(file)) {
    const plan = async (): Promise<PlannedSubject> => {
      const alone = await openAlone(file, url);
      return { findDifferences: () => checkAlone(alone), notices: [] };
    };

    return { plan, hasGate: false };
  }

  const reviewed = readNetworkParameters(file);
  const plan = async (): Promise<PlannedSubject> => {
    const { input, chain, fromBlock = 0, ...deployment } = await openDeployment(file, url, from, reviewed);
    const ofGate = await deployment.listGateNotices();
    const ofProtocol = (await input.protocol.listNotices?.()) ?? [];

    return {
      findDifferences: () => checkDeployment({ ...input, ...deployment, rpc: chain.rpc, fromBlock }),
      notices: [...deployment.notices, ...ofGate, ...ofProtocol],
      hasLoweredValues: deployment.notices.length > 0,
      unscored: horizonProblem(input.parameters),
    };
  };

  return { plan, hasGate: reviewed.canceller !== undefined };
}

/** A notice that only counts down stays the same notice. */
const dropNumbers = (notice: string): string => notice.replace(/\b\d+\b/g, "");

/**
 * Each call of `findDifferences` is one pass. The DAO's votes decide which canceller a file means, so a file with a gate is
 * planned anew for every later pass, and that pass finds what a fresh `check` would find.
 *
 * @param tell Gets each notice that the pass before did not have.
 */
export async function openSubject(
  { file, url, from }: { readonly file: string; readonly url: string; readonly from?: string | undefined },
  tell: (notice: string) => void,
) {
  const { plan, hasGate } = readSubject(file, url, from);
  let planned = await plan();
  let isFirstPass = true;
  planned.notices.forEach(tell);

  /** Resolves with the refusal, if the file no longer fits the chain. The last plan then serves for all but the gate. */
  async function planAgain(): Promise<string | null> {
    const told = new Set(planned.notices.map(dropNumbers));
    try {
      planned = await plan();
    } catch (error) {
      if (error instanceof ParametersError) return error.message;
      throw error;
    }

    planned.notices.filter((notice) => !told.has(dropNumbers(notice))).forEach(tell);
    return null;
  }

  async function* findDifferences(): AsyncGenerator<Finding> {
    const refusal = hasGate && !isFirstPass ? await planAgain() : null;
    isFirstPass = false;

    if (refusal !== null) yield { what: GATE_PART, differences: [refusal] };
    for await (const finding of planned.findDifferences())
      if (refusal === null || finding.what !== GATE_PART) yield finding;
  }

  return { ...planned, findDifferences };
}
