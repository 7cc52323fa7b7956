// What is news about a proposal while the search of its governor's events is not finished.
import type { Block } from "../../chain/chain-reader.ts";
import type { Review } from "../../page/review.ts";
import type { RiskClass } from "../../page/types.ts";
import { describe, describeEvent, findClass, findNews, hasEnded, isAtLeast } from "./news.ts";
import type { News, Told } from "./news.ts";

/** What has been told of a proposal from the governor's whole history, and before that from a part of it. */
export interface Tellings {
  readonly told: Told | undefined;
  readonly early: Told | undefined;
}

/**
 * Only a proposal's class depends on the DAO's past, so a provisional review tells all else at once. It names a class of its
 * own only until the first final review, which corrects that class or goes on from it.
 */
export function findNewsOfSearch(
  vote: Review,
  { told, early }: Tellings,
  block: Block,
): Tellings & { readonly news: News | null } {
  if (vote.isProvisional === true && told !== undefined) {
    const kept = { ...vote, review: { ...vote.review, class: told.class }, isClassKept: true };
    const found = findNews(kept, told, block);

    // What no alert has said stays news for a final review, which may find a worse class.
    return { news: found.news, told: found.news === null ? told : found.told, early };
  }

  const sinceEarly = findNews(vote, early, block);
  if (vote.isProvisional === true)
    return { news: sinceEarly.news, told, early: sinceEarly.news === null ? early : sinceEarly.told };

  const final = findNews(vote, told, block);
  if (told !== undefined || early === undefined) return { ...final, early };

  const isUrgent = sinceEarly.news?.isUrgent === true;
  const news = final.told.class === early.class ? sinceEarly.news : correctClass(vote, early.class, isUrgent);
  return { news, told: final.told, early };
}

function correctClass(vote: Review, named: RiskClass, isUrgent: boolean): News {
  const riskClass = findClass(vote);
  const hasRisen = isAtLeast(riskClass, named);
  const end = hasEnded(vote) ? [describeEvent("proposal.ended", vote, undefined)] : [];
  const lead = `From a part of the DAO's past, a proposal of ${vote.dao} seemed ${named}. From the whole, it is:`;

  return {
    event: hasEnded(vote) ? "proposal.ended" : hasRisen ? "proposal.rose" : "proposal.appeared",
    text: describe(vote, [lead, ...end], riskClass),
    class: riskClass,
    isUrgent: isUrgent || (riskClass !== "Low" && (!hasEnded(vote) || vote.state === "executed")),
  };
}
