import { openCheckedKey } from "../../chain/open-key.ts";
import type { NodeConfig } from "../../config.ts";
import { pinnedAt } from "../../chain/chain-reader.ts";
import { systemClock } from "../../lib/clock.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { assertOwnAccount } from "../../jobs/deleverager/assemble.ts";
import { priceOrder } from "../../jobs/deleverager/cost.ts";
import { DeskReader } from "../../jobs/deleverager/desk.ts";
import type { Desk } from "../../jobs/deleverager/desk.ts";
import { findExecutor } from "../../jobs/deleverager/executor.ts";
import { readServed } from "../../jobs/deleverager/reserves.ts";
import { chooseRouter } from "../../jobs/deleverager/settings.ts";
import { findOwnProblems, listHoldings } from "../../jobs/deleverager/state.ts";
import { decodeConfiguration } from "../../pool/aave/abi.ts";
import { moneyOf } from "./check.ts";
import type { Doctor } from "./check.ts";
import type { SentAction } from "./actions.ts";

/**
 * Checks the section `deleverager`: the contract and, for a keeper, its account, the price of gas and its routes. Resolves
 * with what the keeper sends.
 */
export async function diagnoseDeleverager(
  { config, rpc, check, keys }: Doctor<NodeConfig> & { readonly keys: readonly (Key | null)[] },
  signal: AbortSignal,
): Promise<readonly SentAction[]> {
  const settings = config.deleverager;
  if (settings === undefined) return [];
  const { address, keeper } = settings;

  const readContract = async () => {
    const head = await rpc.head(signal);
    const at = pinnedAt({ rpc, contracts: config.chain, signal }, head);
    const router = keeper === undefined ? null : chooseRouter(settings, config.chain.chainId);
    return { served: await readServed(address, router, at), at, now: Number(head.timestamp) };
  };
  const role = keeper === undefined ? "does not keep" : "keeps";
  const found = await check(
    "deleverager",
    readContract,
    ({ served }) => `serves the pool ${served.pool}; this node ${role}`,
  );
  if (found === null || keeper === undefined) return [];

  const openOwnKey = async (): Promise<Key> => {
    const own = await openCheckedKey("keeper's key", keeper, config);
    const ofHooks =
      "hooks" in config &&
      config.hooks?.gas &&
      (await openCheckedKey("hooks' gas key", config.hooks.gas, config));
    assertOwnAccount(own, [...keys, ofHooks || null]);
    return own;
  };
  const key = await check("keeper's key", openOwnKey, addressOfKey);
  if (key === null) return [];
  await check("keeper's gas money", () => moneyOf(key, rpc, signal));

  const account = addressOfKey(key);
  const reader = new DeskReader({ config, settings, account, rpc, clock: systemClock, alerts: () => [] });
  const desk = await check(
    "keeper's price of gas",
    async () => reader.readDesk(await reader.readMoment(found.now, found.at), null),
    ({ cost }) => `a million gas cost USD ${priceOrder(1_000_000, cost).toFixed(2)}`,
  );
  if (desk === null) return [];

  await check("keeper's capital", async () => {
    const problems = findOwnProblems(account, await findExecutor(account, found.served, rpc, found.at), desk);
    if (problems.length > 0) throw new Error(problems.join(" "));
    return listHoldings(desk.stocks).join(", ") || "none, and flash loans need none";
  });
  if (desk.served.router !== null) await check("keeper's routes", () => describeRoutes(desk));

  return [
    { name: "the creation of the keeper's executor", gas: desk.gas.creation },
    { name: "one repayment", gas: desk.gas.repayment },
  ];
}

/** Throws where no collateral can be sold for any asset that is lent. */
function describeRoutes({ stocks, routes }: Desk): string {
  const collaterals = stocks.filter(({ configuration }) => decodeConfiguration(configuration).threshold > 0n);
  const unsold = collaterals.filter((collateral) =>
    stocks.every((debt) => debt === collateral || routes.find(collateral.asset, debt.asset).length === 0),
  );
  if (unsold.length === collaterals.length)
    throw new Error(`Uniswap v3 has no pool between this pool's assets: check "deleverager.router"`);

  const sold = `${collaterals.length - unsold.length} of ${collaterals.length} collaterals can be sold`;
  return unsold.length === 0 ? sold : `${sold}, but not ${unsold.map(({ name }) => name).join(", ")}`;
}
