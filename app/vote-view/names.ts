import { withRiskNames } from "../../committee/lib/words.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { isUnproposed } from "../count.ts";
import { withNames } from "../format.ts";

/** A sentence about a vote, with names for its addresses and scores. */
export const told = (text: string, { names, conditions }: VoteState): string =>
  withNames(withRiskNames(text, conditions), names);

/** The same without the function's name: that stands with the calls. */
export const plainly = (does: string, vote: VoteState): string =>
  told(does.replace(/ by \w+\(\S*\)(?=\.$)/, ""), vote);

/** The DAO and the proposer. */
export function describeOrigin(vote: VoteState): string {
  const { dao, names, proposer } = vote;
  if (proposer === null || isUnproposed(vote)) return withNames(dao, {});

  const name = names[proposer] ?? "the proposer";
  return withNames(`${dao}, proposed by ${name === "the proposer" ? proposer : `${name} (${proposer})`}`, {});
}

export type NamedAddress = readonly [name: string, address: string];

/** Every address in the sentences in full: a name or a shortened address can be imitated. */
export function listAddresses(vote: VoteState): readonly NamedAddress[] {
  const { proposer, does, calls, why, names } = vote;
  const text = [isUnproposed(vote) ? "" : proposer, ...does, ...why, ...calls.map(({ words }) => words)].join(
    " ",
  );
  const addresses = new Set(text.toLowerCase().match(/0x[0-9a-f]{40}(?![0-9a-f])/g));

  return [...addresses].map((address) => [names[address] ?? "Unknown to this page", address]);
}
