// What keeps `deploy` from creating or installing a bound.
import { isError } from "ethers";
import { readListings } from "../../../committee/jobs/tripwires/listings.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { creationCode, readArtifact } from "../../planning/artifacts.ts";
import { DeployError } from "../../planning/chain.ts";
import { toBoundTerms } from "../../planning/schemas/price-bounds.ts";
import { listSharers } from "../../protocols/shared-feeds.ts";
import { explainWith, revertDataOf } from "../engine/reverts.ts";
import { pinBlock } from "../targets/gate/dao/reader.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { BOUND_ID, readSource } from "../targets/pool/price-bounds.ts";
import type { PlannedBound } from "../targets/pool/price-bounds.ts";

/** The factory would drop the constructor's reason. */
async function refuseUnfit({ plan }: OpenDeployment, bound: PlannedBound): Promise<void> {
  const { symbol, address } = bound;
  if ((await plan.provider.getCode(address)) !== "0x") return;

  // A follower is tried on its leader's feed, because that bound may not stand yet.
  const data = creationCode(readArtifact("PriceBound"), [toBoundTerms(bound)], new Map());
  await plan.provider.call({ data }).catch((error: unknown) => {
    if (!isError(error, "CALL_EXCEPTION")) throw error;

    throw new DeployError(
      `bounds.${symbol} does not fit its sources now (${explainWith(plan)(revertDataOf(error) ?? "0x")}): correct it, or wait if the token has lost its peg.`,
      error,
    );
  });
}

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
  for (const [id, { address }] of Object.entries(recorded)) {
    const [, symbol = ""] = BOUND_ID.exec(id) ?? [];
    const token = protocol.tokens[symbol];
    if (token === undefined || parameters.bounds?.[symbol] !== undefined) continue;

    const slot = await (await protocol.openPriceSources?.())?.locate(symbol, token);
    if (slot === undefined || (await readSource(plan, slot, symbol)) !== address) continue;

    const { to, data } = slot.callToSet(await plan.at("PriceBound", address).boundedFeed());
    throw new DeployError(
      `The price of ${symbol} still passes through the bound ${address}. Keep bounds.${symbol} until ${protocol.name}'s admin has removed it with this call:\n  to ${to}\n  data ${data}`,
    );
  }
}

export async function refuseBadBounds(deployment: OpenDeployment): Promise<void> {
  await refuseForgotten(deployment);

  const open =
    deployment.breakwater.priceBounds?.bounds.filter(({ address, present }) => present !== address) ?? [];
  if (open.length === 0) return;

  for (const bound of open) {
    const { symbol, present, feed } = bound;
    if (!bound.isOnItsFeed)
      throw new DeployError(
        `The pool reads ${symbol} from ${present}, and not from ${feed}: correct bounds.${symbol}, or remove it.`,
      );

    await refuseUnfit(deployment, bound);
  }
  await refuseShared(deployment, open);
}
