import { reportTuple, revertIn } from "../../consensus/oracle.ts";
import { sendPatiently, UNTIL_CALLED_OFF_MS } from "../../chain/send.ts";
import { transmit, turnOf } from "../../consensus/transmit.ts";
import type { DuePolicy } from "../../consensus/transmit.ts";
import { governorAbi, proposalOracleAbi } from "../../lib/abi.ts";
import { lookWithin } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { readOptionalView } from "../../chain/views.ts";
import type { QuorumReport } from "../../consensus/quorum/select.ts";
import { readTimepoints } from "../../proposals/chain/clock.ts";
import { about } from "./observe.ts";
import { canBeFixed } from "../../proposals/chain/reader.ts";
import type { ProposalTurn } from "./types.ts";

/** While a score can fix the class, the newest has to be there: an older one may have been observed before the vote. */
const EVERY_ROUND: DuePolicy = { deviationBps: 0, maxAgeSeconds: 0 };
/** Before and after that a score is for people to see: one that says the same again is worth no gas. */
const CHANGED: DuePolicy = { deviationBps: 1, maxAgeSeconds: 0 };

/** Sees a report of a proposal onto the chain, as a round's report is: by turns, re-read before each, only what is missing. */
export async function submitProposal(
  { note, live, roster, deps, signal }: ProposalTurn,
  report: QuorumReport,
): Promise<void> {
  const { config, proposals, log } = deps;
  const given = {
    ...deps,
    member: config.member,
    multicall: config.chain.multicall,
    oracle: proposals.oracle,
    // A round's report goes first, and is replaced by nothing from here.
    isPatient: true,
    policyOf: () => (live.decides ? EVERY_ROUND : CHANGED),
    encode: (...[one, mask]: Parameters<typeof reportTuple>) =>
      proposalOracleAbi
        .at(deps.proposals.oracle)
        .submit(note.governor, live.proposal.id, reportTuple(one, mask)).data,
  };
  const result = await transmit(report, roster, given, signal);
  note.outcome = result.outcome;
  if (result.outcome !== "accepted") return;
  note.txHash = result.txHash ?? null;
  const fields = { event: "proposal.accepted", ...about(note), by: result.by, txHash: result.txHash };
  log.info(fields, "Report of a proposal accepted.");
}

/** One oracle read, one slot written, one event. */
const FIX_GAS = 250_000n;

/**
 * Fixes a proposal's class by the score that the oracle has, when it can be fixed and nobody has. The member of rank k
 * leaves the others k stages; a call that the chain would refuse now is not sent, and is tried again in the next round.
 */
export async function fixProposal(turn: ProposalTurn): Promise<void> {
  const { cancellers, config } = turn.live.dao;
  if (!turn.live.isOpen) return;

  // A canceller has these functions of the gated governor too. After a replacement, two may gate the same proposal.
  const gates = cancellers.length === 0 ? [config.governor] : cancellers.map(({ address }) => address);
  for (const gate of gates) await fixInGate(gate, turn);
}

async function fixInGate(gate: Hex, { note, live, roster, deps, signal }: ProposalTurn): Promise<void> {
  const { rpc, config, stageMs, wallet, log } = deps;
  const { governor, round } = note;
  const { id } = live.proposal;
  const isDone = async (block: Block) => {
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: block.hash, signal };
    const risk = await readOptionalView(governorAbi.at(gate).proposalRisk(id), at);
    const { now } = await readTimepoints(governor, block, at);
    return !canBeFixed(risk, now) || null;
  };
  if (await isDone(await rpc.head(signal))) return;
  const { rank } = turnOf(roster, round, config.member);
  if (rank > 0) {
    if (await lookWithin(rank * stageMs, deps, isDone, signal)) return;
    // A block may have come while the one before was asked about.
    if (await isDone(await rpc.head(signal))) return;
  }
  if (deps.dryRun) return;
  const data = governorAbi.at(gate).fixRisk(id).data;
  try {
    const gas = await wallet.simulate(gate, data, FIX_GAS, signal);
    const call = { to: gate, data, gas, round, priority: "idle" } as const;
    const result = await sendPatiently(call, UNTIL_CALLED_OFF_MS, deps, signal);
    if (result.outcome === "busy") return;

    const { txHash } = result;
    const mined = result.outcome === "pending" ? null : result.outcome === "mined";
    deps.metrics.count("breakwater_proposals_fixed_total");
    const fields = { ...about(note), txHash };
    if (mined === true) log.info({ event: "proposal.fixed", ...fields }, "The class of a proposal is fixed.");
    else log.warn({ event: "proposal.unfixed", ...fields, mined }, "The own call did not fix the class.");
  } catch (error) {
    signal.throwIfAborted();
    const reason = revertIn(error) ?? messageOf(error);
    log.info({ event: "proposal.unfixed", ...about(note), reason }, "The class cannot be fixed yet.");
  }
}
