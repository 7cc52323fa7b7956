// Plans Breakwater's adapters on Venus's core pool or on an isolated pool.
import type { BaseContract } from "ethers";
import { ZeroAddress } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import { inBps } from "../../../committee/pool/probes.ts";
import { thresholdAbi, venusAbi } from "../../../committee/pool/compound-v2/abi.ts";
import { requireRatios } from "../../planning/calm-values.ts";
import { checkMarkets, describeUncapped } from "../compound-v2/checks.ts";
import { chooseCappedMarket, listMarketsOf, NATIVE } from "../compound-v2/pool.ts";
import type { Adapters, CoreContracts } from "../../planning/core.ts";
import { grantOf, planRevocation, toCall } from "../../planning/listings.ts";
import type { Reviewed } from "../../planning/listings.ts";
import type { CollateralMarket } from "../../planning/markets.ts";
import { ParametersError } from "../../planning/parameters.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";
import type { GuardianParameters } from "../../planning/schemas/policies.ts";
import { addressOf } from "../../planning/plan.ts";
import type { Call, Plan, Step } from "../../planning/plan.ts";
import type { CapValue, Deployed, Protocol } from "../deploy.ts";
import {
  ACCESS_CONTROL,
  findPermission,
  hasPermission,
  listPermissions,
  openVenusPool,
  POWERS,
} from "./pool.ts";
import type { Power, VenusAddresses, VenusPool } from "./pool.ts";

/** What each market adds to a guardian's policy, which tries every rung before it is set. */
const REHEARSAL_GAS_PER_MARKET = 220_000;
const PERMISSION_GAS = 80_000;

const ADAPTERS = {
  pause: {
    name: "pause adapter",
    use: "the guardian stops borrowing or freezes an asset when its policy asks for it",
  },
  collateral: { name: "collateral adapter", use: "the steward moves that parameter within its policies" },
  caps: { name: "cap adapter", use: "those caps trail usage within their policies" },
} as const;

type Adapter = keyof typeof ADAPTERS;

export async function onVenus(
  reader: Plan,
  addresses: VenusAddresses,
  reviewed: Reviewed,
): Promise<Protocol> {
  checkParameters(reviewed);

  const pool = await openVenusPool(reader, addresses, reviewed);
  for (const symbol of Object.keys(reviewed.parameters.guardian)) listMarketsOf(pool, symbol);

  return {
    name: "Venus",
    address: addresses.comptroller,
    admin: pool.admin,
    contracts: { Comptroller: pool.comptroller.contract, AccessControlManager: pool.accessControl.contract },
    target: addresses.comptroller,
    tokens: reviewed.tokens,
    feeds: reviewed.feeds,
    pools: [addresses.comptroller],
    reader: "venus",
    writesNothingOff: true,
    canHold: true,
    rehearsalGas: REHEARSAL_GAS_PER_MARKET * pool.markets.length,
    // These adapters know their markets for good.
    revise: ({ VenusCollateralAdapter: ofSteward, VenusCapAdapter: ofCaps }) =>
      Promise.resolve({
        ...(ofSteward && { VenusCollateralAdapter: { ...ofSteward, isPinned: false } }),
        ...(ofCaps && { VenusCapAdapter: { ...ofCaps, isPinned: false } }),
      }),
    createAdapters: (plan, masters) => createAdapters(plan, pool, masters),
    createCapAdapter: (plan, caps) => {
      const adapter = plan.create(
        "VenusCapAdapter",
        listArguments(pool, reviewed.parameters.caps ?? {}, caps),
      );
      return { adapter, grants: listGrants(pool, "caps", adapter) };
    },
    checkMarkets: async (markets) => {
      await checkMarkets(pool, markets);
      for (const market of markets) await checkRatios(pool, market);
    },
    checkRoles: (deployed) => checkPermissions(pool, deployed),
    listRevocations: (adapter) => listRevocations(pool, adapter),
    listCapCalls: (cap) => listCapCalls(pool, cap),
    advice: async () => [...listAdvice(pool), ...(await describeUncapped(pool))],
    listNotices: () => describeUncapped(pool),
  };
}

