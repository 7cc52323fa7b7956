import { getAddress, ZeroAddress, keccak256 } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import { requireRatios } from "../../planning/calm-values.ts";
import { DeployError } from "../../planning/errors.ts";
import { differencesOf } from "../../planning/differences.ts";
import { requireNoHold } from "../../planning/holds.ts";
import type { CoreContracts } from "../../planning/core.ts";
import {
  addressFrom,
  answerOf,
  orNull,
  checkDecimals,
  checkPrice,
  grantOf,
  lentReserve,
  named,
  planRevocation,
  requireOffered,
  toCall,
} from "../../planning/listings.ts";
import type { Reviewed } from "../../planning/listings.ts";
import type { CollateralMarket } from "../../planning/markets.ts";
import { ParametersError } from "../../planning/parameters.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";
import { addressOf } from "../../planning/plan.ts";
import type { Plan, Step } from "../../planning/plan.ts";
import type { PriceSources } from "../../planning/price-sources.ts";
import type { Protocol } from "../deploy.ts";

/** What is asked of Compound's contracts: no build of them is needed for it. */
const ABI = new Abi([
  "function baseToken() view returns (address)",
  "function baseTokenPriceFeed() view returns (address)",
  "function checker() view returns (address)",
  "function deployAndUpgradeTo(address configurator, address comet)",
  "function factory(address comet) view returns (address)",
  "function getAssetInfoByAddress(address asset) view returns (uint8, address, address priceFeed, uint64, uint64 borrowFactor, uint64 liquidateFactor, uint64, uint128)",
  // The first words of a long answer.
  "function getConfiguration(address comet) view returns (uint256 offset, address governor, address pauseGuardian)",
  "function getPrice(address priceFeed) view returns (uint256)",
  "function governor() view returns (address)",
  "function isBorrowersWithdrawPaused() view returns (bool)",
  "function marketAdminPermissionChecker() view returns (address)",
  "function owner() view returns (address)",
  "function pauseGuardian() view returns (address)",
  "function setAdmission(address admin, bool isAdmitted)",
  "function setBaseTokenPriceFeed(address comet, address priceFeed)",
  "function setMarketAdminPermissionChecker(address checker)",
  "function setPauseGuardian(address comet, address pauseGuardian)",
  "function updateAssetPriceFeed(address comet, address asset, address priceFeed)",
]);

/** `comet` in the parameters. */
export interface CometAddresses {
  readonly market: string;
  readonly configurator: string;
  readonly proxyAdmin: string;
  /** The market's own pause guardian, which keeps its role through the guardian's adapter. */
  readonly pauseGuardian: string;
}

const NAME = "Compound v3";
const [ADMINS, WRITER, PAUSER] = [
  "CometMarketAdmins",
  "CometV3CollateralAdapter",
  "CometV3PauseAdapter",
] as const;
/** Compound builds the market's implementation anew. */
const UPGRADE_GAS = 5_000_000;
const FACTOR_PER_BPS = 10n ** 14n;

async function openMarket(reader: Plan, addresses: CometAddresses, reviewed: Reviewed) {
  const comet = named(reader, addresses.market, ABI, "comet.market", "market of Compound v3");
  const configurator = named(reader, addresses.configurator, ABI, "comet.configurator", "Configurator");
  const proxyAdmin = named(reader, addresses.proxyAdmin, ABI, "comet.proxyAdmin", "proxy admin");
  const lent = lentReserve(reviewed, await comet.askAddress(ABI.at(addresses.market).baseToken()));
  const factory = await configurator.askAddress(ABI.at(addresses.configurator).factory(addresses.market));
  if (factory === ZeroAddress)
    throw new ParametersError(
      `comet.configurator does not know the market ${addresses.market}: correct one of the two.`,
    );
  const permits =
    (await addressFrom(reader, ABI.at(addresses.configurator).marketAdminPermissionChecker())) ?? ZeroAddress;
  if (permits === ZeroAddress && Object.keys(reviewed.parameters.steward).length > 0)
    throw new ParametersError(
      'This Configurator knows no market admin, the role that the steward needs: leave "steward" empty.',
    );
  const [admin, owner] = [
    await configurator.askAddress(ABI.at(addresses.configurator).governor()),
    await proxyAdmin.askAddress(ABI.at(addresses.proxyAdmin).owner()),
  ];
  if (admin !== owner)
    throw new ParametersError(
      `comet.proxyAdmin belongs to ${owner}, the Configurator to ${admin}: correct one of the two.`,
    );
  /** Compound's own permission contract, where a `CometMarketAdmins` stands before it already. */
  const behind = await addressFrom(reader, ABI.at(permits).checker());
  return {
    reader,
    addresses,
    reviewed,
    comet,
    configurator,
    proxyAdmin,
    lent,
    factory,
    admin,
    permits,
    behind,
  };
}

type Market = Awaited<ReturnType<typeof openMarket>>;

