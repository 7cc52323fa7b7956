// Reads the source of each of the DAO's own rules, and then lets the nodes run the rule on a stand-in contract that trips it.
import { setTimeout as delay } from "node:timers/promises";
import { MaxUint256, ZeroHash, concat, dataSlice, id, toBeHex, toQuantity } from "ethers";
import { describeReading } from "../../../committee/jobs/tripwires/own-rules/evidence.ts";
import { tripsOn } from "../../../committee/jobs/tripwires/own-rules/rule.ts";
import type { OwnRule } from "../../../committee/jobs/tripwires/own-rules/rule.ts";
import {
  OwnSource,
  confirmationsOf,
  queryOf,
  toWord,
} from "../../../committee/jobs/tripwires/own-rules/source.ts";
import type { TripwiresState } from "../../../committee/jobs/tripwires/types.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import type { Fork } from "../../fork/chain.ts";
import type { Clock } from "../../fork/clock.ts";
import { FREEZE, readRung } from "../../fork/freeze.ts";
import { findOldestLogs } from "../../fork/logs.ts";
import { readOwnRules } from "../../fork/own-rules.ts";
import type { System } from "../../fork/system.ts";
import { toRpcSource } from "../../fork/views.ts";
import { askChain, openRpcOn } from "../../local-chain/rpc.ts";
import { listed, several } from "../../report/words.ts";
import { NO_POOL, NO_READER, withNodes } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";

/** The nodes get so many blocks, and one more for each asset, since each order takes one on the fork. */
const BLOCKS = 8;
const BLOCK_MS = 4_000;

interface Trial {
  readonly name: string;
  readonly mode: OwnRule["mode"];
  readonly isRead: boolean;
  readonly hasAlerted: boolean;
  readonly failures: readonly string[];
}

/** What is wrong with the rule at the forked block of the real chain; null if nothing is. */
async function findSourceFault({ source, reader: { signal } }: Fork, rule: OwnRule): Promise<string | null> {
  const chain = toRpcSource(source.request.bind(source));
  const rpc = openRpcOn((method, params) => askChain(chain, method, params), source.chainId);

  try {
    const verdict = await new OwnSource(rule).judge(await rpc.head(signal), { rpc, signal });
    if (verdict === "calm") return null;

    return verdict === "unconfirmed"
      ? `The rule "${rule.name}" is about to trip at the forked block.`
      : `${describeReading(rule, verdict)} That is so before anything is changed.`;
  } catch (error) {
    return `The source of the rule "${rule.name}" cannot be read. ${messageOf(error)}`;
  }
}

const push = (value: string | bigint): string => concat(["0x7f", toWord(value)]);
const OPCODE = { mstore: "0x52", return: "0xf3", log0: 0xa0 };

/** Code that answers every call with the value, or emits it as the rule's event. */
function assemble(rule: OwnRule, value: bigint): string {
  const offset = 32n * BigInt(rule.word ?? 0);
  const store = [push(value), push(offset), OPCODE.mstore];
  const range = [push(offset + 32n), push(0n)];
  if (rule.event === undefined) return concat([...store, ...range, OPCODE.return]);

  const topics = queryOf(rule).topics.map((topic) => push(typeof topic === "string" ? topic : ZeroHash));
  return concat([...store, ...topics.toReversed(), ...range, toBeHex(OPCODE.log0 + topics.length)]);
}

/** The same rule on a contract of the fork that trips it. A change of the real contract could break the pool. */
async function plantStandIn(fork: Fork, rule: OwnRule): Promise<OwnRule> {
  const contract = dataSlice(id(`The stand-in of ${rule.name}`), 12) as Hex;
  const value = [0n, MaxUint256].find((one) => tripsOn(rule, toWord(one))) ?? 0n;

  fork.forget(contract);
  await fork.request("hardhat_setCode", contract, assemble(rule, value));
  if (rule.slot !== undefined)
    await fork.request("hardhat_setStorageAt", contract, toQuantity(BigInt(rule.slot)), toWord(value));

  return { ...rule, chainId: undefined, contract, everySeconds: 1 };
}

