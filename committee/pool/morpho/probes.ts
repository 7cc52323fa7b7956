// What a simulation reads of a Morpho vault. A market's terms never change, so only its price can.
import { MarketError } from "../../chain/chain-reader.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { answersOf, probe, readPools, withMuchGas } from "../probes.ts";
import type { Ask, FindTerms, PoolTerms } from "../probes.ts";
import { PRICE_SCALE, marketOracleAbi, vaultAbi } from "./abi.ts";
import { askVault } from "./vault.ts";
import type { Ask as AskView } from "./vault.ts";

/** Anybody's contract can claim to have more markets or adapters than could ever be read. */
const MOST_ROUTES = 64n;

export const findMorphoTerms: FindTerms = async (contracts, { before }) => {
  const counts = await answersOf(
    contracts.flatMap((one) => [vaultAbi.at(one).withdrawQueueLength(), vaultAbi.at(one).adaptersLength()]),
    before,
  );
  const vaults = contracts.filter((_, place) => (counts[2 * place] ?? counts[2 * place + 1]) != null);

  return readPools(vaults, (vault) => readTerms(vault, before));
};

/** Takes an absurd count for no answer. */
const askBounded =
  (ask: Ask): AskView =>
  async (view) => {
    const answer = view.decode((await ask([view]))[0]);

    return view.name.endsWith("Length") && Number(answer) > MOST_ROUTES ? null : answer;
  };

async function readTerms(pool: Hex, before: Ask): Promise<PoolTerms | null> {
  const vault = await askVault(pool, askBounded(before)).catch((error: unknown) => {
    if (error instanceof MarketError) return null;
    throw error;
  });
  if (vault === null) return null;

  const tokens = [vault.token, ...vault.markets.map(({ collateral }) => collateral)];
  const decimals = await answersOf(
    tokens.map((token) => tokenAbi.at(token).decimals()),
    before,
  );
  const [lentUnit = 1n, ...units] = decimals.map((digits) => 10n ** BigInt.asUintN(6, digits ?? 18n));

  // In the lent token, with eight decimals.
  const probes = vault.markets.map(({ collateral, oracle }, place) =>
    probe(withMuchGas(marketOracleAbi.at(oracle).price()), oracle, collateral, {
      price: (price) => (price * (units[place] ?? 1n) * 10n ** 8n) / (PRICE_SCALE * lentUnit),
    }),
  );

  const oracles = vault.markets.map(({ oracle }) => oracle);
  return { pool, probes, parts: oracles, oracles, tokens };
}