/** A market of Compound v3. */
export async function onComet(
  reader: Plan,
  addresses: CometAddresses,
  reviewed: Reviewed,
): Promise<Protocol> {
  const market = await openMarket(reader, addresses, reviewed);
  const { comet, configurator, proxyAdmin, admin } = market;
  const stopsBorrowers =
    (await answerOf(reader, ABI.at(addresses.market).isBorrowersWithdrawPaused())) !== null;
  requireOffered(reviewed, NAME, stopsBorrowers ? ["borrowOff", "freeze", "pause"] : ["freeze", "pause"]);
  const pauser = await comet.askAddress(ABI.at(addresses.market).pauseGuardian());
  const standing = reader.at(PAUSER, pauser);
  const [multisig, obeys] = [await orNull(standing.multisig()), await orNull(standing.guardian())];
  if (multisig === null && pauser !== addresses.pauseGuardian)
    throw new ParametersError(
      `The market's pause guardian is ${pauser}: review that, then correct comet.pauseGuardian.`,
    );
  return {
    name: NAME,
    address: addresses.market,
    admin,
    contracts: {
      Comet: comet.contract,
      Configurator: configurator.contract,
      ProxyAdmin: proxyAdmin.contract,
    },
    target: addresses.market,
    tokens: reviewed.tokens,
    feeds: reviewed.feeds,
    pools: [addresses.market],
    lossFeed: "CometLossFeed",
    reader: "comet",
    keepsWholeTokens: true,
    canHold: true,
    revise: (recorded) => revise(market, recorded),
    createAdapters: (plan, masters) => createAdapters(plan, market, masters, { pauser, obeys }),
    openPriceSources: () => Promise.resolve(describePriceSources(market)),
    checkMarkets: (markets) => checkMarkets(market, markets),
    checkRoles: async ({ collateralAdapter, pauseAdapter }) => {
      const [writes, pauses] = usesOf(reviewed);
      const [first = ZeroAddress] = Object.values(reviewed.tokens);
      const bits = await reader.at(WRITER, addressOf(collateralAdapter)).adjustable(addresses.market, first);
      const isPauser =
        (await comet.askAddress(ABI.at(addresses.market).pauseGuardian())) === addressOf(pauseAdapter);
      return [
        ...differencesOf(writes, bits !== 0n, "collateral adapter.market admin"),
        ...differencesOf(pauses, isPauser, "pause adapter.pause guardian"),
      ];
    },
    listRevocations: (adapter) => (market.behind === null ? [] : [planDismissal(market, adapter)]),
    advice: () =>
      Promise.resolve(
        usesOf(reviewed)[1]
          ? [
              "A rung closes the whole market, and from a freeze on lenders cannot withdraw. Where the market has deactivateCollateral, a freeze stops only that collateral, and only the governor can lift it.",
            ]
          : [],
      ),
  };
}

const usesOf = ({ parameters }: Reviewed) =>
  [Object.keys(parameters.steward).length > 0, guardiansIn(parameters).length > 0] as const;

/** All markets of a chain share one `CometMarketAdmins`. An adapter knows its market's factory and pause guardian for good. */
const revise = async (
  { reader, permits, behind, factory }: Market,
  recorded: Parameters<NonNullable<Protocol["revise"]>>[0],
) => {
  const [writer, pauser] = [recorded[WRITER], recorded[PAUSER]];
  const isOutdated = writer !== undefined && (await reader.at(WRITER, writer.address).factory()) !== factory;
  return {
    ...(behind !== null && { [ADMINS]: { address: permits, constructorArguments: "", isPinned: true } }),
    ...(isOutdated && { [WRITER]: { salt: keccak256(factory) } }),
    ...(pauser && { [PAUSER]: { ...pauser, isPinned: false } }),
  };
};

/** `pauser` is the market's pause guardian now, and `obeys` its guardian; null if it is no adapter. */
function createAdapters(
  plan: Plan,
  market: Market,
  { steward, guardian }: Pick<CoreContracts, "steward" | "guardian">,
  { pauser, obeys }: { readonly pauser: string; readonly obeys: string | null },
) {
  const { market: comet, configurator, proxyAdmin, pauseGuardian } = market.addresses;
  const [writes, pauses] = usesOf(market.reviewed);
  const collateralAdapter = plan.create(WRITER, [comet, configurator, proxyAdmin, steward]);
  const { holds } = market.reviewed.parameters;
  const pauseAdapter = holds
    ? plan.create("CometV3HoldingAdapter", [comet, guardian, pauseGuardian, holds.hoursPerWeek])
    : plan.create(PAUSER, [comet, guardian, pauseGuardian]);
  const replaces = obeys === addressOf(guardian);
  const handOver = pauserSteps(market, addressOf(pauseAdapter));
  const checked = obeys === null ? handOver : requireNoHold(market.reader, pauser, handOver);
  const grants = [
    ...(writes ? admissionSteps(plan, market, addressOf(collateralAdapter)) : []),
    ...(pauses ? checked.map((step) => ({ ...step, replaces })) : []),
  ];
  return { collateralAdapter, pauseAdapter, grants };
}

