import type { FindTerms } from "../../pool/probes.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";

/** The lending pools that some contracts are, or belong to. */
export const findMarkets: FindTerms = async (...asked) => {
  const finders = Object.values(PROTOCOLS).flatMap(({ findTerms }) => findTerms ?? []);
  return (await Promise.all(finders.map((find) => find(...asked)))).flat();
};
