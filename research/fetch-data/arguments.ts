import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { DAY, FOLDER, namesOf } from "../../committee/lib/command-line/values.ts";
import type { ValueKind } from "../../committee/lib/command-line/values.ts";

/** Every task; those that need no chain first, so that a run without --rpc brings all it can. */
export const TASK_NAMES = [
  "klines",
  "funding",
  "totals",
  "stables",
  "steth",
  "rounds",
  "curve",
  "pools",
  "pool-state",
  "reserves",
  "liquidations",
  "gas",
] as const;

export type TaskName = (typeof TASK_NAMES)[number];

export interface FetchRequest {
  readonly out: string;
  /** [from, to) in unix seconds, whole days. */
  readonly from: number;
  readonly to: number;
  readonly rpc?: string | undefined;
  /** Names of the tasks to run; all where it is absent. */
  readonly only?: readonly TaskName[] | undefined;
  /** Origins that serve Binance's data, the first one first. */
  readonly spotHosts: readonly string[];
  readonly futuresHosts: readonly string[];
}

const DAY_S = 86_400;

/** An address with a key in it would stand in the shell's history and in npm's own output. */
const RPC: ValueKind<string> = {
  name: "URL",
  expected: "an http or https address, or env:NAME for one in an environment variable",
  isSecret: true,
  parse: (words) => originOf(/^env:/.test(words) ? process.env[words.slice(4)] : words, (url) => url.href),
};

const HOSTS: ValueKind<readonly string[]> = {
  name: "HOST,HOST",
  expected: "hosts or http addresses with commas between them",
  parse: (words) => {
    const hosts = words.split(",").map((host) => host.trim());
    const origins = hosts.map((host) =>
      originOf(host.includes("://") ? host : `https://${host}`, ({ origin }) => origin),
    );
    return origins.every((origin) => origin !== undefined) ? origins : undefined;
  },
};

function originOf(words: string | undefined, part: (url: URL) => string): string | undefined {
  const url = words === undefined ? null : URL.parse(words);
  return url !== null && /^https?:$/.test(url.protocol) ? part(url) : undefined;
}

/** `now` (unix s) bounds --to, because a day that is not over has no data. */
export const fetchDataCommand = (now: number) =>
  defineCommand({
    call: "npm run fetch-data --",
    about: `Fills a data folder from public sources, in the files that npm run dataset reads. A run fetches only what
earlier ones have not; what cannot be had is named at the end, and the next run tries it again.

Exit codes: 0 all of it is there; 1 something is missing; 2 a wrong option; 130 interrupted.`,
    options: {
      out: { value: FOLDER, required: true, about: "the folder to write" },
      from: { value: DAY, default: "2018-01-01", about: "first day, UTC" },
      to: { value: DAY, about: "the day after the last one (default today)" },
      rpc: {
        value: RPC,
        about: "an Ethereum archive node, or env:NAME with its address; without it only public APIs are read",
      },
      only: { value: namesOf(TASK_NAMES), about: `some of ${TASK_NAMES.join(", ")}` },
      "spot-hosts": {
        value: HOSTS,
        default: "api.binance.com,data-api.binance.vision",
        about: "who serves Binance's candles, tried in turn",
      },
      "futures-hosts": {
        value: HOSTS,
        default: "fapi.binance.com",
        about: "who serves Binance's funding rates, tried in turn",
      },
    },
    example: "--out data --from 2024-01-01 --only klines,funding",
    read: (values): FetchRequest => {
      const today = Math.floor(now / DAY_S) * DAY_S;
      const to = Math.min(values.to ?? today, today);
      if (values.from >= to) throw new UsageError("--from is not before --to and today");
      const { out, from, rpc, only } = values;
      const [spotHosts, futuresHosts] = [values["spot-hosts"], values["futures-hosts"]];
      return { out, from, to, rpc, only, spotHosts, futuresHosts };
    },
  });
