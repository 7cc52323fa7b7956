import { request as sendRequest } from "node:http";
import type { IncomingMessage, ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { messageOf } from "../../committee/lib/errors.ts";
import { openServer } from "../../committee/lib/http-server.ts";
import type { StatusServer } from "../../committee/lib/http-server.ts";
import { bundleSources, readPacked } from "../../committee/page/bundle.ts";
import type { Files } from "../../committee/page/bundle.ts";
import { VISITOR } from "./accounts.ts";
import type { Controls } from "./controls.ts";
import { HOST } from "../local-chain/ports.ts";

export interface ServerInput {
  readonly port: number;
  /** Of the real node whose page is passed on. */
  readonly pageUrl: string;
  readonly rpcUrl: string;
  readonly controls: Pick<Controls, "act" | "state">;
  /** The address of the funded account, if it is not the usual one. */
  readonly visitor?: string;
  /** In unix seconds, for a chain that may be in the past. The page takes its present from the header `date`. */
  readonly readTime?: () => Promise<number>;
}

/** The panel and the funded account. No node's bundle has them. */
export async function bundlePanel(): Promise<Files> {
  return readPacked("dev") ?? bundleSources({ panel: "dev/panel.tsx", "panel-style": "dev/panel.css" });
}

/** Before the page's own script, so that the funded account is the first wallet that announces itself. */
const PANEL_TAGS =
  '<link rel="stylesheet" href="/panel-style.css" /><script type="module" src="/panel.js"></script>';

/** Serves a real node's page on loopback, with the panel and the funded account added. */
export async function startServer(input: ServerInput): Promise<StatusServer> {
  const files = await bundlePanel();

  return openServer(`${HOST}:${input.port}`, { name: "page", key: "--page-port" }, (request, response) => {
    answer(request, response, input, files).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else sendJson(response, 400, { error: messageOf(error) });
    });
  });
}

/**
 * A browser names the origin of a page that posts. A name that only resolves to loopback (DNS rebinding) shows in the host.
 * Programs such as curl name no origin.
 */
function isOwnRequest({ headers: { host = "", origin }, socket }: IncomingMessage): boolean {
  const isOwnHost = [HOST, "localhost"].some((name) => host === `${name}:${socket.localPort ?? 0}`);

  return isOwnHost && (origin === undefined || origin === `http://${host}`);
}

async function answer(request: IncomingMessage, response: ServerResponse, input: ServerInput, files: Files) {
  const { pathname: path } = new URL(request.url ?? "/", "http://dev");
  const route = `${request.method ?? ""} ${path}`;
  const file = files.get(path);

  if (!isOwnRequest(request)) sendJson(response, 403, { error: "Only this page may use the local system." });
  else if (route === "GET /dev/state") sendJson(response, 200, input.controls.state);
  else if (route === "POST /dev/action")
    sendJson(response, 200, await input.controls.act(await json(request)));
  else if (route === "POST /dev/wallet") sendJson(response, 200, await askWallet(await json(request), input));
  else if (route === "GET /") await sendIndex(response, input);
  else if (file === undefined) passOn(request, response, input.pageUrl, await input.readTime?.());
  else {
    response.setHeader("content-type", path.endsWith(".css") ? "text/css" : "text/javascript");
    response.end(await file());
  }
}

function sendJson(response: ServerResponse, code: number, body: object): void {
  response.writeHead(code, { "content-type": "application/json", "cache-control": "no-store" });
  response.end(JSON.stringify(body));
}

async function sendIndex(
  response: ServerResponse,
  { pageUrl, rpcUrl }: Pick<ServerInput, "pageUrl" | "rpcUrl">,
): Promise<void> {
  const page = await fetch(pageUrl);
  const html = (await page.text())
    .replace("<html", `<html data-rpc-url="${rpcUrl}"`)
    .replace("<script", `${PANEL_TAGS}<script`);

  for (const name of ["content-type", "content-security-policy"])
    response.setHeader(name, page.headers.get(name) ?? "");
  response.end(html);
}

function passOn(
  request: IncomingMessage,
  response: ServerResponse,
  pageUrl: string,
  time: number | undefined,
): void {
  const { method, url: path, headers } = request;
  const dated = time === undefined ? {} : { date: new Date(1_000 * time).toUTCString() };

  const passed = sendRequest(pageUrl, { method, path, headers }, (answered) => {
    answered.pipe(response.writeHead(answered.statusCode ?? 502, { ...answered.headers, ...dated }));
  });

  passed.on("error", () => {
    if (response.headersSent) response.destroy();
    else sendJson(response, 503, { error: "The node that serves this page does not answer." });
  });
  request.pipe(passed);
}

const READS = /^eth_(?:chainId|blockNumber|call|get[A-Z]\w+)$/;

interface WalletCall {
  readonly method?: string;
  readonly params?: readonly unknown[];
}

/** The wallet of the funded account (EIP-1193). It reads the chain, and sends and signs for that account alone. */
async function askWallet(call: unknown, { rpcUrl, visitor = VISITOR.address }: ServerInput): Promise<object> {
  const { method = "", params = [] } = (call ?? {}) as WalletCall;
  if (method === "eth_accounts" || method === "eth_requestAccounts") return { result: [visitor] };

  const [first] = params;
  const signer = new Map([
    ["eth_sendTransaction", (first as { readonly from?: unknown } | null | undefined)?.from],
    ["eth_signTypedData_v4", first],
  ]).get(method);
  const isOwn = typeof signer === "string" && signer.toLowerCase() === visitor.toLowerCase();
  if (!isOwn && !READS.test(method))
    return {
      error: { code: 4100, message: "The funded account reads the chain, and signs only for itself." },
    };

  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
  return (await (await fetch(rpcUrl, { method: "POST", body })).json()) as object;
}
