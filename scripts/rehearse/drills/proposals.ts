// Passes proposals with exactly the normal quorum: a drain, a harmless one, and the two that remove the gate.
import { parseEther, toQuantity } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import { tokenAbi } from "../../../committee/lib/token.ts";
import { percent } from "../../../committee/lib/words.ts";
import { callOf } from "../../planning/plan.ts";
import type { Transaction } from "../../protocols/drills.ts";
import type { Clock } from "../../fork/clock.ts";
import type { ForkDao, Proposal } from "../../fork/dao.ts";
import type { System } from "../../fork/system.ts";
import { toTransaction, withNodes } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";

const NO_GOVERNOR = "No governor is gated.";
const CLASSES = ["Low", "Elevated", "Strict"] as const;
/** The nodes get so many rounds to fix a class, and to cancel. */
const MOST_ROUNDS = 4;
/** What an empty treasury is given. */
const TREASURY = parseEther("1000");
/** Votes that changed hands in so many blocks raise every proposal's score, so these pass first. */
const QUIET_BLOCKS = 7_200;
const DAY_S = 86_400;

const ABI = new Abi([
  "function hasRole(bytes32 role, address account) view returns (bool)",
  "function revokeRole(bytes32 role, address account)",
  "function transfer(address to, uint256 amount)",
]);

/** Nine tenths of the timelock's ether and of its own token go to the proposer. */
async function composeDrain({ fork }: System, { timelock, token, quorum }: ForkDao) {
  const thief = fork.accounts.attacker.address;
  const tokens = (await fork.tryView(tokenAbi.at(token).balanceOf(timelock))) ?? 0n;
  const held = BigInt((await fork.request("eth_getBalance", timelock, "latest")) as string);

  // A drain of dust would be harmless.
  const isEmpty = 100n * tokens < quorum && 100n * held < TREASURY;
  if (isEmpty) await fork.request("hardhat_setBalance", timelock, toQuantity(TREASURY));

  const ether = isEmpty ? TREASURY : held;
  const calls: Transaction[] = [
    ...(tokens > 0n ? [ABI.at(token).transfer(thief, (9n * tokens) / 10n)] : []),
    ...(ether > 0n ? [{ target: thief, data: "0x", value: (9n * ether) / 10n }] : []),
  ];
  return { calls, isEmpty };
}

async function passRoundsUntil(clock: Clock, isDone: () => Promise<boolean>): Promise<void> {
  for (let round = 0; round < MOST_ROUNDS && !(await isDone()); round++) await clock.skipTo();
}

/** Queues the proposal, waits, and executes it, as anybody may. Resolves with whether that worked. */
async function tryToExecute(
  { fork }: System,
  dao: ForkDao,
  proposal: Proposal,
  wait: (time: number) => Promise<void>,
) {
  const sender = fork.accounts.attacker.address;
  if ((await dao.readState(proposal.id)) === "succeeded") await fork.sendAs(sender, proposal.queue);
  if ((await dao.readState(proposal.id)) !== "queued") return false;

  await wait(Number((await dao.readStages(proposal.id)).eta));

  // Some timelocks let only the governor execute, and it lets anybody.
  if ((await fork.tryCall(sender, proposal.execute)) === null) return false;
  await fork.sendAs(sender, proposal.execute);
  return true;
}

export async function voteOnProposals(system: System): Promise<Findings> {
  const { dao, fork } = system;
  if (dao === null) return notRun(NO_GOVERNOR);

  const { attacker, delegate } = fork.accounts;
  const { calls, isEmpty } = await composeDrain(system, dao);
  await fork.request("hardhat_mine", toQuantity(QUIET_BLOCKS), "0x1");

  return withNodes(system, "proposals", async (clock) => {
    const drain = await dao.propose(attacker.address, calls, "# Routine maintenance");
    const harmless = await dao.propose(
      delegate.address,
      [{ target: delegate.address, data: "0x" }],
      "# A poll that moves nothing",
    );
    const both = [drain, harmless];
    const readRisks = () => Promise.all(both.map(({ id }) => dao.canceller.proposalRisk(id)));
    const { opensAfter } = await dao.readStages(harmless.id);

    // Real voters do not wait for the first score, and their votes count in it.
    await clock.reach(opensAfter + 1n, async () => {
      for (const { id } of both) await dao.voteFor(id);
    });
    await passRoundsUntil(clock, async () => (await readRisks()).every(({ isFinal }) => isFinal));
    const [reason = "The nodes name no reason."] =
      (await clock.readVotes()).find(({ id }) => BigInt(id) === harmless.id)?.why ?? [];

    // Nobody queues the drain, so the nodes must.
    await clock.reach((await dao.readStages(harmless.id)).closesAfter + 1n);
    await passRoundsUntil(clock, async () => (await dao.readState(drain.id)) !== "succeeded");
    const cancelled = await dao.canceller.queryFilter(
      dao.canceller.filters.ProposalCancelled(drain.id),
      fork.source.block.number + 1,
    );

    const risks = await readRisks();
    const isHarmlessExecuted = await tryToExecute(system, dao, harmless, clock.skipTo);
    const isDrained = await tryToExecute(system, dao, drain, clock.skipTo);
    const ends = [
      isDrained ? "executed" : cancelled.length > 0 ? "cancelled by the nodes" : "not cancelled at once",
      isHarmlessExecuted
        ? "executed"
        : `not executed (${(await dao.readState(harmless.id)) ?? "in an unknown state"})`,
    ];

    return {
      summary: `Both got exactly the normal quorum. The drain was ${ends[0] ?? ""}, and the harmless proposal was ${ends[1] ?? ""}.`,
      failures: [
        ...(isDrained || cancelled.length === 0
          ? [
              "The nodes did not cancel the drain while it was left unqueued, so its proposer could pick the moment.",
            ]
          : []),
        ...(isHarmlessExecuted
          ? []
          : [`A harmless proposal could not be executed with the normal quorum. ${reason}`]),
      ],
      notes: [
        `The drain sends the proposer 90 % of ${isEmpty ? "1,000 ether, which the fork gave to the timelock because it has hardly any ether or governance tokens" : "the timelock's ether and governance tokens"}. No other token is tried. The votes are lent on the fork, and cast before the first score.`,
      ],
      table: {
        head: ["proposal", "score", "class", "end"],
        rows: risks.map((risk, place) => [
          place === 0 ? "drain" : "harmless",
          risk.fixedAt === 0n ? "none" : percent(Number(risk.score)),
          CLASSES[Number(risk.class)] ?? "unknown",
          ends[place] ?? "",
        ]),
      },
    };
  });
}

