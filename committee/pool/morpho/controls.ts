import type { PinnedReader } from "../../chain/chain-reader.ts";
import { NOBODY } from "../../chain/logs.ts";
import { readView, silence } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Controls, PoolChange, ReadChanges, SetSwitch } from "../controls.ts";
import { unitOf } from "../gauge.ts";
import { blueAbi, vaultAbi } from "./abi.ts";
import { capIdOf } from "./caps.ts";
import { readVault } from "./vault.ts";

const readMarketCap: ReadChanges = async ({ id, cap }, vault, at) => {
  const morpho = await readView(vaultAbi.at(vault).MORPHO(), at);
  const { collateralToken } = await readView(blueAbi.at(morpho).idToMarketParams(id as Hex), at);

  return collateralToken === NOBODY ? [] : describeCap(vault, collateralToken, Number(cap), at, id as Hex);
};

const readAbsoluteCap: ReadChanges = ({ id, idData, cap }, vault, at) => {
  // A collateral's cap has the address in its second word.
  const asset: Hex = `0x${(idData as Hex).slice(90, 130).padStart(40, "0")}`;

  return capIdOf(asset) === id
    ? describeCap(vault, asset, Number(cap), at)
    : [{ asset: vault, setting: "terms", words: "set the cap of a market or an adapter of" }];
};

/** A vault freezes a collateral with a cap of 0. */
export const morphoControls: Controls = {
  events: {
    "SetCap(address indexed, bytes32 indexed id, uint256 cap)": readMarketCap,
    "IncreaseAbsoluteCap(bytes32 indexed id, bytes idData, uint256 cap)": readAbsoluteCap,
    "DecreaseAbsoluteCap(address indexed, bytes32 indexed id, bytes idData, uint256 cap)": readAbsoluteCap,
  },
  readSwitches,
};

async function describeCap(
  vault: Hex,
  asset: Hex,
  cap: number,
  at: PinnedReader,
  market?: Hex,
): Promise<PoolChange[]> {
  const unit = await readView(vaultAbi.at(vault).asset(), at);

  return [
    { asset, setting: "supply cap", tokens: cap / (await unitOf(unit, at)), unit, ...(market && { market }) },
  ];
}

async function readSwitches(address: Hex, at: PinnedReader, named: readonly Hex[]): Promise<SetSwitch[]> {
  const vault = vaultAbi.at(address);
  const found = await readVault(address, at);
  if (found === null) throw silence(vault.asset());

  const assets = new Set([
    ...found.markets.map(({ collateral }) => collateral),
    ...(found.version === 2 ? named : []),
  ]);
  const switches = [...assets].map(async (asset): Promise<SetSwitch[]> => {
    const markets = found.markets.filter(({ collateral }) => collateral === asset);
    const caps =
      found.version === 2
        ? [await readView(vault.absoluteCap(capIdOf(asset)), at)]
        : await Promise.all(markets.map(async ({ id }) => (await readView(vault.config(id), at)).cap));

    const scopes =
      found.version === 2 || markets.length === 1 ? [{}] : markets.map(({ id }) => ({ market: id }));
    const zeroed = scopes.map((scope) => ({ ...scope, parameter: "supplyCap" }) as const);

    return caps.every((cap) => cap === 0n)
      ? [{ asset, setting: "frozen", mayBeUsual: markets.length === 0, zeroed }]
      : [];
  });

  return (await Promise.all(switches)).flat();
}
