import { flatten, hasNoCode } from "../proposals/decode/calls.ts";
import type { DecodedCall } from "../proposals/decode/calls.ts";
import type { Effect } from "../proposals/effects/called.ts";
import { accountOf, describeCall, isOwnRebuild } from "../proposals/effects/list.ts";
import type { Account } from "../proposals/effects/list.ts";
import { beyond, effectOfChange } from "../proposals/effects/observed.ts";
import { describeUnreadState } from "../proposals/effects/own-contracts.ts";
import { hasKnownBuilder, rebuiltOf } from "../proposals/effects/proof.ts";
import { describeEffect } from "../proposals/effects/sentences.ts";
import { isUnknown } from "../proposals/effects/unread.ts";
import { CUT_SHORT, UNREADABLE } from "../proposals/rules/actions.ts";
import { describePartialPast, reasonOf, scoreProposal, speakingIn } from "../proposals/score.ts";
import type { ProposalSnapshot } from "../proposals/snapshot.ts";
import type { Hex } from "../lib/hex.ts";
import { sentence, trueOf } from "../lib/words.ts";
import type { CallState, VoteState } from "./types.ts";

export type ProposalWords = Required<Pick<VoteState, "does" | "calls" | "why" | "unchecked" | "names">>;

/** What a proposal does, the worst first, and what is not known of it; null where it has too many or too long calls to be read. */
export function proposalInWords(snapshot: ProposalSnapshot): ProposalWords | null {
  const account = accountOf(snapshot);
  if (account === null) return null;
  // What changes nothing now is still written at the execution, so it is told late, unless a check holds it fast.
  const isLate = ({ kind, before, after, simulated }: Effect): boolean =>
    kind === "condition" || (after !== undefined && before === after && simulated === undefined);
  const told = account.effects
    .filter(({ isGuarded }) => !isGuarded)
    .toSorted((a, b) => Number(isLate(a)) - Number(isLate(b)));
  const emitted = onlyInEvents(account, snapshot);
  const does = [
    ...emitted.map((effect) => `${describeEffect(effect, snapshot)}, by its events`),
    ...told.map((effect) => effect.sentence),
  ];
  const calls = flatten(account.calls).map((call) => callInWords(call, snapshot));
  return {
    does: atMost(does.length > 0 ? does : calls.map(({ words }) => words), "effects, none of them worse"),
    calls,
    why: speakingIn(scoreProposal(snapshot)).flatMap((one) => one.sentence ?? []),
    unchecked: atMost(
      [
        ...unfollowed(snapshot),
        ...unread(account, snapshot),
        ...unsimulated(account, emitted.length > 0, snapshot),
      ],
      "such remarks",
    ),
    names: namesIn(snapshot, account),
  };
}

/** The same, with a warning in the place of null. */
export function wordsOf(snapshot: ProposalSnapshot): ProposalWords {
  const { module, unreadable = "size" } = snapshot;
  const why =
    module === undefined
      ? sentence(UNREADABLE[unreadable])
      : `The votes choose its calls, in the module ${module}: they were not read.`;
  const words = proposalInWords(snapshot) ?? { does: [why], calls: [], why: [], unchecked: [why], names: {} };

  return { ...words, unchecked: [...describePartialPast(snapshot), ...words.unchecked] };
}

const MOST_SENTENCES = 60;

function atMost(all: readonly string[], what: string): string[] {
  const distinct = [...new Set(all)];
  const more = distinct.length - MOST_SENTENCES;
  return [...distinct.slice(0, MOST_SENTENCES), ...(more > 0 ? [`and ${more} more ${what}`] : [])].map(
    sentence,
  );
}

/** What events tell, and neither the calls nor the readings do. */
function onlyInEvents({ effects }: Account, { simulation }: ProposalSnapshot): Effect[] {
  const counted = new Set(simulation?.balances.map(({ token }) => token));
  const events = (simulation?.events ?? []).filter(
    ({ what, target }) => what !== "sent" || !counted.has(target),
  );
  const isAllowed = ({ kind, money }: Effect) =>
    kind === "approval" && money !== undefined && counted.has(money.token);
  return beyond(events.flatMap(effectOfChange), effects).filter((effect) => !isAllowed(effect));
}

