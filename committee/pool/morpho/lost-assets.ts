// MetaMorpho 1.1 keeps the price of its shares after a loss, so the last lenders to leave would bear all of it.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView, readViews } from "../../chain/views.ts";
import { BreakwaterError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { answerAt } from "../gauge.ts";
import type { WriteOff } from "../protocol.ts";
import { toWriteOffs } from "../write-offs.ts";
import { blueAbi, vaultAbi } from "./abi.ts";
import type { Route } from "./routes.ts";
import type { Vault } from "./vault.ts";

/** Morpho advises covering a loss with a deposit for this address, which nobody can withdraw. */
const COVER = "0x0000000000000000000000000000000000000001";
/** Less than this part of a vault is rounding. */
const DUST = 1e-8;

async function readSupplied({ morpho, lender }: Route, id: Hex, at: PinnedReader): Promise<number> {
  const blue = blueAbi.at(morpho);
  const params = await readView(blue.idToMarketParams(id), at);
  const [, market, { lentShares }] = await readViews(
    [blue.accrueInterest(params), blue.market(id), blue.position(id, lender.address)],
    at,
  );

  return lentShares === 0n ? 0 : Number((lentShares * market.lentAssets) / market.lentShares);
}

/** `lostAssets` itself lags until somebody next uses the vault, so its total is compared with what it really has. */
async function readMissing(route: Route, at: PinnedReader): Promise<number> {
  const { address } = route.lender;
  const shares = tokenAbi.at(address);
  const [[total, covering, all], supplied] = await Promise.all([
    readViews([vaultAbi.at(address).totalAssets(), shares.balanceOf(COVER), shares.totalSupply()], at),
    Promise.all(route.ids.map((id) => readSupplied(route, id, at))),
  ]);

  const owed = all === 0n ? 0 : Number((total * (all - covering)) / all);
  const missing = supplied.reduce((left, amount) => left - amount, owed);
  return missing > DUST * owed ? missing : 0;
}

/** Of the vault itself, or its part of those that it lends through. The lent token counts as a dollar. */
export async function readLostAssets({ token, routes = [] }: Vault, at: PinnedReader): Promise<WriteOff[]> {
  const queues = routes.filter(({ kind, lender }) => kind === "queue" && lender.part > 0);

  const writeOffs = queues.map(async (route) => {
    const { address, part } = route.lender;
    if ((await answerAt(vaultAbi.at(address).lostAssets(), at)) === null) return [];

    // A broken market must not keep the vault from being listed, so these views get requests of their own.
    const missing = await readMissing(route, { ...at }).catch((error: unknown) => {
      if (error instanceof BreakwaterError) return NaN;
      throw error;
    });
    return toWriteOffs({ market: address, asset: token, amount: part * missing, price: 1 }, at);
  });
  return (await Promise.all(writeOffs)).flat();
}
