import { MaxUint256, ZeroAddress } from "ethers";
import { z } from "zod";
import type { Hex } from "../../lib/hex.ts";
import { lowerHex } from "../../lib/hex.ts";
import { address } from "../../lib/schema.ts";

const BYTES = "must be bytes, 0x and an even number of hexadecimal digits";
const bytes = z
  .string(BYTES)
  .regex(/^(0x([0-9a-fA-F]{2})*)?$/, BYTES)
  .transform((text) => (text === "" ? null : lowerHex(text)))
  .nullish();

const WHOLE = "must be a whole number, in quotes if it is large";
const whole = z
  .union([z.string().regex(/^(\d{1,78}|0x[0-9a-fA-F]{1,64})$/, WHOLE), z.int().min(0)], WHOLE)
  .transform(BigInt)
  .refine((value) => value <= MaxUint256, "must fit 256 bits");
const wholeOrZero = whole.nullish().transform((value) => value ?? 0n);
const addressOrZero = address.nullish().transform((value) => value ?? (ZeroAddress as Hex));

/** Tally writes "eip155:1". */
export const chainId = z
  .preprocess((id) => (typeof id === "string" ? id.replace(/^eip155:/, "") : id), whole.transform(Number))
  .nullish();

export const TARGET_KEYS = ["to", "target"] as const;
export const DATA_KEYS = ["data", "input", "calldata", "callData"] as const;

/** The keys of a call that decide what is sent, where, and by whom. */
export const callSchema = z.object({
  to: address.optional(),
  target: address.optional(),
  value: wholeOrZero,
  data: bytes,
  input: bytes,
  calldata: bytes,
  callData: bytes,
  chainId,
  /** Tally's and Governor Bravo's name of the function. */
  signature: z.string().nullish(),
  contractMethod: z
    .object({ name: z.string(), inputs: z.array(z.looseObject({ name: z.string(), type: z.string() })) })
    .nullish(),
  contractInputsValues: z.record(z.string(), z.unknown()).nullish(),
  authorizationList: z
    .array(z.unknown())
    .max(
      0,
      "gives accounts new code (EIP-7702), which cannot be reviewed: delete it to review the call alone",
    )
    .nullish(),
  safe: address.optional(),
  /** Safe's: 1 is a delegatecall. */
  operation: z.literal([0, 1, "0", "1"], "must be 0 or 1").optional(),
  safeTxGas: wholeOrZero,
  baseGas: wholeOrZero,
  gasPrice: wholeOrZero,
  gasToken: addressOrZero,
  refundReceiver: addressOrZero,
});

export type Call = z.output<typeof callSchema>;

/** Keys that change nothing of what a call does, by who writes them. */
const METADATA = {
  "people, and our own calls.json": "title reason description name comment note label id",
  "Safe's transaction service": `nonce created modified submissionDate executionDate transactionHash safeTxHash
    contractTransactionHash sender proposer proposedByDelegate executor isExecuted isSuccessful ethGasPrice gasUsed fee payment
    origin dataDecoded confirmationsRequired confirmations trusted signatures transfers txType module moduleTransactionId`,
  Tally: "index type decodedCalldata offchaindata __typename",
  "JSON-RPC": `from gas gasLimit maxFeePerGas maxPriorityFeePerGas maxFeePerBlobGas blobVersionedHashes accessList hash
    blockHash blockNumber blockTimestamp transactionIndex v r s yParity`,
};

const KNOWN_KEYS: ReadonlySet<string> = new Set([
  ...Object.keys(callSchema.shape),
  ...Object.values(METADATA).flatMap((keys) => keys.split(/\s+/)),
]);

/** Tools that write the Builder's files add notes under keys such as `meta`, `metaTo` and `to_meta`. */
export const isKnownKey = (key: string): boolean => KNOWN_KEYS.has(key) || /^meta|_meta$/.test(key);

const SAFE_KEYS = ["safe", "operation", "safeTxGas", "baseGas", "gasToken", "refundReceiver"];
const RPC_KEYS = ["from", "gas", "gasLimit"];

/** In an ordinary transaction, `gasPrice` is the sender's own cost. In a Safe's, it is a payment. */
export const isOrdinaryTransaction = (call: object): boolean =>
  RPC_KEYS.some((key) => key in call) && !SAFE_KEYS.some((key) => key in call);