/** Refuses what Venus or its adapters do not offer. */
function checkParameters({ parameters, tokens }: Reviewed): void {
  const refuse = (key: string, why: string): never => {
    throw new ParametersError(`${key} is not possible on Venus: ${why}.`);
  };

  if (parameters.bonds && tokens[parameters.bonds.token] === NATIVE)
    refuse("bonds.token", "name a reserve that is an ERC-20 token");
  if (Object.keys(parameters.liquidity ?? {}).length > 0) refuse('"liquidity"', "remove it");

  for (const [symbol, { liquidationThreshold, eModes }] of Object.entries(parameters.steward)) {
    if (liquidationThreshold !== null) refuse(`steward.${symbol}.liquidationThreshold`, "set it to null");
    if ((eModes?.followed.length ?? 0) > 0)
      refuse(`steward.${symbol}.eModes.followed`, 'move them to "left"');
  }

  for (const [symbol, { minGapBps }] of Object.entries(parameters.steward)) {
    const { ltvBps = 0, liquidationThresholdBps = 0 } = parameters.reserves[symbol] ?? {};
    if (ltvBps + minGapBps <= liquidationThresholdBps) continue;

    refuse(
      `steward.${symbol}`,
      "the steward keeps the collateral factor minGapBps below the liquidation threshold. If the two are equal or nearly so, have " +
        "the DAO first lower the factor by 2 percentage points, which liquidates nobody, and draft the policy anew. Otherwise lower minGapBps",
    );
  }

  const policies = Object.entries(parameters.guardian).map<readonly [string, GuardianParameters]>(
    ([symbol, one]) => [`guardian.${symbol}`, one] as const,
  );
  if (parameters.pool) policies.push(["pool.guardian", parameters.pool.guardian]);
  for (const [key, { rungs, emergency }] of policies) {
    if (rungs.ltvZero !== null) refuse(`${key}.rungs.ltvZero`, "set it to null");
    if (rungs.pause !== null)
      refuse(`${key}.rungs.pause`, "a pause stops withdrawals, which no score may do, so set it to null");
    if (emergency?.ceiling === "ltvZero")
      refuse(`${key}.emergency.ceiling`, "name borrowOff, freeze or pause");
  }
}

/** What an adapter needs for the policies, and no more. */
function listUsedPowers({ reviewed: { parameters } }: VenusPool, adapter: Adapter): readonly Power[] {
  if (adapter === "pause") {
    const guardians = guardiansIn(parameters);
    const canFreeze = guardians.some(
      ({ rungs, emergency }) =>
        rungs.freeze !== null || (emergency !== null && emergency.ceiling !== "borrowOff"),
    );
    if (canFreeze) return ["pause", "ltv", "eModeLtv"];

    return guardians.length > 0 ? ["pause"] : [];
  }

  const policies =
    adapter === "collateral"
      ? Object.values(parameters.steward)
      : Object.values(parameters.caps ?? {}).map(({ supply, borrow }) => ({
          ltv: null,
          supplyCap: supply,
          borrowCap: borrow,
        }));
  return (["ltv", "supplyCap", "borrowCap"] as const).filter((power) =>
    policies.some((policy) => policy[power] !== null),
  );
}

function listArguments(pool: VenusPool, policies: object, master: BaseContract): unknown[] {
  const markets = Object.keys(policies).map((symbol) => chooseCappedMarket(pool, symbol));

  return [pool.addresses.comptroller, pool.manager, pool.kind === "core", markets.sort(), master];
}

function createAdapters(
  plan: Plan,
  pool: VenusPool,
  masters: Pick<CoreContracts, "steward" | "guardian">,
): Adapters {
  const { steward, holds } = pool.reviewed.parameters;
  const ofPauses = [pool.addresses.comptroller, pool.kind === "core", masters.guardian];
  const pauseAdapter = holds
    ? plan.create("VenusHoldingAdapter", [...ofPauses, holds.hoursPerWeek])
    : plan.create("VenusPauseAdapter", ofPauses);
  const collateralAdapter =
    Object.keys(steward).length === 0
      ? plan.at("ICollateralAdapter", ZeroAddress)
      : plan.create("VenusCollateralAdapter", listArguments(pool, steward, masters.steward));

  const grants = [
    ...listGrants(pool, "pause", pauseAdapter),
    ...listGrants(pool, "collateral", collateralAdapter),
  ];
  return { collateralAdapter, pauseAdapter, grants };
}

