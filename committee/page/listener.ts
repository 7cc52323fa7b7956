import { createHash } from "node:crypto";
import { setMaxListeners } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname } from "node:path";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { messageOf } from "../lib/errors.ts";
import { openServer } from "../lib/http-server.ts";
import type { StatusServer } from "../lib/http-server.ts";
import { redact } from "../lib/secrets.ts";
import { bundlePage } from "./bundle.ts";
import type { Shows } from "./bundle.ts";
import { BusyError, CsvDownload, QueryError } from "./replies.ts";

/**
 * Answers a path below /api/ with an object for JSON, with a download, or with null while there is nothing to say.
 * @param visit fires when the visitor has closed the connection
 */
export type Route = (query: URLSearchParams, visit: AbortSignal) => Promise<object | null>;
type Post = (body: unknown, visit: AbortSignal) => Promise<object>;

export interface PageInput {
  readonly listen: string;
  readonly shows: Shows;
  readonly routes: Readonly<Record<string, Route>>;
  /** Routes that take JSON by POST, because it is too long for a URL. They change nothing either. */
  readonly posts?: Readonly<Record<string, Post>>;
  readonly background?: readonly Background[];
}

/** What some routes do between visits. */
export interface Background {
  /** Stores what the endpoints may have forgotten by the next visit. It is called twice an hour. */
  readonly keepUp: () => Promise<unknown>;
  readonly close: () => Promise<void>;
}

const KEEP_UP_MS = 30 * 60_000;
const MOST_BODY_KIB = 64;
/** Of one path. Visitors who wait for a shared reading, or for a download, are a queue too. */
const MOST_UNANSWERED = 500;
const VISIT_ENDED = new DOMException("The visitor has left.", "AbortError");

/** Nothing from other hosts, no inline code, no frames around it. */
const policy = (scripts: string): string =>
  `default-src 'none'; script-src ${scripts}; style-src 'self'; img-src 'self'; connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`;
/** A worker has the policy of its own file: this one runs models. */
const RUNS_MODELS = "/checker.js";
/** A browser ignores the policy of an imported script, and the first view has many small ones. */
const IMPORTED = "/chunk-";

