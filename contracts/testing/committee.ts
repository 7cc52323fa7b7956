import type { ContractTransactionResponse, Wallet as KeyWallet } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { Committee } from "../../types/ethers-contracts/contracts/Committee.ts";
import type { RiskOracle } from "../../types/ethers-contracts/contracts/RiskOracle.ts";
import { Signature, TypedDataEncoder, Wallet, ZeroHash, id, toBeHex } from "./ethers.ts";

/** `IRiskOracle.Observation`, for EIP-712. */
export const OBSERVATION_TYPES: Record<string, { name: string; type: string }[]> = {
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

const [ABSTAIN, DEGRADED] = [0x3fff, 1 << 15];

export const MODEL_HASH: string = id("Breakwater test model");

/** Four members, of whom one may be faulty. Everybody knows these keys. */
export const MEMBER_KEYS: readonly KeyWallet[] = [0, 1, 2, 3].map(
  (member) => new Wallet(id(`Breakwater test member ${member}`)),
);

/** Signs real reports, as nodes do. */
export interface TestCommittee {
  /** The registry of its members. */
  readonly contract: Committee;
  /**
   * Moves the chain to the next round, and submits a report in which all members give the market this score. They abstain from
   * other markets. The guardian counts rounds in a row, so name all markets of a round in one call.
   * @param scoreBps 0 to 100_00
   */
  readonly report: (
    market: string | readonly string[],
    scoreBps: number,
    flags?: { readonly degraded?: boolean },
  ) => Promise<ContractTransactionResponse>;
}

/** The committee of an oracle whose members are `MEMBER_KEYS`. */
export function testCommittee(
  { ethers, networkHelpers: { time } }: NetworkConnection,
  contract: Committee,
  oracle: RiskOracle,
): TestCommittee {
  const report: TestCommittee["report"] = async (market, scoreBps, { degraded = false } = {}) => {
    if (!Number.isInteger(scoreBps) || scoreBps < 0 || scoreBps > 100_00)
      throw new RangeError(`A score is a whole number of basis points from 0 to 100_00, not ${scoreBps}.`);
    const [named, listed] = [
      [market].flat().map((one) => one.toLowerCase()),
      [...(await oracle.marketIds())],
    ];
    const unlisted = named.find((one) => !listed.includes(one));
    if (unlisted !== undefined)
      throw new Error(`The oracle does not list the market ${unlisted}: list it first.`);
    const vote = scoreBps | (degraded ? DEGRADED : 0);
    const votes = listed.map((one) => toBeHex(named.includes(one) ? vote : ABSTAIN, 2).slice(2));
    const marketMask = listed.reduce(
      (mask, one, i) => (named.includes(one) ? mask | (1n << BigInt(i)) : mask),
      0n,
    );

    const length = Number(await oracle.roundLength());
    const round = Math.floor((await time.latest()) / length) + 1;
    await time.increaseTo(round * length);
    const block = (await ethers.provider.getBlock("latest"))!;
    const header = { round, observedAt: block.timestamp, blockNumber: block.number, blockHash: block.hash! };
    const signed = { snapshotRoot: ZeroHash, explanationRoot: ZeroHash, scores: `0x${votes.join("")}` };
    const { name, version, chainId, verifyingContract } = await oracle.eip712Domain();
    const digest = TypedDataEncoder.hash({ name, version, chainId, verifyingContract }, OBSERVATION_TYPES, {
      ...header,
      ...signed,
      configDigest: await oracle.configDigest(),
      modelHash: MODEL_HASH,
    });
    const observations = MEMBER_KEYS.map(({ signingKey }, member) => {
      const { r, yParityAndS: vs } = Signature.from(signingKey.sign(digest));
      return { member, ...signed, r, vs };
    });
    return oracle.submit({ ...header, marketMask, observations });
  };
  return { contract, report };
}
