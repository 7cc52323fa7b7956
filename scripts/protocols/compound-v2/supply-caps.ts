// No getter tells what a fork's supply caps count, or what their 0 means. So they are tried on a copy of the chain's state.
import type { View } from "../../../committee/lib/calls.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { NoSimulation, openRun } from "../../../committee/proposals/simulation/run.ts";
import type { SimulatingReader } from "../../../committee/proposals/simulation/run.ts";
import { DeployError } from "../../planning/errors.ts";
import type { Chain } from "../../command-line/chain.ts";
import { MARKET } from "./pool.ts";
import type { Comptroller } from "./pool.ts";
import { orNull } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";

const REMEDY = 'set every "supply" in "caps" to null';
/** The deposit that is tried, in base units. */
const DEPOSIT = 1_000n;

interface Sample {
  readonly market: string;
  /** Cash plus debt minus reserves. */
  readonly supplied: bigint;
}

/** Refuses supply caps unless a market's supply in tokens must stay below them, and 0 means unlimited. */
export async function requireKnownSupplyCaps(pool: Comptroller, rpc: Chain["rpc"]): Promise<void> {
  const signal = new AbortController().signal;
  const head = await rpc.head(signal);
  const at = { reader: rpc, blockHash: head.hash, signal };
  const { market, supplied } = await findSample(pool, head.number);

  for (const [cap, isExpected, rule] of [
    [supplied + DEPOSIT + 1n, true, "count cash plus debt minus reserves"],
    [supplied + DEPOSIT, false, "keep cash plus debt minus reserves below the cap"],
    [0n, true, "take 0 for unlimited"],
  ] as const) {
    if ((await isDepositAllowed(pool, market, cap, at)) === isExpected) continue;

    throw new ParametersError(
      `Trailing supply caps cannot work on this fork of Compound v2, because its supply caps do not ${rule}: ${REMEDY}.`,
    );
  }
}

/** A market in which shares and tokens can be told apart. */
async function findSample({ reader, markets }: Comptroller, blockTag: bigint): Promise<Sample> {
  const read = async (view: View<bigint>): Promise<bigint | null> =>
    view.decode(await orNull(reader.provider.call({ to: view.target, data: view.data, blockTag })));

  for (const { address: market } of markets) {
    const ask = MARKET.at(market);
    const [cash, debt, reserves, shares] = await Promise.all([
      read(ask.getCash()),
      read(ask.totalBorrows()),
      read(ask.totalReserves()),
      read(ask.totalSupply()),
    ]);
    if (cash === null || debt === null || reserves === null || shares === null) continue;

    const supplied = cash + debt - reserves;
    if (supplied > 0n && supplied !== shares) return { market, supplied };
  }

  throw new ParametersError(
    `No market of this pool has deposits that show whether its supply caps count tokens or shares: supply to one, or ${REMEDY}.`,
  );
}

async function isDepositAllowed(
  pool: Comptroller,
  market: string,
  cap: bigint,
  at: SimulatingReader,
): Promise<boolean> {
  const { calls } = pool;
  const admin = lowerHex(pool.admin);
  const actions = [
    calls._setMintPaused(market, false),
    calls._setMarketSupplyCaps([market], [cap]),
    calls.mintAllowed(market, admin, DEPOSIT),
  ].map(({ target, data }) => ({
    target: lowerHex(target),
    value: 0n,
    signature: null,
    calldata: data,
    encoding: "selector" as const,
    delegatecall: false,
  }));

  try {
    return (await openRun({ actions, timelock: admin, governor: admin }, at)).reverts === null;
  } catch (error) {
    if (!(error instanceof NoSimulation) || error.code !== "REFUSED") throw error;
    throw new DeployError(
      "This endpoint cannot try the pool's supply caps, because it takes no eth_call with state overrides: name another --rpc.",
      error,
    );
  }
}
