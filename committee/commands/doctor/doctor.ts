import type { KeyObject } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { getAddress } from "ethers";
import type { Config } from "../../config.ts";
import type { GateConfig } from "../../config/gate.ts";
import { findSessionOracle } from "../../node/member-parts.ts";
import { loadModel } from "../../scoring/inference/model.ts";
import { pinnedAt } from "../../chain/chain-reader.ts";
import { systemClock } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import { openCheckedKey } from "../../chain/open-key.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { loadTransportKey, publicKeyOf } from "../../lib/keys/keystore.ts";
import { silentLogger } from "../../lib/logger.ts";
import { splitSocket } from "../../lib/schema.ts";
import { membershipProblem, readRoster } from "../../chain/roster.ts";
import type { Roster } from "../../chain/roster.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { newestRound, readScores } from "../../consensus/oracle.ts";
import type { Hex } from "../../lib/hex.ts";
import { WAITING_FOR_SEAT, isWaiting } from "../../node/seats.ts";
import { Mesh } from "../../consensus/network/mesh.ts";
import { openRpc } from "../open-rpc.ts";
import { listActionsOfSeat } from "./actions.ts";
import { diagnoseGasBill, diagnoseRequestBill } from "./bill.ts";
import { beginExamination, moneyOf, say } from "./check.ts";
import type { Check, Doctor } from "./check.ts";
import { diagnoseDeleverager } from "./deleverager.ts";
import { diagnoseFeeds } from "./feeds.ts";
import { diagnoseHooks } from "./hooks.ts";
import { diagnoseKeeping } from "./keeping.ts";
import { diagnoseStoreAndPorts } from "./machine.ts";
import { diagnoseProposals } from "./proposals.ts";
import { diagnoseSending } from "./sending.ts";
import { diagnoseTripwires } from "./tripwires.ts";
import { diagnoseWebhook } from "./webhook.ts";

const PEER_TIMEOUT_MS = 3_000;

/**
 * Checks what a node needs, one line each; true when it may run. What a node would refuse at its start is refused in the
 * same words, by the same code. Signs nothing, and changes nothing in the store.
 */
export async function diagnose(config: Config, sendsTestAlert = false): Promise<boolean> {
  const { check, isWell } = beginExamination();
  const { chain, timing } = config;
  const { signal } = new AbortController();
  const { report, gas, transportKey } = await diagnoseKeys(config, check);
  const model = await check(
    "model",
    () => loadModel(config.model, config),
    ({ sha256 }) => sha256,
  );
  await diagnoseMachine(config, transportKey, check);
  const rpc = openRpc(chain, timing.rpcTimeoutMs, (line) => {
    say(`      ${line}`);
  });
  const served = `${chain.chainId} on every endpoint that answers`;
  await check("chain", () => rpc.assertChain(signal).then(() => served));
  const roster = await check(
    "roster",
    async () => {
      const at = pinnedAt({ rpc, contracts: chain, signal }, await rpc.head(signal));
      return readRoster(chain.oracle, chain.committee, at);
    },
    ({ members, quorum, markets }) =>
      `${members.length} members, a quorum of ${quorum}, ${markets.length} markets`,
  );
  const signer = report && addressOfKey(report);
  if (roster !== null && signer !== null && model !== null) {
    await diagnoseMembership({ config, check }, roster, signer, lowerHex(model.sha256));
    await diagnoseFeeds({ config, rpc, model, signer, check }, signal);
  }
  await model?.close();
  if (gas !== null) await check("gas money", () => moneyOf(gas, rpc, signal));
  if (roster !== null) {
    await diagnoseGasBill({ config, rpc, check }, roster, signal);
    await diagnoseRequestBill({ config, rpc, check }, signal);
    await diagnoseKeeping({ config, rpc, roster, signer, check }, signal);
    await diagnoseHooks({ config, rpc, roster, check }, signal);
    await diagnoseTripwires({ config, rpc, roster, check }, signal);
    const ofKeeper = await diagnoseDeleverager({ config, rpc, check, keys: [report, gas] }, signal);
    await diagnoseProposals({ config, rpc, check }, signal);

    const ofSeat = await listActionsOfSeat({ config, rpc, roster }, signal);
    await diagnoseSending({ config, rpc, check }, [...ofSeat, ...ofKeeper], signal);
  }
  const isLive =
    roster !== null &&
    signer !== null &&
    !isWaiting(config, roster.members, signer) &&
    (await hasReported(config, roster, rpc, signal));
  await diagnosePeers(config, check, isLive ? roster.members.length : 0);
  await diagnoseWebhook({ config, check }, sendsTestAlert, signal);
  rpc.close();
  return isWell();
}

