import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readOptionalViews, readView, readViews, silence } from "../../chain/views.ts";
import { decodeCall } from "../../lib/abi-decoder.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { percent } from "../../lib/words.ts";
import { matchCalls } from "../controls.ts";
import type { Controls, EventArguments, HoldSwitch, ReadChanges, SetSwitch, Switch } from "../controls.ts";
import { comptrollerAbi, marketAbi, venusAbi } from "./abi.ts";
import { groupByAsset, readComptroller, unitOf } from "./markets.ts";
import type { Comptroller, Market } from "./markets.ts";
import { readEModeRatios } from "./venus.ts";

const adminAbi = new Abi([
  "function _setActionsPaused(address[] markets, uint8[] actions, bool paused)",
  "function _setBorrowPaused(address market, bool paused)",
  "function _setMintPaused(address market, bool paused)",
  "function _setProtocolPaused(bool paused)",
  "function _setSeizePaused(bool paused)",
  "function _setTransferPaused(bool paused)",
  "function setActionsPaused(address[] markets, uint8[] actions, bool paused)",
]);

/** Venus numbers its actions, and Compound names them. */
const BY_NUMBER = [
  "supply-off",
  "withdraw-off",
  "borrowing-off",
  "repay-off",
  "seize-off",
  "liquidation-off",
  "transfer-off",
] as const;
const BY_NAME: Readonly<Record<string, Switch>> = {
  Mint: "supply-off",
  Borrow: "borrowing-off",
  Seize: "liquidation-off",
  Transfer: "transfer-off",
};

const toBps = (mantissa: unknown): number => Math.round(Number(mantissa) / 1e14);

const findMarket = async (address: unknown, pool: Hex, at: PinnedReader): Promise<Market | undefined> =>
  (await readComptroller(pool, at))?.markets.find((market) => market.address === address);

const findAsset = async (market: unknown, pool: Hex, at: PinnedReader): Promise<Hex> =>
  market === undefined ? pool : ((await findMarket(market, pool, at))?.asset ?? (market as Hex));

const readPause: ReadChanges = async ({ market, action, flag }, pool, at) => {
  const setting = typeof action === "string" ? BY_NAME[action] : BY_NUMBER[Number(action)];

  return setting === undefined
    ? []
    : [{ asset: await findAsset(market, pool, at), setting, isSet: flag === true }];
};

const readFactor: ReadChanges = async ({ eMode = 0n, market, from, to }, pool, at) => {
  const asset = await findAsset(market, pool, at);

  return eMode === 0n
    ? [{ asset, setting: "ltv", fromBps: toBps(from), toBps: toBps(to) }]
    : [
        {
          asset,
          setting: "terms",
          words: `set an LTV of ${percent(toBps(to))} in eMode ${Number(eMode)} for`,
          eModeLtv: { eMode: Number(eMode), fromBps: toBps(from), toBps: toBps(to) },
        },
      ];
};

const readThreshold: ReadChanges = async ({ eMode = 0n, market, to }, pool, at) => {
  const where = eMode === 0n ? "" : ` in eMode ${Number(eMode)}`;
  const words = `set a liquidation threshold of ${percent(toBps(to))}${where} for`;

  return [{ asset: await findAsset(market, pool, at), setting: "terms", words }];
};

const toCap =
  (setting: "supply cap" | "borrow cap"): ReadChanges =>
  async ({ market: address, cap }, pool, at) => {
    const market = await findMarket(address, pool, at);
    if (market === undefined)
      return [{ asset: address as Hex, setting: "other", words: `set the ${setting} of` }];

    // A cap of 0 closes a market of Venus, and stands for no cap on Compound.
    const isNone = cap === 0n ? (await readComptroller(pool, at))?.venus === null : Number(cap) >= 2 ** 128;
    return [{ asset: market.asset, setting, tokens: isNone ? Infinity : Number(cap) / unitOf(market) }];
  };

/** No hold stops deposits, so Venus's adapter keeps VAI's mint cap under their number. */
const readHoldSwitch = ({ market, action, flag }: EventArguments): HoldSwitch[] =>
  action === 0n ? [] : [{ kind: Number(action), subject: market as Hex, isSet: flag === true }];

