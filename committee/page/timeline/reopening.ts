// The proposal that ends a restriction, with the values from before it.
import { BLANK, LIFTINGS, WHOLE_POOL, wordFor, writeTerm } from "../../proposing/lines.ts";
import { NATIVE } from "../../lib/token.ts";
import type { SetSwitch } from "../../pool/controls.ts";
import type { NamedLimit } from "./limits.ts";
import { nameSetting } from "./rows.ts";
import type { Tables } from "./rows.ts";
import type { SuggestedProposal, TimelineEntry } from "./types.ts";
import { describeSwitch } from "./words.ts";

type NamedSwitch = SetSwitch & Pick<NamedLimit, "pool" | "name">;

const TERMS = {
  ltv: "ltv",
  "liquidation threshold": "threshold",
  "supply cap": "supplyCap",
  "borrow cap": "borrowCap",
} as const;

const isSwitch = (limit: NamedLimit): limit is NamedLimit & SetSwitch => !("calm" in limit);

const isOurs = (entry: TimelineEntry | undefined): boolean =>
  entry?.by === "guardian" || entry?.by === "tripwire";

const findCause = ({ pool, asset, setting }: NamedSwitch, tables: Tables): TimelineEntry | undefined =>
  tables.findSwitching(nameSetting(pool, asset, setting)).entry;

/** A pool may call the chain's own currency otherwise than the timeline does. */
const nameInLine = ({ pool, asset, name }: NamedLimit | NamedSwitch): string =>
  asset === pool ? WHOLE_POOL : asset === NATIVE ? asset : wordFor(asset, name, []);

/** A line takes no higher cap, and no vault has as much to lend. */
const MOST_TOKENS = 1e12 - 1;

const formatCap = (tokens: number | undefined): string =>
  tokens === undefined ? BLANK : tokens > MOST_TOKENS ? "no limit" : String(Math.max(1, Math.round(tokens)));

function writeLines(one: NamedSwitch, tables: Tables): string[] {
  const { pool, asset, setting, lifts = [], zeroed = [] } = one;
  const word = nameInLine(one);
  const findFormer = (value: string): number | undefined =>
    tables.findLastPositive(nameSetting(pool, asset, value));

  const values = zeroed.map(({ parameter, ...scope }) => {
    const { eMode = 0, market } = scope;
    if (parameter === "restored") return `restore ${word}'s LTV`;
    if (parameter === "supplyCap")
      return writeTerm(
        word,
        parameter,
        formatCap(findFormer(market === undefined ? "cap in tokens" : `cap in market ${market}`)),
        scope,
      );

    const bps = findFormer(`ltv in e-mode ${eMode}`) ?? (eMode === 0 ? findFormer("ltv") : undefined);
    return writeTerm(word, parameter, bps === undefined ? BLANK : String(bps / 100), scope);
  });

  const lifting =
    lifts.length > 0 && setting in LIFTINGS ? [`${LIFTINGS[setting as keyof typeof LIFTINGS]} ${word}`] : [];
  return [...lifting, ...values];
}

/**
 * The switches that came with a freeze, and those that stay. A switch stays if the timeline does not show that it came
 * with the freeze, because the DAO may have set it for another reason, and if the freeze of another asset needs it.
 */
function divideSwitches(frozen: NamedSwitch, all: readonly NamedSwitch[], tables: Tables) {
  const cause = findCause(frozen, tables);
  const others = all.filter((one) => one.pool === frozen.pool && one.asset !== frozen.asset);
  const isNeededElsewhere = others.some((one) => one.setting === "frozen" && isOurs(findCause(one, tables)));

  const own = [
    ...(frozen.included ?? []).map((one) => ({ ...frozen, included: [], lifts: [], zeroed: [], ...one })),
    ...all.filter((one) => one.pool === frozen.pool && one.asset === frozen.asset && one !== frozen),
  ];
  const ofOthers = others.filter((one) => {
    const entry = findCause(one, tables);
    return (
      one.setting !== "frozen" && isOurs(entry) && (one.isShared ?? entry?.assets[0]?.asset === frozen.asset)
    );
  });

  const cameWithIt = (one: NamedSwitch): boolean => {
    const entry = findCause(one, tables);
    return isOurs(entry) || (entry !== undefined && entry.txHash === cause?.txHash);
  };
  const isLifted = (one: NamedSwitch): boolean =>
    cameWithIt(one) && !(isNeededElsewhere && (one.isShared ?? one.asset !== frozen.asset));

  const candidates = [...own, ...ofOthers];
  return {
    lifted: candidates.filter(isLifted),
    kept: candidates.filter((one) => !isLifted(one) && (cameWithIt(one) || one.mayBeUsual !== true)),
  };
}

/** Undefined for a limit that ends by itself. */
export function suggestEnding(
  limit: NamedLimit,
  all: readonly NamedLimit[],
  tables: Tables,
): SuggestedProposal | undefined {
  const { pool, name } = limit;

  if (!isSwitch(limit)) {
    if (limit.isLeftToDao !== true) return undefined;

    // The steward counts caps in each protocol's own unit.
    const amount = limit.setting.endsWith("cap") ? BLANK : String(limit.calm / 100);
    return {
      pool,
      title: `Restore ${name}'s limit`,
      lines: [writeTerm(nameInLine(limit), TERMS[limit.setting], amount)],
    };
  }
  if (limit.ending !== undefined) return undefined;

  const stops = all.filter(isSwitch).filter(({ isHeld }) => isHeld !== true);
  const { lifted, kept: ofFreeze } =
    limit.setting === "frozen" ? divideSwitches(limit, stops, tables) : { lifted: [], kept: [] };
  const standing = stops.filter(
    (one) => one.pool === pool && [limit.asset, pool].includes(one.asset) && one.mayBeUsual !== true,
  );
  const kept = [...new Set([...ofFreeze, ...standing])].filter(
    (one) => one !== limit && !lifted.includes(one),
  );
  const switches = [limit, ...lifted];
  const lines = [...new Set(switches.flatMap((one) => writeLines(one, tables)))];

  const notes = [
    ...(lines.length === 0 ? ["This node knows no line that ends it: paste the calls as a file."] : []),
    ...kept.map(
      (one) =>
        `This stays: ${describeSwitch(one.setting, "title", one.name)}. It may have another cause. To end it too, add the line "${writeLines(one, tables).join('" and "')}".`,
    ),
    ...switches.flatMap(({ leftOut }) =>
      leftOut === undefined ? [] : `The lines leave out this call: ${leftOut}`,
    ),
  ];
  return { pool, title: `Reopen ${name}`, lines, ...(notes.length > 0 && { notes }) };
}
