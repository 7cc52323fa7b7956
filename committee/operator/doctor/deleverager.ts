import { openCheckedKey } from "../../chain/open-key.ts";
import type { NodeConfig } from "../../config.ts";
import { pinnedAt } from "../../keeping/types.ts";
import { addressOfKey } from "../../lib/keys.ts";
import type { Key } from "../../lib/keys.ts";
import { assertOwnAccount } from "../../protection/assemble.ts";
import { readCost } from "../../protection/cost.ts";
import { createPurseReader, readServed } from "../../protection/purse.ts";
import { holdingsOf, noCapital } from "../../protection/state.ts";
import { moneyOf } from "./check.ts";
import type { Doctor } from "./check.ts";

/** Checks the section `deleverager`: the contract and, for a keeper, its account, its capital and the price of gas. */
export async function diagnoseDeleverager(
  { config, rpc, check, keys }: Doctor<NodeConfig> & { readonly keys: readonly (Key | null)[] },
  signal: AbortSignal,
): Promise<void> {
  if (config.deleverager === undefined) return;
  const { address, keeper } = config.deleverager;
  const readContract = async () => {
    const head = await rpc.head(signal);
    const at = pinnedAt({ rpc, contracts: config.chain, signal }, head);
    const served = await readServed(address, at);
    if (config.page !== undefined && config.pools.every(({ pool }) => pool !== served.pool))
      throw new Error(`the page cannot offer it: add its pool ${served.pool} to "pools"`);
    return { served, at, now: Number(head.timestamp) };
  };
  const role = keeper === undefined ? "does not keep" : "keeps";
  const found = await check(
    "deleverager",
    readContract,
    ({ served }) => `serves the pool ${served.pool}; this node ${role}`,
  );
  if (found === null || keeper === undefined) return;
  const { served, at, now } = found;
  const openOwnKey = async (): Promise<Key> => {
    const own = await openCheckedKey("keeper's key", keeper, config);
    const ofHooks =
      "hooks" in config &&
      config.hooks?.gas &&
      (await openCheckedKey("hooks' gas key", config.hooks.gas, config));
    assertOwnAccount(own, [...keys, ofHooks || null]);
    return own;
  };
  await check(
    "keeper's price of gas",
    () => readCost({ config, rpc }, now, at),
    (costOf) => `a million gas cost USD ${(Number(costOf(1_000_000n, 1)) / 1e8).toFixed(2)}`,
  );
  const key = await check("keeper's key", openOwnKey, addressOfKey);
  if (key === null) return;
  await check("keeper's gas money", () => moneyOf(key, rpc, signal));
  await check("keeper's capital", async () => {
    const stocks = await createPurseReader(addressOfKey(key))(served, at);
    if (stocks.every(({ balance }) => balance === 0n)) throw new Error(noCapital(addressOfKey(key)));
    return holdingsOf(stocks).join(", ");
  });
}
