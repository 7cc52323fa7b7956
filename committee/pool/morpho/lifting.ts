// How a vault's freeze is lifted, and when that lifting was submitted.
import { AbiCoder } from "ethers";
import { MarketError } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView, readViews } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Listings } from "../protocol.ts";
import { vaultAbi } from "./abi.ts";
import { capIdOf } from "./caps.ts";
import { findExecutedRaise, readRaises } from "./raises.ts";
import { readVault } from "./vault.ts";
import type { Vault } from "./vault.ts";

type Liftings = Pick<Listings, "liftOf" | "findRaise" | "listSubmitters">;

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

  // Only the raise to the cap that now stands was executed. Any other may have been revoked.
  async findRaise(after, rpc, at, { asset }) {
    const idData = AbiCoder.defaultAbiCoder().encode(["string", "address"], ["collateralToken", asset]);
    const cap = await readView(vaultAbi.at(vault).absoluteCap(capIdOf(asset)), at);
    const { data } = vaultAbi.at(vault).increaseAbsoluteCap(idData, cap);

    const submittedIn = await findExecutedRaise(vault, after, rpc, at, (call) => call === data);
    if (submittedIn !== null || cap === 0n) return submittedIn;

    const { problem } = await readRaises(vault, rpc, at.signal);
    if (problem !== null) throw new MarketError("CALL_FAILED", problem, { vault });

    return null;
  },
});

const describeMetaMorpho = (vault: Hex): Liftings => ({
  liftOf: (asset) => [
    `submitCap(MARKET, CAP) on the vault ${vault} for each market of ${asset} that the freeze has closed`,
    "acceptCap(MARKET) once the vault's timelock has passed",
    "setSupplyQueue(MARKETS) with all markets that take deposits, unless another collateral is still frozen",
  ],

  // The submission itself ends the freeze, so that a new freeze can revoke it. Nothing else is a decision about the asset.
  async findRaise(_after, _rpc, at, { asset, block, before }) {
    const markets =
      (await readVault(vault, at))?.markets.filter(({ collateral }) => collateral === asset) ?? [];

    const submissions = markets.map(async ({ id }) => {
      const views = [pendingAbi.at(vault).pendingCap(id), vaultAbi.at(vault).config(id)] as const;
      const hasCap = async (when: PinnedReader): Promise<boolean> =>
        (await readViews(views, when)).some(({ cap }) => cap > 0n);

      return !(await hasCap(before)) && hasCap(at);
    });
    return (await Promise.all(submissions)).includes(true) ? block : null;
  },
});