export const compoundV2Controls: Controls = {
  holdSwitches: {
    async name(kind, market, pool, at) {
      const setting = kind === 0 ? undefined : BY_NUMBER[kind];

      return setting === undefined ? [] : [{ asset: await findAsset(market, pool, at), setting }];
    },
    listEmitters: async (pool, at) => [
      pool,
      (await readOptionalView(venusAbi.at(pool).vaiController(), at)) ?? pool,
    ],
    events: {
      "ActionPausedMarket(address market, uint8 action, bool flag)": readHoldSwitch,
      "ActionPausedMarket(address indexed market, uint8 indexed action, bool flag)": readHoldSwitch,
      "NewVAIMintCap(uint256, uint256 cap)": ({ cap }) => [{ kind: 0, isSet: cap === 0n }],
    },
  },
  events: {
    "ActionPaused(string action, bool flag)": readPause,
    "ActionPaused(address market, string action, bool flag)": readPause,
    "ActionPausedMarket(address market, string action, bool flag)": readPause,
    "ActionPausedMarket(address market, uint8 action, bool flag)": readPause,
    "ActionPausedMarket(address indexed market, uint8 indexed action, bool flag)": readPause,
    "ActionProtocolPaused(bool flag)": ({ flag }, pool) => [
      { asset: pool, setting: "paused", isSet: flag === true },
    ],
    "NewCollateralFactor(address market, uint256 from, uint256 to)": readFactor,
    "NewCollateralFactor(address indexed market, uint256 from, uint256 to)": readFactor,
    "NewCollateralFactor(uint96 indexed eMode, address indexed market, uint256 from, uint256 to)": readFactor,
    "NewLiquidationThreshold(address market, uint256, uint256 to)": readThreshold,
    "NewLiquidationThreshold(uint96 indexed eMode, address indexed market, uint256, uint256 to)":
      readThreshold,
    "NewSupplyCap(address indexed market, uint256 cap)": toCap("supply cap"),
    "NewBorrowCap(address indexed market, uint256 cap)": toCap("borrow cap"),
  },

  async readSwitches(pool, at) {
    const comptroller = await readComptroller(pool, at);
    if (comptroller === null) throw silence(comptrollerAbi.at(pool).getAllMarkets());

    const groups = groupByAsset(comptroller.markets.filter(({ isListed }) => isListed));
    const ofAssets = groups.map((markets) => readAssetSwitches(pool, comptroller, markets, at));

    const switches = (await Promise.all([readPoolSwitches(pool, comptroller, at), ...ofAssets])).flat();
    const ofVai = comptroller.venus === "core" ? await describeVaiReopening(pool, at) : [];

    return switches.map((one) =>
      one.setting === "borrowing-off" && ofVai[0] !== undefined
        ? { ...one, calls: [...(one.calls ?? []), ...ofVai], leftOut: ofVai[0] }
        : one,
    );
  },
};

/** Minting VAI is borrowing too, and the guardian stops both together. */
async function describeVaiReopening(pool: Hex, at: PinnedReader): Promise<string[]> {
  const minter = await readView(venusAbi.at(pool).vaiController(), at);
  if ((await readOptionalView(venusAbi.at(minter).mintCap(), at)) !== 0n) return [];

  return [
    `setMintCap(CAP) on the VAI controller ${minter}, if the restriction's transaction has a NewVAIMintCap event`,
  ];
}

async function readPoolSwitches(pool: Hex, { venus }: Comptroller, at: PinnedReader): Promise<SetSwitch[]> {
  const its = comptrollerAbi.at(pool);
  const [[isPaused], others] = await Promise.all([
    readOptionalViews([venusAbi.at(pool).protocolPaused()], at),
    venus === null ? readViews([its.seizeGuardianPaused(), its.transferGuardianPaused()], at) : [],
  ]);

  const setters = [
    ["paused", "_setProtocolPaused"],
    ["liquidation-off", "_setSeizePaused"],
    ["transfer-off", "_setTransferPaused"],
  ] as const;
  return setters
    .filter((_, place) => [isPaused, ...others][place] === true)
    .map(([setting, setter]) => ({
      asset: pool,
      setting,
      calls: [`${setter}(false) on the comptroller ${pool}`],
      isEndedBy: matchCalls(adminAbi.at(pool)[setter](false)),
      lifts: [adminAbi.at(pool)[setter](false)],
    }));
}

/** A switch counts if it is set in all markets of the asset. Without supply and borrowing, the asset is frozen. */
async function readAssetSwitches(
  pool: Hex,
  { venus }: Comptroller,
  markets: readonly [Market, ...Market[]],
  at: PinnedReader,
): Promise<SetSwitch[]> {
  const each = await Promise.all(markets.map((market) => readMarketSwitches(pool, venus, market, at)));
  const set = (each[0] ?? [])
    .filter(({ setting }) => each.every((its) => its.some((one) => one.setting === setting)))
    .map((first): SetSwitch => {
      const same = each.flat().filter(({ setting }) => setting === first.setting);

      return {
        ...first,
        calls: same.flatMap(({ calls = [] }) => calls),
        ...(first.lifts && { lifts: same.flatMap(({ lifts = [] }) => lifts) }),
        ...(first.isEndedBy && { isEndedBy: (call) => same.some(({ isEndedBy }) => isEndedBy?.(call)) }),
        ...(first.namedAs && { namedAs: same.flatMap(({ namedAs = [] }) => namedAs) }),
      };
    });

  const supply = set.find(({ setting }) => setting === "supply-off");
  const borrowing = set.find(({ setting }) => setting === "borrowing-off");
  if (supply?.isEndedBy === undefined || borrowing === undefined) return set;

  const included = ["supply-off", "borrowing-off", ...(venus === null ? [] : ["ltv-zero", "emode-off"])];
  const rest = set.filter(({ setting }) => !included.includes(setting));
  const { asset, isEndedBy, lifts = [] } = supply;
  const others = set.filter((one) => one !== supply && !rest.includes(one));

  return [{ asset, setting: "frozen", isEndedBy, lifts, included: others }, ...rest];
}

