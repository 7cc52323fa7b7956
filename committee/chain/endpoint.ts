import { io } from "../lib/command-line/io.ts";
import { messageOf } from "../lib/errors.ts";
import { createProxyAgent, describeProxy, fetchThroughProxy } from "../lib/proxy.ts";
import { guardOutput, hideKeysOf, hostOf } from "../lib/secrets.ts";
import { withSignals } from "../lib/signals.ts";
import { MOST_REPLY_BYTES, TOO_LARGE, readResult, readRetryAfter } from "./answers.ts";
import { ChainError } from "./errors.ts";
import { SocketLine } from "./socket.ts";

export interface Endpoint {
  /** May hold a key: whoever shows it takes `hostOf`. */
  readonly url: string;
  /** Whether new blocks are being pushed: a subscription may be refused, and a connection lost. */
  readonly pushes: boolean;
  /** Calls back when there may be a new block; nothing is to be relied upon but while `pushes`. */
  onHead(listener: () => void): void;
  /** Ends the subscription to new blocks, or takes it up again. */
  wantPushes?(isWanted: boolean): void;
  close(): void;
  /** One request. Rejects with a ChainError, and `meaningOf` tells what that is. */
  send(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown>;
}

/** Opens an endpoint; from then on nothing that this process writes holds the URL's keys. */
export function openEndpoint(url: string, timeoutMs: number, { usesProxy = true } = {}): Endpoint {
  if (hideKeysOf(url)) guardOutput([io.stdout, io.stderr]);
  const openLine = (): SocketLine => new SocketLine(url, timeoutMs, createProxyAgent(url));
  const socket = /^wss?:/.test(url) ? openLine() : null;
  const ask = socket
    ? askOverSocket(socket, openLine)
    : askOverHttp(url, usesProxy ? fetchThroughProxy : fetch);
  return {
    url,
    get pushes() {
      return socket?.pushes ?? false;
    },
    onHead: (listener) => socket?.onHead(listener),
    wantPushes: (isWanted) => socket?.wantPushes(isWanted),
    // Idle HTTP connections end by themselves and keep no process alive.
    close: () => socket?.close(),
    send: async (method, params, signal) => {
      signal.throwIfAborted();
      const asked = { host: hostOf(url), method };
      const timeout = AbortSignal.timeout(timeoutMs);
      try {
        return readResult(asked, await ask(method, params, signal, timeout));
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof ChainError) throw error;
        const { host } = asked;
        const way = usesProxy ? describeProxy(url) : "";
        if (timeout.aborted)
          throw new ChainError(
            "RPC_TIMEOUT",
            `${host} did not answer ${method} within ${timeoutMs} ms${way}.`,
            asked,
          );
        throw new ChainError(
          "NO_ENDPOINT",
          `${host} cannot be asked ${method}: ${causeOf(error)}${way}`,
          asked,
        );
      }
    },
  };
}

export interface ChainUrls {
  readonly rpcUrls: readonly string[];
  readonly sendUrls?: readonly string[] | undefined;
}

/** Opens the endpoints that a chain is read through, and those for sending where it has a list of them. */
export function openEndpoints({ rpcUrls, sendUrls }: ChainUrls, timeoutMs: number) {
  const open = (url: string): Endpoint => openEndpoint(url, timeoutMs);
  return { endpoints: rpcUrls.map(open), sendEndpoints: sendUrls?.map(open) };
}

/** In characters. An ordinary proposal's simulation is shorter. */
const LONGEST_SHARED = 100_000;

/** A server closes the line at a message that is too long for it, so a long simulation gets a line of its own. */
const askOverSocket =
  (shared: SocketLine, openLine: () => SocketLine): SocketLine["ask"] =>
  (method, params, signal, timeout) => {
    const isSimulation = method === "eth_simulateV1" || (method === "eth_call" && params.length > 2);
    const isLong = isSimulation && JSON.stringify(params).length > LONGEST_SHARED;
    if (!isLong) return shared.ask(method, params, signal, timeout);

    const own = openLine();
    return own.ask(method, params, signal, timeout).finally(() => {
      own.close();
    });
  };

/** JSON-RPC over HTTP, one request at a time: the node decides itself what to read together (multicall). */
function askOverHttp(url: string, post: typeof fetchThroughProxy): SocketLine["ask"] {
  // fetch takes no URL with a user and a password in it.
  const target = new URL(url);
  const user = `${decodeURIComponent(target.username)}:${decodeURIComponent(target.password)}`;
  target.username = "";
  target.password = "";
  const authorization = `Basic ${Buffer.from(user).toString("base64")}`;
  return (method, params, signal, timeout) =>
    withSignals([signal, timeout], async (until) => {
      const response = await post(target, {
        method: "POST",
        headers: { "content-type": "application/json", ...(user === ":" ? {} : { authorization }) },
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
        // A request that follows would carry the key to somebody else.
        redirect: "manual",
        signal: until,
      });
      const { status, headers } = response;
      const retryAfterMs = readRetryAfter(headers.get("retry-after"), headers.get("date"));
      const text = await readText(response);
      return text === null ? TOO_LARGE : { status, retryAfterMs, text };
    });
}

/** Null for a body that is too large. */
async function readText({ body }: Response): Promise<string | null> {
  const parts: Uint8Array[] = [];
  let bytes = 0;

  for await (const part of (body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += part.length;
    if (bytes > MOST_REPLY_BYTES) return null;

    parts.push(part);
  }
  return new TextDecoder().decode(Buffer.concat(parts));
}

/** "fetch failed" says nothing; what it wraps does. */
function causeOf(error: unknown): string {
  const { cause } = error as { readonly cause?: { readonly code?: unknown } };
  const message = cause === undefined ? "" : messageOf(cause);
  return message !== "" ? message : typeof cause?.code === "string" ? cause.code : messageOf(error);
}
