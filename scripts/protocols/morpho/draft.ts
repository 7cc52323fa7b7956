// A MetaMorpho vault or a Morpho Vault V2, for a draft.
import { getAddress } from "ethers";
import { readView } from "../../../committee/chain/views.ts";
import { vaultAbi } from "../../../committee/pool/morpho/abi.ts";
import { capIdOf } from "../../../committee/pool/morpho/caps.ts";
import { readVault } from "../../../committee/pool/morpho/vault.ts";
import type { VaultMarket } from "../../../committee/pool/morpho/vault.ts";
import { inBps } from "../../../committee/pool/probes.ts";
import type { ReadMarket, Reserve } from "../draft.ts";
import { listPlainReserves, readHeld } from "../draft.ts";

/** Morpho Blue has only a liquidation threshold. The score is that of a loan at this share of it, as in the example. */
const USUAL_LOAN = 80 / 86;
/** Curators set a larger cap to mean none, and no share of that limits anything. */
const LARGEST_CAP_TOKENS = 1e12;
/** The bands cut a cap to four different whole numbers. */
const SMALLEST_CAP_TOKENS = 100;

export const readMorphoMarket: ReadMarket = async (pool, found, at, _chain, named) => {
  const { version, markets = [], inner = [], morpho = pool } = (await readVault(pool, at)) ?? {};
  const its = vaultAbi.at(pool);
  const plain = await listPlainReserves(found, at, named);
  const lentUnit = 10 ** (plain[0]?.decimals ?? 0);

  const readCap = async ({ id, collateral }: VaultMarket): Promise<bigint> =>
    version === 1
      ? (await readView(its.config(id), at)).cap
      : readView(its.absoluteCap(capIdOf(collateral)), at);
  const capped = await Promise.all(
    markets.map(async (market) => ({ ...market, cap: await readCap(market) })),
  );

  /** Of a collateral's markets, the one with the largest cap. */
  const findMarket = ({ token }: Reserve) =>
    capped.filter(({ collateral }) => collateral === token).sort((a, b) => Number(b.cap - a.cap))[0];

  const readCollateral = async (reserve: Reserve): Promise<Reserve> => {
    const market = findMarket(reserve);
    if (market?.cap === 0n && market.lenders.every(({ address }) => inner.includes(address)))
      return {
        ...reserve,
        whyLeftOut: "The vault reaches it only through a MetaMorpho vault, and has no cap of it.",
      };
    if (market === undefined || market.cap === 0n)
      return { ...reserve, whyLeftOut: "The vault lends to no market of it." };

    const thresholdBps = Number(inBps(market.lltv));
    const vaultCap = Math.floor(Number(market.cap) / lentUnit);
    const isSteerable = vaultCap >= SMALLEST_CAP_TOKENS && vaultCap <= LARGEST_CAP_TOKENS;

    return {
      ...reserve,
      ltvBps: Math.round(thresholdBps * USUAL_LOAN),
      thresholdBps,
      supplied: await readHeld(reserve, morpho, at),
      ...(isSteerable ? { vaultCap } : { whyUnsteered: "Its cap is unlimited, or too small to be cut" }),
    };
  };

  const vault = getAddress(pool);
  const nameMarkets = (guarded: readonly Reserve[]): object =>
    Object.fromEntries(guarded.map((reserve) => [reserve.name, findMarket(reserve)?.id]));

  return {
    admin: await readView(its.owner(), at),
    reserves: await Promise.all(
      plain.map(async (one) => (one.token === found.lent ? one : readCollateral(one))),
    ),
    describe: (guarded) =>
      version === 1 ? { metaMorpho: { vault, markets: nameMarkets(guarded) } } : { morphoVaultV2: { vault } },
    ...(found.lent && { lent: found.lent }),
    canStopBorrowing: false,
    ceiling: "freeze",
  };
};
