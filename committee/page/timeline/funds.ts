// How the rewards and the treasury stand now, and what ends a suspension or a move.
import { readOptionalViews, readView, readViews, silence } from "../../chain/views.ts";
import { DAY_S, formatTokens, readRewards } from "../../proposing/funds.ts";
import { BLANK, writeRate } from "../../proposing/lines.ts";
import { WORD } from "../../jobs/hooks/funds/due.ts";
import { FOREIGN_RATE, REASON, hasForeignRate, listObstacles } from "../../jobs/hooks/funds/obstacles.ts";
import { gateAbi, rebalancerAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi, tokenVaultAbi } from "../../lib/token.ts";
import { percent, sentence } from "../../lib/words.ts";
import type { EntryDeps } from "./entry.ts";
import { BACK, OUT, findToken, nameScore } from "./fund-entries.ts";
import { suggestAppointment, suggestRestart } from "./fund-remedies.ts";
import type { Proposing } from "./fund-remedies.ts";
import { nameSetting } from "./rows.ts";
import type { Tables } from "./rows.ts";
import type { TimelineConfig } from "./sources.ts";
import type { FundState } from "./types.ts";

/** `setting` names the timeline's value whose last change is the cause. */
export type FundReading = Omit<FundState, "cause"> & { readonly setting?: string };

type FundDeps = EntryDeps & Proposing;

/** Where no button is offered. */
const SEE_CHECK =
  "The command check compares it with the parameters, and deploy writes the calls for what differs.";

const countRounds = (rounds: bigint): string => (rounds === 1n ? "one round" : `${rounds} rounds in a row`);

const formatDay = (time: bigint): string => new Date(1_000 * Number(time)).toISOString().slice(0, 10);

/** Null for a gate in whose place another listed one acts. */
async function readGate(
  address: Hex,
  listed: readonly Hex[],
  tables: Tables,
  deps: FundDeps,
): Promise<FundReading | null> {
  const gate = gateAbi.at(address);
  const [rewards, [rate, isSuspended, calmRounds, dwell, word, policy, marketId]] = await Promise.all([
    readRewards(address, deps.at),
    readViews(
      [
        gate.emission(),
        gate.suspended(),
        gate.calmRounds(),
        gate.dwell(),
        gate.word(),
        gate.policy(),
        gate.marketId(),
      ],
      deps.at,
    ),
  ]);
  if (rewards === null) throw silence(gate.reward());

  const { name, token, admin, paidRate, endsAt } = rewards;
  if (admin !== address && listed.includes(admin)) return null;

  const score = await nameScore(address, marketId, deps);
  const perDay = (perSecond: bigint): string => `${formatTokens(perSecond * DAY_S, token)} a day`;
  const hasEnded = endsAt <= deps.head.timestamp;
  const unscored = word === WORD.silence ? " The gate has no usable score now, and changes nothing." : "";
  const describe = (state: string, isUnusual: boolean, ending: string): FundReading => ({
    kind: "rewards",
    title: `The ${name} ${state}`,
    isUnusual,
    ending,
  });

  if (paidRate !== null && hasEnded) return describe(`ended on ${formatDay(endsAt)}`, false, "");

  if (isSuspended && (await hasForeignRate(address, (views) => readOptionalViews(views, deps.at))))
    return describe("do not follow the score", true, sentence(FOREIGN_RATE));

  if (admin !== address) {
    const proposal = await suggestAppointment(address, rewards, deps);
    const ending = `The gate is not their admin. ${proposal === undefined ? SEE_CHECK : "The DAO can make it that."}`;

    return { ...describe("do not follow the score", true, ending), ...(proposal && { proposal }) };
  }

  // A staking contract pays its present period to the end.
  const despite = paidRate === null && !hasEnded ? `, but are still paid (until ${formatDay(endsAt)})` : "";

  if (isSuspended && rate > 0n) {
    const progress = word === WORD.calm && calmRounds > 0n ? ` So far there are ${calmRounds}.` : "";
    const ending = `They resume at ${perDay(rate)} once ${score} is below ${percent(Number(policy.exit))} for ${countRounds(dwell)}, with no flag on the score.`;
    return {
      ...describe(`are suspended${despite}`, true, ending + progress + unscored),
      restriction: "suspended",
      setting: nameSetting(address, address, "suspended"),
    };
  }

  if ((isSuspended ? rate : (paidRate ?? rate)) === 0n) {
    const setting = nameSetting(address, address, "rate");
    const former = tables.findLastPositive(setting);
    const tokens = ((former ?? 0) * Number(DAY_S)) / 10 ** token.decimals;
    const line = writeRate(
      address,
      tokens === 0 ? BLANK : tokens.toLocaleString("en-US", { maximumSignificantDigits: 6 }),
    );

    return {
      ...describe(`are stopped${despite}`, true, "Only the DAO can resume them."),
      restriction: "stopped",
      setting,
      proposal: { title: `Resume the ${name}`, lines: [line] },
    };
  }

  if (paidRate === null && hasEnded)
    return describe(
      "wait for their next period",
      true,
      "It begins once the gate holds the rewards of a whole period.",
    );

  const level = percent(Number(policy.enter));
  const ending =
    word === WORD.breach
      ? `They are due to stop, because ${score} has reached ${level}, but nobody has called the gate yet.`
      : `They stop when ${score} reaches ${level}.${unscored}`;
  return describe(`are ${perDay(paidRate ?? rate)}`, word === WORD.breach || word === WORD.silence, ending);
}

