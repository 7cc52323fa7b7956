import type { Hex } from "../../lib/hex.ts";
import { addressOfKey, signTyped } from "../../lib/keys/keys.ts";
import type { Answer, Key } from "../../lib/keys/keys.ts";
import type { Store } from "../../store/sqlite.ts";
import { PRUNED } from "../../store/pruning.ts";
import { domainSeparator, observationData, ReportError } from "./observation.ts";
import type { Observation, SignedObservation, SigningDomain } from "./observation.ts";

/** The only holder of the report key. */
export function createObservationSigner<K extends Key>(
  key: K,
  domain: SigningDomain,
  record: Pick<Store, "claim">,
) {
  const address = addressOfKey(key);
  const separator = domainSeparator(domain);
  return {
    address,
    /**
     * Signs an observation, at most one per round for ever: the same observation gives the same signature again, a
     * different one is refused with ReportError ALREADY_SIGNED, across restarts too. It is recorded before the key is
     * asked, so a remote signer that answers late or never cannot have signed anything unrecorded.
     */
    sign(member: number, observation: Observation, signal?: AbortSignal): Answer<K, SignedObservation> {
      const data = observationData(domain, observation);
      const [{ digest }, { round }] = [data, observation];
      const standing = record.claim({ domain: separator, signer: address, round, digest, observation });
      if (standing === PRUNED)
        throw new ReportError(
          "ALREADY_SIGNED",
          `Round ${round} is older than the store's record and may have been signed, so it is left out.`,
        );
      if (standing !== digest) {
        throw new ReportError(
          "ALREADY_SIGNED",
          `Round ${round} was signed before as ${standing}; ${digest} would be a second observation, so this round is left out.`,
        );
      }
      return signTyped(key, data, (signature) => ({ member, observation, ...signature }), signal);
    },
  };
}

export type ProposalSigner = ReturnType<typeof createProposalSigner>;

/** Signs observations of proposals with the report key, under the ProposalOracle's domain and no other. */
export function createProposalSigner<K extends Key>(
  key: K,
  chainId: bigint,
  oracle: Hex,
  record: Pick<Store, "claimProposal">,
) {
  // The domain is made here: a proposal's claim can never stand behind a signature under the RiskOracle's.
  const domain: SigningDomain = { chainId, oracle, name: "Breakwater ProposalOracle" };
  const signerOf = (marketId: Hex) =>
    createObservationSigner(key, domain, { claim: (entry) => record.claimProposal({ ...entry, marketId }) });
  return {
    address: signerOf("0x").address,
    domain,
    /** At most one for a proposal and round for ever; a second, different one is refused with ReportError ALREADY_SIGNED. */
    sign: (
      member: number,
      marketId: Hex,
      observation: Observation,
      signal?: AbortSignal,
    ): Answer<K, SignedObservation> => signerOf(marketId).sign(member, observation, signal),
  };
}
