import { lowerHex } from "../../../committee/lib/hex.ts";
import { marketOracleAbi, vaultAbi } from "../../../committee/pool/morpho/abi.ts";
import { capIdOf } from "../../../committee/pool/morpho/caps.ts";
import { describeUnprotected } from "../../../committee/pool/morpho/unprotected.ts";
import { askVault } from "../../../committee/pool/morpho/vault.ts";
import type { VaultMarket } from "../../../committee/pool/morpho/vault.ts";
import { findCalmValue } from "../../planning/calm-values.ts";
import { DeployError } from "../../planning/errors.ts";
import { differencesOf } from "../../planning/differences.ts";
import {
  answerOf,
  checkDecimals,
  checkPrice,
  grantOf,
  lentReserve,
  named,
  orNull,
  planRevocation,
  requireOffered,
} from "../../planning/listings.ts";
import type { Reviewed } from "../../planning/listings.ts";
import type { CollateralMarket } from "../../planning/markets.ts";
import { ParametersError } from "../../planning/parameters.ts";
import type { AddressBySymbol } from "../../planning/parameters.ts";
import { addressOf, callOf } from "../../planning/plan.ts";
import type { Plan } from "../../planning/plan.ts";
import type { EventsOf, Protocol } from "../deploy.ts";

const [V1_ADAPTER, V2_ADAPTER] = ["MetaMorphoVaultAdapter", "MorphoVaultV2Adapter"] as const;
/** Of a takeover, for each asset. */
const COPY_GAS = 120_000;
const WHY =
  "steward and guardian lower the vault's caps within their policies, and a freeze takes idle money back";
const WAD_PER_BPS = 10n ** 14n;
/** Morpho's prices are loan tokens for collateral tokens, both in their smallest units, scaled by 10 to this power. */
const PRICE_DECIMALS = 36;

/** What both versions have in common. */
async function openVault(reader: Plan, address: string, version: 1 | 2, reviewed: Reviewed) {
  const [key, what] =
    version === 1 ? ["metaMorpho", "MetaMorpho vault"] : ["morphoVaultV2", "Morpho Vault V2"];
  const state = await askVault(lowerHex(address), (view) => answerOf(reader, view));
  if (state?.version !== version)
    throw new ParametersError(`${key}.vault (${address}) is no ${what} on this chain: correct it.`);
  requireOffered(reviewed, `a ${what}`, ["freeze"]);
  const calls = vaultAbi.at(address);
  const { contract, ask, askAddress } = named(reader, address, vaultAbi, `${key}.vault`, what);
  const lent = lentReserve(reviewed, state.token);
  const common = {
    name: "the vault",
    address,
    admin: await askAddress(calls.owner()),
    contracts: { Vault: contract },
    target: address,
    tokens: reviewed.tokens,
    feeds: reviewed.feeds,
    pools: [address],
    reader: "morpho",
    capDecimals: lent.decimals,
  } as const;
  return { reader, reviewed, state, calls, ask, askAddress, lent, common };
}

type Vault = Awaited<ReturnType<typeof openVault>>;

/** @param own The collateral's markets on Morpho Blue, as far as they are known. */
async function checkCollateral(
  { reader, reviewed, lent }: Vault,
  market: CollateralMarket,
  own: readonly VaultMarket[],
  cap: bigint,
): Promise<void> {
  const { symbol, steward } = market;
  const { decimals = 0, liquidationThresholdBps } = reviewed.parameters.reserves[symbol] ?? {};
  const price = own[0] && (await answerOf(reader, marketOracleAbi.at(own[0].oracle).price()));
  const unit = 10 ** (PRICE_DECIMALS + lent.decimals - decimals);
  await checkPrice(reader, market, lent, typeof price === "bigint" ? Number(price) / unit : null);
  if (steward === null) return;
  const lltvs = own.map(({ lltv }) => Number(lltv / WAD_PER_BPS));
  if (lltvs.length > 0 && !lltvs.includes(liquidationThresholdBps ?? 0))
    throw new DeployError(
      `The LLTV of ${symbol} is ${lltvs.join(" or ")} bps: correct reserves.${symbol}.liquidationThresholdBps.`,
    );
  const tokens = findCalmValue(market, "supplyCap", cap) / 10n ** BigInt(lent.decimals);
  if (tokens >= (reviewed.parameters.steward[symbol]?.supplyCap?.anchorTokens ?? 0)) return;
  throw new DeployError(
    `The vault's cap on ${symbol} is ${tokens} ${lent.symbol}, and no steward raises it: lower steward.${symbol}.supplyCap.anchorTokens to that.`,
  );
}

