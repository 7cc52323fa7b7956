// A token can stand for voting tokens: the shares of a vault, a wrapper, or a lending market's receipts.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { answerAt, isRefusal } from "../../pool/gauge.ts";
import { larger } from "../tally.ts";

const vaultAbi = new Abi([
  "function asset() view returns (address)",
  "function totalAssets() view returns (uint256)",
]);

/**
 * The voting tokens that a token's contract holds, or that an ERC-4626 vault has lent out, beside the token's supply. Null
 * if there are none.
 * @param ofVaults A batch of its own, because an old token uses up all gas on a function that it lacks.
 */
export async function readBacking(
  token: Hex,
  votingToken: Hex,
  at: PinnedReader,
  ofVaults: PinnedReader,
): Promise<{ readonly votes: string; readonly supply: string } | null> {
  const vault = vaultAbi.at(token);
  const [[held, supply], asset] = await Promise.all([
    readOptionalViews([tokenAbi.at(votingToken).balanceOf(token), tokenAbi.at(token).totalSupply()], at),
    answerAt(vault.asset(), ofVaults).catch((error: unknown) => {
      if (isRefusal(error)) return null;
      throw error;
    }),
  ]);

  const managed = asset === votingToken ? await answerAt(vault.totalAssets(), ofVaults) : null;
  const votes = larger(held ?? 0n, managed ?? 0n);
  return votes > 0n && supply ? { votes: String(votes), supply: String(supply) } : null;
}
