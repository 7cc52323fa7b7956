// A deleverager tells dust by the highest price that it has recorded. A successor that noted a broken price first has no sound one.
import { formatUnits, isError } from "ethers";
import { decodeConfiguration } from "../../committee/pool/aave/abi.ts";
import type {
  AaveOracle,
  PoolAddressesProvider,
  PoolInstance,
  SuccessorDeleverager,
} from "../../types/ethers-contracts/index.ts";
import { AAVE } from "./aave-roles.ts";
import type { Plan } from "./plan.ts";

interface PriceRecord {
  readonly asset: string;
  readonly recorded: bigint;
  /** Null if the pool's oracle reverts. */
  readonly price: bigint | null;
  readonly isStopped: boolean;
  /** False for a reserve that may be frozen for good. */
  readonly isInIncident: boolean;
}

export const PRICE_RECORDS = "price records of the new deleverager";

/** A record and a price agree within this factor, as in Dust.sol. */
const AGREEMENT = 2n;

function describeDoubt({ asset, recorded, price, isStopped, isInIncident }: PriceRecord): string[] {
  const record = `the record of ${asset} is ${recorded === 0n ? "missing" : formatUnits(recorded, 8)}`;

  // Without a record, next to nothing of a stopped asset is dust.
  if (isStopped && recorded === 0n) return [];
  if (price === null) return [`${record}, and the pool gives no price to compare it with`];

  if (recorded === 0n || price > AGREEMENT * recorded)
    return [
      `${record}, and the pool's price is ${formatUnits(price, 8)}: if that price is right, name the asset in a call of ` +
        `protect${isStopped ? " as soon as it is back in use" : ""}`,
    ];

  if (isInIncident && recorded <= AGREEMENT * price)
    return [
      `${record}, close to the pool's price of this stopped asset: if it trades far higher, disable every asset on the new ` +
        "deleverager until the feed is mended",
    ];

  return [];
}

async function readPrice(oracle: AaveOracle, asset: string): Promise<bigint | null> {
  try {
    return await oracle.getAssetPrice(asset);
  } catch (error) {
    if (isError(error, "CALL_EXCEPTION")) return null;
    throw error;
  }
}

export async function listReserves(plan: Plan, deleverager: string): Promise<readonly string[]> {
  const pool = await plan.at("Deleverager", deleverager).pool();

  return plan.connect<PoolInstance>(pool, AAVE.PoolInstance).getReservesList();
}

/** A sentence for each reserve whose record may be a broken price, or could become one. */
export async function checkPriceRecords(
  plan: Plan,
  successor: SuccessorDeleverager,
  hasTakenOver: boolean,
): Promise<readonly string[]> {
  const pool = plan.connect<PoolInstance>(await successor.pool(), AAVE.PoolInstance);
  const provider = plan.connect<PoolAddressesProvider>(
    await pool.ADDRESSES_PROVIDER(),
    AAVE.PoolAddressesProvider,
  );
  const oracle = plan.connect<AaveOracle>(await provider.getPriceOracle(), AAVE.AaveOracle);
  const live = hasTakenOver ? successor : plan.at("Deleverager", await successor.predecessor());

  const doubts: string[] = [];
  for (const asset of await pool.getReservesList()) {
    const [recorded, price, [configuration], ...disables] = await Promise.all([
      successor.highestPriceOf(asset),
      readPrice(oracle, asset),
      pool.getConfiguration(asset),
      successor.isDisabled(asset),
      live.isDisabled(asset),
    ]);
    const { frozen, paused } = decodeConfiguration(configuration);

    const isDisabled = disables.includes(true);
    const isStopped = isDisabled || frozen + paused > 0n;
    const isInIncident = hasTakenOver ? isDisabled : isStopped;
    doubts.push(...describeDoubt({ asset, recorded, price, isStopped, isInIncident }));
  }

  return doubts;
}

/** The comparison of the newest successor that exists; null if the deleverager was never replaced. */
export async function findRecordCheck(
  standing: Plan,
  replacing: Plan | undefined,
): Promise<(() => Promise<readonly string[]>) | null> {
  const [next, live] = [replacing, standing].map(
    (plan) =>
      plan?.contracts.find(({ artifact }) => artifact.contractName === "SuccessorDeleverager")?.address,
  );

  const address = next !== undefined && (await standing.provider.getCode(next)) !== "0x" ? next : live;
  if (address === undefined) return null;

  return () => checkPriceRecords(standing, standing.at("SuccessorDeleverager", address), address === live);
}
