import { Abi } from "../../../committee/lib/calls.ts";
import type { GuardedMarket } from "../../planning/core.ts";
import { answerOf, toCall } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";
import type { Plan } from "../../planning/plan.ts";
import type { PriceSources } from "../../planning/price-sources.ts";

export const PRICES_ABI = new Abi([
  "function getSourceOfAsset(address asset) view returns (address)",
  "function isAssetListingAdmin(address account) view returns (bool)",
  "function isPoolAdmin(address account) view returns (bool)",
  "function setAssetSources(address[] assets, address[] sources)",
]);

export async function openAavePrices(
  reader: Plan,
  { provider, acl }: GuardedMarket,
  admin: string,
): Promise<PriceSources> {
  const oracle = await provider.getPriceOracle();
  const isListingAdmin = await answerOf(
    reader,
    PRICES_ABI.at(await acl.getAddress()).isAssetListingAdmin(admin),
  );
  if (isListingAdmin !== true && !(await acl.isPoolAdmin(admin)))
    throw new ParametersError(
      `"bounds" needs an admin that may set price sources, and ${admin} is neither a pool admin nor a listing admin: give it one of these roles, or remove the section.`,
    );

  return {
    admin,
    contracts: { AaveOracle: reader.connect(oracle, PRICES_ABI) },
    locate: (_, token) =>
      Promise.resolve({
        question: toCall(PRICES_ABI.at(oracle).getSourceOfAsset(token)),
        index: 0,
        callToSet: (source) => toCall(PRICES_ABI.at(oracle).setAssetSources([token], [source])),
      }),
  };
}