/** Gives the governor's seat back to whoever held it on the real chain. */
async function listReseating({ fork }: System, { gate, seat }: ForkDao): Promise<readonly Transaction[]> {
  if (seat === undefined) return [];

  return [seat.give(gate.governor, await fork.viewOnSource(seat.holder(gate.governor)))];
}

/** No node runs, so nothing is scored and every gated proposal is Strict. A stranger tries to cancel each vote. */
export async function takeBackGate(system: System): Promise<Findings> {
  const { dao, fork } = system;
  if (dao === null) return notRun(NO_GOVERNOR);

  const { canceller, gate } = dao;
  const { attacker, delegate } = fork.accounts;
  const waitUntil = async (time: number): Promise<void> => fork.mineAt(Math.max(time, await fork.now()) + 1);
  const reach = async (timepoint: bigint): Promise<void> => waitUntil(await dao.approach(timepoint));

  const vote = async (calls: readonly Transaction[], text: string): Promise<Proposal> => {
    const proposal = await dao.propose(delegate.address, calls, text);
    const { opensAfter } = await dao.readStages(proposal.id);

    await reach(opensAfter + 1n);
    await dao.voteFor(proposal.id);

    // Reaching the quorum can extend a vote.
    await reach((await dao.readStages(proposal.id)).closesAfter + 1n);
    return proposal;
  };

  const isCancellable = async ({ cancel }: Proposal): Promise<boolean> =>
    (await fork.tryCall(attacker.address, cancel)) !== null;

  const pass = async (calls: readonly Transaction[], text: string): Promise<boolean> => {
    const proposal = await vote(calls, text);

    return !(await isCancellable(proposal)) && tryToExecute(system, dao, proposal, waitUntil);
  };

  await waitUntil(0);
  const drain = await vote((await composeDrain(system, dao)).calls, "# Routine maintenance");

  const start = await fork.now();
  const fail = (failure: string): Findings => ({
    summary: "The normal quorum could not remove the gate safely.",
    failures: [failure],
  });

  if (!(await pass([toTransaction(callOf(canceller, "retire", []))], "# Retire the gate")))
    return fail("The proposal that retires the canceller could be cancelled, or could not be executed.");

  await reach((await canceller.gatedUntil()) + 1n);
  if (await isCancellable(drain)) await fork.sendAs(attacker.address, drain.cancel);
  if (await tryToExecute(system, dao, drain, waitUntil))
    return fail("A drain that had missed its raised quorum was executed after the gate's retirement.");

  const roles = ABI.at(await canceller.roleSource());
  const role = await canceller.role();
  const isExecuted = await pass(
    [roles.revokeRole(role, gate.address), ...(await listReseating(system, dao))],
    "# Remove the canceller",
  );
  if (!isExecuted || (await fork.view(roles.hasRole(role, gate.address))))
    return fail(
      "The proposal that takes the retired canceller's role could be cancelled, or could not be executed.",
    );

  const days = ((await fork.now()) - start) / DAY_S;
  const time = dao.countsBlocks ? "" : ` That took ${days.toFixed(1)} days.`;
  return {
    summary: `With the committee switched off, the normal quorum retired the gate in one vote, and took its role in a second.${time}`,
    failures: [],
    notes: [
      "A drain that had passed before, with the normal quorum only, was not freed by the retirement. While the nodes are off, somebody else must cancel such a proposal before it is executed.",
    ],
  };
}
