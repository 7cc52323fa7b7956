import type { Row } from "../../market-data/table.ts";
import type { AssessOptions } from "../command.ts";
import type { Cells } from "./cells.ts";
import { plainOf } from "./columns.ts";
import type { Layout } from "./columns.ts";
import { cellOf } from "./survey.ts";
import { copyOf } from "./units.ts";

/** Undefined where nothing in a book tells. */
export type Protocol = AssessOptions["rules"];

/** A pool on one chain under one protocol. No loan spans two. */
export interface Venue {
  readonly pool: string;
  readonly protocol: Protocol;
  readonly key: string;
}

/** Whether it keeps the loans of one address in markets that do not cover each other. */
export const isIsolating = (protocol: Protocol): boolean => protocol === "morpho" || protocol === "comet";

const PROTOCOLS = [
  [/morpho/i, "morpho"],
  [/comet|compound.?(?:v?3|iii)/i, "comet"],
  [/aave|spark/i, "aave"],
] as const;

const protocolIn = (text: string): Protocol => PROTOCOLS.find(([pattern]) => pattern.test(text))?.[1];

/** Some names of columns belong to one protocol. */
function protocolOfHeader({ threshold, markets }: Layout): Protocol {
  const names = [threshold, ...markets].map((column) => plainOf(column?.name ?? "")).join(" ");
  return /lltv|uniquekey/.test(names) ? "morpho" : protocolIn(names);
}

export function venueReader(layout: Layout, cells: Cells, unnamed: string, rules: Protocol) {
  const [venues, ofHeader] = [new Map<string, Venue>(), protocolOfHeader(layout)];
  return (row: Row): Venue => {
    const pool = layout.pool === undefined ? unnamed : cells.name(row, layout.pool);
    const said = cellOf(row, layout.protocol);
    const key = `${pool}\n${said}\n${cellOf(row, layout.chain)}`.toLowerCase();
    const known = venues.get(key);
    if (known !== undefined) return known;
    const protocol = rules ?? protocolIn(said) ?? protocolIn(pool) ?? ofHeader;
    const venue = { pool, protocol, key: copyOf(key) };
    venues.set(venue.key, venue);
    return venue;
  };
}
