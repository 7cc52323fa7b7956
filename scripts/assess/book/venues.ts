import { UsageError } from "../../../committee/lib/command-line/command.ts";
import type { Protocol } from "../../../committee/pool/protocol.ts";
import { PROTOCOL_NAMES, PROTOCOLS } from "../../../committee/pool/protocols.ts";
import type { Row } from "../../market-data/table.ts";
import type { Cells } from "./cells.ts";
import { plainOf } from "./columns.ts";
import type { Layout } from "./columns.ts";
import { cellOf } from "./survey.ts";
import { copyOf } from "./units.ts";

/** A pool on one chain under one protocol. No loan spans two. */
export interface Venue {
  readonly pool: string;
  /** Undefined where nothing in a book tells. */
  readonly protocol: Protocol | undefined;
  readonly key: string;
}

/** Whether it keeps the loans of one address in markets that do not cover each other. */
export const isIsolating = (protocol: Protocol | undefined): boolean =>
  (protocol?.loans ?? "shared") !== "shared";

/** The protocol that `--rules` names. */
export function protocolOf(rules: string | undefined): Protocol | undefined {
  const name = PROTOCOL_NAMES.find((one) => one === rules);
  if (name === undefined && rules !== undefined)
    throw new UsageError(`--rules must be one of ${PROTOCOL_NAMES.join(", ")}.`);
  return name && PROTOCOLS[name];
}

/** Of several in one name, such as "morpho_spark_dai", the last in the table counts. */
const protocolIn = (text: string): Protocol | undefined =>
  protocolOf(
    PROTOCOL_NAMES.findLast(
      (name) => text.toLowerCase().includes(name.toLowerCase()) || PROTOCOLS[name].otherNames?.test(text),
    ),
  );

/** Some names of columns belong to one protocol. */
function protocolOfHeader({ threshold, markets }: Layout): Protocol | undefined {
  const names = [threshold, ...markets].map((column) => plainOf(column?.name ?? "")).join(" ");
  return Object.values(PROTOCOLS).find(({ ownColumns }) => ownColumns?.test(names)) ?? protocolIn(names);
}

export function venueReader(layout: Layout, cells: Cells, unnamed: string, rules: Protocol | undefined) {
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
