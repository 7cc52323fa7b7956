// How a vault's freeze is lifted.
import type { Hex } from "../../lib/hex.ts";
import type { Listings } from "../protocol.ts";
import type { Vault } from "./vault.ts";

export const describeLiftings = (vault: Hex, { version, inner }: Vault): Pick<Listings, "liftOf"> => ({
  liftOf: (asset) =>
    version === 2 ? describeVaultV2(vault, asset, inner.length > 0) : describeMetaMorpho(vault, asset),
});

const describeVaultV2 = (vault: Hex, asset: Hex, hasInnerVaults: boolean): readonly string[] => [
  `submit increaseAbsoluteCap(abi.encode("collateralToken", ${asset}), CAP) on the vault ${vault}, as its curator`,
  ...(hasInnerVaults
    ? [
        'submit increaseAbsoluteCap(abi.encode("this", ROUTE), ROUTE_CAP) for each adapter to a MetaMorpho vault that the freeze has closed, unless that vault takes another frozen collateral',
      ]
    : []),
  "each submitted call, in that order, once the vault's timelock has passed",
];

const describeMetaMorpho = (vault: Hex, asset: Hex): readonly string[] => [
  `submitCap(MARKET, CAP) on the vault ${vault} for each market of ${asset} that the freeze has closed`,
  "acceptCap(MARKET) once the vault's timelock has passed",
  "setSupplyQueue(MARKETS) with all markets that take deposits, unless another collateral is still frozen",
];
