import { NOBODY } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { systemClock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { Backlog } from "./backlog.ts";
import type { Desk } from "./desk.ts";
import { Failures } from "./failures.ts";
import { readBlockOf } from "./looks.ts";
import { createOutletReader } from "./outlets.ts";
import { Turns } from "./turns.ts";

// Release 0.6.0 exported the steps of a look as functions of the chain alone. A program that calls them so gets a keeper
// that remembers nothing, from here.

export const createFreshRules = () => ({
  failures: new Failures(undefined, systemClock),
  sellers: null,
  isFirstReserved: false,
});

export async function createFreshMemory({ at }: Desk, account: Hex = NOBODY) {
  const rpc = at.reader as Rpc;
  const { failures } = createFreshRules();
  const readOutlets = createOutletReader({ account, rpc, clock: systemClock, failures });
  const block = (await readBlockOf(at, rpc))?.number ?? 0n;

  return { account, block, failures, readOutlets, turns: new Turns(), backlog: new Backlog(systemClock) };
}
