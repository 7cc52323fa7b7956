import { NO_FILE } from "../../config/seatless.ts";
import type { NodeConfig } from "../../config.ts";
import { startStatusServer } from "../../lib/http-server.ts";
import { probeStore } from "../../store/database.ts";
import type { Check } from "./check.ts";

const ANSWER_MS = 10_000;

/**
 * Checks a node's store and the port of its status page, unless the node runs and has them. `checkOtherPort` runs while that
 * port is held, as the node holds it: one port cannot serve both.
 */
export async function diagnoseStoreAndPorts(
  config: NodeConfig,
  check: Check,
  checkOtherPort: () => Promise<void>,
): Promise<void> {
  const { http, store } = config;
  if (await isRunning(config)) {
    await check("store and ports", () => "in use by this node, which is running");
    return;
  }
  if (store !== NO_FILE)
    await check("store", () => `${store} ${probeStore(store) ? "can be opened" : "will be created"}`);

  const pages = { checks: () => [], status: () => ({}), metrics: () => Promise.resolve("") };
  const server = await check(
    "status page",
    () => startStatusServer(http.listen, pages),
    () => `${http.listen} is free`,
  );
  await checkOtherPort();
  await server?.close();
}

/** Whether the status page that the configuration names is that of this very node. */
async function isRunning(config: NodeConfig): Promise<boolean> {
  try {
    const response = await fetch(`http://${config.http.listen}/status`, {
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    const status = (await response.json()) as { name?: unknown; member?: unknown };
    return status.name === config.name && status.member === ("member" in config ? config.member : undefined);
  } catch {
    return false;
  }
}
