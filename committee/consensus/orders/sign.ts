import { guardianAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { readGuardian } from "./guardian.ts";
import type { GuardianView, OrderDeps } from "./guardian.ts";
import { composeOrder, nameAsset } from "./markets.ts";
import { OrderError, orderDigest, orderTuple, refuse, signOrder } from "./order.ts";
import type { Order, Rung, SignedOrder } from "./order.ts";
import { describeOrder, faultsOf, faultsOfDomain } from "./terms.ts";

/** A new order, or the one that another member has signed. */
export type SignRequest =
  | {
      readonly marketId: Hex;
      readonly rung: Rung;
      /** Unix seconds; null for as long as the policy allows. */
      readonly validUntil: bigint | null;
      readonly reason: string;
    }
  | { readonly other: SignedOrder };

export interface SignDeps extends OrderDeps {
  readonly member: number;
  /** The member's report key: what the committee lists is what the guardian asks for. */
  readonly key: Key;
  /** Whether the person agrees to what was said. */
  readonly confirm: () => Promise<boolean>;
}

/**
 * Reads the chain, says what would be signed, and signs once that is confirmed. Rejects with ORDER_REFUSED where the
 * guardian would not act on the order, before anything is signed.
 */
export async function signPause(request: SignRequest, deps: SignDeps): Promise<SignedOrder> {
  const { contracts, member, key } = deps;
  if ("other" in request) refuse(faultsOfDomain("The order", request.other.domain, contracts));
  const about = "other" in request ? request.other.order : { marketId: request.marketId, rung: request.rung };
  const view = await readGuardian(about, deps);
  const { order, reason } =
    "other" in request ? request.other : { ...request, order: composeOrder(request, view) };
  refuse([...faultsOf(order, view), ...faultsOfMember(member, addressOfKey(key), view)]);
  await assertSameDigest(order, deps, view);
  const assetName = await nameAsset(view, deps);
  for (const line of describeOrder(order, reason, assetName, contracts, view)) deps.say(line);
  if (!(await deps.confirm())) throw new OrderError("ORDER_UNCONFIRMED", "Nothing was signed.");
  const domain = { chainId: contracts.chainId, guardian: contracts.guardian };
  return { domain, order, reason, signature: await signOrder(domain, order, member, key, deps.signal) };
}

export function faultsOfMember(member: number, signer: Hex, { members }: GuardianView): string[] {
  const listed = members[member];
  if (listed === undefined)
    return [
      `The committee has ${members.length} members, so there is no member ${member}: correct "member".`,
    ];
  if (listed.signer !== signer)
    return [
      `The committee knows member ${member} as ${listed.signer}, the report key is ${signer}: correct "member" or "keys.report".`,
    ];
  if (listed.suspended) return [`Member ${member} is suspended: its signature counts for nothing.`];
  if (listed.counts) return [];
  return [`Member ${member} runs a model that is not active: its signature counts for nothing.`];
}

/** The guardian hashes the order itself: a contract of another domain, version or chain shows here, before the key is used. */
async function assertSameDigest(
  order: Order,
  { rpc, contracts, signal }: OrderDeps,
  { block }: GuardianView,
): Promise<void> {
  const data = guardianAbi.at(contracts.guardian).orderDigest(orderTuple(order)).data;
  const found = lowerHex(await rpc.call(contracts.guardian, data, block.hash, signal));
  const own = orderDigest(contracts, order);
  if (found === own) return;
  refuse([
    `The guardian ${contracts.guardian} hashes the order as ${found}, this node as ${own}: it is another kind of guardian, or its endpoint serves another chain.`,
  ]);
}
