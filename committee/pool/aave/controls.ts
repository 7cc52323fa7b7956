import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";
import { matchCalls } from "../controls.ts";
import type { Controls, ReadChanges, SetSwitch, Switch } from "../controls.ts";
import {
  EMODES,
  configuratorAbi,
  decodeConfiguration,
  hasReserve,
  poolAbi,
  providerAbi,
  scaledTokenAbi,
} from "./abi.ts";

const pauseAbi = new Abi([
  "function setPoolPause(bool paused)",
  "function setReservePause(address asset, bool paused)",
]);

const toSwitch =
  (setting: Switch, setBy = true): ReadChanges =>
  ({ asset, flag }) => [{ asset: asset as Hex, setting, isSet: flag === setBy }];

const toCap =
  (setting: "supply cap" | "borrow cap"): ReadChanges =>
  ({ asset, cap }) => [{ asset: asset as Hex, setting, tokens: Number(cap) || Infinity }];

const toOther =
  (words: string): ReadChanges =>
  ({ asset }) => [{ asset: asset as Hex, setting: "other", words }];

export const aaveControls: Controls = {
  findEmitter: findConfigurator,
  holdSwitches: {
    givesGrace: true,
    name: (_, asset) => Promise.resolve([{ asset, setting: "paused" }]),
    listEmitters: async (pool, at) => [await findConfigurator(pool, at)],
    events: {
      "ReservePaused(address indexed asset, bool flag)": ({ asset, flag }) => [
        { kind: 0, subject: asset as Hex, isSet: flag === true },
      ],
    },
  },
  events: {
    "ReservePaused(address indexed asset, bool flag)": toSwitch("paused"),
    "ReserveFrozen(address indexed asset, bool flag)": toSwitch("frozen"),
    "ReserveBorrowing(address indexed asset, bool flag)": toSwitch("borrowing-off", false),
    "AssetLtvzeroInEModeChanged(address indexed asset, uint8, bool flag)": toSwitch("emode-off"),
    "SupplyCapChanged(address indexed asset, uint256, uint256 cap)": toCap("supply cap"),
    "BorrowCapChanged(address indexed asset, uint256, uint256 cap)": toCap("borrow cap"),
    "CollateralConfigurationChanged(address indexed asset, uint256 ltv, uint256 threshold, uint256)": ({
      asset,
      ltv,
      threshold,
    }) => [{ asset: asset as Hex, setting: "ltv", toBps: Number(ltv), thresholdBps: Number(threshold) }],
    "EModeCategoryAdded(uint8 indexed id, uint256 ltv, uint256, uint256, address, string)": (
      { id, ltv },
      pool,
    ) => [
      {
        asset: pool,
        setting: "other",
        words: `set an LTV of ${percent(Number(ltv))} for eMode ${Number(id)} of`,
      },
    ],
    "AssetCollateralInEModeChanged(address indexed asset, uint8, bool)": toOther("changed the eModes of"),
    "AssetBorrowableInEModeChanged(address indexed asset, uint8, bool)": toOther("changed the eModes of"),
    "DebtCeilingChanged(address indexed asset, uint256, uint256)": toOther("set the debt ceiling of"),
    "ReserveFactorChanged(address indexed asset, uint256, uint256)": toOther("set the reserve factor of"),
    "ReserveInterestRateDataChanged(address indexed asset, address indexed, bytes)":
      toOther("set the interest rates of"),
    "ReserveInitialized(address indexed asset, address indexed, address, address, address)":
      toOther("listed"),
    "ReserveDropped(address indexed asset)": toOther("delisted"),
  },
  readSwitches,
};

export async function findConfigurator(pool: Hex, at: PinnedReader): Promise<Hex> {
  const provider = await readView(poolAbi.at(pool).ADDRESSES_PROVIDER(), at);

  return readView(providerAbi.at(provider).getPoolConfigurator(), at);
}

async function readSwitches(address: Hex, at: PinnedReader): Promise<readonly SetSwitch[]> {
  const pool = poolAbi.at(address);
  const [configurator, assets, closedEModes] = await Promise.all([
    findConfigurator(address, at),
    readView(pool.getReservesList(), at),
    // Before v3.6, no eMode can be closed.
    readOptionalViews(
      EMODES.map((id) => pool.getEModeCategoryLtvzeroBitmap(id)),
      at,
    ),
  ]);

  const reserves = assets.map(async (asset) => {
    const { configuration, id, debtToken } = await readView(pool.getReserveData(asset), at);
    const debt = await readView(scaledTokenAbi.at(debtToken).scaledTotalSupply(), at);
    const eModes = EMODES.filter((_, place) => hasReserve(closedEModes[place] ?? 0n, id));

    return listSwitches(configurator, { asset, configuration, debt, eModes });
  });
  return (await Promise.all(reserves)).flat();
}

interface Reserve {
  readonly asset: Hex;
  readonly configuration: bigint;
  readonly debt: bigint;
  /** Those that are closed to it. */
  readonly eModes: readonly number[];
}

function listSwitches(configurator: Hex, { asset, configuration, debt, eModes }: Reserve): SetSwitch[] {
  const { paused, frozen, borrowing, ltv, threshold } = decodeConfiguration(configuration);
  const admin = { ...configuratorAbi.at(configurator), ...pauseAbi.at(configurator) };
  const ofPause: SetSwitch[] = [];
  const found: SetSwitch[] = [];

  const describe = (setting: Switch, words: readonly string[], ...calls: Call[]): SetSwitch => ({
    asset,
    setting,
    calls: words.map((call) => `${call} on the PoolConfigurator ${configurator}`),
    isEndedBy: matchCalls(...calls),
    ...((setting === "ltv-zero" || setting === "emode-off") && { zeroed: [{ parameter: "restored" }] }),
  });

  if (paused) {
    const calls = [admin.setReservePause(asset, false), admin.setPoolPause(false)];
    ofPause.push({
      ...describe("paused", [`setReservePause(${asset}, false)`], ...calls),
      lifts: calls.slice(0, 1),
    });
  }

  const reopenings = eModes.map((id) => `setAssetLtvzeroInEMode(${asset}, ${id}, false)`);
  if (ltv === 0n && threshold > 0n) {
    const words = [
      `setReserveLtvzero(${asset}, false), or configureReserveAsCollateral with a new LTV,`,
      ...reopenings,
    ];
    found.push(describe("ltv-zero", words, admin.setReserveLtvzero(asset, false)));
  } else if (eModes.length > 0) {
    found.push(
      describe(
        "emode-off",
        reopenings,
        ...eModes.map((id) => admin.setAssetLtvzeroInEMode(asset, id, false)),
      ),
    );
  }

  if (!borrowing) {
    const words = [`setReserveBorrowing(${asset}, true)`];
    found.push({
      ...describe("borrowing-off", words, admin.setReserveBorrowing(asset, true)),
      mayBeUsual: debt === 0n,
      lifts: [admin.setReserveBorrowing(asset, true)],
    });
  }

  if (!frozen) return [...ofPause, ...found];

  const lifts = [admin.setReserveFreeze(asset, false)];
  return [...ofPause, { asset, setting: "frozen", isEndedBy: matchCalls(...lifts), lifts, included: found }];
}
