// Closes the chains that a test file has opened. An open one keeps its whole state in memory until the process ends.
import type { HardhatRuntimeEnvironment } from "hardhat/types/hre";
import type { NetworkConnection } from "hardhat/types/network";

const open = new Set<Pick<NetworkConnection, "close">>();

export function trackChains({ hooks }: HardhatRuntimeEnvironment): void {
  hooks.registerHandlers("network", {
    async newConnection(context, next) {
      const connection = await next(context);
      open.add(connection);

      return connection;
    },
  });
}

/** For a chain that a fixture opens when it is imported, and that several files therefore share. */
export function keepOpen(connection: NetworkConnection): NetworkConnection {
  open.delete(connection);
  return connection;
}

export async function closeChains(): Promise<void> {
  for (const connection of open) await connection.close();
  open.clear();
}
