import type { TaskName } from "../arguments.ts";
import type { BlockFinder } from "../blocks.ts";
import type { Hosts, JsonClient } from "../http.ts";
import { endsOf } from "../months.ts";
import type { Month } from "../months.ts";
import type { Rpc } from "../rpc.ts";
import type { Row, Step } from "../store.ts";

export const HOUR = 3600;
export const DAY = 86_400;

export interface Clients {
  readonly http: JsonClient;
  /** Binance's spot and futures markets. */
  readonly spot: Hosts;
  readonly futures: Hosts;
  /** An archive node: for tasks that need the chain, which are left out where none is named. */
  readonly rpc: Rpc;
  readonly blocks: BlockFinder;
}

/** One kind of data, fetched a month at a time; what becomes of its rows is in outputs.ts. */
export interface FetchTask {
  readonly name: TaskName;
  readonly needsChain: boolean;
  readonly fetchMonth: (month: Month, clients: Clients, step: Step) => Promise<Row[]>;
}

type RowsOf<Part> = (part: Part, clients: Clients, month: Month) => Promise<Row[]>;

/** A task that asks for names, such as assets, or for moments one by one, so that an interruption loses none of them. */
const inParts =
  (needsChain: boolean) =>
  <Part extends string | number>(
    name: TaskName,
    partsOf: (month: Month) => readonly Part[],
    rowsOf: RowsOf<Part>,
  ): FetchTask => ({
    name,
    needsChain,
    async fetchMonth(month, clients, step) {
      const rows: Row[] = [];
      for (const part of partsOf(month)) {
        // What goes by a name ends with the month, and a month that is not over grows.
        const key = typeof part === "string" ? `${part} ${month.to}` : part;
        rows.push(...(await step(key, () => rowsOf(part, clients, month))));
      }
      return rows;
    },
  });

export const fromApi = inParts(false);
export const fromChain = inParts(true);

/** The end of an hour, unix seconds, and the last block before it. */
export interface HourEnd {
  readonly hour: number;
  readonly block: number;
}

/** A task that reads the chain's state at the end of every hour. */
export const hourly = (name: TaskName, rowsAt: (rpc: Rpc, at: HourEnd) => Promise<Row[]>): FetchTask =>
  fromChain(
    name,
    (month) => endsOf(month, HOUR),
    async (hour, { rpc, blocks }) => rowsAt(rpc, { hour, block: (await blocks.at(hour)).number }),
  );
