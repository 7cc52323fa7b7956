import { FunctionFragment, id } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import { INTERFACES } from "./interfaces.ts";
import type { FunctionKind } from "./interfaces.ts";

/** A function whose meaning is known. */
export interface KnownFunction {
  readonly fragment: FunctionFragment;
  readonly kind: FunctionKind;
  /** With the names of arguments in braces; null where its kind or its parameters say it. */
  readonly sentence: string | null;
}

let known: ReadonlyMap<string, KnownFunction> | undefined;

/** All functions of interfaces.ts, by selector. They are parsed when the first one is asked for. */
export function knownFunctions(): ReadonlyMap<string, KnownFunction> {
  known ??= new Map(
    Object.entries(INTERFACES).flatMap(([kind, rows]) =>
      rows
        .trim()
        .split(/[;\n]/)
        .map((row) => {
          const [signature = "", sentence = null] = row.trim().split(" | ");
          const fragment = FunctionFragment.from(`function ${signature}`);
          return [fragment.selector, { fragment, sentence, kind: kind as FunctionKind }] as const;
        }),
    ),
  );
  return known;
}

/** What the name of any other function with an address among its arguments lets one fear. */
const FEARED: readonly (readonly [FunctionKind, RegExp])[] = [
  [
    "control",
    /owner|admin|govern|guardian|role|minter|author|manager|operator|control|executor|signer|timelock/i,
  ],
  ["code", /implement|upgrade|become|migrat|facet|logic/i],
  ["oracle", /oracle|feed|price|source/i],
];

export const fearedOf = (name: string): FunctionKind | null =>
  FEARED.find(([, words]) => words.test(name))?.[0] ?? null;

/** Safe's MultiSend and MultiSendCallOnly 1.3.0, 1.4.1 and 1.5.0: a Safe delegates to them to make a batch of calls. */
export const MULTI_SEND: ReadonlySet<Hex> = new Set([
  "0xa238cbeb142c10ef7ad8442c6d1f9e89e07e7761",
  "0x40a2accbd92bca938b02010e17a5b8929b49130d",
  "0x38869bf66a61cf6bdb996a6ae40d5853fd43b526",
  "0x9641d764fc13c8b624c04430c7356c1c7c8102e2",
  "0x218543288004cd07832472d464648173c77d7eb7",
  "0xa83c336b20401af773b6219ba5027174338d1836",
] as const);

/** Roles of OpenZeppelin's timelock and tokens and of Aave's ACLManager, by their ids. */
export const ROLES: ReadonlyMap<string, string> = new Map([
  [`0x${"00".repeat(32)}`, "DEFAULT_ADMIN_ROLE"],
  ..."PROPOSER_ROLE EXECUTOR_ROLE CANCELLER_ROLE TIMELOCK_ADMIN_ROLE MINTER_ROLE PAUSER_ROLE UPGRADER_ROLE POOL_ADMIN EMERGENCY_ADMIN RISK_ADMIN ASSET_LISTING_ADMIN BRIDGE"
    .split(" ")
    .map((name) => [id(name), name] as const),
]);
