import { addressOfKey } from "../lib/keys.ts";
import type { Key } from "../lib/keys.ts";
import type { ChainDeps } from "../chain-parts.ts";
import type { NodeDeps } from "../parts.ts";
import { gasFeedOf } from "./cost.ts";
import { ProtectionKeeper } from "./keeper.ts";
import type { KeeperDeps } from "./keeper.ts";
import { ProtectionError } from "./purse.ts";

/** Throws a sentence where the keeper's key is one of the others: its transactions would stand in their way. */
export function assertOwnAccount(key: Key, others: readonly (Key | null)[]): void {
  const account = addressOfKey(key);
  if (others.some((other) => other !== null && addressOfKey(other) === account))
    throw new ProtectionError(
      "KEEPER_SHARES_ACCOUNT",
      `"deleverager.keeper" is the account ${account}, which another key of this node is too: give the keeper a key of its own.`,
    );
}

/** Null unless the configuration names a keeper's key. */
export function assembleKeeper(
  deps: ChainDeps & Partial<Pick<NodeDeps, "gasKey" | "hooksKey" | "reportKey">>,
  alerts: KeeperDeps["alerts"],
): ProtectionKeeper | null {
  const { config, keeperKey: key, gasKey = null, hooksKey = null, reportKey = null } = deps;
  if (config.deleverager?.keeper === undefined || key === undefined) return null;
  assertOwnAccount(key, [gasKey, hooksKey, reportKey]);
  gasFeedOf(config);
  return new ProtectionKeeper({ ...deps, key, alerts }, config.deleverager);
}