const JSON_TYPE = "application/json";
const TYPES: Readonly<Record<string, string>> = {
  "": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

interface Packed {
  readonly type: string;
  readonly tag: string;
  readonly plain: Uint8Array;
  readonly zipped: Uint8Array;
}

type Answer = readonly [code: number, body: Packed];

const zip = promisify(gzip);

async function pack(plain: Uint8Array, type: string): Promise<Packed> {
  const tag = `"${createHash("sha256").update(plain).digest("base64url").slice(0, 22)}"`;
  return { type, tag, plain, zipped: await zip(plain) };
}

const refusal = async (code: number, error: string): Promise<Answer> => [
  code,
  await pack(Buffer.from(JSON.stringify({ error })), JSON_TYPE),
];

const findStatus = (error: unknown): number =>
  error instanceof QueryError ? 400 : error instanceof BusyError ? 429 : 503;

async function answerPost(request: IncomingMessage, route: Post, visit: AbortSignal): Promise<Answer> {
  // Node's parser passes on no more than the length that a request names.
  if (!(Number(request.headers["content-length"]) <= MOST_BODY_KIB * 1_024))
    return refusal(
      413,
      `This page takes at most ${MOST_BODY_KIB} KB: shorten the proposal, or use the command propose.`,
    );

  const body = await json(request).catch(() => {
    throw new QueryError("BAD_QUERY", "The request's body must be JSON.");
  });
  return [200, await pack(Buffer.from(redact(JSON.stringify(await route(body, visit)))), JSON_TYPE)];
}

/** Serves the page and its public JSON. It answers anybody, and changes nothing. */
export async function startPage({
  listen,
  shows,
  routes,
  posts = {},
  background = [],
}: PageInput): Promise<StatusServer> {
  const files = await bundlePage(shows);
  /** The newest of each path: packed once, however many ask for it at the same time. */
  const kept = new Map<string, Promise<Packed>>();
  const keep = (path: string, packing: Promise<Packed>): Promise<Packed> => {
    kept.set(path, packing);
    // What could not be read is tried again.
    packing.catch(() => kept.delete(path));
    return packing;
  };
  let lastTurn = Promise.resolve();
  const find = async (request: IncomingMessage, visit: AbortSignal): Promise<Answer | CsvDownload> => {
    const { method, url = "/" } = request;
    const post = method === "POST" && Object.hasOwn(posts, url) ? posts[url] : undefined;
    if (post !== undefined) return answerPost(request, post, visit);

    if (method !== "GET" && method !== "HEAD") return refusal(405, "This page is only read: use GET.");
    const { pathname: path, searchParams } = new URL(url, "http://page");
    const file = files.get(path);
    if (file !== undefined) {
      const read = () => file().then((bytes) => pack(bytes, TYPES[extname(path)] ?? ""));
      return [200, await (kept.get(path) ?? keep(path, read()))];
    }
    const route = Object.hasOwn(routes, path) ? routes[path] : undefined;
    if (route === undefined) return refusal(404, "There is no such page here.");
    const answer = await route(searchParams, visit);
    if (answer === null) return refusal(503, "This node is still reading the chain: ask again in a minute.");
    if (answer instanceof CsvDownload) return answer;

    // Hundreds of visitors can get one reading at once, and the node must check blocks between their answers.
    visit.throwIfAborted();
    await (lastTurn = lastTurn.then(() => nextTurn()));
    const bytes = Buffer.from(redact(JSON.stringify(answer)));
    const known = await kept.get(path);
    const isNews = known === undefined || !bytes.equals(known.plain);
    return [200, isNews ? await keep(path, pack(bytes, JSON_TYPE)) : known];
  };
  const serve = createServing(find);
  const server = await openServer(listen, { name: "page", key: "page.listen" }, (request, response) => {
    whileConnected(request, (visit) => serve(request, response, visit)).catch(() => response.destroy());
  });

  const timer = setInterval(
    () => void Promise.allSettled(background.map((work) => work.keepUp())),
    KEEP_UP_MS,
  ).unref();

  const close = async (): Promise<void> => {
    clearInterval(timer);
    await server.close();
    await Promise.all(background.map((work) => work.close()));
  };

  return { ...server, close };
}

function createServing(
  find: (request: IncomingMessage, visit: AbortSignal) => Promise<Answer | CsvDownload>,
) {
  const unanswered = new Map<string, number>();

  return async (request: IncomingMessage, response: ServerResponse, visit: AbortSignal): Promise<void> => {
    const path = URL.parse(request.url ?? "/", "http://page")?.pathname ?? "";
    const others = unanswered.get(path) ?? 0;
    if (others >= MOST_UNANSWERED) {
      send(request, response, await refusal(429, "This node has too many visitors: try again in a minute."));
      return;
    }

    unanswered.set(path, others + 1);
    try {
      const found = await find(request, visit).catch((error: unknown) =>
        refusal(findStatus(error), messageOf(error)),
      );

      if (found instanceof CsvDownload) await sendCsv(request, response, found, visit);
      else send(request, response, found);
    } finally {
      const left = (unanswered.get(path) ?? 1) - 1;
      if (left === 0) unanswered.delete(path);
      else unanswered.set(path, left);
    }
  };
}

/** It listens to the socket, because a response that waits behind another on the same connection is never told. */
async function whileConnected(
  { socket }: IncomingMessage,
  action: (visit: AbortSignal) => Promise<void>,
): Promise<void> {
  const visit = new AbortController();
  const leave = (): void => {
    visit.abort(VISIT_ENDED);
  };

  setMaxListeners(0, socket);
  socket.once("close", leave);

  await action(visit.signal).finally(() => socket.off("close", leave));
}

async function sendCsv(
  { method }: IncomingMessage,
  response: ServerResponse,
  { name, parts }: CsvDownload,
  signal: AbortSignal,
): Promise<void> {
  response.writeHead(200, {
    "content-type": "text/csv; charset=utf-8",
    "content-disposition": `attachment; filename="${name}"`,
    "cache-control": "no-cache",
    "x-content-type-options": "nosniff",
    "access-control-allow-origin": "*",
  });

  if (method === "HEAD") response.end();
  else await pipeline(parts, response, { signal });
}

function send(
  { method, url, headers }: IncomingMessage,
  response: ServerResponse,
  [code, { type, tag, plain, zipped }]: Answer,
): void {
  const isZipped = /\bgzip\b/.test(headers["accept-encoding"] ?? "");
  const isKnown = code === 200 && headers["if-none-match"] === tag;
  const bytes = isZipped ? zipped : plain;
  response.writeHead(isKnown ? 304 : code, {
    etag: tag,
    vary: "accept-encoding",
    "cache-control": "no-cache",
    "x-content-type-options": "nosniff",
    "referrer-policy": "no-referrer",
    ...(!(url?.startsWith(IMPORTED) === true && type === TYPES[".js"]) && {
      "content-security-policy": policy(url === RUNS_MODELS ? "'self' 'wasm-unsafe-eval'" : "'self'"),
    }),
    ...(code === 413 ? { connection: "close" } : {}),
    ...(code === 405 ? { allow: "GET, HEAD" } : {}),
    ...(type === JSON_TYPE ? { "access-control-allow-origin": "*" } : {}),
    ...(isKnown ? {} : { "content-type": type, "content-length": bytes.length }),
    ...(isZipped && !isKnown ? { "content-encoding": "gzip" } : {}),
  });
  response.end(method === "HEAD" || isKnown ? undefined : bytes);
}
