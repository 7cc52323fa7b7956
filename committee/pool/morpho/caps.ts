import { AbiCoder, keccak256 } from "ethers";
import { NOBODY } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { vaultAbi } from "./abi.ts";
import type { VaultMarket } from "./vault.ts";
import { readRaises } from "./raises.ts";

/** What a Vault V2 may lend against, whether it does or not. */
export interface Capped {
  readonly collaterals: readonly Hex[];
  /** Markets that have a cap of their own. */
  readonly markets: readonly Pick<VaultMarket, "collateral" | "oracle">[];
  /** Why there may be more, a sentence each. */
  readonly problems: readonly string[];
}

const coder = AbiCoder.defaultAbiCoder();
const OF_COLLATERAL = ["string", "address"];
/** The route, and then the market's loan token, collateral, oracle, interest rate model and LLTV. */
const OF_MARKET = ["string", "address", "address", "address", "address", "address", "uint256"];

/** What a Vault V2 knows the cap of a collateral by. */
export const capIdOf = (asset: string): string =>
  keccak256(coder.encode(OF_COLLATERAL, ["collateralToken", asset]));

/** The collateral or market whose cap a call raises; none for another cap. A curator may submit any bytes. */
function subjectOf(call: Hex): { id: string; collateral: Hex; oracle?: Hex }[] {
  try {
    const idData = vaultAbi.decodeFunctionData("increaseAbsoluteCap", call)[0] as Hex;
    const [id, [kind, address]] = [keccak256(idData), coder.decode(OF_COLLATERAL, idData)];
    if (kind === "collateralToken") return [{ id, collateral: lowerHex(String(address)) }];
    if (kind !== "this/marketParams") return [];
    const [, , , collateral, oracle] = coder.decode(OF_MARKET, idData);
    return [{ id, collateral: lowerHex(String(collateral)), oracle: lowerHex(String(oracle)) }];
  } catch {
    return [];
  }
}

/**
 * A vault has no list of its caps: they are found in its events.
 * @param named Collaterals whose caps are read whatever the events say. Their markets stay known while they are frozen.
 */
export async function readCapped(vault: Hex, at: PinnedReader, named: readonly Hex[]): Promise<Capped> {
  const { calls, problem } =
    "send" in at.reader
      ? await readRaises(vault, at.reader as Rpc, at.signal)
      : { calls: [], problem: `The events of the vault ${vault} cannot be read.` };
  const subjects = calls.flatMap(subjectOf).filter(({ collateral }) => collateral !== NOBODY);
  const assets = [...new Set([...named, ...subjects.map(({ collateral }) => collateral)])];
  const ids = [...new Set([...assets.map(capIdOf), ...subjects.map(({ id }) => id)])];
  const caps = await Promise.all(ids.map((id) => readView(vaultAbi.at(vault).absoluteCap(id), at)));
  const open = new Set(ids.filter((_, i) => caps[i] !== 0n));
  const collaterals = assets.filter((asset) => open.has(capIdOf(asset)));
  const isWatched = (asset: Hex): boolean => collaterals.includes(asset) || named.includes(asset);
  return {
    collaterals,
    markets: subjects.flatMap(({ id, collateral, oracle }) =>
      oracle !== undefined && open.has(id) && isWatched(collateral) ? { collateral, oracle } : [],
    ),
    problems: problem === null ? [] : [`${problem} A collateral that it may lend against may go unwatched.`],
  };
}