function callInWords(call: DecodedCall, snapshot: ProposalSnapshot): CallState {
  const { path, problems, target, signature } = call;
  return {
    path,
    target,
    function: signature,
    words: describeCall(call, snapshot),
    problems: problems.map((problem) =>
      problem.code === "unknown-function" ? "Nothing says what this function does." : problem.sentence,
    ),
    data: path.includes(".") ? null : (snapshot.actions?.[Number(path) - 1]?.calldata ?? null),
  };
}

/** "call 2", "calls 2, 3.1 and 7 more". */
function callsAt(paths: readonly (string | number)[]): string {
  const distinct = [...new Set(paths)];
  const more = distinct.length > 6 ? ` and ${distinct.length - 6} more` : "";
  return `call${distinct.length === 1 ? "" : "s"} ${distinct.slice(0, 6).join(", ")}${more}`;
}

function unfollowed({ execution, simulation }: ProposalSnapshot): string[] {
  if (execution === undefined || execution.verdict === "listed") return [];
  if (execution.verdict === "queued")
    return [
      "the governor queues exactly the listed calls, but refused to execute them in the simulation, so what else it does then was not seen",
    ];
  if (execution.verdict !== "untried")
    return ["the calls that will really run are not known: only the listed ones were read"];

  // Without any simulation, another remark says more.
  return simulation === null ? [] : ["it was not tried whether the governor executes the listed calls"];
}

function unread({ effects, calls }: Account, snapshot: ProposalSnapshot): string[] {
  const about = (pick: (effect: Effect) => boolean, say: (calls: string) => string): string | false => {
    const paths = effects.filter(pick).flatMap(({ call }) => call?.path ?? []);
    return paths.length > 0 && say(callsAt(paths));
  };
  const remote = flatten(calls).filter(({ isRemote }) => isRemote);
  const code = effects.filter((effect) => /code|oracle/.test(effect.kind) && !isOwnRebuild(effect, snapshot));
  return trueOf([
    about(
      ({ kind, call }) => kind === "unread" && call !== null && isUnknown(call),
      (which) => `nothing but a name or a selector is known of ${which}`,
    ),
    about(
      ({ kind, call }) => kind === "unread" && call !== null && !isUnknown(call) && !hasNoCode(call),
      (which) => `the data of ${which} is not what its function takes`,
    ),
    about(
      ({ call }) => call !== null && hasNoCode(call),
      (which) => `code may still be put at the target of ${which} before the execution`,
    ),
    about(
      ({ simulated }) => simulated !== undefined,
      (which) => `the simulation contradicts ${which}`,
    ),
    about(
      (effect) => isOwnRebuild(effect, snapshot) && rebuiltOf(effect, snapshot) === undefined,
      (which) => `nobody compared the code and the settings before and after the rebuild (${which})`,
    ),
    about(
      (effect) => isOwnRebuild(effect, snapshot) && !hasKnownBuilder(effect, snapshot),
      (which) => `only the configurator of ${which} itself says that the DAO governs it`,
    ),
    about(
      ({ call }) => call?.when === "later" && !call.isRemote,
      (which) => `what happens after the further wait (${which}) was not simulated`,
    ),
    effects.some(({ isNft }) => isNft) &&
      "it gives an NFT away, or lets somebody take one, and its value is not known",
    snapshot.areAssetsCutShort === true && CUT_SHORT,
    describeUnreadState(snapshot),
    code.length > 0 && "the new code and the new price sources were not read: somebody has to review them",
    remote.length > 0 &&
      `what happens on another chain (${callsAt(remote.map(({ path }) => path))}) was not simulated`,
    about(
      ({ kind, before }) => kind === "setting" && before === undefined,
      (which) => `the old values of ${which} were not read`,
    ),
  ]);
}

