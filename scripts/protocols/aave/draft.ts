import { getAddress } from "ethers";
import type { Hex } from "../../../committee/lib/hex.ts";
import { tokenAbi } from "../../../committee/lib/token.ts";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { readOptionalView, readOptionalViews, readView, readViews } from "../../../committee/chain/views.ts";
import {
  decodeConfiguration,
  EMODES,
  hasReserve,
  poolAbi,
  priceOracleAbi,
  providerAbi,
} from "../../../committee/pool/aave/abi.ts";
import { readListings, requirePool } from "../../live-pool/protocol.ts";
import type { Known } from "../../live-pool/protocol.ts";
import { AssessError } from "../../live-pool/errors.ts";
import { PRICES_ABI } from "./prices.ts";
import type { CapSupport, EMode, ReadMarket, Reserve } from "../draft.ts";

/** A cap has 36 bits. */
const HIGHEST_CAP = 2 ** 36 - 1;
export const AAVE_CAPS: CapSupport = { sides: ["supply", "borrow"], limits: [], mostTokens: HIGHEST_CAP };

type Category = Readonly<Record<"collateral" | "borrowable" | "closed", bigint> & { id: number }>;

/** An Aave v3 market, named by its pool or by its addresses provider. */
export async function readMarket(address: Hex, at: PinnedReader) {
  const ofProvider = await readOptionalView(providerAbi.at(address).getPool(), at);
  const pool = ofProvider ?? address;
  const found = await requirePool(pool, at);
  const provider = providerAbi.at(found.root);
  const [admin, oracle, known, categories] = await Promise.all([
    readView(provider.getACLAdmin(), at),
    readView(provider.getPriceOracle(), at),
    readListings(found, at),
    readCategories(pool, at),
  ]);
  const reserves = await Promise.all(known.map((one) => readReserve(one, { pool, oracle, categories }, at)));
  return { pool, provider: found.root, admin, reserves };
}

async function readCategories(pool: Hex, at: PinnedReader): Promise<Category[]> {
  const modes = poolAbi.at(pool);
  const all = EMODES.map(async (id) => {
    const [collateral, borrowable, closed] = await readOptionalViews(
      [
        modes.getEModeCategoryCollateralBitmap(id),
        modes.getEModeCategoryBorrowableBitmap(id),
        modes.getEModeCategoryLtvzeroBitmap(id),
      ],
      at,
    );
    if (typeof collateral === "bigint" && typeof borrowable === "bigint" && typeof closed === "bigint")
      return { id, collateral, borrowable, closed };
    throw new AssessError(
      `The pool at ${pool} is older than Aave v3.6, whose calls Breakwater's adapters use: upgrade it first.`,
    );
  });
  return Promise.all(all);
}

async function readReserve(
  known: Known,
  { pool, oracle, categories }: { pool: Hex; oracle: Hex; categories: readonly Category[] },
  at: PinnedReader,
): Promise<Reserve> {
  const { configuration, id, aToken, debtToken } = await readView(
    poolAbi.at(pool).getReserveData(known.token),
    at,
  );
  const [[price], [supply, debt]] = await Promise.all([
    readOptionalViews([priceOracleAbi.at(oracle).getAssetPrice(known.token)], at),
    readViews([tokenAbi.at(aToken).totalSupply(), tokenAbi.at(debtToken).totalSupply()], at),
  ]);
  const terms = decodeConfiguration(configuration);
  const has = (bitmap: bigint): boolean => hasReserve(bitmap, id);
  const decimals = Number(terms.decimals);
  const supplied = Number(supply) / 10 ** decimals;
  return {
    ...known,
    id,
    decimals,
    ltvBps: Number(terms.ltv),
    thresholdBps: Number(terms.threshold),
    isActive: terms.active === 1n,
    isFrozen: terms.frozen === 1n,
    isLent: terms.borrowing === 1n || categories.some(({ borrowable }) => has(borrowable)),
    borrowCap: Number(terms.borrowCap),
    supplyCap: Number(terms.supplyCap),
    priceUsd: Number(price) / 1e8,
    supplied,
    ...(supplied >= HIGHEST_CAP && { whyUncapped: "The deposits exceed the highest cap that Aave takes." }),
    borrowed: Number(debt) / 10 ** decimals,
    eModes: categories
      .filter(({ collateral }) => has(collateral))
      .map(({ id: number, closed, borrowable }): EMode => ({ id: number, isOpen: !has(closed), borrowable })),
  };
}

export const readAaveMarket: ReadMarket = async (pool, _, at) => {
  const { provider, admin, reserves } = await readMarket(pool, at);
  const acl = PRICES_ABI.at(await readView(providerAbi.at(provider).getACLManager(), at));
  const rights = await readOptionalViews([acl.isPoolAdmin(admin), acl.isAssetListingAdmin(admin)], at);

  return {
    admin,
    reserves,
    describe: () => ({ addressesProvider: getAddress(provider) }),
    canStopBorrowing: true,
    choosesLent: true,
    hasDeleverager: true,
    caps: AAVE_CAPS,
    whyUnbounded: rights.includes(true) ? null : "the pool's admin may not set price sources",
    canHold: true,
    ceiling: "pause",
  };
};
