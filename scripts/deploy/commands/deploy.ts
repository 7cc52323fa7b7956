import { getAddress } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { addressOfKey } from "../../../committee/lib/keys/keys.ts";
import type { Key } from "../../../committee/lib/keys/keys.ts";
import { keepTalking, print } from "../../command-line/terminal.ts";
import { openRemoteKey, readKey } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { createBudget } from "../engine/events.ts";
import { runTarget } from "../engine/run.ts";
import type { Target } from "../engine/target.ts";
import { readNetworkParameters } from "../network-parameters.ts";
import { readFirstPoliciesTarget, showPoolDifferences } from "../targets/change/first-policies.ts";
import { readChangeTarget } from "../targets/change/target.ts";
import { isDeleveragerAlone } from "../schemas/deleverager.ts";
import { readDeleveragerTarget } from "../targets/deleverager/target.ts";
import { toGateTarget } from "../targets/gate/target.ts";
import { refuseBlindAssets } from "../targets/pool/defences.ts";
import { refuseUnprovenFunds } from "../targets/funds/plan.ts";
import { describeSigners, readPoolTarget } from "../targets/pool/target.ts";
import { readReplacementTarget } from "../targets/replacement/target.ts";
import { readNetworkKey, readNetworkUrl } from "./network.ts";
import type { deployCommand, InputOf } from "./options.ts";
import { openGate } from "../targets/gate/open.ts";
import { isGateAlone, readGateParameters } from "../schemas/gate.ts";
import { openDeployment } from "../targets/pool/open.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { ParametersError, horizonProblem } from "../../planning/parameters.ts";

type Options = Omit<InputOf<typeof deployCommand>, "requests" | "network" | "signer"> & {
  readonly signer?: string | undefined;
  readonly requests?: number | undefined;
  readonly network?: string | undefined;
};

/** A horizon that nodes do not score may stay where a live deployment has it already. */
async function checkHorizon(
  { input, isLive, breakwater: { oracle } }: OpenDeployment,
  file: string,
): Promise<void> {
  const problem = horizonProblem(input.parameters);
  if (problem === null) return;
  const [first] = isLive ? await oracle.marketIds() : [];
  const live = first === undefined ? null : Number((await oracle.marketOf(first)).horizon);
  if (live !== input.parameters.oracle.horizon) throw new ParametersError(`${file}: ${problem}`);
  print(problem);
}

/** Whoever proposes with a condition has to name this contract. */
async function showCondition({ input, plan }: OpenDeployment): Promise<void> {
  const condition = plan.contracts.find(({ id }) => id === "ScoreCondition");
  if (!input.scoreCondition || condition === undefined) return;

  if ((await plan.provider.getCode(condition.address)) !== "0x")
    print(
      `ScoreCondition has the address ${condition.address}, which npx breakwater propose takes as --condition.`,
    );
}

/** Plans, and with `send` carries out what the key may sign; ends with what others have to. */
export async function main(args: Options): Promise<void> {
  // Hardhat's keystore may ask for its password, so nothing else is printed meanwhile.
  const rpc = args.network === undefined ? args.rpc : await readNetworkUrl(args.network);
  const key = await findKey(args);

  await keepTalking(() => deploy({ ...args, rpc }, key));
}

async function findKey({ key, network, from, send, ...args }: Options): Promise<Key | undefined> {
  if (key !== undefined && args.signer !== undefined)
    return openRemoteKey(key.replace("signer://", ""), args.signer);
  if (key !== undefined) return readKey(key, args["password-file"]);

  return network !== undefined && (send || from === undefined) ? readNetworkKey(network) : undefined;
}

async function deploy(args: Options, key: Key | undefined): Promise<void> {
  const signer = key && getAddress(addressOfKey(key));
  if (signer !== undefined && args.from !== undefined && lowerHex(args.from) !== lowerHex(signer)) {
    throw new DeployError(
      `--from names ${args.from}, and --key is the key of ${signer}: leave one of the two away.`,
    );
  }

  const { parameters: file, rpc } = args;
  const sendingKey = args.send ? key : undefined;
  const budget = createBudget(args.requests);
  if (isGateAlone(file))
    return runTarget(toGateTarget(await openGate(readGateParameters(file), rpc, { budget })), sendingKey);
  if (isDeleveragerAlone(file))
    return runTarget(await readDeleveragerTarget(file, rpc, { budget }), sendingKey);

  // The file is read once, because somebody may edit it while the run waits for finality.
  const reviewed = readNetworkParameters(file);
  const open = async (): Promise<OpenDeployment> => {
    const opened = await openDeployment(file, rpc, signer ?? args.from, { reviewed, budget });
    refuseUnprovenFunds(opened.breakwater.funds);

    return opened;
  };
  const readLiveTarget = async (live: OpenDeployment): Promise<Target> => ({
    ...(await (live.replacing
      ? readReplacementTarget(live, live.replacing, signer)
      : readChangeTarget(live, signer))),
    readAgain: async () => readLiveTarget(await open()),
  });

  const firstPolicies = await readFirstPoliciesTarget(file, reviewed, rpc);
  if (firstPolicies !== null) await runTarget(firstPolicies, sendingKey);

  const deployment = await open();
  if (firstPolicies !== null) await showPoolDifferences(deployment);
  [...deployment.notices, ...deployment.quorums, describeSigners(deployment)].forEach(print);
  await checkHorizon(deployment, file);
  refuseBlindAssets(deployment, file);

  const target = deployment.isLive ? readLiveTarget(deployment) : readPoolTarget(deployment, file);
  await runTarget(await target, sendingKey);
  await showCondition(deployment);
}
