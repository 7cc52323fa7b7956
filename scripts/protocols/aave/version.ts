import { ZeroAddress, isError } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import type { Call } from "../../../committee/lib/calls.ts";
import { providerAbi } from "../../../committee/pool/aave/abi.ts";
import { DeployError } from "../../planning/errors.ts";
import { answerOf } from "../../planning/listings.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";
import type { DeploymentParameters } from "../../planning/parameters.ts";
import type { Plan } from "../../planning/plan.ts";

const laterAbi = new Abi([
  "function getEModeCategoryCollateralBitmap(uint8 id)",
  "function getEModeCategoryCollateralConfig(uint8 id)",
  "function getEModeCategoryLtvzeroBitmap(uint8 id)",
  "function getLiquidationGracePeriod(address asset)",
  "function getPendingLtv(address asset)",
  "function getReserveAToken(address asset)",
  "function getReserveDeficit(address asset)",
  "function getReserveVariableDebtToken(address asset)",
  "function setAssetLtvzeroInEMode(address asset, uint8 id, bool isZero)",
  "function setReserveLtvzero(address asset, bool isZero)",
]);

/** The sections of the parameters that call functions which Aave v3.0 lacks. */
export type Section = "steward" | "guardian" | "deleverager" | "pool";

interface LaterFunction {
  readonly call: Call & { readonly name: string };
  /** The version that added it. */
  readonly since: string;
  readonly usedBy: readonly Section[];
}

/** In the order of their versions. The guardian reads eModes whenever it asks which rung stands. */
function listLaterFunctions(poolAddress: string, configuratorAddress: string): readonly LaterFunction[] {
  const pool = laterAbi.at(poolAddress);
  const configurator = laterAbi.at(configuratorAddress);

  return [
    { call: configurator.getPendingLtv(ZeroAddress), since: "v3.1", usedBy: ["steward"] },
    { call: pool.getLiquidationGracePeriod(ZeroAddress), since: "v3.1", usedBy: ["steward", "deleverager"] },
    {
      call: pool.getEModeCategoryCollateralBitmap(1),
      since: "v3.2",
      usedBy: ["steward", "guardian", "deleverager"],
    },
    { call: pool.getEModeCategoryCollateralConfig(1), since: "v3.2", usedBy: ["deleverager"] },
    { call: pool.getReserveAToken(ZeroAddress), since: "v3.3", usedBy: ["deleverager"] },
    { call: pool.getReserveVariableDebtToken(ZeroAddress), since: "v3.3", usedBy: ["deleverager", "pool"] },
    { call: pool.getReserveDeficit(ZeroAddress), since: "v3.3", usedBy: ["pool"] },
    {
      call: pool.getEModeCategoryLtvzeroBitmap(1),
      since: "v3.6",
      usedBy: ["steward", "guardian", "deleverager"],
    },
    {
      call: configurator.setAssetLtvzeroInEMode(ZeroAddress, 1, true),
      since: "v3.6",
      usedBy: ["steward", "guardian"],
    },
    { call: configurator.setReserveLtvzero(ZeroAddress, true), since: "v3.6", usedBy: ["guardian"] },
  ];
}

export function sectionsIn(parameters: Pick<DeploymentParameters, Section>): readonly Section[] {
  const isUsed: Readonly<Record<Section, boolean>> = {
    steward: Object.keys(parameters.steward).length > 0,
    guardian: guardiansIn(parameters).length > 0,
    deleverager: parameters.deleverager !== undefined,
    pool: parameters.pool !== undefined,
  };

  return (Object.keys(isUsed) as Section[]).filter((section) => isUsed[section]);
}

/** A function that exists answers, or refuses a stranger with a reason. A missing one reverts without any. */
async function exists({ provider }: Plan, { target, data }: Call): Promise<boolean> {
  try {
    return (await provider.call({ to: target, data })) !== "0x";
  } catch (error) {
    if (!isError(error, "CALL_EXCEPTION")) throw error;
    return (error.data ?? "0x") !== "0x";
  }
}

/** Rejects where the market lacks a function that one of these sections needs, and names the version that has it. */
export async function requireAaveVersion(
  reader: Plan,
  addressesProvider: string,
  sections: readonly Section[],
): Promise<void> {
  const provider = providerAbi.at(addressesProvider);
  const [pool, configurator] = await Promise.all([
    answerOf(reader, provider.getPool()),
    answerOf(reader, provider.getPoolConfigurator()),
  ]);

  const all = listLaterFunctions(pool ?? ZeroAddress, configurator ?? ZeroAddress);
  const found = await Promise.all(all.map(({ call }) => exists(reader, call)));
  const missing = all.filter((_, place) => !found[place]);

  const needed = missing.filter(({ usedBy }) => usedBy.some((section) => sections.includes(section)));
  if (needed.length === 0) return;

  const functions = needed.map(({ call, since }) => `${call.name}() of ${since}`);
  const blocked = sections.filter((section) => needed.some(({ usedBy }) => usedBy.includes(section)));
  throw new DeployError(
    `The pool ${pool ?? ""} is older than Aave ${missing[0]?.since ?? ""}: it lacks ${functions.join(", ")}. ` +
      `So ${blocked.map((section) => `"${section}"`).join(", ")} in the parameters cannot work on it. ` +
      `Upgrade the pool to ${needed.at(-1)?.since ?? ""}, or remove ${blocked.length === 1 ? "that section" : "those sections"}.`,
  );
}
