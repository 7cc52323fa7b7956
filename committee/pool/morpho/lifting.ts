// How a vault's freeze is lifted, and when that lifting was submitted.
import { AbiCoder } from "ethers";
import { MarketError } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { readView, readViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Listings, Reopening } from "../protocol.ts";
import { vaultAbi } from "./abi.ts";
import { capIdOf } from "./caps.ts";
import { findExecutedRaise, readExecutableAt, readRaises } from "./raises.ts";
import { readVault } from "./vault.ts";
import type { Vault } from "./vault.ts";

type Liftings = Pick<Listings, "liftOf" | "findRaise" | "nameRaises" | "readRaise" | "listSubmitters">;

const pendingAbi = new Abi(["function pendingCap(bytes32 id) view returns (uint192 cap, uint64 validAt)"]);

export const describeLiftings = (vault: Hex, { version, inner }: Vault): Liftings => ({
  ...(version === 2 ? describeVaultV2(vault, inner.length > 0) : describeMetaMorpho(vault)),
  listSubmitters: (at) => readViews([vaultAbi.at(vault).owner(), vaultAbi.at(vault).curator()], at),
});

const describeVaultV2 = (vault: Hex, hasInnerVaults: boolean): Liftings => ({
  liftOf: (asset) => [
    `submit increaseAbsoluteCap(abi.encode("collateralToken", ${asset}), CAP) on the vault ${vault}, as its curator`,
    ...(hasInnerVaults
      ? [
          'submit increaseAbsoluteCap(abi.encode("this", ROUTE), ROUTE_CAP) for each adapter to a MetaMorpho vault that the freeze has closed, unless that vault takes another frozen collateral',
        ]
      : []),
    "each submitted call, in that order, once the vault's timelock has passed",
  ],

  // Anybody can end the freeze while the collateral's raise still waits, by executing a route's raise first.
  async findRaise(after, rpc, at, { asset, block }) {
    const { cap, isExecuted, problem } = await readExecutions(vault, asset, rpc, at);

    const submittedIn =
      cap === 0n
        ? ((await listWaitingRaises(vault, asset, rpc, at)).find((one) => one > after) ?? null)
        : await findExecutedRaise(vault, after, rpc, at, (call) => isExecuted(call, block));
    if (submittedIn === null && problem !== null && cap > 0n)
      throw new MarketError("CALL_FAILED", problem, { vault });

    return submittedIn;
  },

  async nameRaises(block, rpc, at, { asset }) {
    const { submittedIn } = await readRaises(vault, rpc, at.signal);

    return [...submittedIn].flatMap(([call, own]) => (own === block && isRaiseOf(asset, call) ? call : []));
  },

  async readRaise(asset, raises, rpc, at) {
    if (raises === undefined) {
      if ((await readView(vaultAbi.at(vault).absoluteCap(capIdOf(asset)), at)) > 0n) return "in force";
      return (await listWaitingRaises(vault, asset, rpc, at)).length > 0 ? "waiting" : "none";
    }

    const times = await readExecutableAt(vault, raises, at);
    if (times.includes(null)) return "unknown";
    if (times.every(Boolean) && times.length > 0) return "waiting";

    const { isExecuted } = await readExecutions(vault, asset, rpc, at);
    if (raises.some((call, place) => times[place] === 0n && isExecuted(call))) return "in force";
    return times.some(Boolean) ? "waiting" : "none";
  },
});

/**
 * The vault's events show which raises of an asset were executed, whatever became of the cap. Without them, only the raise
 * to the cap that stands is known to be one.
 */
async function readExecutions(vault: Hex, asset: Hex, rpc: Pick<Rpc, "send" | "head">, at: PinnedReader) {
  const raises = await readRaises(vault, rpc, at.signal);
  const cap = await readView(vaultAbi.at(vault).absoluteCap(capIdOf(asset)), at);
  const { data } = vaultAbi.at(vault).increaseAbsoluteCap(encodeCollateral(asset), cap);

  /** @param block If it is given, an execution in another block does not count. */
  const isExecuted = (call: Hex, block?: bigint): boolean => {
    const executedIn = raises.executedIn.get(call);
    if (executedIn === undefined) return call === data && cap > 0n;

    return isRaiseOf(asset, call) && executedIn === (block ?? executedIn);
  };

  return { cap, problem: raises.problem, isExecuted };
}

const isRaiseOf = (asset: Hex, call: Hex): boolean => call.endsWith(encodeCollateral(asset).slice(2));

const encodeCollateral = (asset: Hex): string =>
  AbiCoder.defaultAbiCoder().encode(["string", "address"], ["collateralToken", asset]);

/** The blocks in which the waiting raises of a collateral's cap were submitted, the oldest first. */
async function listWaitingRaises(
  vault: Hex,
  asset: Hex,
  rpc: Pick<Rpc, "send" | "head">,
  at: PinnedReader,
): Promise<readonly bigint[]> {
  const { submittedIn } = await readRaises(vault, rpc, at.signal);
  const own = [...submittedIn].filter(([call]) => isRaiseOf(asset, call));
  const times = await readExecutableAt(
    vault,
    own.map(([call]) => call),
    at,
  );

  return own.flatMap(([, block], place) => (times[place] ? block : [])).sort((a, b) => Number(a - b));
}

/** Those of these markets whose cap waits or is in force. */
async function listRaised(vault: Hex, ids: readonly Hex[], at: PinnedReader): Promise<readonly Hex[]> {
  const caps = await Promise.all(
    ids.map((id) => readViews([pendingAbi.at(vault).pendingCap(id), vaultAbi.at(vault).config(id)], at)),
  );

  return ids.filter((_, place) => caps[place]?.some(({ cap }) => cap > 0n));
}

async function listMarketIds(vault: Hex, asset: Hex, at: PinnedReader): Promise<readonly Hex[]> {
  const { markets = [] } = (await readVault(vault, at)) ?? {};

  return markets.filter(({ collateral }) => collateral === asset).map(({ id }) => id);
}

/** The asset's markets whose raise was submitted in the block that has ended its freeze. */
async function listNewlyRaised(
  vault: Hex,
  at: PinnedReader,
  { asset, before }: Reopening,
): Promise<readonly Hex[]> {
  const ids = await listMarketIds(vault, asset, at);
  const earlier = await listRaised(vault, ids, before);

  return (await listRaised(vault, ids, at)).filter((id) => !earlier.includes(id));
}

const describeMetaMorpho = (vault: Hex): Liftings => ({
  liftOf: (asset) => [
    `submitCap(MARKET, CAP) on the vault ${vault} for each market of ${asset} that the freeze has closed`,
    "acceptCap(MARKET) once the vault's timelock has passed",
    "setSupplyQueue(MARKETS) with all markets that take deposits, unless another collateral is still frozen",
  ],

  // The submission itself ends the freeze, so that a new freeze can revoke it. Nothing else is a decision about the asset.
  async findRaise(_after, _rpc, at, reopening) {
    return (await listNewlyRaised(vault, at, reopening)).length > 0 ? reopening.block : null;
  },

  nameRaises: (_block, _rpc, at, reopening) => listNewlyRaised(vault, at, reopening),

  async readRaise(asset, raises, _rpc, at) {
    const raised = await listRaised(vault, raises ?? (await listMarketIds(vault, asset, at)), at);
    if (raised.length === 0) return "none";

    const markets = await readViews(
      raised.map((id) => vaultAbi.at(vault).config(id)),
      at,
    );
    return markets.some(({ cap }) => cap > 0n) ? "in force" : "waiting";
  },
});
