import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { ProtectionKeeper } from "./keeper.ts";
import type { KeeperDeps } from "./keeper.ts";
import { ProtectionError } from "./reserves.ts";

/** Throws a sentence where the keeper's key is one of the others: its transactions would stand in their way. */
export function assertOwnAccount(key: Key, others: readonly (Key | null | undefined)[]): void {
  const account = addressOfKey(key);
  if (others.some((other) => other !== null && other !== undefined && addressOfKey(other) === account))
    throw new ProtectionError(
      "KEEPER_SHARES_ACCOUNT",
      `"deleverager.keeper" is the account ${account}, which another key of this node is too: give the keeper a key of its own.`,
    );
}

/** A node without a seat has no key but the keeper's. */
type NodeKeys = Readonly<
  Partial<Record<"keeperKey" | "gasKey" | "hooksKey" | "reportKey", Key | null | undefined>>
>;

/** Null unless the configuration names a keeper's key. */
export function assembleKeeper(
  deps: Omit<KeeperDeps, "key" | "alerts"> & NodeKeys,
  alerts: KeeperDeps["alerts"],
): ProtectionKeeper | null {
  const { config, keeperKey: key = null, gasKey, hooksKey, reportKey } = deps;
  if (config.deleverager?.keeper === undefined || key === null) return null;
  assertOwnAccount(key, [gasKey, hooksKey, reportKey]);
  return new ProtectionKeeper({ ...deps, key, alerts }, config.deleverager);
}