/** Those of the rebalancer's reasons that pass by themselves. */
const WAITS = new Map<bigint, string>([
  [REASON.noScore, "it has no score, so nothing moves"],
  [REASON.oldScore, "its score is too old, so nothing moves"],
  [REASON.noReference, "a move is due, but a vault has not told what its shares are worth"],
]);

async function readEdge(address: Hex, edgeId: Hex, tables: Tables, deps: FundDeps): Promise<FundReading> {
  const { at } = deps;
  const rebalancer = rebalancerAbi.at(address);
  const [edge, state, { direction, reason }, holder, asset, total] = await readViews(
    [
      rebalancer.edgeOf(edgeId),
      rebalancer.stateOf(edgeId),
      rebalancer.preview(edgeId),
      rebalancer.treasury(),
      rebalancer.asset(),
      rebalancer.totalCap(),
    ],
    at,
  );
  if (reason === REASON.unknown)
    return {
      kind: "treasury",
      title: "An edge of the treasury is not set up",
      isUnusual: true,
      ending: "Nothing moves along it.",
    };

  const readHolding = async (vault: Hex) => {
    const shares = await readView(tokenAbi.at(vault).balanceOf(holder), at);
    const assets = await readView(tokenVaultAbi.at(vault).convertToAssets(shares), at);

    return { shares, assets, name: (await findToken(vault, deps)).symbol };
  };
  const [token, from, refuge, score] = await Promise.all([
    findToken(asset, deps),
    readHolding(edge.from),
    readHolding(edge.refuge),
    nameScore(address, edge.marketId, deps),
  ]);

  const returning = state.outstanding < refuge.shares ? state.outstanding : refuge.shares;
  const isInRefuge = returning > 0n && (refuge.assets * returning) / refuge.shares >= edge.minMove;
  const rule = isInRefuge
    ? `The funds return once ${score} is below ${percent(Number(edge.exit))} for ${countRounds(edge.calmDwell)}, with no flag on the score.`
    : `The funds move to the refuge when ${score} is ${percent(Number(edge.enter))} or more for ${countRounds(edge.dwell)}.`;

  const isReturning = isInRefuge && direction !== OUT;
  const hasFunds = isReturning || from.assets >= edge.minMove;
  const overdue =
    hasFunds && direction === (isReturning ? BACK : OUT)
      ? `a move ${isReturning ? "back" : "to the refuge"} is due, and has not happened yet`
      : undefined;

  const obstacles = await listObstacles(address, edgeId, (views) => readOptionalViews(views, at));
  const troubles = [WAITS.get(reason) ?? overdue ?? [], obstacles].flat();
  const proposal =
    obstacles.length === 0 ? undefined : await suggestRestart(address, edgeId, token, tables, deps);
  const dailyCap = total.dailyCap < edge.dailyCap ? total.dailyCap : edge.dailyCap;
  const advice = obstacles.length > 0 && proposal === undefined ? [SEE_CHECK] : [];

  return {
    kind: "treasury",
    title: `The treasury has ${formatTokens(from.assets, token)} in ${from.name}, and ${formatTokens(refuge.assets, token)} in the refuge ${refuge.name}`,
    isUnusual: isInRefuge || troubles.length > 0,
    ending: `${troubles.length === 0 ? rule : [...troubles.map(sentence), ...advice].join(" ")} At most ${formatTokens(dailyCap, token)} move a day.`,
    ...(isInRefuge && { restriction: "moved", setting: nameSetting(address, edgeId, "moved") }),
    ...(proposal && { proposal }),
  };
}

/** One that cannot be read says so, and hides no other. */
export async function readFunds(
  { hooks, proposals }: TimelineConfig,
  tables: Tables,
  pinned: EntryDeps,
): Promise<FundReading[]> {
  const deps = { ...pinned, governor: proposals?.governors[0]?.governor };
  const orUnread = (
    reading: Promise<FundReading | null>,
    kind: FundState["kind"],
    subject: string,
  ): Promise<FundReading | null> =>
    reading.catch(() => ({
      kind,
      title: `This node could not read ${subject}`,
      isUnusual: true,
      isUnread: true,
      ending: "",
    }));

  const gates = hooks?.incentives ?? [];
  const readings = await Promise.all([
    ...gates.map((gate) =>
      orUnread(readGate(gate, gates, tables, deps), "rewards", `the incentive gate ${gate}`),
    ),
    ...(hooks?.treasury ?? []).flatMap(({ rebalancer, edges }) =>
      edges.map((edgeId) =>
        orUnread(
          readEdge(rebalancer, edgeId, tables, deps),
          "treasury",
          `an edge of the treasury's rebalancer ${rebalancer}`,
        ),
      ),
    ),
  ]);
  return readings.filter((reading) => reading !== null);
}

/** An entry from before the block `unbrokenFrom` may be about an earlier time, so it is not named as a cause. */
export const addCauses = (
  readings: readonly FundReading[],
  tables: Tables,
  unbrokenFrom: number,
): FundState[] =>
  readings.map(({ setting, ...state }) => {
    if (setting === undefined) return state;

    const entry = tables.findLatestChange(setting);
    return { ...state, cause: entry !== undefined && entry.block >= unbrokenFrom ? entry : null };
  });
