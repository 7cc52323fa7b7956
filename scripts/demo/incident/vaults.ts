import { AbiCoder, keccak256, MaxUint256 } from "ethers";
import { RUNGS } from "../../../committee/consensus/orders/order.ts";
import { MARKET_KIND } from "../../../committee/chain/roster.ts";
import type { Breakwater } from "../../deploy/breakwater.ts";
import { assetMarketId } from "../../planning/markets.ts";
import { addressOf, callOf } from "../../planning/plan.ts";
import type { AssetSite } from "../../local-chain/assets.ts";
import { pricesOf } from "./stories.ts";
import type { Story } from "./stories.ts";
import { dollars, HONEST_SHARE, PLAYED, tokens } from "./world.ts";
import type { Position, World } from "./world.ts";

/** Earlier borrowers owe this part of what their collateral was worth at the start. */
const EARLIER_LTV = 0.5;
const WAD = 10n ** 18n;
/** Morpho's price of a token of 18 decimals in USDC is scaled by 1e24; a feed's answer has 8 decimals. */
const morphoPrice = (usd: number): bigint => BigInt(Math.round(usd * 1e8)) * 10n ** 16n;
const MARKET = "(address loanToken, address collateralToken, address oracle, address irm, uint256 lltv)";
const coder = AbiCoder.defaultAbiCoder();

export const VAULT_NOTE =
  "The vaults lend on the real Morpho Blue, each alone in a market of its own. They are our stand-ins for Morpho's Vault V2, " +
  "which has no package. Assumed: the story's loan lies idle in each market, and earlier borrowers hold a tenth of the " +
  "attacker's collateral and owe half of its worth. Nobody repays, and the stuck price lets nobody liquidate.";

/** One vault's market. `badDebtUsd` has that of earlier borrowers too. */
export interface VaultPosition extends Position {
  /** What lies in the vault itself, where nobody can borrow it. */
  readonly withdrawnUsd: number;
}

export type Vaults = Awaited<ReturnType<typeof deployVaults>>;

/** A vault that lends all it has against the story's token, at the price at which the feed is stuck. */
async function openVault({ chain, assets, parameters }: AssetSite, story: Story, world: World, blue: string) {
  const { ethers } = chain.connection;
  const { run, others, attacker, played, usdc } = world.actors;
  const curator = await ethers.provider.getSigner();
  const morpho = await ethers.getContractAt("Morpho", blue);
  const [oracle, irm] = [await ethers.deployContract("MorphoPriceDouble"), ethers.ZeroAddress];
  await oracle.setPrice(morphoPrice(story.market.from));
  const lltv = (BigInt(parameters.reserves[PLAYED]?.liquidationThresholdBps ?? 0) * WAD) / 10_000n;
  if (!(await morpho.isLltvEnabled(lltv))) await morpho.enableLltv(lltv);
  const [loanToken, collateralToken] = [assets.USDC.token, assets[PLAYED].token];
  const market = { loanToken, collateralToken, oracle: addressOf(oracle), irm, lltv };
  await morpho.createMarket(market);
  const data = coder.encode([MARKET], [market]);

  const vault = await ethers.deployContract("VaultV2Double", [curator, usdc]);
  const route = addressOf(await ethers.deployContract("MarketRouteDouble", [vault, morpho, irm]));
  const earlierHeld = HONEST_SHARE * story.deposit;
  const earlierUsd = EARLIER_LTV * earlierHeld * story.market.from;
  const supplied = dollars(earlierUsd) + dollars(story.loan.usd);
  const caps = [
    coder.encode(["string", "address"], ["this", route]),
    coder.encode(["string", "address"], ["collateralToken", collateralToken]),
    coder.encode(["string", "address", MARKET], ["this/marketParams", route, market]),
  ];
  await vault.setCurator(curator);
  for (const call of [
    callOf(vault, "setIsAllocator", [curator.address, true]),
    callOf(vault, "addAdapter", [route]),
    ...caps.map((cap) => callOf(vault, "increaseAbsoluteCap", [cap, supplied])),
    ...caps.map((cap) => callOf(vault, "increaseRelativeCap", [cap, WAD])),
  ]) {
    await vault.submit(call.data);
    await curator.sendTransaction({ to: call.to, data: call.data });
  }
  await run(others, [
    callOf(usdc, "approve", [vault.target, supplied]),
    callOf(vault, "deposit", [supplied, others.target]),
    callOf(played, "transfer", [attacker.target, tokens(story.deposit)]),
  ]);
  await vault.allocate(route, data, supplied);
  const loanOf = (who: string, held: number, owed: bigint) => [
    callOf(played, "approve", [blue, MaxUint256]),
    callOf(morpho, "supplyCollateral", [market, tokens(held), who, "0x"]),
    callOf(morpho, "borrow", [market, owed, 0, who, who]),
  ];
  await run(others, loanOf(addressOf(others), earlierHeld, dollars(earlierUsd)));

  const id = keccak256(data);
  return {
    vault,
    suppliedUsd: Number(supplied) / 1e6,
    isWithdrawalSent: async (): Promise<boolean> =>
      (await usdc.balanceOf(vault, { blockTag: "pending" })) > 0n,
    /** The attacker borrows all that is idle: it is never more than the story's loan. */
    attack: async () => {
      const { totalSupplyAssets, totalBorrowAssets } = await morpho.market(id);
      const idle = totalSupplyAssets - totalBorrowAssets;
      return idle === 0n ? [] : loanOf(addressOf(attacker), story.deposit, idle);
    },
    positionAt: async (second: number): Promise<VaultPosition> => {
      const { totalBorrowAssets, totalBorrowShares } = await morpho.market(id);
      const loans = [attacker, others].map(async (who) => {
        const { borrowShares, collateral } = await morpho.position(id, who);
        const debtUsd = Number((borrowShares * totalBorrowAssets) / totalBorrowShares) / 1e6;
        const worthUsd = (Number(collateral) / 1e18) * pricesOf(story, second).worthUsd;
        return { debtUsd, badUsd: Math.max(0, debtUsd - worthUsd) };
      });
      const all = await Promise.all(loans);
      return {
        borrowedUsd: Math.round(all[0]?.debtUsd ?? 0),
        badDebtUsd: Math.round(all.reduce((sum, { badUsd }) => sum + badUsd, 0)),
        withdrawnUsd: Math.round(Number(await usdc.balanceOf(vault)) / 1e6),
      };
    },
  };
}

