import { keccak256 } from "ethers";
import { decodeActions, flatten } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import type { ProposalAction, ProposalJson } from "../snapshot.ts";
import { effectsOf } from "./called.ts";
import type { Effect } from "./called.ts";
import { keyOf } from "./observed.ts";

/** The same kind of change, whoever gains. */
export const habitOf = ({ kind }: Effect): string => kind;

/** Functions whose other arguments can hand over as much as their gainer gets. */
const DO_MORE = /^(setConfiguration|deployUpgradeToAndCall|diamondCut)\(/;

/** The same change for the same gainer. Delegated code does what its arguments say, so it is never the same. */
export const repeatOf = ({ call, to, subject }: Effect): string | null =>
  call === null || call.delegatecall || call.isDelegated || to === null || DO_MORE.test(call.signature ?? "")
    ? null
    : [call.selector, call.isRemote ? "remote" : "", to, subject].join(" ");

/** The same function of the same contract, with the same arguments. */
export const exactUseOf = ({ target, selector, body, isRemote }: DecodedCall): string =>
  `${isRemote ? "remote " : ""}${target} ${selector ?? ""} ${keccak256(body ?? "0x")}`;

/** One token on this chain, or on others. */
export const purseOf = ({ call, money }: Effect): string =>
  `${call?.isRemote ? "remote " : ""}${money?.token ?? ""}`;

interface Lesson {
  readonly calls: ReadonlySet<string>;
  readonly paid: ReadonlyMap<string, bigint>;
  readonly settings: ReadonlyMap<string, bigint>;
}

const lessons = new WeakMap<readonly ProposalAction[], Lesson>();

function lessonOf(actions: readonly ProposalAction[]): Lesson {
  const known = lessons.get(actions);
  if (known !== undefined) return known;
  const calls = decodeActions(actions);
  const effects = effectsOf(calls);
  const powers = effects.filter(({ kind }) => kind === "code" || kind === "oracle");
  const paid = new Map<string, bigint>();
  for (const effect of effects.filter(({ money, kind }) => money !== undefined && kind !== "mint")) {
    const [purse, amount] = [purseOf(effect), effect.money?.amount ?? 0n];
    if (amount >= (paid.get(purse) ?? 0n)) paid.set(purse, amount);
  }
  const lesson = {
    calls: new Set([
      ...powers.flatMap((effect) => [habitOf(effect), repeatOf(effect) ?? []].flat()),
      ...flatten(calls).flatMap((call) => (call.known === null ? exactUseOf(call) : [])),
    ]),
    paid,
    settings: new Map(effects.flatMap((one) => (one.after === undefined ? [] : [[keyOf(one), one.after]]))),
  };
  lessons.set(actions, lesson);
  return lesson;
}

/**
 * What the DAO's executed proposals, the oldest first, say of this one: in how many of them its calls came up, the largest
 * payment in each of its tokens, and the last value of each of its settings.
 */
export function precedentOf(
  actions: readonly ProposalAction[],
  executed: readonly (readonly ProposalAction[])[],
): NonNullable<ProposalJson["precedent"]> {
  const [own, past] = [lessonOf(actions), executed.map(lessonOf)];
  const counts = [...own.calls].map(
    (key) => [key, past.filter(({ calls }) => calls.has(key)).length] as const,
  );
  const recall = (part: "paid" | "settings", pick: (a: bigint, b: bigint) => bigint) =>
    Object.fromEntries(
      [...own[part].keys()].flatMap((key) => {
        const values = past.flatMap((lesson) => lesson[part].get(key) ?? []);
        return values.length === 0 ? [] : [[key, values.reduce(pick).toString()]];
      }),
    );
  return {
    calls: Object.fromEntries(counts.filter(([, count]) => count > 0)),
    paid: recall("paid", (a, b) => (a > b ? a : b)),
    settings: recall("settings", (_, later) => later),
  };
}
