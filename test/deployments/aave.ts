import { rmSync } from "node:fs";
import type { NetworkConnection } from "hardhat/types/network";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { aTrial } from "../fixtures/aTrial.ts";
import { aPlace } from "./place.ts";

/** The keys that leave a deployment without its optional parts. */
export const BARE = {
  ledger: undefined,
  bonds: undefined,
  readers: false,
  caps: undefined,
  lent: undefined,
  deleverager: undefined,
};

/**
 * The test market of the manual, with Aave's contracts as its owner calls them. Nothing of Breakwater is deployed yet. Each
 * asset with policies slows every run, so only WETH keeps them; `reviewed` is the whole file.
 */
export async function anAavePool(connection: NetworkConnection, withKeys = false) {
  const server = await serveRpc(connection.provider, 0);
  const place = aPlace(connection, await aTrial(`http://127.0.0.1:${server.port}`, withKeys));

  const { ethers, owner, reviewed } = place;
  place.edit(({ steward, guardian, caps = {}, deleverager = {} }) => {
    for (const section of [steward, guardian, caps, deleverager])
      for (const symbol of Object.keys(section))
        if (symbol !== "WETH") Reflect.deleteProperty(section, symbol);
  });

  const provider = await ethers.getContractAt("PoolAddressesProvider", reviewed.addressesProvider, owner);
  const configurator = await provider.getPoolConfigurator();

  return {
    ...place,
    aave: {
      provider,
      acl: await ethers.getContractAt("ACLManager", await provider.getACLManager(), owner),
      oracle: await ethers.getContractAt("AaveOracle", await provider.getPriceOracle(), owner),
      configurator: await ethers.getContractAt("PoolConfiguratorInstance", configurator, owner),
    },
    close: async (): Promise<void> => {
      await server.close();
      rmSync(place.folder, { recursive: true });
    },
  };
}

export type AavePool = Awaited<ReturnType<typeof anAavePool>>;

/** With the keys and the member.json of four members. */
export const anAavePoolWithKeys = (connection: NetworkConnection): Promise<AavePool> =>
  anAavePool(connection, true);
