import { id, TypedDataEncoder } from "ethers";
import { abiEncode, keccakOf } from "../../lib/abi-words.ts";
import { BreakwaterError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { TypedData } from "../../lib/keys/keys.ts";
import { memoised } from "../../lib/memo.ts";

type ReportErrorCode = "SCORE_INVALID" | "ALREADY_SIGNED";

/** An observation cannot be made or must not be signed. */
export class ReportError extends BreakwaterError<ReportErrorCode> {}

/** What all observations of one round have in common. */
export interface RoundHeader {
  readonly configDigest: Hex;
  readonly round: bigint;
  /** Timestamp of the snapshot block, unix seconds. */
  readonly observedAt: bigint;
  readonly blockNumber: bigint;
  readonly blockHash: Hex;
}

/** What one member signs. */
export interface Observation extends RoundHeader {
  readonly snapshotRoot: Hex;
  readonly modelHash: Hex;
  readonly explanationRoot: Hex;
  /** Every market, packed by `packScores`. */
  readonly scores: Hex;
}

/** An observation, who signed it and the signature in the short form of EIP-2098. */
export interface SignedObservation {
  readonly member: number;
  readonly observation: Observation;
  readonly r: Hex;
  readonly vs: Hex;
}

/** EIP-712's name of an oracle's domain: no signature under the one recovers its member under the other. */
type DomainName = "Breakwater RiskOracle" | "Breakwater ProposalOracle";

/** The chain and the contract that an observation is for. */
export interface SigningDomain {
  readonly chainId: bigint;
  readonly oracle: Hex;
  /** RiskOracle's where none is given. */
  readonly name?: DomainName;
}

const OBSERVATION_TYPES = {
  Observation: [
    { name: "configDigest", type: "bytes32" },
    { name: "round", type: "uint64" },
    { name: "observedAt", type: "uint64" },
    { name: "blockNumber", type: "uint64" },
    { name: "blockHash", type: "bytes32" },
    { name: "snapshotRoot", type: "bytes32" },
    { name: "modelHash", type: "bytes32" },
    { name: "explanationRoot", type: "bytes32" },
    { name: "scores", type: "bytes" },
  ],
};

function eip712Domain({ chainId, oracle, name = "Breakwater RiskOracle" }: SigningDomain) {
  return { name, version: "1", chainId, verifyingContract: oracle };
}

const TYPE_HASH = id(TypedDataEncoder.from(OBSERVATION_TYPES).encodeType("Observation"));
/** The type's hash, and the fields with the scores as their hash. */
const STRUCT = [
  "bytes32",
  ...OBSERVATION_TYPES.Observation.map(({ type }) => (type === "bytes" ? "bytes32" : type)),
];

/** The EIP-712 digest that the report key signs. */
export function observationDigest(domain: SigningDomain, observation: Observation): Hex {
  const hashed = { ...observation, scores: keccakOf(observation.scores) };
  const fields = OBSERVATION_TYPES.Observation.map(({ name }) => hashed[name as keyof Observation]);
  const struct = keccakOf(abiEncode(STRUCT, [TYPE_HASH, ...fields]));
  return keccakOf(`0x1901${domainSeparator(domain).slice(2)}${struct.slice(2)}`);
}

/** The same as a signer takes it. */
export const observationData = (domain: SigningDomain, observation: Observation): TypedData => ({
  domain: eip712Domain(domain),
  types: OBSERVATION_TYPES,
  value: observation,
  digest: observationDigest(domain, observation),
});

/** Identifies chain and contract: rounds of another domain are other rounds. */
export const domainSeparator = memoised(
  (domain: SigningDomain) => TypedDataEncoder.hashDomain(eip712Domain(domain)) as Hex,
);

/**
 * What a member publishes before it reveals: the hash of its whole signed observation. The signature inside makes it
 * hiding, though scores have few bits, and binding to one member.
 */
export function commitmentOf(digest: Hex, { member, r, vs }: SignedObservation): Hex {
  return keccakOf(abiEncode(["uint8", "bytes32", "bytes32", "bytes32"], [member, digest, r, vs]));
}
