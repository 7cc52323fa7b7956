import { EventEmitter, once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { Outbox } from "../../committee/alerts/outbox.ts";
import { loadConfig } from "../../committee/config.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import { createMetrics } from "../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { Store } from "../../committee/store/sqlite.ts";
import { aReceiver, closeAll } from "../committee/alerts/aWebhook.ts";

/** Opens the frozen files below a folder of test/stored, for the tests of one `describe`. */
export function useSamples(below: string) {
  const stores: Store[] = [];
  let folder: string;

  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "breakwater-stored-"))));

  afterEach(async () => {
    await closeAll();
    for (const store of stores.splice(0)) store.close();
    rmSync(folder, { recursive: true });
  });

  const locate = (name: string): string => join(import.meta.dirname, below, name);
  const inFolder = (name: string): string => join(folder, name);

  /** Only a copy may be opened, because a migration writes. */
  function copyStore(name: string): string {
    const file = inFolder(name.replace("/", "-"));
    writeFileSync(file, gunzipSync(readFileSync(locate(`${name}.gz`))));

    return file;
  }

  function open(file: string): Store {
    const store = openSqliteStore(file);
    stores.push(store);

    return store;
  }

  const openStore = (name: string): Store => open(copyStore(name));

  /** Resolves with the texts that a node on these files posts, once there are so many. */
  async function postQueued(config: string, store: string, count: number): Promise<readonly unknown[]> {
    const events = new EventEmitter();
    const allPosted = once(events, "posted");
    const { url, taken } = await aReceiver((_, posted) => {
      if (posted === count) events.emit("posted");
      return [200];
    });

    const stop = new AbortController();
    const outbox = new Outbox({
      config: { ...loadConfig(locate(config)), alerts: { webhook: url } },
      store: openStore(store),
      log: silentLogger,
      metrics: createMetrics("node"),
      clock: systemClock,
      signal: stop.signal,
    });

    await allPosted;
    stop.abort();
    await outbox.done;
    return taken;
  }

  return { locate, inFolder, copyStore, open, openStore, postQueued };
}
