import { readOptionalView, readOptionalViews } from "../../chain/views.ts";
import { governorAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { ProposalJson } from "../snapshot.ts";
import type { Dao } from "./dao.ts";
import { ownAbi } from "./own-contracts.ts";

const quorumAbi = new Abi(["function quorumNumerator() view returns (uint256)"]);

const listKnown = (addresses: readonly (Hex | null)[]): Hex[] => [
  ...new Set(addresses.filter((address) => address !== null)),
];

/** The contracts on which the DAO's risk gate rests; undefined if it has none. A gate that may exist counts, and so does a retired one, which still holds older proposals. */
export async function readGate(dao: Dao): Promise<ProposalJson["gate"]> {
  const { config, timelock, canceller, cancellers, isGateUnknown, times, at } = dao;
  const { governor } = config;
  const gate = ownAbi.at(canceller ?? governor);

  const views = [
    governorAbi.at(governor).riskSettings(),
    gate.timelock(),
    gate.riskOracle(),
    quorumAbi.at(governor).quorumNumerator(),
    governorAbi.at(governor).quorum(times.now - 1n),
  ] as const;
  const [ownSettings, itsTimelock, oracle, numerator, quorum] = await readOptionalViews(views, at);
  if (canceller === null && ownSettings === null && !isGateUnknown) return undefined;

  const committee = oracle && (await readOptionalView(ownAbi.at(oracle).committee(), at));
  return {
    parts: listKnown([
      governor,
      timelock,
      itsTimelock,
      ...cancellers.flatMap(({ address, roleSource }) => [address, roleSource]),
    ]),
    scorers: listKnown([oracle, committee]),
    quorumNumerator: numerator?.toString() ?? null,
    quorum: quorum?.toString() ?? null,
  };
}
