// A vault can change only how much it lends against a collateral. A cut is at once, and a raise waits in the vault's timelock.
import { AbiCoder } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView, silence } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call, View } from "../../lib/calls.ts";
import { mapView } from "../../lib/calls.ts";
import { ReviewError } from "../../lib/errors.ts";
import { tokenAbi } from "../../lib/token.ts";
import { expectAnswer } from "../changes.ts";
import type { AssetPlan, Changes, Place, Wish } from "../changes.ts";
import type { Scope } from "../controls.ts";
import { blueAbi, vaultAbi } from "./abi.ts";
import { capIdOf } from "./caps.ts";
import { readVault } from "./vault.ts";

const curatorAbi = new Abi([
  "function decreaseAbsoluteCap(bytes idData, uint256 cap)",
  "function submit(bytes data)",
  "function submitCap((address, address, address, address, uint256) params, uint256 cap)",
]);

interface Cap {
  /** Of the token that the vault lends, in which its caps count. */
  readonly decimals: bigint;
  /** Stands for no limit. */
  readonly most: bigint;
  readonly view: View<bigint>;
  readonly lower: (cap: bigint) => Call;
  readonly raise: (cap: bigint) => Call;
  readonly afterRaise: string;
}

/** Null for the lent token, and where a MetaMorpho vault has several markets of the collateral and none is named. */
async function findCap(
  { pool, asset, market: named }: Pick<Place, "pool" | "asset"> & Scope,
  at: PinnedReader,
): Promise<Cap | null> {
  const vault = vaultAbi.at(pool);
  const curator = curatorAbi.at(pool);
  const found = await readVault(pool, at);
  if (found === null) throw silence(vault.asset());
  if (asset === found.token) return null;

  const decimals = await readView(tokenAbi.at(found.token).decimals(), at);
  if (found.version === 2) {
    if (named !== undefined) return null;

    const idData = AbiCoder.defaultAbiCoder().encode(["string", "address"], ["collateralToken", asset]);

    return {
      decimals,
      most: 2n ** 128n - 1n,
      view: vault.absoluteCap(capIdOf(asset)),
      lower: (cap) => curator.decreaseAbsoluteCap(idData, cap),
      raise: (cap) => curator.submit(vault.increaseAbsoluteCap(idData, cap).data),
      afterRaise:
        "Somebody must then send the submitted call. If a freeze has closed an adapter to a MetaMorpho vault, its cap needs a raise too.",
    };
  }

  const [market, other] = found.markets.filter(
    ({ id, collateral }) => collateral === asset && id === (named ?? id),
  );
  if (market === undefined || other !== undefined) return null;

  const params = await readView(blueAbi.at(found.morpho).idToMarketParams(market.id), at);
  const submit = (cap: bigint): Call =>
    curator.submitCap([params[0], params[1], params[2], params[3], params[4]], cap);

  return {
    decimals,
    most: 2n ** 184n - 1n,
    view: mapView(vault.config(market.id), ({ cap }) => cap),
    lower: submit,
    raise: submit,
    afterRaise:
      "Somebody must then call acceptCap. After a freeze, an allocator must also set the supply queue again.",
  };
}

async function planCap(wish: Wish, place: Place, at: PinnedReader): Promise<AssetPlan> {
  const cap = await findCap({ ...place, ...(wish.market && { market: wish.market }) }, at);
  if (cap === null)
    throw new ReviewError(
      `${wish.place} must name one collateral's cap. Where a MetaMorpho vault has several markets of it, write "supply cap in market ID".`,
    );

  const wanted = wish.value === 0n ? cap.most : wish.value * 10n ** cap.decimals;
  if (wanted < (await readView(cap.view, at))) {
    const expected = [expectAnswer(wish, "supplyLimit", wanted, cap.view, (read) => read)];
    return { steps: [cap.lower(wanted)], expected, tightenings: [wish] };
  }

  const warning = `${wish.place} only submits the higher cap, which waits in the vault's own timelock. ${cap.afterRaise}`;
  return { steps: [cap.raise(wanted)], expected: [], tightenings: [], warnings: [warning] };
}

export const morphoChanges: Changes = {
  parameters: ["supplyCap"],
  scoped: { market: "supplyCap" },

  async plan(wishes, place, at) {
    const plans = await Promise.all(wishes.map((wish) => planCap(wish, place, at)));

    return {
      steps: plans.flatMap(({ steps }) => steps),
      expected: plans.flatMap(({ expected }) => expected),
      tightenings: plans.flatMap(({ tightenings }) => tightenings),
      warnings: plans.flatMap(({ warnings = [] }) => warnings),
    };
  },

  async readTerms(place, at) {
    const cap = await findCap(place, at);

    return cap === null
      ? {}
      : { supplyCap: Number(await readView(cap.view, at)) / 10 ** Number(cap.decimals) };
  },
};
