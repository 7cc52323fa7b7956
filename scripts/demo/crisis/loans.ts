import { withRpc } from "../../../committee/operator/open-rpc.ts";
import { readLoanViews } from "../../../committee/page/borrower/loans.ts";
import { addressOf } from "../../deploy/plan.ts";
import { isLoop } from "../../simulation/borrowers.ts";
import type { Borrower } from "../../simulation/borrowers.ts";
import type { Stage } from "../../simulation/stage.ts";
import type { LoansLine } from "../recording.ts";
import type { AssetSite } from "../stage/assets.ts";
import type { AavePool } from "./aave-pool.ts";

const TIMEOUT_MS = 60_000;

const isPlain = (borrower: Borrower): boolean =>
  borrower.collateral === "WETH" && borrower.second === undefined;

/** The loans that the page shows: of each kind the largest whose borrower stays to the end and never looks after it. */
const KINDS: Readonly<Record<string, (borrower: Borrower) => boolean>> = {
  "A tight loan against ether": (one) => isPlain(one) && one.traits.health < 1.4,
  "A roomy loan against ether": (one) => isPlain(one) && one.traits.health >= 1.4 && one.traits.health < 2,
  "A loan against two assets": (one) => !isLoop(one) && one.second !== undefined,
  "A loop of staked ether": isLoop,
};

/** Reads some borrowers' loans as "My loan" shows them, with the node's own code. */
export function createLoanReader(
  { chain, multicall }: Pick<AssetSite, "chain" | "multicall">,
  pool: AavePool,
  deleverager: string,
  { residents, hours }: Stage,
): () => Promise<LoansLine["loans"]> {
  const staying = residents
    .filter(({ borrower, leavesAt }) => borrower.type === "holder" && leavesAt > (hours.at(-1)?.hour ?? 0))
    .sort((a, b) => b.collateralUsd - a.collateralUsd);
  const shown = Object.entries(KINDS).flatMap(([name, isOfKind]) => {
    const { borrower } = staying.find((one) => isOfKind(one.borrower)) ?? {};
    const account = borrower && pool.accountOf(borrower);
    return account === undefined ? [] : { name, account };
  });
  const source = { multicall, deleverager, pool: addressOf(pool.aave.pool) };
  const accounts = shown.map(({ account }) => account);
  return async () => {
    const views = await withRpc(
      (rpc, signal) => readLoanViews({ ...source, rpc }, accounts, signal),
      { chainId: chain.chainId, rpcUrls: [chain.wsUrl] },
      TIMEOUT_MS,
    );
    return views.map((view, i) => ({ name: shown[i]?.name ?? view.address, view }));
  };
}
