// What the life of a deployment differs in, from protocol to protocol.
import type { NetworkConnection } from "hardhat/types/network";
import type { Example } from "../../fixtures/anExample.ts";
import * as examples from "../../fixtures/examplesOnProtocols.ts";
import { anAavePool } from "../aave.ts";
import { aPlace } from "../place.ts";
import type { Place } from "../place.ts";

export type OpenedPool = Place & { readonly close: () => Promise<void> };

export interface Row<Opened extends OpenedPool = OpenedPool> {
  readonly name: string;
  readonly open: (connection: NetworkConnection) => Promise<Opened>;
  /** As node.json names the protocol. */
  readonly reader: string;
  /** What the first run of `deploy` tells the reviewers. */
  readonly advice: readonly string[];
  /** What `check` finds until the pool's owner has passed the proposal. */
  readonly lacking: readonly string[];
  /** What a replacement names besides the guardian and the ledger, and all that gets a successor besides those. */
  readonly alsoNamed: readonly string[];
  readonly alsoReplaced: readonly string[];
  /** Among the calls with which the pool's owner lets the successors take over. */
  readonly takeover: readonly string[];
  readonly hasCaps: boolean;
}

const STEWARD = ["CollateralSteward", "StewardActions", "StewardSetup"];

/** `world` is the protocol's own fixture. */
const asPlace =
  <World>(open: (connection: NetworkConnection) => Promise<{ world: World; example: Example }>) =>
  async (connection: NetworkConnection) => {
    const { world, example } = await open(connection);

    return { ...aPlace(connection, example), world };
  };

export const PROTOCOLS = {
  aave: {
    name: "Aave",
    open: (connection) => anAavePool(connection),
    reader: "aave",
    advice: [],
    lacking: ["roles on Aave"],
    alsoNamed: [],
    alsoReplaced: ["AaveV3PauseAdapter"],
    takeover: ["Revoke Aave's EMERGENCY_ADMIN", "Revoke Aave's RISK_ADMIN"],
    hasCaps: true,
  },
  comet: {
    name: "Compound v3",
    open: asPlace(examples.anExampleOnComet),
    reader: "comet",
    advice: ["hooks 150)", "about 6,000,000 gas"],
    lacking: ["pause adapter.pause guardian is false, reviewed true"],
    alsoNamed: ["CometV3CollateralAdapter"],
    alsoReplaced: [...STEWARD, "CometV3CollateralAdapter", "CometV3PauseAdapter"],
    takeover: ["Upgrade the market", "Revoke the market admin's role"],
    hasCaps: false,
  },
  compoundV2: {
    name: "Compound v2",
    open: asPlace(examples.anExampleOnCompoundV2),
    reader: "compoundV2",
    advice: ["what one transaction takes from them: vWBTC (0x"],
    lacking: [
      "pause adapter.pause guardian is false, reviewed true",
      "cap adapter.borrow cap guardian is false, reviewed true",
    ],
    alsoNamed: ["TrailingCaps"],
    alsoReplaced: ["CompoundV2PauseAdapter", "TrailingCaps", "CompoundV2CapAdapter"],
    takeover: [],
    hasCaps: true,
  },
  venus: {
    name: "Venus",
    open: asPlace(examples.anExampleOnVenus),
    reader: "venus",
    advice: [],
    lacking: [],
    alsoNamed: ["CollateralSteward"],
    alsoReplaced: [
      ...STEWARD,
      "VenusCollateralAdapter",
      "VenusPauseAdapter",
      "TrailingCaps",
      "VenusCapAdapter",
    ],
    takeover: ["Revoke the permission for setMintCap(uint256) from"],
    hasCaps: true,
  },
  metaMorpho: {
    name: "a MetaMorpho vault",
    open: asPlace(examples.anExampleOnMetaMorpho),
    reader: "morpho",
    advice: ["its shareholders can still use an overpriced feed", ", which no policy reaches"],
    lacking: [],
    alsoNamed: [],
    alsoReplaced: [...STEWARD, "MetaMorphoVaultAdapter"],
    takeover: [],
    hasCaps: false,
  },
  vaultV2: {
    name: "a Vault V2",
    open: asPlace(examples.anExampleOnVaultV2),
    reader: "morpho",
    advice: [],
    lacking: [],
    alsoNamed: [],
    alsoReplaced: [...STEWARD, "MorphoVaultV2Adapter"],
    takeover: [],
    hasCaps: false,
  },
} satisfies Record<string, Row>;
