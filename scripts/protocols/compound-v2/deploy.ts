import { ZeroAddress } from "ethers";
import type { BaseContract } from "ethers";
import { DeployError } from "../../planning/errors.ts";
import type { Chain } from "../../planning/chain.ts";
import { checkMarkets, describeUnpausable, listAdvice, listNotices } from "./checks.ts";
import { chooseCappedMarket, listMarketsOf, NATIVE, openPool } from "./pool.ts";
import type { CompoundV2Addresses, Pool } from "./pool.ts";
import { openCompoundV2Prices } from "./prices.ts";
import { requireKnownSupplyCaps } from "./supply-caps.ts";
import { requireCaps, requirePauses, requireUsage } from "./variant.ts";
import type { Adapters } from "../../planning/core.ts";
import { differencesOf } from "../../planning/differences.ts";
import { addressFrom, grantOf, orNull, requireOffered, toCall } from "../../planning/listings.ts";
import type { Reviewed } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";
import { addressOf } from "../../planning/plan.ts";
import type { Call, Plan, Step } from "../../planning/plan.ts";
import type { CapValue, Deployed, Protocol } from "../deploy.ts";
import { findKind } from "../venus/pool.ts";

const NAME = "Compound v2";
const PAUSE_ADAPTER = "CompoundV2PauseAdapter";
const CAP_ADAPTER = "CompoundV2CapAdapter";

/** What each market adds to a guardian's policy, which tries every rung before it is set. */
const REHEARSAL_GAS_PER_MARKET = 100_000;

/** The comptroller's roles, by the names of their getters. */
const ROLES = {
  pauseGuardian: {
    words: "pause guardian",
    setter: "_setPauseGuardian",
    adapter: "pause adapter",
    use: "the guardian stops borrowing in all markets when its policy asks for it",
  },
  borrowCapGuardian: {
    words: "borrow cap guardian",
    setter: "_setBorrowCapGuardian",
    adapter: "cap adapter",
    use: "borrow caps trail usage within their policies",
  },
  supplyCapGuardian: {
    words: "supply cap guardian",
    setter: "_setSupplyCapGuardian",
    adapter: "cap adapter",
    use: "supply caps trail usage within their policies",
  },
} as const;

type Role = keyof typeof ROLES;

/** For each role that the policies use: whom its present holder obeys, or null if that holder is no adapter. */
type Masters = ReadonlyMap<Role, string | null>;

/** A pool of Compound v2 or of a fork. */
export async function onCompoundV2(
  reader: Plan,
  addresses: CompoundV2Addresses,
  reviewed: Reviewed,
  rpc: Chain["rpc"] | undefined,
): Promise<Protocol> {
  checkParameters(addresses, reviewed);

  if ((await findKind(reader, addresses.comptroller)) !== null)
    throw new ParametersError(
      `compoundV2.comptroller is a pool of today's Venus: name it as "venus": { "comptroller": "${addresses.comptroller}" }.`,
    );

  const pool = await openPool(reader, addresses, reviewed);
  const roles = listUsedRoles(reviewed);
  await requireVariant(pool, roles, rpc);

  const masters = new Map<Role, string | null>();
  for (const role of roles) masters.set(role, await readMaster(pool, role));

  return {
    name: NAME,
    address: addresses.comptroller,
    admin: pool.admin,
    contracts: { Comptroller: pool.comptroller.contract },
    target: addresses.comptroller,
    tokens: reviewed.tokens,
    feeds: reviewed.feeds,
    pools: [addresses.comptroller],
    reader: "compoundV2",
    writesNothingOff: true,
    rehearsalGas: REHEARSAL_GAS_PER_MARKET * pool.markets.length,
    // An adapter knows the former guardians for good, and the cap adapter its markets.
    revise: ({ [PAUSE_ADAPTER]: ofPauses, [CAP_ADAPTER]: ofCaps }) =>
      Promise.resolve({
        ...(ofPauses && { [PAUSE_ADAPTER]: { ...ofPauses, isPinned: false } }),
        ...(ofCaps && { [CAP_ADAPTER]: { ...ofCaps, isPinned: false } }),
      }),
    createAdapters: (plan, { guardian }) => createPauseAdapter(plan, pool, masters, guardian),
    createCapAdapter: (plan, caps) => createCapAdapter(plan, pool, masters, caps),
    openPriceSources: () => openCompoundV2Prices(pool),
    checkMarkets: async (markets) => {
      const [unpausable] = await describeUnpausable(pool);
      if (unpausable !== undefined)
        throw new DeployError(`The guardian cannot work on this pool, because ${unpausable}.`);

      await checkMarkets(pool, markets);
    },
    checkRoles: async (deployed) => [
      ...(await checkRoles(pool, roles, deployed)),
      ...(await describeUnpausable(pool)),
    ],
    listCapCalls: (cap) => Promise.resolve([callToSetCap(pool, cap)]),
    advice: () => listAdvice(pool),
    listNotices: () => listNotices(pool),
  };
}

/** Usage must stay below a cap, so the cap is one more than its limit. */
function callToSetCap(pool: Pool, { symbol, side, limit }: CapValue): Call {
  const setter = side === "supply" ? "_setMarketSupplyCaps" : "_setMarketBorrowCaps";

  return toCall(pool.calls[setter]([chooseCappedMarket(pool, symbol)], [limit + 1n]));
}

/** Refuses what no fork offers. */
function checkParameters(addresses: CompoundV2Addresses, reviewed: Reviewed): void {
  const { parameters, tokens } = reviewed;
  const { caps = {}, ...withoutCaps } = parameters;
  requireOffered({ ...reviewed, parameters: withoutCaps }, NAME, ["borrowOff", "freeze", "pause"]);

  if (parameters.bonds && tokens[parameters.bonds.token] === NATIVE)
    throw new ParametersError(
      "bonds.token names the chain's own currency: name a reserve that is an ERC-20 token.",
    );

  const unused = Object.keys(addresses.markets ?? {}).find((symbol) => caps[symbol] === undefined);
  if (unused !== undefined)
    throw new ParametersError(
      `compoundV2.markets.${unused} has no policy in "caps": add one, or remove that key.`,
    );
}

