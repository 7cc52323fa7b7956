import { once } from "node:events";
import { createServer } from "node:http";
import type { IncomingMessage, RequestListener, Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { Socket } from "node:net";
import { text as readText } from "node:stream/consumers";
import type { TlsOptions } from "node:tls";
import { BreakwaterError, messageOf } from "./errors.ts";
import { toJson } from "./json.ts";
import { redact } from "./secrets.ts";
import { splitSocket } from "./schema.ts";

/** A server of the node cannot listen. */
export class HttpError extends BreakwaterError<"LISTEN_FAILED"> {}

/** One named thing that must be well, and what to do when it is not. */
export interface HealthCheck {
  readonly name: string;
  readonly ok: boolean;
  readonly advice?: string;
}

/** The emergency orders that wait for operators. */
export interface OrdersRoute {
  list(): object;
  /** Rejects with why it does not take a signed order. */
  take(signed: string): Promise<object>;
}

interface HttpPages {
  readonly orders?: () => OrdersRoute | undefined;
  readonly checks: () => readonly HealthCheck[];
  readonly status: () => object;
  readonly metrics: () => Promise<string>;
}

export type StatusServer = Awaited<ReturnType<typeof openServer>>;

/** Serves /livez, /readyz, /status and /metrics, and /orders for a member. */
export function startStatusServer(listen: string, pages: HttpPages): Promise<StatusServer> {
  return openServer(listen, { name: "status server", key: "http.listen" }, (request, response) => {
    const path = (request.url ?? "/").split("?")[0] ?? "/";
    const orders = path === "/orders" ? pages.orders?.() : undefined;
    (orders ? answerOrders(request, orders) : answer(path, request.method ?? "GET", pages))
      .catch((error: unknown) => [500, { error: messageOf(error) }] as const)
      .then(([code, body]) => {
        const isText = typeof body === "string";
        response.writeHead(code, {
          "content-type": isText ? "text/plain; version=0.0.4" : "application/json",
        });
        const text = isText ? body : `${toJson(body)}\n`;
        // An order's reason is signed, so not a word of it may change. Errors are redacted where they are caught.
        response.end(orders ? text : redact(text));
      })
      .catch(() => undefined);
  });
}

const LARGEST_ORDER_BYTES = 16 * 1024;

async function answerOrders(request: IncomingMessage, orders: OrdersRoute): Promise<[number, object]> {
  const { method, headers } = request;
  if (method === "GET" || method === "HEAD") return [200, orders.list()];
  if (method !== "POST") return [405, { error: "Only GET and POST are answered." }];
  if (!(Number(headers["content-length"]) <= LARGEST_ORDER_BYTES))
    return [
      413,
      { error: `A signed order states its length, which is ${LARGEST_ORDER_BYTES} bytes at most.` },
    ];

  try {
    return [200, await orders.take(await readText(request))];
  } catch (error) {
    return [400, { error: messageOf(error) }];
  }
}

async function answer(path: string, method: string, pages: HttpPages): Promise<[number, object | string]> {
  if (method !== "GET" && method !== "HEAD") return [405, { error: "Only GET is answered." }];
  switch (path) {
    case "/livez":
      return [200, { live: true }];
    case "/readyz": {
      const checks = pages.checks();
      const ready = checks.every(({ ok }) => ok);
      return [ready ? 200 : 503, { ready, checks }];
    }
    case "/status":
      return [200, pages.status()];
    case "/orders":
      return [404, { error: "Only a member of a committee with a guardian has orders." }];
    case "/metrics":
      return [200, await pages.metrics()];
    default:
      return [404, { error: "Known paths: /livez, /readyz, /status, /metrics." }];
  }
}

/** Beyond these, the oldest connection is closed. Refusing the newest would let a stranger lock everybody out by waiting. */
export const MOST_CONNECTIONS = 1_000;

/** Listens on a host and port; `what` names the server, and the key of node.json that says where, if it cannot. */
export async function openServer(
  listen: string,
  { name, key }: { readonly name: string; readonly key: string },
  onRequest: RequestListener,
  tls?: TlsOptions,
) {
  const { host, port } = splitSocket(listen);
  const strangers = new Set<Socket>();
  const server: Server = tls === undefined ? createServer(onRequest) : createTlsServer(tls, onRequest);
  server.listen(port, host);

  server.on("connection", (socket) => {
    strangers.add(socket.once("close", () => strangers.delete(socket)));

    const [oldest = socket] = strangers;
    if (strangers.size > MOST_CONNECTIONS) strangers.delete(oldest.destroy());
  });

  try {
    await once(server, "listening");
  } catch (error) {
    const isTaken = (error as NodeJS.ErrnoException).code === "EADDRINUSE";
    const why = isTaken ? "the port is in use" : messageOf(error);
    const message = `The ${name} cannot listen on ${listen}: ${why}. Free it or change "${key}".`;
    throw new HttpError("LISTEN_FAILED", message, { listen }, error);
  }
  const bound = server.address();
  return {
    /** Host and port, the one that was free when 0 was asked for. */
    address: `${host}:${typeof bound === "object" && bound !== null ? bound.port : port}`,
    server,
    /** Keeps a connection open however many others come. It is found by its address, since TLS wraps it in another socket. */
    trust: ({ remoteAddress, remotePort }: Socket): void => {
      for (const socket of strangers)
        if (socket.remoteAddress === remoteAddress && socket.remotePort === remotePort)
          strangers.delete(socket);
    },
    close: async (): Promise<void> => {
      const closed = once(server, "close");
      server.close();
      server.closeAllConnections();
      // HTTP knows nothing of a connection that is still in its TLS handshake.
      if (tls !== undefined) for (const socket of strangers) socket.destroy();
      await closed;
    },
  };
}
