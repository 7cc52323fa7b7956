import type { NetworkConnection } from "hardhat/types/network";
import { wordsOf } from "../../../../committee/page/words.ts";
import { classOf, scoreProposal } from "../../../../committee/proposals/score.ts";
import { snapshotNewProposal } from "../../../../committee/proposals/snapshot.ts";
import { createSimulator } from "../../../../committee/proposals/chain/simulate.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import type { AaveBook } from "../../../../committee/pool/aave/accounts.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aChainOfLogs.ts";

export type Call = readonly [target: string, data: string];

interface Setting {
  readonly book?: () => Promise<AaveBook>;
  readonly estate?: readonly string[];
  /** Those of node.json. */
  readonly pools?: readonly string[];
  readonly tamper?: Tamper;
  readonly executor?: string;
}

/** What is said of calls that Hardhat's first account makes, or another executor. The second one proposes them. */
export async function simulated(
  { ethers, provider }: NetworkConnection,
  calls: readonly Call[],
  setting: Setting = {},
) {
  const [first, proposer] = (await ethers.getSigners()).map(({ address }) => lowerHex(address)) as [Hex, Hex];
  const executor = lowerHex(setting.executor ?? first);
  const reader = hardhatRpc(provider, undefined, setting.tamper);
  const block = await reader.head(NEVER);
  const accounts = { governor: executor, executor, treasury: [] };
  const draft = { dao: "DAO", accounts, actions: calls.map(([target, calldata]) => ({ target, calldata })) };
  const input = { ...accounts, proposer, block, timelock: null, proposalId: 1n, tokens: [] };
  const pools = setting.pools?.map((pool) => ({ pool: lowerHex(pool) }));
  const simulation = await createSimulator(
    silentLogger,
    async () => (await setting.book?.()) ?? null,
    pools,
  )(
    { ...input, actions: snapshotNewProposal(draft).actions!, estate: (setting.estate ?? []).map(lowerHex) },
    { reader, blockHash: block.hash, signal: NEVER },
  );
  const snapshot = snapshotNewProposal({ ...draft, simulation });
  const { scoreBps } = scoreProposal(snapshot);
  return {
    ...wordsOf(snapshot),
    snapshot,
    simulation: snapshot.simulation!,
    scoreBps,
    class: classOf(scoreBps),
    proposer,
  };
}
