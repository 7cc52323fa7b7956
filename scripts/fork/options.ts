// The options that `dev --fork` and `rehearse` share.
import { UsageError } from "../../committee/lib/command-line/command.ts";
import { ADDRESS, FILE, whole } from "../../committee/lib/command-line/values.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { FEED, SECOND, URL_OF_ENDPOINT } from "../command-line/values.ts";
import type { Setting } from "../command-line/values.ts";
import { SEARCH_OPTIONS } from "../live-pool/options.ts";
import type { SearchOptions } from "../live-pool/options.ts";

export const FORK_OPTIONS = {
  fork: { value: URL_OF_ENDPOINT, about: "the endpoint of the chain to fork; it is only read" },
  pool: { value: ADDRESS, about: "the lending pool to guard, or the addresses provider of Aave's" },
  governor: { value: ADDRESS, about: "the governor to gate" },
  block: { value: whole(0, Infinity), about: "the block to fork at (default the newest)" },
  parameters: { value: FILE, about: "deploy this file instead of a draft" },
  script: { value: FILE, about: "deploy with this Hardhat script, which calls deployOnMarket" },
  feed: { value: FEED, repeats: true, about: "the feed of a series or an asset, if none is found" },
  second: { value: SECOND, repeats: true, about: "in a draft, a reference price for the tripwires" },
  ...SEARCH_OPTIONS,
} as const;

export interface ForkOptions extends SearchOptions {
  readonly fork: string;
  readonly pool: Hex | undefined;
  readonly governor: Hex | undefined;
  readonly block: number | undefined;
  readonly parameters: string | undefined;
  readonly script: string | undefined;
  readonly feed: readonly Setting<Hex>[];
  readonly second: readonly Setting<Hex>[];
  readonly borrowers: readonly string[];
}

type Given = Omit<ForkOptions, "fork"> & { readonly fork: string | undefined };

/** The options that the user has given, but for `--fork`. `--cache` has a default, so it is never among them. */
export function listGiven(given: Given): readonly string[] {
  return Object.entries(given).flatMap(([name, value]) =>
    name === "fork" || name === "cache" || [value].flat()[0] === undefined ? [] : name,
  );
}

/** Null without `--fork`. Throws `UsageError`. */
export function readForkOptions(given: Given): ForkOptions | null {
  const { fork, pool, governor, parameters, script, second } = given;
  const named = listGiven(given);

  if (fork === undefined) {
    if (named.length > 0) throw new UsageError(`--${String(named[0])} goes with --fork only`);
    return null;
  }

  if ((pool ?? governor ?? parameters ?? script) === undefined)
    throw new UsageError("Name what to guard with --pool, --governor, --parameters or --script");

  const besideScript = named.find((name) => ["pool", "governor", "parameters"].includes(name));
  if (script !== undefined && besideScript !== undefined)
    throw new UsageError(`--${besideScript} does not go with --script, which decides what is deployed`);

  if (second.length > 0 && (pool === undefined || parameters !== undefined))
    throw new UsageError('--second goes with a draft of --pool only: a file has the key "secondPrices"');

  return { ...given, fork };
}