function unsimulated({ effects }: Account, hasEvents: boolean, { simulation }: ProposalSnapshot): string[] {
  if (simulation === null) return ["the calls were not simulated: they may do more than they say"];
  const { reverts, skipped, events, loans = [], unreadLoans = [], pools = [] } = simulation;
  const isOnlyMoney = effects.every(
    ({ money, move, kind }) => (money ?? move) !== undefined || kind === "outflow",
  );
  const setsTerms = effects.some(
    ({ what = "", before }) => before === undefined && /^(threshold|collateralFactor)$/.test(what),
  );
  return trueOf([
    reverts !== null &&
      `call ${reverts.action} reverts now, ${reasonOf(reverts.reason)}, so the simulation shows nothing`,
    skipped.length > 0 && `${callsAt(skipped)} to the governor itself cannot be simulated`,
    !isOnlyMoney &&
      !pools.some(({ isWatched }) => isWatched) &&
      "no lending pool is watched, so its prices and terms may change unseen: name it with --pool, or under pools in node.json",
    ...unreadLoans.map((pool) =>
      loans.some((known) => known.pool === pool)
        ? `only some of the loans of ${pool} are known, so more may become liquidatable`
        : `what becomes of the loans of ${pool} was not computed`,
    ),
    setsTerms && loans.length + unreadLoans.length === 0 && "what becomes of the loans was not computed",
    reverts === null &&
      events === undefined &&
      "the simulation did not give the calls' events, so changes in contracts that they do not name were not seen",
    hasEvents && "the score leaves out what only events show, because not every member's endpoint gives them",
  ]);
}

/** Later entries win: a treasury that is the timelock too is called a treasury. */
function namesIn(snapshot: ProposalSnapshot, { effects }: Account): Readonly<Record<string, string>> {
  const { proposer, power, treasury, assets, accounts, simulation } = snapshot;
  const symbols = Object.entries(assets).flatMap(([token, { symbol }]) =>
    symbol === null ? [] : { token, symbol },
  );
  const read = effects.flatMap(({ subject, target, before }) =>
    before === undefined ? [] : ((subject?.slice(0, 42) ?? target) as Hex),
  );
  const reserves = new Set([
    ...read.flatMap((one) => [one, assets[one]?.underlying, assets[one]?.pays, assets[one]?.earner]),
    ...Object.entries(assets).flatMap(([vault, { isOwnVault, underlying }]) =>
      isOwnVault ? [vault, underlying] : [],
    ),
  ]);
  const all = [...symbols, ...(treasury ?? [])];
  // Any token can call itself USDC: only the reserve of a market goes by its symbol alone.
  const nameOf = ({ token, symbol }: (typeof symbols)[number]): string =>
    reserves.has(token) && all.every((other) => other.symbol !== symbol || other.token === token)
      ? symbol
      : `${symbol} (${token.slice(0, 6)}…${token.slice(-4)})`;
  const pools = [...(simulation?.loans ?? []).map(({ pool }) => pool), ...(simulation?.unreadLoans ?? [])];
  const own = accounts === null ? [] : accounts.treasury.length > 0 ? accounts.treasury : [accounts.executor];
  return Object.fromEntries([
    ...symbols.map((one) => [one.token, nameOf(one)]),
    ...pools.map((pool) => [pool, `the pool ${pool.slice(0, 6)}…${pool.slice(-4)}`]),
    // The zero address stands for the proposer that a new proposal does not have yet.
    ...(BigInt(proposer.address) === 0n ? [] : [[proposer.address, "the proposer"]]),
    ...(power.token === null ? [] : [[power.token, assets[power.token]?.symbol ?? "the voting token"]]),
    ...(treasury ?? []).map(({ token, symbol }) => [token, symbol]),
    ...(accounts === null
      ? []
      : [
          [accounts.executor, "the timelock"],
          [accounts.governor, "the DAO's governor"],
        ]),
    ...own.map((address) => [address, "the treasury"]),
  ]) as Record<string, string>;
}