function admissionSteps(plan: Plan, market: Market, adapter: string): readonly Step[] {
  const { reader, admin, addresses, permits, behind } = market;
  const admins = plan.create(ADMINS, [behind ?? permits]);
  const why = "Compound's own permission contract admits one market admin, who stays";
  return [
    ...Object.entries({ Configurator: addresses.configurator, "proxy admin": addresses.proxyAdmin }).map(
      ([name, address]) =>
        grantOf(
          [`Let the ${name} admit several market admins`, why],
          admin,
          ABI.at(address).setMarketAdminPermissionChecker(addressOf(admins)),
          async () =>
            (await addressFrom(reader, ABI.at(address).marketAdminPermissionChecker())) === addressOf(admins),
        ),
    ),
    grantOf(
      [
        "Admit the collateral adapter as market admin",
        "the steward changes borrow factors and supply caps within its policies. For that, the adapter gets the right to upgrade the market to what Compound's factory builds",
      ],
      admin,
      ABI.at(addressOf(admins)).setAdmission(adapter, true),
      () => admins.isAdmitted(adapter),
    ),
  ];
}

function planDismissal({ reader, admin, permits }: Market, adapter: string): Step {
  const call = ABI.at(permits).setAdmission(adapter, false);
  const holds = (): Promise<boolean> => reader.at(ADMINS, permits).isAdmitted(adapter);

  return planRevocation({ role: "the market admin's role", adapter, admin }, call, holds);
}

const planUpgrade = ({ admin, addresses }: Market, staged: string, isDone: Step["isDone"]): Step =>
  grantOf(
    [
      "Upgrade the market",
      `that brings ${staged} into force, with all else that is staged in the Configurator, and the version that its factory builds`,
    ],
    admin,
    ABI.at(addresses.proxyAdmin).deployAndUpgradeTo(addresses.configurator, addresses.market),
    isDone,
    UPGRADE_GAS,
  );

function describePriceSources(market: Market): PriceSources {
  const { admin, addresses, lent } = market;
  const comet = ABI.at(addresses.market);
  const configurator = ABI.at(addresses.configurator);

  return {
    admin,
    contracts: {},
    locate: (symbol, token) =>
      Promise.resolve(
        symbol === lent.symbol
          ? {
              question: toCall(comet.baseTokenPriceFeed()),
              index: 0,
              callToSet: (source) => toCall(configurator.setBaseTokenPriceFeed(addresses.market, source)),
            }
          : {
              question: toCall(comet.getAssetInfoByAddress(token)),
              index: 2,
              callToSet: (source) =>
                toCall(configurator.updateAssetPriceFeed(addresses.market, token, source)),
            },
      ),
    planUpgrade: (isDone) => planUpgrade(market, "the bounds", isDone),
  };
}

function pauserSteps(market: Market, adapter: string): readonly Step[] {
  const { admin, addresses, comet, configurator } = market;
  const staged = async () =>
    getAddress(
      (await configurator.ask(ABI.at(addresses.configurator).getConfiguration(addresses.market)))
        .pauseGuardian,
    );
  return [
    grantOf(
      [
        "Stage the pause adapter as pause guardian",
        `the guardian closes the market when its policy asks for it, and ${addresses.pauseGuardian} goes on through the adapter`,
      ],
      admin,
      ABI.at(addresses.configurator).setPauseGuardian(addresses.market, adapter),
      async () => (await staged()) === adapter,
    ),
    planUpgrade(
      market,
      "the pause guardian",
      async () => (await comet.askAddress(ABI.at(addresses.market).pauseGuardian())) === adapter,
    ),
  ];
}

async function checkMarkets({ reader, reviewed, comet, lent }: Market, markets: readonly CollateralMarket[]) {
  await checkDecimals(reader, reviewed);
  const ask = ABI.at(addressOf(comet.contract));
  for (const market of markets) {
    const { symbol, asset } = market;
    const info = await answerOf(reader, ask.getAssetInfoByAddress(asset));
    if (info === null)
      throw new DeployError(
        `${symbol} is no collateral of this market: correct reserves.${symbol}.token, or remove its policies.`,
      );
    const [own, base] = [info.priceFeed, await comet.ask(ask.baseTokenPriceFeed())];
    const inLent = Number(await comet.ask(ask.getPrice(own))) / Number(await comet.ask(ask.getPrice(base)));
    await checkPrice(reader, market, lent, inLent);
    requireRatios(market, reviewed.parameters, {
      ltv: info.borrowFactor / FACTOR_PER_BPS,
      threshold: info.liquidateFactor / FACTOR_PER_BPS,
      words: ["a borrow factor", "a liquidate factor"],
    });
  }
}
