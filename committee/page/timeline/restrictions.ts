import { lowerHex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";
import { SWITCHES } from "../../pool/controls.ts";
import type { KnownVote } from "./entry.ts";
import type { NamedLimit } from "./limits.ts";
import { suggestEnding } from "./reopening.ts";
import { nameSetting } from "./rows.ts";
import type { Tables } from "./rows.ts";
import type { Restriction } from "./types.ts";
import { PARAMETERS, describeSwitch } from "./words.ts";

const GRAVEST_FIRST = [...SWITCHES, ...PARAMETERS];

const KINDS: Readonly<Partial<Record<NamedLimit["setting"], Restriction["kind"]>>> = {
  paused: "paused",
  "repay-off": "paused",
  "withdraw-off": "paused",
  "liquidation-off": "paused",
  "seize-off": "paused",
  frozen: "frozen",
  "ltv-zero": "ltv-zero",
  "borrowing-off": "borrowing-off",
  ltv: "lowered-ltv",
  "supply cap": "lowered-cap",
  "borrow cap": "lowered-cap",
};

/** The furthest first, so that a stranger's new proposal does not hide one that has passed. */
const VOTE_SENTENCES = [
  ["queued", "A vote to end it has passed, and waits to be executed."],
  ["succeeded", "A vote to end it has passed, and waits to be queued."],
  ["active", "The DAO is voting on ending it."],
  ["pending", "A vote on ending it is about to begin."],
] as const;

/** An entry from before the block `unbrokenFrom` may be about an earlier restriction, so it is not named as a cause. */
export function listRestrictions(
  limits: readonly NamedLimit[],
  tables: Tables,
  votes: readonly KnownVote[],
  unbrokenFrom: number,
): Restriction[] {
  const sorted = limits.toSorted(
    (a, b) => GRAVEST_FIRST.indexOf(a.setting) - GRAVEST_FIRST.indexOf(b.setting),
  );

  return sorted.flatMap((limit) => {
    const { pool, asset, name } = limit;
    const setting = nameSetting(pool, asset, limit.setting);
    const { entry, wasOff } =
      "calm" in limit
        ? { entry: tables.findFallBelow(setting, limit.calm), wasOff: true }
        : tables.findSwitching(setting);
    if (limit.mayBeUsual && !wasOff) return [];

    const latest = "calm" in limit ? tables.findLatestChange(setting) : undefined;
    const hasLatest = latest !== undefined && latest.id !== entry?.id && latest.block >= unbrokenFrom;

    const proposal = suggestEnding(limit, limits, tables);

    return {
      pool,
      asset,
      name,
      kind: KINDS[limit.setting] ?? "other",
      title: describeLimit(limit),
      cause: entry !== undefined && entry.block >= unbrokenFrom ? entry : null,
      ...(hasLatest && { latest }),
      ending: { ...describeEnding(limit, votes), ...(proposal && { proposal }) },
    };
  });
}

export function describeLimit(limit: NamedLimit): string {
  if (!("calm" in limit)) return describeSwitch(limit.setting, "title", limit.name);

  const { name, setting, now, calm } = limit;
  const cut = setting.endsWith("cap")
    ? `by ${percent(100_00 * (1 - now / calm))}`
    : `from ${percent(calm)} to ${percent(now)}`;

  return `${name}'s ${setting === "ltv" ? "loan limit (LTV)" : setting} is cut ${cut}`;
}

function describeEnding(
  { ending, calls = [], isEndedBy }: NamedLimit,
  votes: readonly KnownVote[],
): Restriction["ending"] {
  const isLifting = (vote: KnownVote): boolean =>
    vote.calls.some(
      ({ target, data }) => data !== null && isEndedBy?.({ target: lowerHex(target), data: lowerHex(data) }),
    );

  for (const [state, sentence] of VOTE_SENTENCES) {
    const vote = votes.find((one) => one.state === state && isLifting(one));
    if (vote !== undefined) return { sentence, calls, vote: { marketId: vote.marketId, title: vote.title } };
  }

  return { sentence: ending ?? "The DAO or an admin must end it. No such vote is known.", calls };
}
