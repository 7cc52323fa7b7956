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
 * A provisional review only bridges the time until a proposal's first final one, and changes nothing that the final ones owe.
 * The first final review corrects the class that they have named, or goes on from them.
 */
export function findNewsOfSearch(
  vote: Review,
  { told, early }: Tellings,
  block: Block,
): Tellings & { readonly news: News | null } {
  if (vote.isProvisional === true && told !== undefined) return { news: null, told, early };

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
