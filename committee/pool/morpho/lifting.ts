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

  // Only the raise to the cap that now stands was executed. Anybody can end the freeze sooner, by executing a route's raise first.
  async findRaise(after, rpc, at, { asset }) {
    const cap = await readView(vaultAbi.at(vault).absoluteCap(capIdOf(asset)), at);
    const { data } = vaultAbi.at(vault).increaseAbsoluteCap(encodeCollateral(asset), cap);

    const submittedIn =
      cap === 0n
        ? ((await listWaitingRaises(vault, asset, rpc, at)).find((block) => block > after) ?? null)
        : await findExecutedRaise(vault, after, rpc, at, (call) => call === data);
    if (submittedIn !== null) return submittedIn;

    const { problem } = await readRaises(vault, rpc, at.signal);
    if (problem !== null && cap > 0n) throw new MarketError("CALL_FAILED", problem, { vault });

    return null;
  },

  async nameRaises(block, rpc, at, { asset }) {
    const { submittedIn } = await readRaises(vault, rpc, at.signal);

    return [...submittedIn].flatMap(([call, own]) => (own === block && isRaiseOf(asset, call) ? call : []));
  },

  async readRaise(asset, raises, rpc, at) {
    const cap = await readView(vaultAbi.at(vault).absoluteCap(capIdOf(asset)), at);
    const { data } = vaultAbi.at(vault).increaseAbsoluteCap(encodeCollateral(asset), cap);

    if (raises === undefined) {
      if (cap > 0n) return "in force";
      return (await listWaitingRaises(vault, asset, rpc, at)).length > 0 ? "waiting" : "none";
    }

    if (cap > 0n && raises.includes(data)) return "in force";

    const times = await readExecutableAt(vault, raises, at);
    if (times.includes(null)) return "unknown";
    if (times.some(Boolean)) return "waiting";

    // The cap may have changed again since. Without proof of an execution, nodes freeze once more.
    const { executed } = await readRaises(vault, rpc, at.signal);
    return raises.some((call) => executed.has(call)) ? "in force" : "none";
  },
});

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
