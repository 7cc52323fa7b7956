import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BaseContract } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { Chain } from "../../../scripts/command-line/chain.ts";
import { choose } from "../../../scripts/proposals/choose.ts";
import type { ReadingOptions } from "../../../scripts/proposals/commands.ts";
import { openReviewer } from "../../../scripts/proposals/reviewer.ts";
import type { Review } from "../../../scripts/proposals/reviewer.ts";
import { NEVER } from "../../committee/proposals/chain/aChainOfLogs.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Action } from "../../fixtures/deployGovernance.ts";

export const addressOf = ({ target }: BaseContract): Hex => lowerHex(target as string);

/**
 * What `review --governor` does at the newest block, or `review --safe` for an account's address.
 * `isPastWhole` is for a double that announces no creation.
 */
export async function aReviewer(
  { ethers, provider }: NetworkConnection,
  sender: BaseContract | Hex,
  { isPastWhole, ...given }: Partial<ReadingOptions> & { readonly isPastWhole?: true } = {},
) {
  const governor = typeof sender === "string" ? sender : addressOf(sender);
  const multicall = addressOf(await ethers.deployContract("Multicall3"));

  async function open(tamper?: Tamper) {
    const rpc = hardhatRpc(provider, undefined, tamper);
    const pin: Chain["pin"] = async () => {
      const block = await rpc.head(NEVER);
      return { block, at: { reader: rpc, multicall, blockHash: block.hash, signal: NEVER } };
    };

    const cache = mkdtempSync(join(tmpdir(), "breakwater-reviewer-"));
    const options = {
      governor: typeof sender === "string" ? undefined : governor,
      treasury: [],
      token: [],
      loans: false,
      json: false,
      cache,
      multicall,
    };
    const reviewer = await openReviewer({ chainId: 31_337, rpc, signal: NEVER, pin }, governor, {
      ...options,
      sourcify: undefined,
      "from-block": undefined,
      ...given,
    });

    const read = await reviewer.read();
    const dao = isPastWhole ? { ...read, history: { ...read.history, isWhole: true } } : read;
    const clear = (): void => {
      rmSync(cache, { recursive: true, force: true });
    };
    clear();
    return { reviewer, dao, clear };
  }

  return {
    listUnderWay: async (): Promise<readonly bigint[]> => {
      const { dao } = await open();
      return (await choose(dao, undefined, undefined)).chosen.map(({ id }) => id);
    },
    reviewNewest: async (tamper?: Tamper): Promise<Review> => {
      const { reviewer, dao } = await open(tamper);
      return reviewer.reviewProposal(dao.history.proposals.at(-1)!, dao);
    },
    reviewNewProposal: async (calls: readonly Action[], description: string) => {
      const { reviewer, dao, clear } = await open();
      const plain = { signature: null, encoding: "selector", delegatecall: false } as const;
      const actions = calls.map(({ target, data, value = 0n }) => ({
        ...plain,
        target: lowerHex(target),
        calldata: lowerHex(data),
        value,
      }));

      return reviewer.reviewNewProposal({ actions, description }, dao).finally(clear);
    },
  };
}