/** A MetaMorpho vault. `markets` has the id of each collateral's market on Morpho Blue. */
export async function onMetaMorpho(
  reader: Plan,
  { vault: address, markets: ids }: { readonly vault: string; readonly markets: AddressBySymbol },
  reviewed: Reviewed,
): Promise<Protocol> {
  const vault = await openVault(reader, address, 1, reviewed);
  const { state, calls, ask, askAddress, common } = vault;
  const curator = await askAddress(calls.curator());
  const obeys = await orNull(reader.at(V1_ADAPTER, curator).steward());
  const listedOf = (symbol: string): VaultMarket => {
    const collateral = reviewed.tokens[symbol]?.toLowerCase();
    const listed = state.markets.find((one) => one.id === ids[symbol] && one.collateral === collateral);
    if (listed !== undefined) return listed;
    const own = state.markets.filter((one) => one.collateral === collateral).map(({ id }) => id);
    const remedy =
      own.length === 0 ? `it lends against no reserves.${symbol}.token` : `name ${own.join(" or ")}`;
    throw new DeployError(
      `metaMorpho.markets.${symbol} must be the vault's market of that collateral: ${remedy}.`,
    );
  };
  return {
    ...common,
    lossFeed: "MetaMorphoLossFeed",
    // An adapter knows its markets for good.
    revise: ({ [V1_ADAPTER]: adapter }) =>
      Promise.resolve(adapter ? { [V1_ADAPTER]: { ...adapter, isPinned: false } } : {}),
    createAdapters: (plan, { steward, guardian }) => {
      const adapter = plan.create(V1_ADAPTER, [address, Object.values(ids).sort(), steward, guardian]);
      const grant = grantOf(
        ["Make the adapter the vault's curator", `${WHY}. It takes the place of ${curator}`],
        common.admin,
        calls.setCurator(addressOf(adapter)),
        async () => (await askAddress(calls.curator())) === addressOf(adapter),
      );
      const replaces = obeys === addressOf(steward);
      return { collateralAdapter: adapter, pauseAdapter: adapter, grants: [{ ...grant, replaces }] };
    },
    checkMarkets: async (markets) => {
      await checkDecimals(reader, reviewed);
      Object.keys(ids).forEach(listedOf);
      for (const market of markets) {
        const listed = listedOf(market.symbol);
        const { cap } = await ask(calls.config(listed.id));
        await checkCollateral(vault, market, [listed], cap);
      }
    },
    checkRoles: async ({ pauseAdapter }) =>
      differencesOf(addressOf(pauseAdapter), await askAddress(calls.curator()), "the curator"),
    advice: () =>
      Promise.resolve([
        "A freeze closes the whole MetaMorpho vault to deposits, but its shareholders can still use an overpriced feed: docs/hooks.md says what else to do.",
        ...state.markets
          .filter(({ id }) => !Object.values(ids).includes(id))
          .map(({ id, collateral }) => {
            const isGuarded = Object.keys(reviewed.parameters.guardian).some(
              (symbol) => reviewed.tokens[symbol]?.toLowerCase() === collateral,
            );
            return `The vault may also lend to the market ${id}, which ${isGuarded ? "only a freeze" : "no policy"} reaches.`;
          }),
      ]),
  };
}

/** A Morpho Vault V2. */
export async function onVaultV2(reader: Plan, address: string, reviewed: Reviewed): Promise<Protocol> {
  const vault = await openVault(reader, address, 2, reviewed);
  const { state, calls, ask, common } = vault;
  return {
    ...common,
    lossFeed: "MorphoVaultV2LossFeed",
    createAdapters: (plan, { steward, guardian }) => {
      const adapter = plan.create(V2_ADAPTER, [address, steward, guardian]);
      const grant = grantOf(
        ["Make the adapter a sentinel of the vault", WHY],
        common.admin,
        calls.setIsSentinel(addressOf(adapter), true),
        () => ask(calls.isSentinel(addressOf(adapter))),
      );
      return { collateralAdapter: adapter, pauseAdapter: adapter, grants: [grant] };
    },
    checkMarkets: async (markets) => {
      await checkDecimals(reader, reviewed);
      for (const market of markets) {
        const { symbol, asset } = market;
        const cap = await ask(calls.absoluteCap(capIdOf(asset)));
        if (findCalmValue(market, "supplyCap", cap) === 0n)
          throw new DeployError(
            `The vault may not lend against ${symbol}: correct reserves.${symbol}.token, or remove its policies.`,
          );
        const own = state.markets.filter(({ collateral }) => collateral === lowerHex(asset));
        await checkCollateral(vault, market, own, cap);
      }
    },
    checkRoles: async ({ pauseAdapter }, eventsOf) => [
      ...differencesOf(true, await ask(calls.isSentinel(addressOf(pauseAdapter))), "adapter.sentinel"),
      ...(await revocableRaises(vault, addressOf(pauseAdapter), eventsOf)),
    ],
    listUnprotected: async () => {
      const now = await openVault(reader, address, 2, reviewed);
      return describeUnprotected(now.state);
    },
    listRevocations: (adapter) => [
      planRevocation(
        { role: "the sentinel's role", adapter, admin: common.admin },
        calls.setIsSentinel(adapter, false),
        () => ask(calls.isSentinel(adapter)),
      ),
    ],
    listTakeoverCalls(plan, adapter, replaced) {
      if (!(V2_ADAPTER in replaced)) return [];

      const assets = Object.values(common.tokens);
      const call = callOf(plan.at("SuccessorVaultV2Adapter", adapter), "copyLowerings", [assets]);
      const title = "Tell the new adapter which caps the old one has lowered";
      return [{ title, call, gas: COPY_GAS * assets.length }];
    },
    advice: () =>
      Promise.resolve([
        ...state.inner.map(
          (one) => `The vault also lends through ${one}, where no cap of a collateral counts.`,
        ),
        ...describeUnprotected(state).map((clause) => `The command check fails while ${clause}.`),
      ]),
  };
}

/** Raises that the curator submitted before Breakwater lowered the cap: anybody could execute them. */
async function revocableRaises({ reader, common }: Vault, address: string, eventsOf: EventsOf) {
  const adapter = reader.at(V2_ADAPTER, address);
  const logs = await eventsOf(common.address, "Submit(bytes4,bytes,uint256)");
  const found: string[] = [];
  for (const data of new Set(logs.map((log) => String(vaultAbi.parseLog(log)?.args["data"])))) {
    if ((await orNull(adapter.revokeRaise.staticCall(data))) === null) continue;
    const call = callOf(adapter, "revokeRaise", [data]);
    found.push(
      `an earlier raise would undo a lowered cap, and anybody revokes it by sending ${call.data} to ${call.to}`,
    );
  }
  return found;
}
