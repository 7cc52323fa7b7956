import { Wallet, ZeroAddress, computeAddress, formatEther } from "ethers";
import type { SigningKey } from "ethers";
import { describeMemberRequests } from "../pool/bill.ts";
import { DeployError, createSender, waitForFinality } from "../../engine/chain.ts";
import { ensureCreate2Factory } from "../../engine/create2-factory.ts";
import { askDao } from "./proposal.ts";
import { checkGate, findVotedCalls } from "./check.ts";
import type { GateDeployment } from "./open.ts";
import { findOwnMulticall } from "../../test-chain/setup.ts";
import { carryOut, openSteps } from "../../engine/plan.ts";
import type { Step } from "../../engine/plan.ts";
import { explainWith, toCancellerKeys, writeRecord } from "../../engine/record.ts";
import { say } from "../pool/target.ts";

const NO_MARKETS = { markets: [], scoreFeeds: {} };

const CANNOT_MEND =
  "No proposal from here mends what differs above, because somebody may have had a reason for it. The DAO ends a suspension " +
  "with Committee.reinstate, a retirement of its governor with ProposalOracle.register, and a stranger's role with revokeRole.";

/** Shows the plan, and with a key carries it out. Ends with the proposal that the DAO has to pass, if there is one. */
export async function deployGate(gate: GateDeployment, key: SigningKey | undefined): Promise<void> {
  const { reviewed, chain, folder, plan, canceller } = gate;
  const open = await openSteps(plan.steps);

  say(
    `${reviewed.name} on chain ${chain.chainId}: a risk gate for ${canceller.name}. ${open.length} of ${plan.steps.length} transactions are open.`,
  );
  if (open.length > 0) await showSteps(gate, open);
  for (const notice of [...gate.quorums, ...(await gate.listNotices())]) say(notice);

  if (open.length > 0 && key === undefined) {
    say("Nothing was sent. Add --send and --key to carry the plan out.");
    return;
  }

  await recordGate(gate, open, key);
  if (open.length > 0 && key !== undefined) await send(gate, key);

  const voted = await findVotedCalls(gate);
  const isAsReviewed = await showDifferences(gate, voted);
  if (voted.length === 0) {
    if (!isAsReviewed) throw new DeployError(CANNOT_MEND);

    say(`Nothing is left to send or to propose. ${folder}/ has the addresses.`);
    return;
  }

  say(
    `${folder}/deployment.json has the addresses, from which npx breakwater config writes each member's node.json.`,
  );
  await askDao({ ...gate, fromBlock: gate.record?.fromBlock }, canceller, voted);
}

/** Resolves with whether all is as reviewed. Before the first vote everything differs, and that is no news. */
async function showDifferences(gate: GateDeployment, voted: readonly Step[]): Promise<boolean> {
  if (voted.length > 0 && (await gate.committee.memberCount()) === 0n) return false;

  let isAsReviewed = true;
  for await (const { what, differences } of checkGate(gate)) {
    if (differences.length > 0) say(`DIFF  ${what}: ${differences.join("; ")}`);
    isAsReviewed &&= differences.length === 0;
  }
  return isAsReviewed;
}

async function showSteps(gate: GateDeployment, open: readonly Step[]): Promise<void> {
  const { chain, canceller } = gate;
  for (const { title, gas } of open) say(`${gas.toLocaleString("en").padStart(11)} gas  ${title}`);

  const total = open.reduce((sum, { gas }) => sum + gas, 0);
  const price = BigInt((await chain.provider.send("eth_gasPrice", [])) as string);
  say(
    `${total.toLocaleString("en")} gas, about ${formatEther(BigInt(total) * price)} of the chain's currency.`,
  );

  say("The nodes spend gas only while there are proposals.");
  say(await describeMemberRequests(chain, ["member", "proposals"]));

  say(
    `Anybody may send these, and gains no role by it. One proposal for the DAO's timelock ${canceller.timelock} then switches the gate on.`,
  );
}

async function send({ chain, plan }: GateDeployment, key: SigningKey): Promise<void> {
  await ensureCreate2Factory(new Wallet(key, chain.provider));
  const sender = createSender(key, chain, explainWith(plan));

  // A reorganisation may undo some.
  while ((await openSteps(plan.steps)).length > 0) {
    await carryOut(plan.steps, sender, ({ title }) => {
      say(`done  ${title}`);
    });
    say("Every transaction is mined. Waiting until the chain cannot undo them.");
    await waitForFinality(chain);
  }
}

/** Comes before the first transaction, so that an interrupted run finds its contracts again. */
async function recordGate(
  gate: GateDeployment,
  open: readonly Step[],
  key: SigningKey | undefined,
): Promise<void> {
  const { reviewed, chain, folder, plan, record, canceller } = gate;
  const { governor, name, oracle } = canceller;

  // Contracts that stand without a record may be of any age.
  const since = open.length === plan.steps.length ? await chain.provider.getBlockNumber() : 0;
  const about = {
    chainId: chain.chainId,
    deployer: record?.deployer ?? (key === undefined ? ZeroAddress : computeAddress(key)),
    fromBlock: record?.fromBlock ?? since,
    multicall: await findOwnMulticall(chain.provider),
    members: reviewed.committee.members.map(({ signer }) => signer),
    proposals: { oracle, governors: [{ governor, name, ...toCancellerKeys(canceller) }] },
  };

  writeRecord(folder, plan, NO_MARKETS, about, record !== undefined);
}