/** The DAO lists the vault's collateral like the pool's, and lets the members freeze it. The timelock's wait is left out. */
async function guard(
  { chain }: AssetSite,
  { oracle, guardian, steward, timelock, markets }: Breakwater,
  target: string,
) {
  const { ethers, provider } = chain.connection;
  const like = markets.find(({ symbol }) => symbol === PLAYED);
  if (like?.guardian == null) throw new Error(`The demo's guardian has no policy for ${PLAYED}.`);
  const adapter = await ethers.deployContract("MorphoVaultV2Adapter", [target, steward, guardian]);
  await (await ethers.getContractAt("VaultV2Double", target)).setIsSentinel(adapter, true);
  const listed = await Promise.all((await oracle.marketIds()).map((id) => oracle.marketOf(id)));
  const events = [...listed, { ...like.event, target }];
  const marketId = assetMarketId(BigInt(chain.chainId), MARKET_KIND.Collateral, target, like.asset);
  const emergency = { ...like.guardian.emergency, ceiling: RUNGS.indexOf("freeze") };
  const policy = { ...like.guardian, adapter: addressOf(adapter), target, emergency };
  const dao = await ethers.getImpersonatedSigner(addressOf(timelock));
  await provider.request({ method: "hardhat_setBalance", params: [dao.address, `0x${"f".repeat(18)}`] });
  for (const { to, data } of [
    callOf(oracle, "configureMarkets", [events]),
    callOf(guardian, "setPolicy", [marketId, policy]),
  ])
    await dao.sendTransaction({ to, data });
  return marketId;
}

/** Two equal vaults that meet the pools' attacker. The same committee and guardian see to the first. */
export async function deployVaults(site: AssetSite, story: Story, world: World, breakwater: Breakwater) {
  const { ethers } = site.chain.connection;
  const morpho = await ethers.deployContract("Morpho", [await ethers.provider.getSigner()]);
  await morpho.enableIrm(ethers.ZeroAddress);
  const open = () => openVault(site, story, world, addressOf(morpho));
  const [guarded, control] = [await open(), await open()];
  const marketId = await guard(site, breakwater, addressOf(guarded.vault));
  return {
    marketId,
    pool: addressOf(guarded.vault).toLowerCase(),
    suppliedUsd: guarded.suppliedUsd,
    isWithdrawalSent: guarded.isWithdrawalSent,
    /** The attacker's calls in the block of this second. */
    attackAt: async (second: number) =>
      second < story.loan.at ? [] : [...(await guarded.attack()), ...(await control.attack())],
    seenAt: async (second: number) => ({
      isFrozen: (await breakwater.guardian.preview(marketId)).current >= RUNGS.indexOf("freeze"),
      guarded: await guarded.positionAt(second),
      control: await control.positionAt(second),
    }),
  };
}
