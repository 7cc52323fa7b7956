import type { NodeConfig } from "../config.ts";
import { lowerHex } from "../lib/hex.ts";
import { RemoteKey } from "../lib/keys/keys.ts";
import type { Key } from "../lib/keys/keys.ts";
import { loadSigningKey } from "../lib/keys/keystore.ts";
import { SIGNER_SCHEME } from "../lib/schema.ts";
import { openEndpoint } from "./endpoint.ts";

/** Opens the key that a URI of node.json names. `what` names it in errors. A remote signer is not asked yet. */
export async function openKey(
  what: string,
  uri: string,
  { keys, timing }: Pick<NodeConfig, "keys" | "timing">,
): Promise<Key> {
  if (!uri.startsWith(SIGNER_SCHEME)) return loadSigningKey(what, uri, keys.passwordFile);
  const address = lowerHex(uri.slice(SIGNER_SCHEME.length));
  return new RemoteKey(address, openEndpoint(keys.signer ?? "", timing.rpcTimeoutMs, { usesProxy: false }));
}

/** The same, and rejects unless a remote signer says now that it holds the key. */
export async function openCheckedKey(...given: Parameters<typeof openKey>): Promise<Key> {
  const key = await openKey(...given);
  if (key instanceof RemoteKey) await key.assertHeld();
  return key;
}
