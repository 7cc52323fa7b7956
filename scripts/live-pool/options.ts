// The options with which `assess`, `rehearse` and `dev --fork` find a pool's borrowers.
import { FILE, FOLDER, whole } from "../../committee/lib/command-line/values.ts";

/** The requests of a search that is not meant to finish: half a minute at five a second. */
export const USUAL_BUDGET = 150;

/** `assess` and `review --fail-from` finish a search of so many requests unasked: hours at a free key's pace. */
export const MOST_REQUESTS = 30_000;

export const SEARCH_OPTIONS = {
  borrowers: {
    value: FILE,
    repeats: true,
    about: "a list of the pool's borrowers, which spares the search for them",
  },
  "from-block": { value: whole(0, Infinity), about: "the oldest block that is searched for borrowers" },
  requests: {
    value: whole(0, Infinity),
    about: `the requests after which the search for borrowers ends (default ${USUAL_BUDGET}, but assess finishes a search if it can)`,
  },
  cache: { value: FOLDER, default: ".breakwater/assess", about: "keeps what was read from a chain" },
} as const;

export interface SearchOptions {
  readonly cache: string;
  readonly "from-block": number | undefined;
  readonly requests?: number | undefined;
}