async function readMarketSwitches(
  pool: Hex,
  venus: Comptroller["venus"],
  market: Market,
  at: PinnedReader,
): Promise<SetSwitch[]> {
  const { address, asset } = market;
  const rows =
    venus === null ? listCompoundSwitches(pool, address) : listVenusSwitches(pool, address, venus === "core");
  const [flags, debt] = await Promise.all([
    readViews(
      rows.map(({ view }) => view),
      at,
    ),
    readView(marketAbi.at(address).totalBorrows(), at),
  ]);

  const set = rows
    .filter((_, place) => flags[place])
    .map(({ setting, words, isEndedBy, lift }): SetSwitch => ({
      asset,
      setting,
      mayBeUsual: setting === "borrowing-off" && debt === 0n,
      calls: [`${words} on the comptroller ${pool}`],
      isEndedBy,
      lifts: [lift],
      ...(setting === "borrowing-off" && venus === null && { isShared: true }),
    }));

  return [...set, ...(await readZeroFactors(pool, venus, market, at))];
}

async function readZeroFactors(
  pool: Hex,
  venus: Comptroller["venus"],
  { address, asset, collateralFactor, threshold = 0n }: Market,
  at: PinnedReader,
): Promise<SetSwitch[]> {
  const closed = (venus === "core" ? await readEModeRatios(pool, address, at) : []).filter(
    (ratios) => ratios.collateralFactor === 0n && ratios.threshold > 0n,
  );
  const zeroed = closed.map(({ eMode }) => ({ parameter: "ltv", eMode }) as const);
  const ofEModes = closed.map(
    (ratios) =>
      `setCollateralFactor(${ratios.eMode}, ${address}, E_MODE_FACTOR, ${ratios.threshold}) on the comptroller ${pool}`,
  );
  if (collateralFactor > 0n)
    return ofEModes.length === 0
      ? []
      : [{ asset, setting: "emode-off", calls: ofEModes, zeroed, namedAs: [address] }];

  const call =
    venus === null
      ? `_setCollateralFactor(${address}, FACTOR)`
      : `setCollateralFactor(${address}, FACTOR, ${threshold})`;
  return [
    {
      asset,
      setting: "ltv-zero",
      mayBeUsual: threshold === 0n,
      calls: [`${call} on the comptroller ${pool}`, ...ofEModes],
      zeroed: [{ parameter: "ltv" }, ...zeroed],
      namedAs: [address],
    },
  ];
}

interface MarketSwitch {
  readonly setting: Switch;
  readonly view: View<boolean>;
  readonly words: string;
  readonly lift: Call;
  readonly isEndedBy: (call: Call) => boolean;
}

function listCompoundSwitches(pool: Hex, market: Hex): MarketSwitch[] {
  const rows = [
    ["supply-off", "mintGuardianPaused", "_setMintPaused"],
    ["borrowing-off", "borrowGuardianPaused", "_setBorrowPaused"],
  ] as const;

  return rows.map(([setting, getter, setter]) => ({
    setting,
    view: comptrollerAbi.at(pool)[getter](market),
    words: `${setter}(${market}, false)`,
    lift: adminAbi.at(pool)[setter](market, false),
    isEndedBy: matchCalls(adminAbi.at(pool)[setter](market, false)),
  }));
}

/** The guardian stops leaving a market, which is action 8, together with withdrawals. */
const listVenusSwitches = (pool: Hex, market: Hex, isCore: boolean): MarketSwitch[] =>
  BY_NUMBER.map((setting, action) => ({
    setting,
    view: venusAbi.at(pool).actionPaused(market, action),
    words: `${isCore ? "_" : ""}setActionsPaused([${market}], [${action}${setting === "withdraw-off" ? ", 8" : ""}], false)`,
    lift: adminAbi
      .at(pool)
      [isCore ? "_setActionsPaused" : "setActionsPaused"](
        [market],
        setting === "withdraw-off" ? [action, 8] : [action],
        false,
      ),
    isEndedBy: ({ target, data }) => target === pool && isUnpausing(data, market, action),
  }));

/** A proposal may hold any bytes. */
function isUnpausing(data: Hex, market: Hex, action: number): boolean {
  const [markets, actions, paused] = decodeCall(adminAbi, data) ?? [];

  return (
    paused === false && (markets as Hex[]).includes(market) && (actions as bigint[]).includes(BigInt(action))
  );
}
