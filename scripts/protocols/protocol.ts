// All that the commands know of a lending protocol. Each has a folder here, and a row in table.ts.
// Whoever reads a file of parameters loads every row, so a row imports its code only when that is called.
import type { z } from "zod";
import type { Reviewed } from "../planning/listings.ts";
import type { Chain } from "../planning/chain.ts";
import type { Plan } from "../planning/plan.ts";
import type { Protocol } from "./deploy.ts";
import type { ReadMarket } from "./draft.ts";
import type { OpenLender, UndoGrant } from "./drills.ts";

/** @template Markets By each key of the parameters that names a market of this protocol, the type of its value. */
export interface LendingProtocol<Markets> {
  readonly markets: { readonly [Key in keyof Markets]: MarketKind<Markets[Key]> };
  /** Reads a live pool for `assess --parameters`. */
  readonly draft: ReadMarket;
  /** The calls with which `rehearse` acts as a borrower, and restores the pool's values as its owner. */
  readonly openLender: OpenLender;
  /** How the owner takes a role back from an adapter. */
  readonly undoGrant: UndoGrant;
}

export interface MarketKind<Value> {
  readonly schema: z.ZodType<Value>;
  /** Reads the market for `deploy` and `check`. Rejects with a `ParametersError` if the chain has no such market. */
  open(reader: Plan, value: Value, reviewed: Reviewed, run: Run): Promise<Protocol>;
  /** By default the steward moves ratios. On a vault it moves only caps, and where it has no place, this says why. */
  readonly steward?: "caps" | { readonly refusal: string };
  /** Whether the parameters may have the sections `deleverager` and `lent`. */
  readonly hasAaveSections?: true;
}

interface Run {
  readonly deployer: string;
  /** The reader's chain, for a protocol whose rules must be tried in a simulation. */
  readonly rpc: Chain["rpc"] | undefined;
}
