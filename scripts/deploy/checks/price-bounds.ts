// What keeps `deploy` from creating or installing a bound.
import { readListings } from "../../../committee/jobs/tripwires/listings.ts";
import { boundAbi } from "../../../committee/lib/abi.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { DeployError } from "../../planning/errors.ts";
import { addressFrom } from "../../planning/listings.ts";
import { listSharers } from "../../protocols/shared-feeds.ts";
import { pinBlock } from "../targets/gate/dao/reader.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { BOUND_ID, readSource } from "../targets/pool/price-bounds.ts";
import type { PlannedBound } from "../targets/pool/price-bounds.ts";

async function refuseShared(
  { chain, input: { protocol, parameters } }: OpenDeployment,
  open: readonly PlannedBound[],
): Promise<void> {
  const { at } = await pinBlock(chain.rpc);
  const { assets } = await readListings(lowerHex(protocol.target), at);
  const nameOf = (asset: string): string =>
    Object.entries(protocol.tokens).find(([, token]) => lowerHex(token) === asset)?.[0] ?? asset;

  for (const bound of open) {
    const sharers = (await listSharers(bound, assets, at)).map(nameOf);
    const name = sharers.find((one) => parameters.bounds?.[one]?.follows !== bound.symbol);
    if (name === undefined) continue;

    throw new DeployError(
      `The price of ${name} reads the same feed as bounds.${bound.symbol}, so an error of that feed would liquidate loans of one against the other. Name the shared feed as the bound's base, give ${name} a bound that "follows" this one, or remove the bound.`,
    );
  }
}

/** Deleting an entry takes no bound out of the pool, and the record would forget it. */
async function refuseForgotten({
  plan,
  input: { protocol, parameters },
  recorded,
}: OpenDeployment): Promise<void> {
  for (const id of Object.keys(recorded)) {
    const [, symbol = ""] = BOUND_ID.exec(id) ?? [];
    const token = protocol.tokens[symbol];
    if (token === undefined || parameters.bounds?.[symbol] !== undefined) continue;

    const sources = await protocol.openPriceSources?.();
    if (sources === undefined) continue;

    // The record may name a renewal that was never installed.
    const slot = await sources.locate(symbol, token);
    const address = await readSource(plan, slot, symbol);
    const feed = await addressFrom(plan, boundAbi.at(address).boundedFeed());
    if (!feed) continue;

    const calls = [slot.callToSet(feed), sources.planUpgrade?.(() => Promise.resolve(false)) ?? []].flat();
    const lines = calls.map(({ to, data }) => `\n  to ${to}\n  data ${data}`);
    throw new DeployError(
      `The price of ${symbol} still passes through the bound ${address}. Keep bounds.${symbol} until ${protocol.name}'s admin has removed it by calling:${lines.join("")}`,
    );
  }
}

export async function refuseBadBounds(deployment: OpenDeployment): Promise<void> {
  await refuseForgotten(deployment);

  // Without its renewal, the record would forget the bound that the pool reads.
  const { open = [], bounds = [] } = deployment.breakwater.priceBounds ?? {};
  if (bounds.some((one) => one.isRenewal && !one.isCreated && !open.includes(one)))
    refuseUnfitBounds(deployment);

  if (open.length > 0) await refuseShared(deployment, open);
}

/** For a first deployment, where it is most likely a slip. A change may be urgent, and goes on without such a bound. */
export function refuseUnfitBounds({ breakwater }: OpenDeployment): void {
  const obstacles = breakwater.priceBounds?.bounds.flatMap(({ obstacle }) => obstacle ?? []) ?? [];
  if (obstacles.length > 0) throw new DeployError(obstacles.join("\n"));
}
