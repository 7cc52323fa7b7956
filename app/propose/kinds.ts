// The kinds of change that the form offers: what each asks for, and the line that it writes.
import {
  TERM_NAMES,
  TREASURY,
  WHOLE_POOL,
  isCap,
  wordFor,
  writeRate,
  writeTerm,
} from "../../committee/proposing/lines.ts";
import { RISK_NAMES } from "../../committee/lib/words.ts";
import type { Choices, PoolChoices } from "../../committee/page/propose/types.ts";
import type { Restriction, SuggestedProposal } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import type { Term } from "../../committee/pool/changes.ts";
import { exactly, withNames } from "../format.ts";
import type { Options } from "./fields.tsx";

export interface Offer {
  readonly choices: Choices;
  readonly pool: PoolChoices | undefined;
  readonly markets: readonly MarketState[];
  /** Null while they are not known. */
  readonly restrictions: readonly Restriction[] | null;
}

/** Each call adds a field to the form, and gives its present value. */
export interface Fields {
  readonly pick: (name: string, options: Options) => string;
  readonly type: (name: string, isAmount?: boolean) => string;
}

export type Addition = Pick<SuggestedProposal, "lines" | "notes"> & { readonly title?: string };

/** Gives what the fields add to the proposal, or a sentence on why this kind is not to be had. */
type Kind = (offer: Offer, fields: Fields) => Addition | string;

function describeTerm(term: string, now: number | null): string {
  const value = now === null ? "none" : isCap(term) ? now.toLocaleString("en-US") : exactly(now);

  return `${TERM_NAMES[term as Term]}, now ${value}`;
}

const changeTerm: Kind = ({ pool }, { pick, type }) => {
  const assets = pool?.assets.filter(({ terms }) => Object.keys(terms).length > 0) ?? [];
  if (assets.length === 0) return "This node knows no pool whose terms a line can change.";

  const word = pick(
    "Asset",
    assets.map((one) => [one.word, withNames(one.word, {})]),
  );
  const terms = Object.entries(assets.find((one) => one.word === word)?.terms ?? {});
  const term = pick(
    "Term",
    terms.map(([key, now]) => [key, describeTerm(key, now)]),
  ) as Term;
  const amount = type(isCap(term) ? "New cap, in tokens" : "New value, in %", true).replace(/\s*%$/, "");

  return {
    lines: [writeTerm(word, term, amount)],
    title: `Change ${withNames(word, {})}'s ${TERM_NAMES[term]}`,
  };
};

const reopen: Kind = ({ pool, restrictions }, { pick }) => {
  if (restrictions === null) return "This node has not read what is stopped yet.";

  const open = restrictions.filter((one) => one.pool === pool?.pool && one.ending.proposal !== undefined);
  const picked =
    open.length === 0
      ? ""
      : pick(
          "Restriction",
          open.map(({ asset, title }) => [asset + title, withNames(title, {})]),
        );

  return (
    open.find(({ asset, title }) => asset + title === picked)?.ending.proposal ??
    "Nothing is stopped in this pool that needs a vote."
  );
};

const changeRewards: Kind = ({ choices: { gates } }, { pick, type }) => {
  if (gates.length === 0) return "This node knows no incentive gate.";

  const word = pick(
    "Rewards",
    gates.map((one) => [one.word, withNames(one.name, {})]),
  );
  const { name = "", token = "", perDay = "0" } = gates.find((one) => one.word === word) ?? {};
  const rate = `${Number(perDay).toLocaleString("en-US", { maximumSignificantDigits: 4 })} a day`;
  const options: Options = [
    ["suspend", `Suspend them, now ${rate}`],
    ["resume", "Resume them, or set their rate"],
  ];

  return pick("Action", Number(perDay) === 0 ? options.slice(1) : options) === "suspend"
    ? { lines: [`suspend the rewards of ${word}`], title: `Suspend the ${withNames(name, {})}` }
    : { lines: [writeRate(word, type(`${token} a day`, true))], title: `Resume the ${withNames(name, {})}` };
};

const moveFunds: Kind = ({ choices: { vaults } }, { pick, type }) => {
  if (vaults.length === 0) return "This node knows no vault of the treasury.";

  const places: Options = [
    ...vaults.map(({ word, name, held }) => [word, withNames(`${name}, ${held}`, {})] as const),
    [TREASURY, "The treasury's own balance"],
  ];
  const from = pick("From", places);
  const to = pick(
    "To",
    places.filter(([word]) => word !== from),
  );

  return {
    lines: [`move ${type("Amount, in tokens", true)} from ${from} to ${to}`],
    title: "Move treasury funds",
  };
};

const OTHER_TOKEN = "other token";

const pay: Kind = ({ choices: { tokens } }, { pick, type }) => {
  const picked = pick("Token", [
    ...tokens.map(({ word }) => [word, withNames(word, {})] as const),
    [OTHER_TOKEN, "Another token"],
  ]);
  const token = picked === OTHER_TOKEN ? type("Token's address") : picked;

  return {
    lines: [`pay ${type("Amount, in tokens", true)} ${token} to ${type("Recipient's address")}`],
    title: "Pay from the treasury",
  };
};

function nameMarket({ kind, name, asset, event }: MarketState): string {
  if (kind !== "pool") return `${withNames(name, {})}'s ${RISK_NAMES[kind]}`;

  const scope = asset === undefined ? event && `: ${withNames(event, {})}` : ` from ${withNames(name, {})}`;

  return `The pool's ${RISK_NAMES[kind]}${scope ?? ""}`;
}

function describeScore(market: MarketState): string {
  const { score } = market;
  const now =
    score?.status === "fresh" ? `now ${exactly(score.scoreBps + score.spreadBps)}` : "not known now";

  return `${nameMarket(market)}, ${now}`;
}

/** By address or id, the names under which the form has offered what a line can only write that way. */
export const listNames = ({
  choices: { gates, vaults },
  markets,
}: Pick<Offer, "choices" | "markets">): Record<string, string> =>
  Object.fromEntries([
    ...[...gates, ...vaults].map(({ word, name }) => [word.toLowerCase(), name] as const),
    ...markets.map((market) => [market.id, nameMarket(market)] as const),
  ]);

function nameScore({ id, kind, name, target, asset }: MarketState, pool: PoolChoices | undefined): string {
  if (pool === undefined || target !== pool.pool) return id;
  if (kind === "pool" && asset === undefined) return WHOLE_POOL;

  return kind === "price" && asset !== undefined ? wordFor(asset, name, pool.assets) : id;
}

const addCondition: Kind = ({ choices, pool, markets }, { pick, type }) => {
  if (!choices.hasConditions || markets.length === 0)
    return 'This node knows no ScoreCondition. Its operator names one as "proposals.condition" in node.json.';

  const score = pick(
    "Score",
    markets.map((market) => [nameScore(market, pool), describeScore(market)]),
  );
  return { lines: [`only if ${score}'s score is below ${type("Below, in %", true).replace(/\s*%$/, "")} %`] };
};

export const KINDS: Readonly<Record<string, Kind>> = {
  "Change a ratio or a cap": changeTerm,
  "Reopen a market": reopen,
  "Suspend or resume rewards": changeRewards,
  "Move treasury funds": moveFunds,
  "Pay from the treasury": pay,
  "Only while a score is low": addCondition,
};
