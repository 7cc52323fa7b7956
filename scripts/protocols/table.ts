import type { z } from "zod";
import type { ProtocolName } from "../../committee/pool/protocols.ts";
import { aave } from "./aave/protocol.ts";
import { comet } from "./comet/protocol.ts";
import { compoundV2 } from "./compound-v2/protocol.ts";
import { morpho } from "./morpho/protocol.ts";
import type { LendingProtocol, MarketKind } from "./protocol.ts";
import { venus } from "./venus/protocol.ts";

const TABLE = {
  aave,
  comet,
  compoundV2,
  venus,
  morpho,
};

/** By the name of its reader in committee/pool/. A protocol that has only a reader is deployed by its own script. */
export const LENDING_PROTOCOLS: Readonly<Partial<Record<ProtocolName, LendingProtocol<object>>>> = TABLE;

type Rows = (typeof TABLE)[keyof typeof TABLE]["markets"];
type KeysOf<Row> = Row extends object ? keyof Row : never;

type MarketShape = {
  readonly [Key in KeysOf<Rows>]: z.ZodOptional<
    Extract<Rows, Record<Key, { schema: z.ZodType }>>[Key]["schema"]
  >;
};

/** By the key with which the parameters name such a market. */
export const MARKET_KINDS: ReadonlyMap<string, MarketKind<unknown>> = new Map(
  Object.values(TABLE).flatMap(({ markets }) => Object.entries<MarketKind<unknown>>(markets)),
);

export const MARKET_SHAPE = Object.fromEntries(
  [...MARKET_KINDS].map(([key, { schema }]) => [key, schema.optional()]),
) as MarketShape;
