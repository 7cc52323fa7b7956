// Loaded into a node with --import and --expose-gc. It serves the bytes of the objects that are alive.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

/** A finalizer frees more only in the collection after its own. */
const COLLECTIONS = 4;

async function measureHeap(): Promise<number> {
  for (let count = 0; count < COLLECTIONS; count++) {
    await delay(50);
    gc!();
  }
  return process.memoryUsage().heapUsed;
}

const server = createServer((_request, response) => {
  void measureHeap().then((bytes) => response.end(String(bytes)));
});

server.unref().listen(0, "127.0.0.1", () => {
  const { port } = server.address() as AddressInfo;
  process.stdout.write(`${JSON.stringify({ event: "probe.ready", url: `http://127.0.0.1:${port}` })}\n`);
});