function listGrants(pool: VenusPool, adapter: Adapter, contract: BaseContract): readonly Step[] {
  const { name, use } = ADAPTERS[adapter];
  const account = addressOf(contract);

  return listUsedPowers(pool, adapter)
    .flatMap((power) => listPermissions(pool, power))
    .map((permission) => {
      const { manager, target, signature } = permission;
      const call = ACCESS_CONTROL.at(manager).giveCallPermission(target, signature, account);
      const isDone = (): Promise<boolean> => hasPermission(pool.reader, permission, account);

      return grantOf([`Let the ${name} call ${signature}`, use], pool.admin, call, isDone, PERMISSION_GAS);
    });
}

function listRevocations(pool: VenusPool, adapter: string): readonly Step[] {
  return POWERS.flatMap((power) => listPermissions(pool, power)).map((permission) => {
    const { manager, target, signature } = permission;
    const call = ACCESS_CONTROL.at(manager).revokeCallPermission(target, signature, adapter);
    const holds = (): Promise<boolean> => hasPermission(pool.reader, permission, adapter);

    return planRevocation(
      { role: `the permission for ${signature}`, adapter, admin: pool.admin },
      call,
      holds,
    );
  });
}

const CAP_SETTERS = new Abi([
  "function _setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function _setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function setMarketBorrowCaps(address[] markets, uint256[] caps)",
]);

const SETTER_NAMES = {
  core: { supply: "_setMarketSupplyCaps", borrow: "_setMarketBorrowCaps" },
  isolated: { supply: "setMarketSupplyCaps", borrow: "setMarketBorrowCaps" },
} as const;

async function listCapCalls(pool: VenusPool, { symbol, side, limit }: CapValue): Promise<readonly Call[]> {
  const { reader, admin } = pool;
  const permission = findPermission(pool, `${side}Cap`);
  const { manager, target, signature } = permission;

  const setter = CAP_SETTERS.at(target)[SETTER_NAMES[pool.kind][side]];
  const write = toCall(setter([chooseCappedMarket(pool, symbol)], [limit]));
  if (await hasPermission(reader, permission, admin)) return [write];

  return [
    toCall(ACCESS_CONTROL.at(manager).giveCallPermission(target, signature, admin)),
    write,
    toCall(ACCESS_CONTROL.at(manager).revokeCallPermission(target, signature, admin)),
  ];
}

async function checkPermissions(pool: VenusPool, deployed: Deployed<Adapters>): Promise<readonly string[]> {
  const contracts = {
    pause: deployed.pauseAdapter,
    collateral: deployed.collateralAdapter,
    caps: deployed.caps?.adapter,
  };
  const differences: string[] = [];

  for (const adapter of Object.keys(ADAPTERS) as Adapter[]) {
    const contract = contracts[adapter];
    if (contract === undefined) continue;

    for (const power of POWERS) {
      const isUsed = listUsedPowers(pool, adapter).includes(power);
      for (const permission of listPermissions(pool, power)) {
        if ((await hasPermission(pool.reader, permission, addressOf(contract))) === isUsed) continue;

        const state = isUsed ? "may not call" : "needs no permission to call";
        differences.push(`the ${ADAPTERS[adapter].name} ${state} ${permission.signature}`);
      }
    }
  }

  return differences;
}

/** Refuses a steward's policy that was reviewed for other ratios than the market has. */
async function checkRatios(pool: VenusPool, collateral: CollateralMarket): Promise<void> {
  if (collateral.steward === null) return;

  const { comptroller, addresses, reviewed } = pool;
  const market = chooseCappedMarket(pool, collateral.symbol);
  const live = await (pool.kind === "core"
    ? comptroller.ask(venusAbi.at(addresses.comptroller).poolMarkets(0, market))
    : comptroller.ask(thresholdAbi.at(addresses.comptroller).markets(market)));

  requireRatios(collateral, reviewed.parameters, {
    ltv: inBps(live.collateralFactor),
    threshold: inBps(live.threshold),
    words: ["a collateral factor", "a liquidation threshold"],
  });
}

function listAdvice(pool: VenusPool): readonly string[] {
  const ofGuardian =
    "A freeze sets the asset's collateral factor to 0, so a loan that needs that asset can withdraw no collateral. " +
    "The other rungs stop borrowing in all markets.";
  const ofSteward =
    "A lower collateral factor liquidates nobody, but a loan above it cannot withdraw or transfer any collateral until it is " +
    `partly repaid.${pool.kind === "core" ? " Loans in an e-mode keep that e-mode's factor." : ""}`;

  return [
    ...(listUsedPowers(pool, "pause").length > 0 ? [ofGuardian] : []),
    ...(listUsedPowers(pool, "collateral").includes("ltv") ? [ofSteward] : []),
  ];
}
