// The contracts that act today in the place of those that node.json names.
import type { PinnedReader } from "../chain/chain-reader.ts";
import { readEach, silence } from "../chain/views.ts";
import type { NodeConfig } from "../config.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { viewSuccessor } from "../lib/successions.ts";

/** The newest successor of each contract that was replaced. */
export type Successors = ReadonlyMap<Hex, Hex>;

/** Each contract that can be replaced. A ledger has no roles, so its committee's admin decides for it. */
export function listReplaceable(
  config: NodeConfig,
): readonly { readonly address: Hex; readonly committee?: Hex }[] {
  const deleverager = config.deleverager === undefined ? [] : [{ address: config.deleverager.address }];
  if (!("model" in config)) return deleverager;

  const { chain, hooks, ledger } = config;
  const ofHooks = [chain.guardian, hooks?.guardian, hooks?.steward, hooks?.caps];
  const ofLedger = [ledger?.address, ledger?.shadow?.address];

  return [
    ...deleverager,
    ...ofHooks.flatMap((address) => (address === undefined ? [] : { address })),
    ...ofLedger.flatMap((address) => (address === undefined ? [] : { address, committee: chain.committee })),
  ];
}

export async function readNewest(named: Hex, committee: Hex | undefined, at: PinnedReader): Promise<Hex> {
  // A set visits what is added to it, and ends a circle.
  const line = new Set([named]);
  let newest = named;

  for (newest of line) {
    const view = viewSuccessor(newest, committee);
    const [read] = await readEach([view], at);
    if (read.is === "revert") throw silence(view);

    // `Successions` has no code on a chain on which nothing was ever replaced.
    if (read.is === "answer" && BigInt(read.value) !== 0n) line.add(lowerHex(read.value));
  }

  return newest;
}

export async function readSuccessors(config: NodeConfig, at: PinnedReader): Promise<Successors> {
  const pairs = await Promise.all(
    listReplaceable(config).map(
      async ({ address, committee }) => [address, await readNewest(address, committee, at)] as const,
    ),
  );

  return new Map(pairs.filter(([named, newest]) => named !== newest));
}

/** A keeper trusts its deleverager with its own money, so only its operator may give it another. */
export function applySuccessors<Named extends NodeConfig>(
  named: Named,
  successors: Successors,
  isKeeper: boolean,
): Named {
  const follow = (address: Hex): Hex => successors.get(address) ?? address;
  const config: NodeConfig = structuredClone(named);

  const { deleverager } = config;
  if (deleverager !== undefined && !isKeeper) deleverager.address = follow(deleverager.address);

  if ("model" in config) {
    const { chain, hooks, ledger } = config;
    chain.guardian &&= follow(chain.guardian);

    for (const key of ["steward", "guardian", "caps"] as const)
      if (hooks !== undefined) hooks[key] &&= follow(hooks[key]);
    for (const section of [ledger, ledger?.shadow])
      if (section !== undefined) section.address = follow(section.address);
  }

  return config as Named;
}
