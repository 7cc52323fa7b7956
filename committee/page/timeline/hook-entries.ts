// What steward, guardian and trailing caps did, and the changes to their policies.
import { id } from "ethers";
import { isRefused } from "../../chain/logs.ts";
import { actionOf } from "../../jobs/hooks/actions.ts";
import { evidenceIn, reasonIn, tripOf } from "../../jobs/tripwires/evidence.ts";
import { describeReading, ownEvidenceIn } from "../../jobs/tripwires/own-rules/evidence.ts";
import { sentenceOf } from "../../jobs/tripwires/words.ts";
import { capsAbi, guardianAbi, stewardAbi } from "../../lib/abi.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { sentence } from "../../lib/words.ts";
import type { PoolChange } from "../../pool/controls.ts";
import { somebody } from "../../pool/protocol.ts";
import type { Author, EntryPart, EntryDeps } from "./entry.ts";
import type { DecodedEvent } from "./events.ts";
import { nameSetting } from "./rows.ts";
import { RISK_KINDS } from "./sources.ts";
import type { Hook } from "./sources.ts";
import { CONTRACT_NAMES, PARAMETERS, RUNG_SWITCHES, describeSwitch } from "./words.ts";

const ABIS = { steward: stewardAbi, guardian: guardianAbi, caps: capsAbi } as const;

export async function describeHookEvent(
  event: DecodedEvent,
  hook: Hook,
  author: Author,
  deps: EntryDeps,
): Promise<EntryPart> {
  const marketId = event.args["marketId"] as Hex;
  const view: View<Readonly<Record<"target" | "asset", Hex>>> = ABIS[hook]
    .at(event.address)
    .policyOf(marketId);
  const policy = await deps.lookups.read(view, deps.at);

  const pool = somebody(policy?.target ?? null);
  const asset = somebody(policy?.asset ?? null) ?? pool;
  const name = asset === null ? marketId : (await deps.lookups.name(pool, asset, deps.at)).name;
  const base = {
    logIndex: Number(event.log.logIndex),
    kind: "setting",
    pool,
    assets: asset === null ? [] : [asset],
  } as const;

  const kind = RISK_KINDS[deps.markets.find((market) => market.id === marketId)?.kind ?? -1];
  const act = actionOf(event.log, hook, () => ({ name, kind }));
  if (act === null) {
    const verb = event.name === "PolicySet" ? "Set the policy of" : "Switched off";
    return { ...base, ...author, action: `${verb} ${CONTRACT_NAMES[hook] ?? hook} for ${name}.` };
  }

  const part = {
    ...base,
    by: hook,
    action: sentence(act.what),
    reason: sentence(act.why.replace(" is ", " was ")),
  };
  if (pool === null || asset === null) return part;
  if (hook !== "guardian") return { ...part, ...describeMove(event, pool, asset) };

  const setting = RUNG_SWITCHES[Number(event.args["to"])] ?? "paused";
  return {
    ...part,
    kind: "rung",
    action: sentence(describeSwitch(setting, "set", name)),
    reason: (await readEvidence(event, name, deps)) ?? part.reason,
    values: [{ setting: nameSetting(pool, asset, setting), from: 0, to: 1 }],
    includes: isStopping,
    // With a freeze, Aave's adapter switches borrowing off even where it was never on.
    setsOnlyNewSwitches: setting === "borrowing-off" || setting === "ltv-zero",
  };
}

function describeMove({ name, args }: DecodedEvent, pool: Hex, asset: Hex): Partial<EntryPart> {
  const include =
    (matches: (change: PoolChange) => boolean) =>
    (change: PoolChange): boolean =>
      [asset, pool].includes(change.asset) && (change.setting === "terms" || matches(change));

  if (name === "EModesClosed" || name === "EModesOpened") {
    return {
      values: [{ setting: nameSetting(pool, asset, "emode-off"), to: Number(name === "EModesClosed") }],
      includes: include(({ setting }) => setting === "emode-off"),
    };
  }

  const parameter = PARAMETERS[Number(args["parameter"])];
  if (parameter === undefined || name === "LooseningQueued") return {};

  const from = Number(args["from"]);
  const to = Number(args["to"]);
  const values = [{ setting: nameSetting(pool, asset, parameter), from, to }];

  switch (parameter) {
    case "ltv":
      return {
        kind: "ltv",
        values,
        ltv: { fromBps: from, toBps: to },
        includes: include((change) => change.setting === "ltv" && change.toBps === to),
      };
    case "liquidation threshold":
      // Aave grants a grace period only at the end of a pause.
      return { values, includes: include(({ setting }) => setting === "ltv" || setting === "paused") };
    case "supply cap":
    case "borrow cap":
      return { kind: "cap", values, includes: include(({ setting }) => setting === parameter) };
  }
}

function isStopping(change: PoolChange): boolean {
  if ("isSet" in change) return change.isSet || change.isRestated === true;
  if ("toBps" in change) return change.toBps === 0;

  return "tokens" in change ? change.tokens === 0 : change.setting === "terms";
}

/** A tripwire's order carries its readings in its transaction. Anybody may send an order, so they count only if the members signed them. */
async function readEvidence(
  { log, args }: DecodedEvent,
  name: string,
  { rpc, at }: EntryDeps,
): Promise<string | null> {
  if (args["reasonHash"] === undefined) return null;

  const transaction = (await rpc
    .send("eth_getTransactionByHash", [log.transactionHash], at.signal)
    .catch((error: unknown) => {
      if (isRefused(error)) return null;
      throw error;
    })) as { readonly input?: string } | null;

  const reason = reasonIn(transaction?.input ?? "0x");
  if (id(reason) !== args["reasonHash"]) return null;

  const own = ownEvidenceIn(reason);
  if (own !== null) return describeReading(own.terms, own.reading);

  const evidence = evidenceIn(reason);
  const trip = evidence && tripOf(evidence);
  const subject = evidence?.carriedTo === undefined ? name : `a quote asset of ${name}`;

  return evidence && trip && sentenceOf(evidence.tripwire, subject, trip);
}
