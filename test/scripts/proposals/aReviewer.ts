import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BaseContract } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { Chain } from "../../../scripts/command-line/chain.ts";
import { choose } from "../../../scripts/proposals/choose.ts";
import type { ReadingOptions } from "../../../scripts/proposals/commands.ts";
import { openReviewer } from "../../../scripts/proposals/reviewer.ts";
import type { Review } from "../../../scripts/proposals/reviewer.ts";
import { aCall } from "../../committee/proposals/aJudgedCall.ts";
import { NEVER } from "../../committee/proposals/chain/aChainOfLogs.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import type { Action } from "../../fixtures/deployGovernance.ts";

export const addressOf = ({ target }: BaseContract): Hex => lowerHex(target as string);

/** What the command `review` opens, with its default options. */
export function openTestReviewer(
  rpc: Rpc,
  sender: Hex,
  given: Partial<ReadingOptions> & { readonly cache: string; readonly multicall: Hex },
) {
  const pin: Chain["pin"] = async () => {
    const block = await rpc.head(NEVER);
    return { block, at: { reader: rpc, multicall: given.multicall, blockHash: block.hash, signal: NEVER } };
  };
  const options = { governor: sender, treasury: [], token: [], loans: false, json: false };

  return openReviewer({ chainId: 31_337, rpc, signal: NEVER, pin }, sender, {
    ...options,
    sourcify: undefined,
    "from-block": undefined,
    ...given,
  });
}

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
    const cache = mkdtempSync(join(tmpdir(), "breakwater-reviewer-"));
    const reviewer = await openTestReviewer(hardhatRpc(provider, undefined, tamper), governor, {
      governor: typeof sender === "string" ? undefined : governor,
      ...given,
      cache,
      multicall,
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
      const actions = calls.map(({ target, data, value }) => aCall(lowerHex(target), lowerHex(data), value));

      return reviewer.reviewNewProposal({ actions, description }, dao).finally(clear);
    },
  };
}