const hasAlerted = ({ ownRules = [] }: TripwiresState, { name }: OwnRule): boolean =>
  ownRules.some((one) => one.name === name && one.trip !== null);

/** Mines until every rule has alerted and its assets are frozen, or no more can be expected. */
async function awaitReaction(system: System, clock: Clock, rules: readonly OwnRule[]) {
  const open = new Set(rules.flatMap(({ mode, assets }) => (mode === "act" ? assets : [])));
  const most = BLOCKS + open.size + Math.max(...rules.map((rule) => Number(confirmationsOf(rule))));

  for (const { contract, event } of rules)
    if (event !== undefined)
      await system.fork.sendAs(system.fork.accounts.tester.address, { target: contract, data: "0x" });

  for (let block = 1; ; block++) {
    const state = await clock.committee.awaitLooks(await clock.mine());
    for (const token of open) if ((await readRung(system, { token })) >= FREEZE) open.delete(token);

    if (block === most || (open.size === 0 && rules.every((rule) => hasAlerted(state, rule))))
      return { state, open };
    await delay(BLOCK_MS);
  }
}

export async function tryOwnRules(system: System): Promise<Findings> {
  const { fork, deployment, pool, recordFile } = system;
  if (deployment === null) return notRun(NO_POOL);
  if (pool === null) return notRun(NO_READER);

  const rules = readOwnRules(recordFile);
  if (rules.length === 0) return notRun('The parameters have no "ownRules".');

  const standIns: OwnRule[] = [];
  for (const rule of rules) standIns.push(await plantStandIn(fork, rule));

  const staged = { ...system, committee: { ...system.committee, ownRules: standIns } };
  const { state, open } = await withNodes(staged, "own-rules", (clock) =>
    awaitReaction(system, clock, standIns),
  );

  // On a source that gives the logs of few blocks at a time, a day of them takes thousands of requests.
  const hasLogs = findOldestLogs((await fork.source.readLimits()).logSpan, fork.source.block.number) === 0;

  const trials: Trial[] = [];
  for (const rule of rules) {
    const { name, mode, assets, chainId = fork.source.chainId } = rule;
    const isRead = chainId === fork.source.chainId && (rule.event === undefined || hasLogs);
    const unfrozen = assets.filter((asset) => mode === "act" && open.has(asset));

    const failures = trueOf([
      isRead && ((await findSourceFault(fork, rule)) ?? false),
      !hasAlerted(state, rule) && `The rule "${name}" raised no alert: check that some value can trip it.`,
      ...unfrozen.map((asset) => {
        const alert = state.alerts.find((one) => one.asset === asset && one.rule === `own:${name}`);
        return `The rule "${name}" did not freeze ${alert?.name ?? asset}. ${alert?.outcome ?? ""}`.trimEnd();
      }),
    ]);
    trials.push({ name, mode, isRead, hasAlerted: hasAlerted(state, rule), failures });
  }

  return report(trials);
}

function report(trials: readonly Trial[]): Findings {
  const unread = trials.filter(({ isRead }) => !isRead).map(({ name }) => `"${name}"`);
  const describe = ({ mode, failures }: Trial): string =>
    failures.length > 0 ? "failed" : mode === "act" ? "an alert and a freeze" : "an alert";

  return {
    summary: `The nodes ran ${several(trials.length, "rule")}, each on a stand-in contract that trips it.`,
    failures: trials.flatMap(({ failures }) => failures),
    caveats: trueOf([
      unread.length > 0 &&
        `The sources of ${listed(unread)} were not read, because they are on another chain or need more logs than the endpoint gives: doctor reads them.`,
    ]),
    notes: [
      "The drill cannot tell whether the real contract ever emits a rule's event: check its signature.",
    ],
    table: { head: ["rule", "result"], rows: trials.map((trial) => [trial.name, describe(trial)]) },
    figures: { trials },
  };
}
