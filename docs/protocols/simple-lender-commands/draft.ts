import { getAddress } from "ethers";
import { readView } from "../../../committee/chain/views.ts";
import { listPlainReserves, readHeld } from "../../../scripts/protocols/draft.ts";
import type { ReadMarket, Reserve } from "../../../scripts/protocols/draft.ts";
import { lenderAbi } from "./abi.ts";

export const readLender: ReadMarket = async (pool, found, at, _chain, named) => {
  const lender = lenderAbi.at(pool);

  const addTerms = async (reserve: Reserve): Promise<Reserve> => {
    if (reserve.token === found.lent) return reserve;

    const { ltvBps, thresholdBps, frozen } = await readView(lender.termsOf(reserve.token), at);
    return {
      ...reserve,
      ltvBps: Number(ltvBps),
      thresholdBps: Number(thresholdBps),
      isFrozen: frozen,
      supplied: await readHeld(reserve, pool, at),
    };
  };

  return {
    admin: await readView(lender.owner(), at),
    reserves: await Promise.all((await listPlainReserves(found, at, named)).map(addTerms)),
    describe: () => ({ simpleLender: getAddress(pool) }),
    canStopBorrowing: false,
    ceiling: "freeze",
  };
};
