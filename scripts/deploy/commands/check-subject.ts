// What `check` compares with the chain, for each kind of parameters file.
import { checkDeployment } from "../checks/deployment.ts";
import type { Finding } from "../checks/deployment.ts";
import { readRecord } from "../engine/record.ts";
import { checkAlone, openAlone } from "../targets/deleverager/open.ts";
import { isDeleveragerAlone } from "../schemas/deleverager.ts";
import { checkGate } from "../targets/gate/check.ts";
import { isGateAlone, readGateParameters } from "../schemas/gate.ts";
import { openGate } from "../targets/gate/open.ts";
import { readNetworkParameters } from "../network-parameters.ts";
import { describeLimits, listLimitLifts } from "../targets/pool/cap-limits.ts";
import { listDefences } from "../targets/pool/defences.ts";
import { openDeployment } from "../targets/pool/open.ts";
import { listUnrecordedRules } from "../targets/pool/record.ts";
import { ParametersError, horizonProblem } from "../../planning/parameters.ts";
import { listRecordNotices } from "../targets/deleverager/price-records.ts";
import type { SearchBudget } from "../../events/budget.ts";

interface Asked {
  readonly file: string;
  readonly url: string;
  readonly from?: string | undefined;
  /** Whether money that no freeze reaches is only a notice. */
  readonly allowsUnprotected?: boolean;
  /** Each pass gets all of it. */
  readonly budget?: SearchBudget;
}

interface PlannedSubject {
  readonly findDifferences: () => AsyncIterable<Finding>;
  readonly listNotices: () => Promise<readonly string[]>;
  /** A gate's quorums in votes. A watch says them only once, because they move with the token's supply. */
  readonly quorums?: readonly string[];
  /** What would stop a loss through each guarded asset. */
  readonly listDefences?: () => Promise<readonly string[]>;
  /** Whether some of the notices name values that are lower than the file says. */
  readonly hasLoweredValues?: boolean;
  /** Why nodes would score no market. */
  readonly unscored?: string | null;
}

/** Reads the file once, and returns what plans it on the chain as that is at the time. */
function readSubject({ file, url, from, allowsUnprotected = false, budget }: Asked) {
  if (isGateAlone(file)) {
    const reviewed = readGateParameters(file);
    const plan = async (): Promise<PlannedSubject> => {
      const gate = await openGate(reviewed, url, { isChecking: true, budget });
      return { findDifferences: () => checkGate(gate), listNotices: gate.listNotices, quorums: gate.quorums };
    };

    return { plan, dependsOnVotes: true };
  }

  if (isDeleveragerAlone(file)) {
    const plan = async (): Promise<PlannedSubject> => {
      const alone = await openAlone(file, url, { budget });
      return {
        findDifferences: () => checkAlone(alone),
        listNotices: () => listRecordNotices(alone.plan, alone.replacing?.plan),
      };
    };

    return { plan, dependsOnVotes: true };
  }

  const reviewed = readNetworkParameters(file);
  const plan = async (): Promise<PlannedSubject> => {
    const {
      input,
      chain,
      fromBlock = 0,
      ...deployment
    } = await openDeployment(file, url, from, { reviewed, isChecking: true, budget });
    const listUnprotected = async () => input.protocol.listUnprotected?.();

    return {
      async *findDifferences() {
        yield* checkDeployment({ ...input, ...deployment, ...chain, fromBlock });

        const record = readRecord(deployment.folder, chain.chainId);
        if (record !== undefined && (input.parameters.ownRules ?? record.ownRules) !== undefined)
          yield {
            what: "own rules",
            differences: listUnrecordedRules(input, record.ownRules).map(
              (name) =>
                `the rule "${name}" differs in deployment.json, which nodes go by: run deploy, and update the nodes`,
            ),
          };

        const lifts = (await listLimitLifts(deployment)).filter(({ needsNext }) => needsNext);
        if (deployment.earlierCaps.length > 0)
          yield {
            what: "limits of the caps",
            differences: [...new Set(lifts.map(({ title }) => `"${title}" is not done`))],
          };

        const differences = allowsUnprotected ? undefined : await listUnprotected();
        if (differences !== undefined) yield { what: "money that a freeze reaches", differences };
      },
      listNotices: async () => [
        ...(allowsUnprotected ? ((await listUnprotected()) ?? []) : []),
        ...deployment.notices,
        ...deployment.dropped,
        ...(await deployment.listGateNotices()),
        ...(await listRecordNotices(deployment.plan, deployment.replacing?.plan)),
        ...(await describeLimits(deployment, input.parameters.reserves)),
        ...((await input.protocol.listNotices?.()) ?? []),
      ],
      quorums: deployment.quorums,
      listDefences: () => listDefences({ input, chain }),
      hasLoweredValues: deployment.notices.length > 0,
      unscored: horizonProblem(input.parameters),
    };
  };

  return { plan, dependsOnVotes: reviewed.canceller !== undefined || reviewed.replaces.length > 0 };
}

/** A notice that only counts down stays the same notice. */
const dropCountdown = (notice: string): string => notice.replace(/next \d+|\d+ more/, "");

/**
 * Each call of `findDifferences` is one pass. The DAO's votes decide which contracts a file with a gate or with `replaces`
 * means, so it is planned anew for every later pass, and that pass finds what a fresh `check` would find.
 *
 * @param tell Gets each notice that the pass before did not have.
 */
export async function openSubject(asked: Asked, tell: (notice: string) => void) {
  const { plan, dependsOnVotes } = readSubject(asked);
  let planned = await plan();
  let told: ReadonlySet<string> | undefined;
  let wasRefused = false;
  const countGaps = (): number => asked.budget?.gaps.length ?? 0;

  /** If the file no longer fits the chain at all, that is one more finding, and the last plan serves for the others. */
  async function* planAgain(): AsyncGenerator<Finding> {
    try {
      planned = await plan();
      if (wasRefused) yield { what: "parameters", differences: [] };
    } catch (error) {
      if (!(error instanceof ParametersError)) throw error;

      wasRefused = true;
      yield { what: "parameters", differences: [error.message] };
    }
  }

  async function* findDifferences(): AsyncGenerator<Finding> {
    if (told !== undefined) asked.budget?.renew();
    if (dependsOnVotes && told !== undefined) yield* planAgain();

    const notices = await planned.listNotices();
    for (const notice of notices) if (told?.has(dropCountdown(notice)) !== true) tell(notice);
    told = new Set(notices.map(dropCountdown));

    let gaps = countGaps();
    for await (const finding of planned.findDifferences()) {
      yield countGaps() > gaps ? { ...finding, lacksEvents: true } : finding;
      gaps = countGaps();
    }
  }

  return { ...planned, findDifferences };
}
