import type { Hex } from "../../../lib/hex.ts";
import type { Change } from "../snapshot.ts";
import type { Effect, EffectKind } from "./called.ts";
import { PARAMETERS } from "./parameters.ts";

/** Readings whose value is an address, and the power that it has. */
const POWERS: Readonly<Record<string, EffectKind>> = {
  owner: "control",
  "pending owner": "control",
  admin: "control",
  "pending admin": "control",
  guardian: "control",
  governor: "control",
  minter: "control",
  "source of scores": "control",
  implementation: "code",
  "price oracle": "oracle",
  "price source": "oracle",
};

export const toAddress = (word: bigint): Hex =>
  `0x${BigInt.asUintN(160, word).toString(16).padStart(40, "0")}`;

/** What tells one parameter of one contract from all others. */
export const keyOf = ({ target, what, subject }: Pick<Effect, "target" | "what" | "subject">): string =>
  `${target} ${what ?? ""} ${subject ?? ""}`;

/**
 * A reading as an effect. Beside parameters and powers there are three: "role" is of `ROLE HOLDER` and 0 or 1, "allowance" is
 * of `OWNER SPENDER`, and "sent" of `PAYER RECEIVER`.
 */
export function effectOfChange({ target, what, subject, before, after }: Change): Effect[] {
  const whole = { call: null, target, to: null, what, subject, ...(before === null ? {} : { before }) };
  const [first = null, to = null] = (subject?.split(" ") ?? []) as Hex[];
  if (what === "role") return [{ ...whole, kind: after === 1n ? "control" : "caution", subject: first, to }];
  if (what === "allowance" || what === "sent") {
    const money = {
      token: target,
      from: first,
      amount: after !== null && after < 2n ** 128n - 1n ? after : null,
    };
    return [{ ...whole, kind: what === "sent" ? "outflow" : "approval", to, money }];
  }
  if (Object.hasOwn(PARAMETERS, what))
    return [{ ...whole, kind: VOTING.has(what) ? "voting" : "setting", after: after ?? 0n }];
  // An offer that is accepted or withdrawn gives nobody anything.
  if (what.startsWith("pending") && after === 0n) return [];
  const kind = Object.hasOwn(POWERS, what) ? POWERS[what] : undefined;
  return [{ ...whole, kind: kind ?? "control", to: after === null ? null : toAddress(after) }];
}

const VOTING: ReadonlySet<string> = new Set(["delay", "votingDelay", "votingPeriod", "proposalThreshold"]);

/** Whether a call has said what a reading shows. */
function isSaid(seen: Effect, said: Effect): boolean {
  if (said.kind !== seen.kind || said.call?.isRemote === true) return false;
  if (seen.after !== undefined) return keyOf(said) === keyOf(seen) && said.after === seen.after;
  if (seen.money !== undefined) return said.money?.token === seen.money.token && said.to === seen.to;
  // Some upgrades make the new code on the way.
  const isRebuilt = said.kind === "code" && said.call?.signature === "deployAndUpgradeTo(address,address)";
  return said.target === seen.target && (isRebuilt || said.to === seen.to);
}

/**
 * The calls' effects with their old values, and behind them what only the readings show. No effect of a call is dropped or
 * changed: code can tell that it is simulated, and behave.
 */
export function withChanges(called: readonly Effect[], changes: readonly Change[]): Effect[] {
  const before = new Map(changes.map((change) => [keyOf(change), change.before]));
  const seen = changes.filter((change) => change.before !== change.after).flatMap(effectOfChange);
  const told = called.map((effect) => {
    const isSetting = effect.after !== undefined && effect.call?.isRemote === false;
    const old = isSetting ? before.get(keyOf(effect)) : seen.find((one) => isSaid(one, effect))?.before;
    return old == null ? effect : { ...effect, before: old };
  });
  return [...told, ...beyond(seen, called)];
}

/** Those of `seen` that `known` does not have. */
export const beyond = (seen: readonly Effect[], known: readonly Effect[]): Effect[] =>
  seen.filter((effect) => !known.some((one) => isSaid(effect, one)));
