// A proposal that weakens the risk gate can free a drain that missed its raised quorum, so it needs the highest quorum itself.
import { flatten } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import type { Gate, ProposalSnapshot } from "../snapshot.ts";
import type { Effect, Weighed } from "./called.ts";

const GATE = "risk gate";

/** Whether the effect is what another one means for the gate, and no change of its own. */
export const isAboutGate = ({ what, call }: Effect): boolean => what === GATE && call === null;

/** A retirement frees only later proposals, and the proposers' threshold frees none. */
const HARMLESS = /^(retire\(\)|_?setProposalThreshold\(uint256\))$/;

function keepsQuorum({ signature, args }: DecodedCall, { quorumNumerator, quorum }: Gate): boolean {
  const present = { "updateQuorumNumerator(uint256)": quorumNumerator, "setQuorum(uint256)": quorum }[
    signature ?? ""
  ];
  const next = args?.[0];

  return present != null && present > 0n && typeof next === "bigint" && next >= present;
}

/** Only calls that are known to be harmless are, because governors and timelocks have many ways to change their rules. */
function mayWeaken(call: DecodedCall, gate: Gate): boolean {
  const { storage, selector, signature, isRemote, problems } = call;
  if (isRemote || selector === null || storage === null || !gate.parts.includes(storage)) return false;

  return problems.length > 0 || !(HARMLESS.test(signature ?? "") || keepsQuorum(call, gate));
}

/** What a call does through another contract, such as a proxy's admin, or what only the simulation shows. */
function changesGate(
  { kind, guess, call, target, what }: Effect,
  { parts, scorers, sources = [] }: Gate,
): boolean {
  if (call?.isRemote === true) return false;
  // Whoever rules the voting token can rewrite the votes and the quorums of the past.
  if (sources.includes(target)) return /^(control|code|destroy)$/.test(guess ?? kind);
  if (scorers.includes(target)) return kind === "control" || kind === "code";

  const isIndirect = call === null ? what !== "proposalThreshold" : call.storage !== target;
  return isIndirect && parts.includes(target) && /^(control|code|voting|caution|destroy)$/.test(kind);
}

export function weighGate(
  calls: readonly DecodedCall[],
  effects: readonly Effect[],
  { gate }: ProposalSnapshot,
): Weighed[] {
  if (gate === undefined) return [];

  const call = flatten(calls).find((one) => mayWeaken(one, gate));
  const effect = effects.find((one) => changesGate(one, gate));
  const target = call?.storage ?? effect?.target;
  if (target === undefined) return [];

  const path = (call ?? effect?.call)?.path;
  const how = path === undefined ? `by a change in ${target}, as the simulation shows` : `with call ${path}`;
  const sentence = `can weaken the DAO's risk gate for other proposals, ${how}`;

  // As a handover of control, it is not counted twice where the call is one already.
  return [
    { kind: "control", what: GATE, call: null, target, to: null, severity: 1, isDecisive: true, sentence },
  ];
}
