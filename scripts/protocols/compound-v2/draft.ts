// A pool of Compound v2 or of Venus, for a draft.
import { getAddress } from "ethers";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { readOptionalViews, readView, readViews } from "../../../committee/chain/views.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { marketAbi, venusAbi } from "../../../committee/pool/compound-v2/abi.ts";
import { readComptroller } from "../../../committee/pool/compound-v2/markets.ts";
import type { Market } from "../../../committee/pool/compound-v2/markets.ts";
import { stopOf } from "../../../committee/pool/compound-v2/switches.ts";
import { addressAt } from "../../../committee/pool/gauge.ts";
import { inBps } from "../../../committee/pool/probes.ts";
import { tryCaps } from "./draft-caps.ts";
import { COMPTROLLER } from "./pool.ts";
import { FEED_ORACLE } from "./prices.ts";
import type { EMode, ReadMarket, Reserve } from "../draft.ts";
import { listPlainReserves } from "../draft.ts";

export const readCompoundV2Market: ReadMarket = async (pool, found, at, chain) => {
  const { markets = [], venus = null } = (await readComptroller(pool, at)) ?? {};
  const its = COMPTROLLER.at(pool);
  const ofFork = venus === null ? await tryCaps(pool, chain) : null;

  const deposits = await readDeposits(markets, at);
  const weigh = (market: Market): number =>
    (deposits.get(market.address) ?? 0) * (1 + Number(inBps(market.collateralFactor)) / 100_00);

  /** The market that can lend and back most comes first. */
  const listMarketsOf = ({ token }: Reserve): readonly Market[] =>
    markets
      .filter(({ asset, isListed }) => asset === token && isListed)
      .sort((a, b) => weigh(b) - weigh(a) || Number(b.collateralFactor - a.collateralFactor));

  const reserves = await Promise.all(
    (await listPlainReserves(found, at)).map(async (reserve): Promise<Reserve> => {
      const [main] = listMarketsOf(reserve);
      if (main === undefined) return { ...reserve, isActive: false };

      return {
        ...reserve,
        ...(await readTerms(pool, reserve, main, at)),
        ...(await readCaps(pool, reserve, main.address, venus !== null, at)),
        whyUncapped: await ofFork?.findWhyUncapped(reserve.name, main.address),
        eModes: venus === "core" ? await readEModes(pool, main.address, at) : [],
        ...(venus === null && { whyUnsteered: "Compound v2 has no steward" }),
      };
    }),
  );

  const owner = venus === null ? null : await addressAt(its.owner(), at);
  const comptroller = getAddress(pool);
  const pauseGuardian = venus === null ? getAddress(await readView(its.pauseGuardian(), at)) : undefined;

  const chooseMarkets = (guarded: readonly Reserve[]): object => {
    const chosen = guarded.flatMap((reserve) => {
      const [main, another] = listMarketsOf(reserve);
      return main && another ? [[reserve.name, getAddress(main.address)] as const] : [];
    });

    return chosen.length === 0 ? {} : { markets: Object.fromEntries(chosen) };
  };

  const { sides, limits } = ofFork?.support ?? { sides: ["supply", "borrow"] as const, limits: [] };
  const further = reserves.flatMap((reserve) =>
    listMarketsOf(reserve)
      .slice(1)
      .map(
        ({ address }) =>
          `Only one market of ${reserve.name} can have trailing caps: pause supplying and borrowing in ${getAddress(address)}.`,
      ),
  );

  const admin = owner ?? (await readView(its.admin(), at));
  const oracleAdmin = await addressAt(FEED_ORACLE.at(await readView(its.oracle(), at)).admin(), at);

  return {
    admin,
    // Venus's own oracle compares its sources.
    ...(venus === null && {
      whyUnbounded: oracleAdmin === admin ? null : "the pool's admin does not set the oracle's feeds",
    }),
    reserves,
    describe: (guarded, capped) => ({
      [found.protocol]: {
        comptroller,
        pauseGuardian,
        ...(capped.length > 0 && ofFork?.guardians),
        ...chooseMarkets(venus === null ? capped : [...guarded, ...capped]),
      },
    }),
    caps: { sides, limits: [...limits, ...further] },
    canStopBorrowing: true,
    canHold: venus !== null,
    ceiling: "pause",
  };
};

/** By market, its cash and debt in base units. */
async function readDeposits(markets: readonly Market[], at: PinnedReader): Promise<ReadonlyMap<Hex, number>> {
  const read = markets.map(async ({ address }) => {
    const shares = marketAbi.at(address);
    const [cash, debt] = await readOptionalViews([shares.getCash(), shares.totalBorrows()], at);

    return [address, Number((cash ?? 0n) + (debt ?? 0n))] as const;
  });

  return new Map(await Promise.all(read));
}

async function readTerms(pool: Hex, { token, decimals }: Reserve, market: Market, at: PinnedReader) {
  const shares = marketAbi.at(market.address);
  const [[cash, borrowed], stop] = await Promise.all([
    readViews([shares.getCash(), shares.totalBorrows()], at),
    stopOf(pool, token, at),
  ]);

  return {
    ltvBps: Number(inBps(market.collateralFactor)),
    thresholdBps: Number(inBps(market.threshold ?? market.collateralFactor)),
    isFrozen: stop !== "none",
    isLent: true,
    supplied: Number(cash + borrowed) / 10 ** decimals,
    borrowed: Number(borrowed) / 10 ** decimals,
  };
}

/** A cap of 0 is none on Compound v2, and closes a market on Venus. */
async function readCaps(pool: Hex, { decimals }: Reserve, market: Hex, isVenus: boolean, at: PinnedReader) {
  const its = COMPTROLLER.at(pool);
  const [supplyCap = 0, borrowCap = 0] = (
    await readOptionalViews([its.supplyCaps(market), its.borrowCaps(market)], at)
  ).map((cap) => {
    if (cap === null || (cap === 0n && !isVenus)) return 0;

    const tokens = Number(cap / 10n ** BigInt(decimals));
    return Number.isSafeInteger(tokens) ? Math.max(tokens, 1) : 0;
  });

  return { supplyCap, borrowCap };
}

/** Venus's steward follows no e-mode, so what each of them lends does not matter. */
async function readEModes(pool: Hex, market: Hex, at: PinnedReader): Promise<EMode[]> {
  const its = venusAbi.at(pool);
  const ids = Array.from({ length: Number(await readView(its.lastPoolId(), at)) }, (_, place) => place + 1);
  const terms = await readViews(
    ids.map((id) => its.poolMarkets(id, market)),
    at,
  );

  return ids.flatMap((id, place) =>
    terms[place]?.collateralFactor ? { id, isOpen: true, borrowable: 0n } : [],
  );
}
