import { aaveMarketAt, onAave } from "./aave.ts";
import type { NetworkParameters } from "./network-parameters.ts";
import type { Plan } from "./plan.ts";
import type { Protocol } from "./protocol.ts";

/** The protocol that the parameters name, as it stands on the chain that `reader` reads. */
export async function openProtocol(
  reader: Plan,
  reviewed: NetworkParameters,
  deployer: string,
): Promise<Protocol> {
  const { addressesProvider, parameters } = reviewed;
  const aave = await aaveMarketAt(reader, addressesProvider, reviewed);
  return onAave(reader, { aave, parameters }, deployer);
}
