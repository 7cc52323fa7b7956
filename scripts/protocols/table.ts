import { aaveMarketAt, onAave } from "./aave/deploy.ts";
import { requireAaveVersion, sectionsIn } from "./aave/version.ts";
import type { Chain } from "../deploy/engine/chain.ts";
import { onComet } from "./comet/deploy.ts";
import { onCompoundV2 } from "./compound-v2/deploy.ts";
import { onMetaMorpho, onVaultV2 } from "./morpho/deploy.ts";
import type { NetworkParameters } from "../deploy/network-parameters.ts";
import { onOwnProtocol } from "../deploy/targets/own-lender/protocol.ts";
import type { Plan } from "../deploy/engine/plan.ts";
import type { Protocol } from "./deploy.ts";
import { onVenus } from "./venus/deploy.ts";

/**
 * The protocol that the parameters name, as it stands on the chain that `reader` reads.
 * @param rpc The same chain, for a protocol whose rules must be tried in a simulation.
 */
export async function openProtocol(
  reader: Plan,
  reviewed: NetworkParameters,
  deployer: string,
  rpc?: Chain["rpc"],
): Promise<Protocol> {
  const { comet, metaMorpho, morphoVaultV2, ownProtocol, addressesProvider = "", parameters } = reviewed;
  if (ownProtocol !== undefined) return onOwnProtocol(reader, ownProtocol, reviewed, deployer);
  if (comet !== undefined) return onComet(reader, comet, reviewed);
  if (reviewed.compoundV2 !== undefined) return onCompoundV2(reader, reviewed.compoundV2, reviewed, rpc);
  if (reviewed.venus !== undefined) return onVenus(reader, reviewed.venus, reviewed);
  if (metaMorpho !== undefined) return onMetaMorpho(reader, metaMorpho, reviewed);
  if (morphoVaultV2 !== undefined) return onVaultV2(reader, morphoVaultV2.vault, reviewed);

  const aave = await aaveMarketAt(reader, addressesProvider, reviewed);
  await requireAaveVersion(reader, addressesProvider, sectionsIn(parameters));

  return onAave(reader, { aave, parameters }, deployer);
}
