import { pinnedAt } from "../../chain/chain-reader.ts";
import type { GateConfig } from "../../config/gate.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { readTerms } from "../../proposals/chain/reader.ts";
import type { ProposalTerms } from "../../proposals/chain/reader.ts";
import { RULES_HASH } from "../../proposals/rules-hash.ts";
import { openRpc } from "../open-rpc.ts";
import { listProposalActions } from "./actions.ts";
import { diagnoseRequestBill } from "./bill.ts";
import { beginExamination, moneyOf, say } from "./check.ts";
import type { Doctor } from "./check.ts";
import { diagnoseKeys, diagnoseMachine, diagnoseMembership, diagnosePeers } from "./doctor.ts";
import { diagnoseProposals } from "./proposals.ts";
import { diagnoseChain } from "./seatless.ts";
import { diagnoseSending } from "./sending.ts";
import { diagnoseWebhook } from "./webhook.ts";

/** Checks what a member needs whose committee scores only proposals, one line each; true when it may run. Signs nothing. */
export async function diagnoseGate(config: GateConfig, sendsTestAlert = false): Promise<boolean> {
  const { check, isWell } = beginExamination();
  const { signal } = new AbortController();

  const { report, gas, transportKey } = await diagnoseKeys(config, check);
  await diagnoseMachine(config, transportKey, check);

  const chain = await diagnoseChain(config, check);
  if (chain !== null) {
    const rpc = openRpc(chain, config.timing.rpcTimeoutMs, (line) => {
      say(`      ${line}`);
    });
    if (gas !== null) await check("gas money", () => moneyOf(gas, rpc, signal));
    await diagnoseSeat({ config, rpc, check }, report, signal);
    await diagnoseRequestBill({ config, rpc, check }, signal);
    rpc.close();
  }

  // A gate may go months without a score, so nothing tells whether the others should be up.
  await diagnosePeers(config, check, 0);
  await diagnoseWebhook({ config, check }, sendsTestAlert, signal);
  return isWell();
}

async function diagnoseSeat(
  doctor: Doctor<GateConfig>,
  report: Key | null,
  signal: AbortSignal,
): Promise<void> {
  const { config, rpc, check } = doctor;
  const { chain, proposals, transport } = config;

  const readRoster = async (): Promise<ProposalTerms["roster"]> => {
    const at = pinnedAt({ rpc, contracts: chain, signal }, await rpc.head(signal));
    return (await readTerms(chain, proposals, at)).roster;
  };
  const roster = await check("roster", readRoster, ({ members, quorum }) =>
    members.length === 0
      ? "the DAO has not configured the committee yet, and the node waits for that"
      : `${members.length} members, a quorum of ${quorum}`,
  );
  if (roster === null) return;

  if (report !== null && roster.members.length > 0)
    await diagnoseMembership(doctor, roster, addressOfKey(report), RULES_HASH);

  await diagnoseProposals(doctor, signal);
  await diagnoseSending(doctor, listProposalActions(proposals, transport.peers.length + 1), signal);
}
