import { join } from "node:path";
import type { SigningKey } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { createPulse } from "../../../../committee/lib/clock.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import type * as Keeper from "../../../../committee/jobs/deleverager/keeper.ts";
import type * as Metrics from "../../../../committee/lib/metrics.ts";
import type * as Store from "../../../../committee/store/sqlite.ts";
import type * as Configs from "../../../fixtures/committee/aConfig.ts";
import type * as Endpoints from "../../../fixtures/committee/hardhatEndpoint.ts";
import { loadFromCheckout } from "../../../fixtures/loadFromCheckout.ts";
import { SteppedClock } from "./SteppedClock.ts";

interface Options extends Partial<Pick<Keeper.KeeperDeps, "alerts" | "log">> {
  readonly key: SigningKey;
  readonly multicall: string;
  /** The section `deleverager` of node.json. */
  readonly settings: object;
  readonly tamper?: Endpoints.Tamper;
  /** The checkout whose keeper runs; this one if left away. */
  readonly root?: string | undefined;
}

/** A keeper with a node's usual timings, on a chain whose blocks the caller mines. */
export async function aSteppedKeeper({ provider }: NetworkConnection, options: Options) {
  const {
    key,
    multicall,
    settings,
    tamper,
    alerts = () => [],
    root = join(import.meta.dirname, "../../../.."),
  } = options;
  const load = <Module>(path: string) => loadFromCheckout<Module>(root, path);
  const { ProtectionKeeper } = await load<typeof Keeper>("committee/jobs/deleverager/keeper.ts");
  const { createMetrics } = await load<typeof Metrics>("committee/lib/metrics.ts");
  const { openSqliteStore } = await load<typeof Store>("committee/store/sqlite.ts");
  const { aConfig } = await load<typeof Configs>("test/fixtures/committee/aConfig.ts");
  const { hardhatRpc } = await load<typeof Endpoints>("test/fixtures/committee/hardhatEndpoint.ts");

  let requests = 0;
  const rpc = hardhatRpc(provider, undefined, (method, params) => {
    requests += 1;
    return tamper?.(method, params);
  });
  const config = aConfig({
    chain: { multicall },
    timing: { pollMs: 1_000, stageMs: 12_000 },
    deleverager: settings,
  });
  const clock = new SteppedClock();
  const heads = createPulse<Block>();
  const deps = {
    config,
    rpc,
    clock,
    heads,
    key,
    alerts,
    store: openSqliteStore(":memory:"),
    log: options.log ?? silentLogger,
  };
  const keeper = new ProtectionKeeper({ ...deps, metrics: createMetrics("keeper") }, config.deleverager!);

  /** Tells of the newest block, and lets the time until the next one pass. Resolves with the requests, the head's too. */
  const liveBlock = async (blockMs = 12_000): Promise<number> => {
    requests = 0;
    const head = await rpc.head(new AbortController().signal);
    const start = clock.now();
    heads.fire(head);
    keeper.onHead(head);

    for (let passed = 0; passed < blockMs; passed += 1_000) {
      clock.moveTo(start + passed);
      await clock.settle(keeper.idle);
    }
    // The next head comes before any sleeper of this moment wakes.
    clock.skipTo(start + blockMs);
    return requests;
  };
  return { keeper, liveBlock };
}