function listUsedRoles({ parameters }: Reviewed): readonly Role[] {
  const caps = Object.values(parameters.caps ?? {});
  const roles: Role[] = [];

  if (guardiansIn(parameters).length > 0) roles.push("pauseGuardian");
  if (caps.some(({ borrow }) => borrow !== null)) roles.push("borrowCapGuardian");
  if (caps.some(({ supply }) => supply !== null)) roles.push("supplyCapGuardian");

  return roles;
}

async function requireVariant(
  pool: Pool,
  roles: readonly Role[],
  rpc: Chain["rpc"] | undefined,
): Promise<void> {
  const { guardian, caps = {} } = pool.reviewed.parameters;
  const [market] = pool.markets;
  if (market === undefined)
    throw new ParametersError(
      `compoundV2.comptroller (${pool.addresses.comptroller}) lists no market: correct it.`,
    );

  for (const symbol of Object.keys(guardian)) listMarketsOf(pool, symbol);
  if (roles.includes("pauseGuardian")) await requirePauses(pool, market.address);
  if (roles.includes("borrowCapGuardian")) await requireCaps(pool, "borrow", market.address);
  for (const symbol of Object.keys(caps)) await requireUsage(pool, symbol, chooseCappedMarket(pool, symbol));
  if (!roles.includes("supplyCapGuardian")) return;

  await requireCaps(pool, "supply", market.address);
  if (rpc === undefined)
    throw new TypeError("Supply caps on Compound v2 must be tried: give openProtocol an rpc.");
  await requireKnownSupplyCaps(pool, rpc);
}

/** Refuses a holder that is neither an adapter nor the one that was reviewed, because it would lose its power. */
async function readMaster(
  { reader, addresses, comptroller, calls }: Pool,
  role: Role,
): Promise<string | null> {
  const holder = await comptroller.askAddress(calls[role]());
  if (holder === (addresses[role] ?? ZeroAddress)) return null;

  const ofPauses = reader.at(PAUSE_ADAPTER, holder);
  const ofCaps = reader.at(CAP_ADAPTER, holder);
  const master = await orNull(
    role === "pauseGuardian"
      ? ofPauses.formerGuardian().then(() => ofPauses.guardian())
      : ofCaps.formerBorrowCapGuardian().then(() => ofCaps.caps()),
  );
  if (master !== null) return master;

  throw new ParametersError(
    `The pool's ${ROLES[role].words} is ${holder}: review that, then set compoundV2.${role} to it.`,
  );
}

function createPauseAdapter(plan: Plan, pool: Pool, masters: Masters, guardian: BaseContract): Adapters {
  const { comptroller, pauseGuardian } = pool.addresses;
  const pauseAdapter = plan.create(PAUSE_ADAPTER, [comptroller, guardian, pauseGuardian]);

  return {
    collateralAdapter: plan.at("ICollateralAdapter", ZeroAddress),
    pauseAdapter,
    grants: listGrants(pool, masters, ["pauseGuardian"], pauseAdapter, guardian),
  };
}

function createCapAdapter(plan: Plan, pool: Pool, masters: Masters, caps: BaseContract) {
  const { comptroller, borrowCapGuardian = ZeroAddress, supplyCapGuardian = ZeroAddress } = pool.addresses;
  const symbols = Object.keys(pool.reviewed.parameters.caps ?? {});
  const markets = symbols.map((symbol) => chooseCappedMarket(pool, symbol)).sort();

  const adapter = plan.create(CAP_ADAPTER, [
    comptroller,
    caps,
    markets,
    masters.has("supplyCapGuardian"),
    borrowCapGuardian,
    supplyCapGuardian,
  ]);

  return {
    adapter,
    grants: listGrants(pool, masters, ["borrowCapGuardian", "supplyCapGuardian"], adapter, caps),
  };
}

/** The admin's calls that give an adapter those of these roles that the policies use. */
function listGrants(
  { admin, addresses, comptroller, calls }: Pool,
  masters: Masters,
  roles: readonly Role[],
  adapter: BaseContract,
  master: BaseContract,
): readonly Step[] {
  const grant = (role: Role): Step => {
    const { words, setter, adapter: name, use } = ROLES[role];
    const former = addresses[role] ?? ZeroAddress;
    const reason = former === ZeroAddress ? use : `${use}, and ${former} keeps its power through the adapter`;

    const step = grantOf(
      [`Make the ${name} the ${words}`, reason],
      admin,
      calls[setter](addressOf(adapter)),
      async () => (await comptroller.askAddress(calls[role]())) === addressOf(adapter),
    );
    return { ...step, replaces: masters.get(role) === addressOf(master) };
  };

  return roles.filter((role) => masters.has(role)).map(grant);
}

async function checkRoles(
  { reader, calls }: Pool,
  used: readonly Role[],
  { pauseAdapter, caps }: Deployed<Adapters>,
): Promise<readonly string[]> {
  const differences: string[] = [];

  for (const role of Object.keys(ROLES) as Role[]) {
    const adapter = role === "pauseGuardian" ? pauseAdapter : caps?.adapter;
    if (adapter === undefined) continue;

    const isHeld = (await addressFrom(reader, calls[role]())) === addressOf(adapter);
    differences.push(
      ...differencesOf(used.includes(role), isHeld, `${ROLES[role].adapter}.${ROLES[role].words}`),
    );
  }

  return differences;
}
