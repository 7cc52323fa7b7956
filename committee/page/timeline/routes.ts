import type { TripwiresState } from "../../jobs/tripwires/types.ts";
import type { Store } from "../../store/sqlite.ts";
import type { TimelineFilter } from "../../store/timeline.ts";
import type { Background } from "../listener.ts";
import { CsvDownload, QueryError } from "../replies.ts";
import { recordAlerts } from "./alerts.ts";
import { writeCsv } from "./csv.ts";
import { TimelineFollower } from "./follower.ts";
import type { FollowerDeps } from "./follower.ts";
import { listSingleLosses } from "./loss-entries.ts";
import { ID_PATTERN, listEntries } from "./rows.ts";
import type { Tables } from "./rows.ts";
import type { ScoredMarket } from "./sources.ts";
import type { TimelineState } from "./types.ts";

export interface TimelineDeps extends FollowerDeps {
  readonly store: Pick<Store, "openTimeline">;
  readonly tripwires?: () => TripwiresState | undefined;
  /** Undefined while a member has not read its roster. */
  readonly listMarkets: () => readonly ScoredMarket[] | undefined;
}

export interface Timeline extends Background {
  readonly routes: {
    readonly "/api/timeline": (query: URLSearchParams) => Promise<TimelineState>;
    readonly "/api/timeline.csv": (query: URLSearchParams) => Promise<CsvDownload>;
  };
}

const USUAL_LIMIT = 20;
const ADDRESS = /^0x[\da-f]{40}$/;
const TIME = /^\d{1,11}$/;
const UP_TO_2000 = /^(?:[1-9]\d{0,2}|1\d{3}|2000)$/;

export function openTimeline(deps: TimelineDeps): Timeline {
  const { store } = deps;
  let follower: TimelineFollower | undefined;

  const visit = async (): ReturnType<TimelineFollower["visit"]> => {
    const markets = deps.listMarkets();
    recordAlerts(deps, deps.tripwires?.());
    if (markets === undefined) return { completeSince: null, restrictions: null };

    follower ??= new TimelineFollower(deps, store.openTimeline());
    return follower.visit(markets);
  };

  const readPage = async (query: URLSearchParams): Promise<TimelineState> => {
    const filter = parseFilter(query);
    const limit = Number(parse(query, "limit", UP_TO_2000, "a whole number from 1 to 2000") ?? USUAL_LIMIT);
    const hour = parse(query, "hour", TIME, "a time in unix seconds");
    const standing = await visit();

    const tables: Tables = store.openTimeline();
    const found =
      hour === undefined
        ? listEntries(tables, filter, limit + 1)
        : listSingleLosses(tables.losses, { ...filter, hour: Number(hour) }, limit + 1);
    const next = found.length > limit ? found[limit - 1]?.id : undefined;

    return { entries: found.slice(0, limit), ...(next !== undefined && { next }), ...standing };
  };

  const download = async (query: URLSearchParams): Promise<CsvDownload> => {
    const filter = parseFilter(query);
    const { completeSince } = await visit();

    const since = completeSince === null ? null : new Date(1_000 * Math.max(completeSince, filter.from ?? 0));
    const name = `timeline-${since === null ? "incomplete" : `since-${since.toISOString().slice(0, 10)}`}.csv`;

    return new CsvDownload(name, writeCsv(store.openTimeline(), filter));
  };

  return {
    routes: { "/api/timeline": readPage, "/api/timeline.csv": download },
    keepUp: visit,
    close: async () => follower?.close(),
  };
}

const parseFilter = (query: URLSearchParams): TimelineFilter => ({
  asset: parse(query, "asset", ADDRESS, "an address"),
  pool: parse(query, "pool", ADDRESS, "an address"),
  from: Number(parse(query, "from", TIME, "a time in unix seconds") ?? 0),
  before: parse(query, "before", ID_PATTERN, 'the "next" of an earlier answer'),
});

function parse(query: URLSearchParams, key: string, pattern: RegExp, expected: string): string | undefined {
  const value = query.get(key)?.toLowerCase();
  if (value === undefined || pattern.test(value)) return value;

  throw new QueryError("BAD_QUERY", `"${key}" must be ${expected}.`);
}
