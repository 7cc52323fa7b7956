import { Interface } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { PinnedReader } from "../../../committee/market/chain-reader.ts";
import { contractAt, readOptionalViews, readViews, view } from "../../../committee/market/views.ts";
import { findProtocol } from "../chain/protocol.ts";
import { readListings } from "../chain/read.ts";
import type { Known } from "../chain/read.ts";
import { AssessError } from "../subject.ts";

const ABI = new Interface([
  "function getACLAdmin() view returns (address)",
  "function getPool() view returns (address)",
  "function getPriceOracle() view returns (address)",
  "function getAssetPrice(address asset) view returns (uint256)",
  "function getEModeCategoryCollateralBitmap(uint8 id) view returns (uint128)",
  "function getEModeCategoryBorrowableBitmap(uint8 id) view returns (uint128)",
  "function getEModeCategoryLtvzeroBitmap(uint8 id) view returns (uint128)",
  "function getReserveData(address asset) view returns ((uint256 configuration, uint128, uint128, uint128, uint128, uint128, uint40, uint16 id, address aToken, address, address debtToken))",
  "function totalSupply() view returns (uint256)",
]);

/** An eMode in which a reserve is collateral. */
export interface EMode {
  readonly id: number;
  /** Whether new loans may rest on the reserve there. */
  readonly isOpen: boolean;
  /** Bit i is set if the reserve with the id i can be borrowed there. */
  readonly borrowable: bigint;
}

/** A reserve of Aave as it stands. Amounts are in whole tokens, and a cap of 0 is none. */
export type Reserve = Awaited<ReturnType<typeof readReserve>>;

type Category = Readonly<Record<"collateral" | "borrowable" | "closed", bigint> & { id: number }>;

/** An Aave v3 market, named by its pool or by its addresses provider. */
export async function readMarket(address: Hex, at: PinnedReader) {
  const [ofProvider] = await readOptionalViews([view(ABI, address, "getPool")], at);
  const pool = lowerHex((ofProvider as Hex | null) ?? address);
  const protocol = await findProtocol(pool, at);
  if (protocol.name !== "aave") {
    throw new AssessError(
      `--parameters drafts for Aave v3 only, and ${pool} is a ${protocol.title}: write its file as deployments/README.md says.`,
    );
  }
  const provider = contractAt(ABI, protocol.root, at);
  const [admin, oracle, known, categories] = await Promise.all([
    provider<Hex>("getACLAdmin"),
    provider<Hex>("getPriceOracle"),
    readListings(protocol, at),
    readCategories(pool, at),
  ]);
  const reserves = await Promise.all(known.map((one) => readReserve(one, { pool, oracle, categories }, at)));
  return { pool, provider: protocol.root, admin, reserves };
}

async function readCategories(pool: Hex, at: PinnedReader): Promise<Category[]> {
  const bitmap = (name: string, id: number) => view(ABI, pool, `getEModeCategory${name}Bitmap`, [id]);
  const all = Array.from({ length: 255 }, async (_, place) => {
    const views = ["Collateral", "Borrowable", "Ltvzero"].map((name) => bitmap(name, place + 1));
    const [collateral, borrowable, closed] = (await readOptionalViews(views, at)) as (bigint | null)[];
    if (typeof collateral === "bigint" && typeof borrowable === "bigint" && typeof closed === "bigint")
      return { id: place + 1, collateral, borrowable, closed };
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
) {
  type Data = Record<"configuration" | "id", bigint> & Record<"aToken" | "debtToken", Hex>;
  const { configuration, id, aToken, debtToken } = await contractAt(
    ABI,
    pool,
    at,
  )<Data>("getReserveData", known.token);
  const [[price], [supply, debt]] = await Promise.all([
    readOptionalViews([view(ABI, oracle, "getAssetPrice", [known.token])], at),
    readViews([view(ABI, aToken, "totalSupply"), view(ABI, debtToken, "totalSupply")], at),
  ]);
  const field = (first: bigint, bits: number): number => Number(BigInt.asUintN(bits, configuration >> first));
  const has = (bitmap: bigint): boolean => (bitmap >> id) % 2n === 1n;
  const decimals = field(48n, 8);
  return {
    ...known,
    id,
    decimals,
    ltvBps: field(0n, 16),
    thresholdBps: field(16n, 16),
    isActive: field(56n, 1) === 1,
    isFrozen: field(57n, 1) === 1,
    isLent: field(58n, 1) === 1 || categories.some(({ borrowable }) => has(borrowable)),
    borrowCap: field(80n, 36),
    supplyCap: field(116n, 36),
    priceUsd: Number(price) / 1e8,
    supplied: Number(supply) / 10 ** decimals,
    borrowed: Number(debt) / 10 ** decimals,
    eModes: categories
      .filter(({ collateral }) => has(collateral))
      .map(({ id: number, closed, borrowable }): EMode => ({ id: number, isOpen: !has(closed), borrowable })),
  };
}