/** Opens a member's three keys; null for one that does not open. */
export async function diagnoseKeys(config: Config | GateConfig, check: Check) {
  const { keys } = config;
  const loadKey = (what: string, uri: string) => () => openCheckedKey(what, uri, config);
  const nameOf = (key: Key) => getAddress(addressOfKey(key));

  return {
    report: await check("report key", loadKey("report key", keys.report), nameOf),
    gas: await check("gas key", loadKey("gas key", keys.gas), nameOf),
    transportKey: await check("transport key", () => loadTransportKey(keys.transport), publicKeyOf),
  };
}

export async function diagnoseMembership(
  { config, check }: Pick<Doctor<Config | GateConfig>, "config" | "check">,
  roster: Pick<Roster, "members">,
  signer: Hex,
  modelHash: Hex,
): Promise<void> {
  if (isWaiting(config, roster.members, signer)) {
    say(`WAIT  membership: ${WAITING_FOR_SEAT}`);
    return;
  }

  await check("membership", () => {
    const problem = membershipProblem(roster, config.member, signer, modelHash);
    if (problem !== null) throw new Error(problem);

    return `member ${config.member} of the committee`;
  });
}

async function hasReported(
  { chain }: Config,
  { markets }: Roster,
  rpc: Rpc,
  signal: AbortSignal,
): Promise<boolean> {
  const read = async (): Promise<bigint> => {
    const at = pinnedAt({ rpc, contracts: chain, signal }, await rpc.head(signal));

    return newestRound(
      await readScores(
        chain.oracle,
        markets.map(({ id }) => id),
        at,
      ),
    );
  };

  return (await read().catch(() => 1n)) > 0n;
}

/** @param running So many members should be up. Before the first score, nobody has to be. */
export async function diagnosePeers(
  { transport }: Config | GateConfig,
  check: Check,
  running: number,
): Promise<void> {
  for (const { member, address } of transport.peers) {
    const reaching = reach(address);
    const failure = await reaching.then(() => null, messageOf);

    if (failure === null || member < running) await check(`peer ${member}`, () => reaching);
    else say(`WAIT  peer ${member}: ${failure}. Run this again once its operator has started it.`);
  }
}

async function reach(address: string): Promise<string> {
  const timeout = AbortSignal.timeout(PEER_TIMEOUT_MS);
  const socket = connect(splitSocket(address));
  try {
    await once(socket, "connect", { signal: timeout });
    return `${address} accepts connections`;
  } catch (error) {
    const why = timeout.aborted ? "no answer" : messageOf(error);
    throw new Error(`${address} cannot be reached: ${why}`, { cause: error });
  } finally {
    socket.destroy();
  }
}

/** Checks what a node takes for itself: its store and its two ports. A node that runs already has them. */
export async function diagnoseMachine(
  config: Config | GateConfig,
  transportKey: KeyObject | null,
  check: Check,
): Promise<void> {
  const meet = async (key: KeyObject): Promise<string> => {
    await meetOnce(config, key);
    return `${config.transport.listen} is free`;
  };
  await diagnoseStoreAndPorts(config, check, async () => {
    if (transportKey !== null) await check("transport", () => meet(transportKey));
  });
}

async function meetOnce(config: Config | GateConfig, key: KeyObject): Promise<void> {
  const { member } = config;
  const { chainId } = config.chain;
  const { listen } = config.transport;
  const oracle = findSessionOracle(config);
  const log = silentLogger;
  const mesh = new Mesh({ member, chainId, oracle, listen, key, peers: [], clock: systemClock, log });
  const ignore = () => undefined;
  await mesh.start({ onMessage: ignore, onConnected: ignore, onDisconnected: ignore });
  await mesh.close();
}
