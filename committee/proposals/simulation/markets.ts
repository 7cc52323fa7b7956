import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { answersOf, inBps, itself, MOST_POOLS, probe } from "../../pool/probes.ts";
import type { FindTerms, PoolTerms } from "../../pool/probes.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";

/** Compound v2 and its forks. Their terms are read, and nothing else of them. */
const comptrollerAbi = new Abi([
  "function borrowCaps(address cToken) view returns (uint256)",
  "function getAllMarkets() view returns (address[])",
  "function liquidationIncentiveMantissa() view returns (uint256)",
  "function markets(address cToken) view returns (bool, uint256 collateralFactor)",
]);
const cTokenAbi = new Abi(["function reserveFactorMantissa() view returns (uint256)"]);

function termsOfComptroller(pool: Hex, cTokens: readonly Hex[]): PoolTerms {
  const comptroller = comptrollerAbi.at(pool);
  const probes = cTokens.flatMap((asset) => [
    probe(comptroller.markets(asset), pool, asset, {
      collateralFactor: (market) => inBps(market.collateralFactor),
    }),
    probe(comptroller.borrowCaps(asset), pool, asset, { borrowLimit: itself }),
    probe(cTokenAbi.at(asset).reserveFactorMantissa(), asset, null, { reserveFactor: inBps }),
  ]);
  const bonus = probe(comptroller.liquidationIncentiveMantissa(), pool, null, { bonus: inBps });
  return { pool, probes: [bonus, ...probes], parts: cTokens };
}

const findComptrollers: FindTerms = async (contracts, { before }) => {
  const lists = await answersOf(
    contracts.map((one) => comptrollerAbi.at(one).getAllMarkets()),
    before,
  );
  return contracts
    .flatMap((one, i) => (lists[i] ? termsOfComptroller(one, lists[i]) : []))
    .slice(0, MOST_POOLS);
};

/** The lending pools that some contracts are, or belong to. */
export const findMarkets: FindTerms = async (...asked) => {
  const finders = [...Object.values(PROTOCOLS).flatMap(({ findTerms }) => findTerms ?? []), findComptrollers];
  return (await Promise.all(finders.map((find) => find(...asked)))).flat();
};
