// A Morpho vault's markets on Morpho Blue, as their users call them.
import { Abi } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { blueAbi } from "../../../committee/pool/morpho/abi.ts";
import { askVault } from "../../../committee/pool/morpho/vault.ts";
import type { Vault, VaultMarket } from "../../../committee/pool/morpho/vault.ts";
import { DevError } from "../../local-chain/errors.ts";
import type { DrillSite, Fork, SharedMarket, VaultLender } from "../drills.ts";
import { openMetaMorphoOwner, openVaultV2Owner } from "./owner.ts";

const ABI = new Abi([
  "function borrow((address, address, address, address, uint256) market, uint256 assets, uint256 shares, address onBehalf, address receiver)",
  "function liquidate((address, address, address, address, uint256) market, address borrower, uint256 seized, uint256 repaidShares, bytes data)",
  "function repay((address, address, address, address, uint256) market, uint256 assets, uint256 shares, address onBehalf, bytes data)",
  "function supplyCollateral((address, address, address, address, uint256) market, uint256 assets, address onBehalf, bytes data)",
]);

/** Morpho Blue counts these as if they were in every market (its SharesMathLib). */
const VIRTUAL_ASSETS = 1n;
const VIRTUAL_SHARES = 1_000_000n;

const REMEDIES = {
  1: "A freeze withdraws only into an idle market: give the vault one with a cap larger than the vault.",
  2: "The withdrawal after the freeze failed: check the nodes' health check vaults, and call the adapter's withdrawIdle.",
};

const NOTE =
  "Only the vault's own money is counted, because nobody can stop a market of Morpho Blue. What was lent before stays at risk, because anybody can add bad debt to that market, and a MetaMorpho vault's shareholders can still use a wrong price.";

const toAssets = (shares: bigint, allAssets: bigint, allShares: bigint): bigint =>
  (shares * (allAssets + VIRTUAL_ASSETS)) / (allShares + VIRTUAL_SHARES);

async function requireVault(fork: Fork, address: Hex): Promise<Vault> {
  const vault = await askVault(address, fork.tryView);
  if (vault === null) throw new DevError(`${address} does not answer as a Morpho vault on the fork.`);

  return vault;
}

/** The vault is read anew, because a freeze changes the part that a Vault V2 has of a MetaMorpho vault. */
async function readExposed(fork: Fork, address: Hex, id: Hex): Promise<bigint> {
  const { morpho, markets } = await requireVault(fork, address);
  const blue = blueAbi.at(morpho);
  const { lentAssets, lentShares, owedAssets } = await fork.view(blue.market(id));

  let supplied = 0n;
  for (const lender of markets.find((market) => market.id === id)?.lenders ?? []) {
    const position = await fork.view(blue.position(id, lender.address));
    const assets = toAssets(lender.countedShares ?? position.lentShares, lentAssets, lentShares);
    supplied += BigInt(Math.floor(lender.part * Number(assets)));
  }

  const unborrowed = lentAssets - owedAssets;
  return supplied < unborrowed ? supplied : unborrowed;
}

async function openMarket(
  fork: Fork,
  address: Hex,
  { morpho, token: lent }: Vault,
  { id, collateral }: VaultMarket,
): Promise<SharedMarket> {
  const blue = ABI.at(morpho);
  const reader = blueAbi.at(morpho);
  const params = await fork.view(reader.idToMarketParams(id));
  const { owedAssets, owedShares } = await fork.view(reader.market(id));

  return {
    collateral,
    spenderOf: () => morpho,
    pledge: (_token, amount, account) => [blue.supplyCollateral(params, amount, account, "0x")],
    borrow: (token, amount, account) =>
      token === lent ? blue.borrow(params, amount, 0, account, account) : null,
    repay: (_token, amount, borrower) => blue.repay(params, amount, 0, borrower, "0x"),

    liquidate(_token, amount, borrower) {
      const shares = (amount * (owedShares + VIRTUAL_SHARES)) / (owedAssets + VIRTUAL_ASSETS);

      // Interest makes shares dearer, and a liquidation must not fail for lack of tokens.
      return blue.liquidate(params, borrower, 0, shares / 2n, "0x");
    },

    readDebt: async (borrower) =>
      toAssets((await fork.view(reader.position(id, borrower))).owedShares, owedAssets, owedShares),
    readExposed: () => readExposed(fork, address, id),
  };
}

export async function openMorpho(site: DrillSite): Promise<VaultLender> {
  const { fork, protocol } = site;
  const address = lowerHex(protocol.target);
  const vault = await requireVault(fork, address);

  return {
    ...(vault.version === 1
      ? openMetaMorphoOwner(site, address, vault)
      : openVaultV2Owner(site, address, protocol.admin)),
    lent: vault.token,
    markets: await Promise.all(vault.markets.map((market) => openMarket(fork, address, vault, market))),
    hasUnknownMarkets: vault.unread.length > 0,
    note: NOTE,
    remedy: REMEDIES[vault.version],
  };
}
