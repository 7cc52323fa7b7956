import { id, TypedDataEncoder } from "ethers";
import { z } from "zod";
import { BreakwaterError } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { parseJsonFile } from "../../lib/json-file.ts";
import type { JsonFile } from "../../lib/json-file.ts";
import { signTyped } from "../../lib/keys/keys.ts";
import type { Answer, Key, TypedData } from "../../lib/keys/keys.ts";
import { address, faultsOf, hex, moment } from "../../lib/schema.ts";
import { FileError, readTextFile } from "../../lib/text-file.ts";
import { recoverSigner } from "../report/verify.ts";
import type { SignedObservation } from "../report/observation.ts";

type OrderErrorCode =
  "ORDER_INVALID" | "ORDER_REFUSED" | "ORDER_UNCONFIRMED" | "ORDER_NOT_MINED" | "ORDER_NO_NODE";

/** An emergency order cannot be made, signed or sent. */
export class OrderError extends BreakwaterError<OrderErrorCode> {}

/** What is thrown for faults that a person must read, a line each. */
export function refusal(faults: readonly string[]): OrderError {
  return new OrderError("ORDER_REFUSED", faults.join("\n"));
}

/** Throws with all that is wrong, if anything is. */
export function refuse(faults: readonly string[]): void {
  if (faults.length > 0) throw refusal(faults);
}

/** The guardian's ladder, in the order of the contract's enumeration. */
export const RUNGS = ["none", "borrow-off", "ltv-zero", "freeze", "pause"] as const;

export type Rung = (typeof RUNGS)[number];

const rung = z.enum(RUNGS, { error: `must be one of ${RUNGS.join(", ")}` });
const whole = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER);

const orderSchema = z.strictObject({
  marketId: hex(32, "a market id"),
  rung,
  /** The rung in force when it was signed. */
  from: rung,
  nonce: whole.transform(BigInt),
  /** Unix seconds; the last one in which it can be used. */
  validUntil: moment.transform(BigInt),
  committeeDigest: hex(32, "a digest"),
});

/** What members sign to raise a market's ladder without a score: IPauseGuardian.EmergencyRaise. */
export type Order = Readonly<z.infer<typeof orderSchema>> & { readonly reasonHash: Hex };

/** One member's signature, in the short form of EIP-2098. */
export type MemberSignature = Omit<SignedObservation, "observation">;

export interface OrderDomain {
  readonly chainId: number;
  readonly guardian: Hex;
}

export const ORDER_TYPES = {
  EmergencyRaise: [
    { name: "marketId", type: "bytes32" },
    { name: "rung", type: "uint8" },
    { name: "from", type: "uint8" },
    { name: "nonce", type: "uint64" },
    { name: "validUntil", type: "uint64" },
    { name: "committeeDigest", type: "bytes32" },
    { name: "reasonHash", type: "bytes32" },
  ],
};

/** The order with its rungs as the contract counts them. */
export function orderTuple(order: Order) {
  return { ...order, rung: RUNGS.indexOf(order.rung), from: RUNGS.indexOf(order.from) };
}

function orderData({ chainId, guardian }: OrderDomain, order: Order): TypedData {
  const domain = { name: "Breakwater PauseGuardian", version: "1", chainId, verifyingContract: guardian };
  const value = orderTuple(order);
  return {
    domain,
    types: ORDER_TYPES,
    value,
    digest: TypedDataEncoder.hash(domain, ORDER_TYPES, value) as Hex,
  };
}

/** The EIP-712 digest that a report key signs. */
export const orderDigest = (domain: OrderDomain, order: Order): Hex => orderData(domain, order).digest;

/** No store records it: if a member signs two orders, the first one used advances the nonce and voids the other. */
export function signOrder<K extends Key>(
  domain: OrderDomain,
  order: Order,
  member: number,
  key: K,
  signal?: AbortSignal,
): Answer<K, MemberSignature> {
  return signTyped(key, orderData(domain, order), (signature) => ({ member, ...signature }), signal);
}

/** Who signed; null for a signature that no key made, or one with a high s. */
export const signerOfOrder = (domain: OrderDomain, order: Order, signature: MemberSignature): Hex | null =>
  recoverSigner(orderDigest(domain, order), signature);

/** What one member hands to the others: the order, where it counts, why, and its signature. */
export interface SignedOrder {
  readonly domain: OrderDomain;
  readonly order: Order;
  /** The text whose hash is signed. */
  readonly reason: string;
  readonly signature: MemberSignature;
}

const word = hex(32, "half a signature");

const fileSchema = z.strictObject({
  chainId: whole,
  guardian: address,
  order: orderSchema,
  reason: z.string(),
  signature: z.strictObject({ member: z.number().int().min(0).max(255), r: word, vs: word }),
});

/** Hash of the text that says why, as the order carries it. */
export const reasonHashOf = (reason: string) => lowerHex(id(reason));

/** The text of the file. The hash of the reason is left out: whoever reads the file makes it of the reason itself. */
export function serialiseOrder({ domain, order, reason, signature }: SignedOrder): string {
  const terms = { ...order, nonce: Number(order.nonce), validUntil: Number(order.validUntil) };
  const file = { ...domain, order: { ...terms, reasonHash: undefined }, reason, signature };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** A signed order from its file, or from the file's text; throws ORDER_INVALID with what is wrong in it. */
export function readOrder(file: string, text?: string): SignedOrder {
  let source: JsonFile;
  try {
    source = parseJsonFile(text ?? readTextFile(file), file);
  } catch (error) {
    throw error instanceof FileError ? invalid(file, `it ${error.fault}`, error) : error;
  }
  const parsed = fileSchema.safeParse(source.json);
  if (!parsed.success) throw invalid(file, faultsOf(parsed.error.issues, source).join("; "));
  const { chainId, guardian, order, reason, signature } = parsed.data;
  return {
    domain: { chainId, guardian },
    order: { ...order, reasonHash: reasonHashOf(reason) },
    reason,
    signature,
  };
}

function invalid(file: string, why: string, cause?: unknown): OrderError {
  return new OrderError("ORDER_INVALID", `${file} holds no signed order: ${why}.`, { file }, cause);
}
