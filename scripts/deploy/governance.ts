import { ZeroAddress, id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { z } from "zod";
import type { JsonFile } from "../../committee/lib/json-file.ts";
import type { CoreContracts } from "./core.ts";
import { ParametersError, parseWith, readParameterFile } from "./parameters.ts";
import { addressOf, callOf, carryOutWithHardhat, deployerOf } from "./plan.ts";
import { whole } from "./policies.ts";
import { throughTimelock } from "./timelock.ts";

const bps = whole(1, 10_000);
const quorumBps = whole(10_000, 40_000);

/** Bounds of single keys; the contracts check what hangs together again, and refuse the deployment. */
const schema = z.strictObject({
  name: z.string().min(1),
  votes: z.strictObject({
    votingDelay: whole(0),
    votingPeriod: whole(1),
    /** In whole tokens of 18 decimals. */
    proposalThreshold: whole(0),
    quorumPercent: whole(1, 100),
    voteExtension: whole(0),
  }),
  risk: z.strictObject({
    elevatedFromBps: bps,
    strictFromBps: bps,
    elevatedQuorumBps: quorumBps,
    strictQuorumBps: quorumBps,
    elevatedDelay: whole(0),
    strictDelay: whole(0),
    scoreWindow: whole(1),
  }),
  limits: z.strictObject({ quorumBps, quorumShareBps: whole(1, 5_000), extraDelay: whole(0, 2_592_000) }),
  /** What a proposal's score forecasts: a fall of the treasury's feed by this much within this time of its execution. */
  event: z.strictObject({ thresholdBps: whole(1, 9_999), horizon: whole(1) }),
});

export type GovernanceParameters = Readonly<z.infer<typeof schema>>;

/** What no single key can say. */
function* problemsIn({ votes, risk, limits }: GovernanceParameters): Generator<string> {
  const orders = [
    ["risk.elevatedFromBps", risk.elevatedFromBps, "risk.strictFromBps", risk.strictFromBps],
    ["risk.elevatedQuorumBps", risk.elevatedQuorumBps, "risk.strictQuorumBps", risk.strictQuorumBps],
    ["risk.elevatedDelay", risk.elevatedDelay, "risk.strictDelay", risk.strictDelay],
    ["risk.strictQuorumBps", risk.strictQuorumBps, "limits.quorumBps", limits.quorumBps],
    ["risk.strictDelay", risk.strictDelay, "limits.extraDelay", limits.extraDelay],
  ] as const;
  for (const [low, lower, high, upper] of orders)
    if (lower > upper) yield `${low} is above ${high}: mend one of the two.`;
  if (2 * risk.scoreWindow > votes.votingPeriod)
    yield "risk.scoreWindow is more than half of votes.votingPeriod, to which the governor cuts it: mend one of the two.";
}

export const parseGovernanceParameters = (
  file: string,
  json: unknown,
  source?: JsonFile,
): GovernanceParameters => parseWith(schema, problemsIn, file, json, source);

/** Reads deployments/parameters/<network>.governance.json. */
export const readGovernanceParameters = (networkName: string): Promise<GovernanceParameters> =>
  readParameterFile(`${networkName}.governance`, "localhost.governance", parseGovernanceParameters);

interface GovernanceInput {
  /** Whose timelock the governor proposes to, and whose removal is exempt; the deployer must propose to it. */
  readonly breakwater: Pick<CoreContracts, "timelock" | "committee" | "registry" | "oracle" | "guardian"> &
    Partial<Pick<CoreContracts, "steward">>;
  /** An ERC20Votes token. */
  readonly token: string;
  /** Value of what the timelock holds, as an AggregatorV3 feed: what a proposal's event is measured by. */
  readonly treasuryFeed: string;
  readonly parameters: GovernanceParameters;
  /** Lets the timelock's delay pass; a public chain needs somebody to execute the batch after it. */
  readonly wait: (seconds: bigint) => Promise<void>;
  /** May retire the governor from the proposal oracle at once; default nobody. */
  readonly brake?: string;
  /** The block of the timelock's deployment or an earlier one, from which its proposers are looked up; default 0. */
  readonly fromBlock?: number;
}

/** A gated governor with the oracle of its proposals, and a condition for them. It holds no role yet. */
const deployContracts = async (connection: NetworkConnection, input: GovernanceInput) => {
  const { token, parameters, brake = ZeroAddress } = input;
  const { timelock, committee, registry, oracle, guardian, steward } = input.breakwater;
  const [roundLength, maxAge] = await Promise.all([oracle.roundLength(), oracle.maxAge()]);
  const { name, votes, risk, limits } = parameters;
  const voteTerms = { ...votes, proposalThreshold: parseEther(votes.proposalThreshold.toString()) };
  const { elevatedFromBps: elevatedFrom, strictFromBps: strictFrom, ...asked } = risk;
  const { quorumShareBps: quorumShare, ...capped } = limits;
  return carryOutWithHardhat(connection, "governance", (plan) => {
    const proposalOracle = plan.create("ProposalOracle", [committee, roundLength, maxAge, timelock, brake]);
    const gate = {
      oracle: proposalOracle.target,
      settings: { elevatedFrom, strictFrom, ...asked },
      limits: { quorumShare, ...capped },
      // Whose calls are exempt, as far as they can be (`ExemptCalls`).
      exemptTargets: [committee, registry, guardian, steward, proposalOracle].flatMap(
        (one) => one?.target ?? [],
      ),
    };
    const governor = plan.create("RiskGatedGovernor", [name, token, timelock, voteTerms, gate]);
    return { proposalOracle, governor, condition: plan.create("ScoreCondition", [oracle]) };
  });
};

/** Who may propose now. The timelock keeps no list of them, so its events are read. */
const proposersOf = async ({
  breakwater: { timelock },
  fromBlock = 0,
}: GovernanceInput): Promise<string[]> => {
  const role = id("PROPOSER_ROLE");
  const grants = await timelock.queryFilter(timelock.filters.RoleGranted(role), fromBlock);
  const accounts = [...new Set(grants.map(({ args }) => args.account))];
  const holds = await Promise.all(accounts.map((account) => timelock.hasRole(role, account)));
  return accounts.filter((_, index) => holds[index]);
};

/**
 * Puts a gated governor before Breakwater's timelock, as its one proposer. Afterwards the deployer and every other earlier
 * proposer can neither propose nor cancel.
 */
export const deployGovernance = async (connection: NetworkConnection, input: GovernanceInput) => {
  const deployer = await deployerOf(connection);
  const earlier = await proposersOf(input);
  if (!earlier.includes(deployer.address)) {
    throw new ParametersError(
      `The timelock's events from block ${input.fromBlock ?? 0} on do not name ${deployer.address} as a proposer: ` +
        "deploy with a proposer's key, and give no fromBlock after the timelock's deployment.",
    );
  }
  const deployed = await deployContracts(connection, input);
  const { breakwater, treasuryFeed, parameters, wait } = input;
  const { timelock } = breakwater;
  const { thresholdBps, horizon } = parameters.event;
  const governor = addressOf(deployed.governor);
  const roles = [id("PROPOSER_ROLE"), id("CANCELLER_ROLE")];
  const calls = [
    callOf(deployed.proposalOracle, "register", [governor, thresholdBps, horizon, treasuryFeed]),
    ...roles.map((role) => callOf(timelock, "grantRole", [role, governor])),
    ...earlier.flatMap((account) => roles.map((role) => callOf(timelock, "revokeRole", [role, account]))),
  ];
  await throughTimelock(timelock, calls, id("governance"), wait);
  return deployed;
};
