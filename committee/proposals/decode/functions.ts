import { FunctionFragment, ZeroHash, id } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { GOVERNORS } from "../chain/governors/table.ts";
import { INTERFACES } from "./interfaces.ts";
import type { FunctionKind } from "./interfaces.ts";

/** A function whose meaning is known. */
export interface KnownFunction {
  readonly fragment: FunctionFragment;
  readonly kind: FunctionKind;
  /** With the names of arguments in braces; null where its kind or its parameters say it. */
  readonly sentence: string | null;
}

/** What interfaces.ts calls the lists of a governor's `propose`. */
const LIST_NAMES = new Map([
  ["targets", "target"],
  ["values", "value"],
  ["signatures", "signature"],
  ["calldatas", "data"],
]);

/** Throws where the lists have other names, because the proposal would then seem to make no call. */
function toProposeRow(signature: string): string {
  const row = signature.replace(/^function /, "").replaceAll(/\w+/g, (word) => LIST_NAMES.get(word) ?? word);
  if (/ target\b/.test(row) && / data\b/.test(row)) return row;

  throw new Error(`${signature} must name its lists "targets" and "calldatas".`);
}

const PROPOSE_ROWS = [...new Set(GOVERNORS.map(({ proposeSignature }) => toProposeRow(proposeSignature)))];

export const isPropose = ({ kind, fragment }: KnownFunction): boolean =>
  kind === "scheduler" && PROPOSE_ROWS.some((row) => row.startsWith(`${fragment.name}(`));

let known: ReadonlyMap<string, KnownFunction> | undefined;

/** All functions of interfaces.ts, by selector. They are parsed when the first one is asked for. */
export function knownFunctions(): ReadonlyMap<string, KnownFunction> {
  known ??= new Map(
    Object.entries({ ...INTERFACES, scheduler: [INTERFACES.scheduler, ...PROPOSE_ROWS].join("\n") }).flatMap(
      ([kind, rows]) =>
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

export const isCarrier = (kind: FunctionKind | undefined): kind is "carrier" | "scheduler" | "bridge" =>
  kind === "carrier" || kind === "scheduler" || kind === "bridge";

export type Guess = "control" | "code" | "oracle";

/** What the name of any other function with an address among its arguments suggests. */
const GUESSES: readonly (readonly [Guess, RegExp])[] = [
  [
    "control",
    /owner|admin|govern|guardian|role|minter|author|manager|operator|control|executor|signer|timelock/i,
  ],
  ["code", /implement|upgrade|become|migrat|facet|logic/i],
  ["oracle", /oracle|feed|price|source/i],
];

export const guessOf = (name: string): Guess | null =>
  GUESSES.find(([, words]) => words.test(name))?.[0] ?? null;

/** Safe's MultiSend and MultiSendCallOnly 1.3.0, 1.4.1 and 1.5.0: a Safe delegates to them to make a batch of calls. */
export const MULTI_SEND: ReadonlySet<Hex> = new Set([
  "0xa238cbeb142c10ef7ad8442c6d1f9e89e07e7761",
  "0x40a2accbd92bca938b02010e17a5b8929b49130d",
  "0x38869bf66a61cf6bdb996a6ae40d5853fd43b526",
  "0x9641d764fc13c8b624c04430c7356c1c7c8102e2",
  "0x218543288004cd07832472d464648173c77d7eb7",
  "0xa83c336b20401af773b6219ba5027174338d1836",
] as const);

/** Compound's Configurator on each chain, from deployments/ of compound-finance/comet at d5a30b0a. Only its DAO sets the factory. */
export const COMPOUND_CONFIGURATORS: ReadonlySet<Hex> = new Set([
  "0x316f9708bb98af7da9c68c1c3b5e79039cd336e3", // Ethereum
  "0xb21b06d71c75973babde35b49ffdac3f82ad3775", // Arbitrum
  "0x45939657d1ca34a8fa39a924b71d28fe8431e581", // Base
  "0x970ffd8e335b8fa4cd5c869c7cac3a90671d5dc3", // Linea
  "0xb77cd4cd000957283d8baf53cd782ecf029cf7db", // Mantle
  "0x84e93ec6170ed630f5ebd89a1aae72d4f63f2713", // Optimism
  "0x83e0f742cacbe66349e3701b171ee2487a26e738", // Polygon
  "0x966c72f456fc248d458784ef3e0b6d042be115f2", // Ronin
  "0xecab0beea3e5dea0c35d3e69468eac20098032d7", // Scroll
  "0x8df378453ff9deffa513367cdf9b3b53726303e9", // Unichain
] as const);

/** Roles of OpenZeppelin's timelock and tokens, of Breakwater and of Aave's ACLManager, with what each lets its holder do. */
const RIGHTS = {
  DEFAULT_ADMIN_ROLE: "grant and revoke roles",
  PROPOSER_ROLE: "schedule any call, without a vote",
  EXECUTOR_ROLE: "execute scheduled calls",
  CANCELLER_ROLE: "cancel scheduled calls",
  TIMELOCK_ADMIN_ROLE: "grant and revoke roles",
  REVOKER_ROLE: "suspend members, and stop models or reports at once",
  MINTER_ROLE: "create tokens",
  PAUSER_ROLE: "pause it",
  UPGRADER_ROLE: "replace its code",
  POOL_ADMIN: "change every setting of the pool",
  EMERGENCY_ADMIN: "pause the pool",
  RISK_ADMIN: "change the pool's risk parameters",
  ASSET_LISTING_ADMIN: "list assets and set their price sources",
  BRIDGE: "create deposits without backing",
};

/** The same by their ids. */
export const ROLES: ReadonlyMap<string, { readonly name: string; readonly right: string }> = new Map(
  Object.entries(RIGHTS).map(([name, right]) => [
    name === "DEFAULT_ADMIN_ROLE" ? ZeroHash : id(name),
    { name, right },
  ]),
);
