import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aKeeper, addEmptyOptIns, deploySelling } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";

/** The call data of `getUserAccountData` begins so. */
const READS_A_LOAN = /bf92857c/g;

export const hideLogs: Tamper = (method) => (method === "eth_getLogs" ? [] : undefined);

/** The fixture's loan has a health of 1.66, among so many other addresses that the keeper cannot read all at once. */
export async function deployLargeBook(connection: NetworkConnection): Promise<Selling> {
  const kept = await deploySelling(connection);
  await addEmptyOptIns(kept, 119n);
  await kept.protect();
  return kept;
}

/** The keeper only simulates, so a due loan stays due. `pass` resolves with how many loans it has read in those blocks. */
export async function startCounting(kept: Selling, tamper?: Tamper) {
  let reads = 0;
  const count: Tamper = (method, params) => {
    if (method === "eth_call") reads += JSON.stringify(params[0]).match(READS_A_LOAN)?.length ?? 0;
    return tamper?.(method, params);
  };

  const warnings: unknown[] = [];
  const log = { ...silentLogger, warn: ({ event }: { event?: unknown }) => warnings.push(event) };
  const { keeper, look, rpc } = aKeeper(kept, { dryRun: true, tamper: count, log });

  const pass = async (blocks = 1, seconds = 12): Promise<number> => {
    reads = 0;
    for (let block = 0; block < blocks; block++) {
      await kept.connection.networkHelpers.time.increase(seconds);
      await look(1_000 * seconds);
    }
    return reads;
  };

  /** Asks about the fixture's loan as the web app does. */
  const showLoan = async (): Promise<void> => {
    const { signal } = new AbortController();
    const assets = { collaterals: [lowerHex(kept.tokens.WETH)], debts: [lowerHex(kept.tokens.USDC)] };
    const terms = { ...assets, lowTriggerBps: 115_00, highTriggerBps: 115_00, maxFeeBps: 3_00 };
    const blockHash = (await rpc.head(signal)).hash;
    const at = { reader: rpc, multicall: lowerHex(kept.multicall), blockHash, signal };

    await keeper.readService(lowerHex(kept.borrower.address), terms, at);
  };

  await pass(2);
  return { warnings, pass, showLoan, countDue: (): number => keeper.state.due };
}
