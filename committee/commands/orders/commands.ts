import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { io } from "../../lib/command-line/io.ts";
import { ConfigError } from "../../config.ts";
import type { Config } from "../../config.ts";
import { systemClock } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import { openKey } from "../../chain/open-key.ts";
import type { InputOf } from "../arguments.ts";
import { withRpc } from "../open-rpc.ts";
import type { OrderDeps } from "../../consensus/orders/guardian.ts";
import { findMarketId } from "../../consensus/orders/markets.ts";
import { OrderError, readOrder, serialiseOrder } from "../../consensus/orders/order.ts";
import { sendPause } from "../../consensus/orders/send.ts";
import type { Submitted } from "../../consensus/orders/send.ts";
import { signPause } from "../../consensus/orders/sign.ts";

type Say = OrderDeps["say"];

export const sayTo =
  (stream: "stdout" | "stderr"): Say =>
  (line) => {
    io[stream].write(`${line}\n`);
  };

/** Signs an emergency order; what a person reads goes to standard error, so that standard output is the order alone. */
export async function runSignPause(
  config: Config,
  { request, out, yes }: InputOf<"sign-pause">,
): Promise<void> {
  const say = sayTo("stderr");
  const wanted = "order" in request ? { other: readOrder(request.order) } : request;
  const { keys, member } = config;
  const key = await openKey("report key", keys.report, config);
  const confirm = confirmUnless(yes);
  const signed = await withOrders(config, say, async (deps) => {
    const found =
      "other" in wanted
        ? wanted
        : { ...wanted, marketId: await findMarketId(wanted.market, wanted.rung, deps) };
    return signPause(found, { ...deps, member, key, confirm });
  });
  const text = serialiseOrder(signed);
  if (out === undefined) {
    io.stdout.write(text);
    return;
  }
  try {
    writeFileSync(out, text, { flag: "wx" });
  } catch (error) {
    throw new OrderError("ORDER_INVALID", `The signed order cannot be written: ${messageOf(error)}.`);
  }
  say(`Signed; ${out} holds the order. Hand it to whoever collects them.`);
}

export async function runSendPause(config: Config, { files, dryRun }: InputOf<"send-pause">): Promise<void> {
  const say = sayTo("stdout");
  const { keys, timing } = config;
  const submitted = readOrders(files, say);
  const gasKey = await openKey("gas key", keys.gas, config);
  const given = { ...timing, gasKey, clock: systemClock, dryRun: dryRun || config.dryRun };
  await withOrders(config, say, (deps) => sendPause(submitted, { ...given, ...deps }));
}

/** Says which files hold no order, and goes on without them: one damaged file must not hold up an emergency. */
function readOrders(files: readonly string[], say: Say): Submitted[] {
  const submitted = files.flatMap((file) => {
    try {
      return { file, signed: readOrder(file) };
    } catch (error) {
      if (!(error instanceof OrderError)) throw error;
      say(`Left out: ${error.message}`);
      return [];
    }
  });
  if (submitted.length > 0) return submitted;
  throw new OrderError("ORDER_INVALID", "No file holds a signed order.");
}

export async function withOrders<T>(
  { chain, timing, pools }: Config,
  say: Say,
  action: (deps: OrderDeps) => Promise<T>,
): Promise<T> {
  const { guardian } = chain;
  if (guardian === undefined)
    throw new ConfigError(
      "CONFIG_INVALID",
      `The configuration names no guardian: add "chain.guardian", the address of the PauseGuardian.`,
    );
  const contracts = { ...chain, guardian, pools };
  return withRpc((rpc, signal) => action({ rpc, contracts, say, signal }), chain, timing.rpcTimeoutMs, say);
}

export const confirmUnless = (yes: boolean) => (): Promise<boolean> =>
  yes ? Promise.resolve(true) : askOnTerminal();

/** True only for a typed "yes"; an input that ends says no. */
async function askOnTerminal(): Promise<boolean> {
  io.stderr.write('Sign it? Type "yes": ');
  for await (const line of createInterface({ input: io.stdin })) return line.trim() === "yes";
  return false;
}
