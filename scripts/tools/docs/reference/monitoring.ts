import { readFileSync } from "node:fs";
import { METRICS } from "../../../../committee/lib/metrics.ts";
import { pageTable } from "../block.ts";
import { renderPage, requireDescribed } from "./page.ts";

export function renderMetrics(): string {
  const rows = Object.entries(METRICS)
    .sort(([a], [b]) => Number(a > b) - Number(a < b))
    .map(([name, { kind, labels, help }]) => [
      `\`${name}\``,
      kind,
      labels.map((label) => `\`${label}\``).join(", "),
      help,
    ]);

  return renderPage("Metrics", "committee/lib/metrics.ts", [
    "A node serves these Prometheus metrics at [`/metrics`](routes.md#status-routes). Each also has the label `node`, which holds the node's name. " +
      "A value that the node has not measured is absent rather than 0. [The runbook](../runbook.md#alerts) explains the alerts that use these metrics.",
    pageTable(["metric", "type", "labels", "meaning"], rows),
  ]);
}

type Routes = Readonly<Record<string, string>>;

const STATUS_ROUTES: Routes = {
  "/livez": "200 for as long as the process responds.",
  "/readyz":
    "200 if all health checks pass, and 503 otherwise. The body is `{ ready, checks: [{ name, ok, advice? }] }`, where `advice` says what to do.",
  "/status": "The last round with its explanations, and the state of each job.",
  "/orders":
    "The [emergency orders](../runbook.md#sign-an-emergency-order) that a member's node knows, each with its state and its signers. A `POST` hands it an order as `sign-pause` writes it. The node takes only a signature of its own member, and answers 400 with the reason otherwise.",
  "/metrics": "[The metrics](metrics.md), in Prometheus's text format.",
};

const linkTypes = (file: string): string => `[Fields](../../committee/page/${file}).`;

const PUBLIC_ROUTES: Routes = {
  "/api/state": `The votes, the markets, the last round, the health checks and the hooks' recent actions, at the newest block. With \`?texts=none\`, the votes lack their texts. ${linkTypes("types.ts")}`,
  "/api/votes": "The ended votes before the newest ten, which `/api/state` only counts, without their texts.",
  "/api/vote?id=ID": "One vote with its text.",
  "/api/history?market=ID": `A week of hourly scores and prices, or with \`&days=N\` up to 30 days. ${linkTypes("types.ts")}`,
  "/api/dashboard": `Each pool's supply, debt and caps, and what falls would liquidate or lose. ${linkTypes("dashboard/types.ts")}`,
  "/api/status": `What \`status --json\` prints, read once a minute. ${linkTypes("status/types.ts")}`,
  "/api/network": "Which members this node hears, and how many of them would freeze each asset.",
  "/api/prices?pool=ADDRESS&asset=ADDRESS":
    "A month of `times` and `pricesUsd` for the price that the pool uses, as far as the node has them.",
  "/api/timeline":
    "Every action with its time, reason and transaction, and the restrictions in force. [Filters and limits](timeline.md).",
  "/api/timeline.csv": "The same actions as a CSV file.",
  "/api/check?market=ID": `The newest report on a market or a proposal, with the inputs that the node read before it signed. ${linkTypes("check-types.ts")}`,
  "/api/grounds?market=ID&round=N": `The inputs of one of the node's last 1,000 rounds. For a proposal, the node keeps only the round that is on chain and the last three. ${linkTypes("check-types.ts")}`,
  "/api/loan?address=ADDRESS": `The loans of an address, with their protection, their history, and what its wallet could repay or add. ${linkTypes("borrower/types.ts")}`,
  "/api/daos": `The governors, each with the token that keeps its votes. This route and the next three need the section \`proposals\` in node.json. ${linkTypes("propose/types.ts")}`,
  "/api/vote-record?governor=ADDRESS&id=NUMBER":
    "The transactions of a proposal's stages, and its voters' reasons.",
  "/api/choices": "What the form for proposals offers: assets with their terms, rewards, vaults and tokens.",
  "/api/preview":
    "Takes a `POST` with a `ProposalForm`, and answers with its review and the transaction that proposes it. [Limits](page.md#proposing).",
};

/** Every kind of node serves their routes. */
const SHARED_ROUTE_FILES = ["dashboard/routes", "timeline/routes", "propose/routes", "vote-routes"].map(
  (file) => `committee/page/${file}.ts`,
);

/** The paths that a server's source answers, as keys of a table or as cases of a switch. */
const findPaths = (file: string): readonly string[] =>
  [...readFileSync(file, "utf8").matchAll(/"(\/[a-z/.-]+)":/g)].map(([, path = ""]) => path);

function renderRouteTable(routes: Routes, ...servers: readonly string[]): string {
  const paths = Object.keys(routes).map((route) => route.replace(/\?.*/, ""));
  requireDescribed(
    [...new Set(servers.flatMap(findPaths))],
    paths,
    "scripts/tools/docs/reference/monitoring.ts",
  );

  return pageTable(
    ["route", "answer"],
    Object.entries(routes).map(([route, answer]) => [`\`${route}\``, answer]),
  );
}

export function renderRoutes(): string {
  const seatless = [...new Set(["committee/page/seatless.ts", ...SHARED_ROUTE_FILES].flatMap(findPaths))].map(
    (path) => `\`${path}\``,
  );

  return renderPage("HTTP routes", "scripts/tools/docs/reference/monitoring.ts", [
    "A node runs up to two HTTP servers. They answer `GET` and `HEAD` requests. Only `/orders` and the preview of a proposal take a `POST`, and no request without the member's signature changes the node or the chain. Later releases may add fields to an answer, but never remove a field or change its meaning.",
    "## Status routes",
    "These routes are served on the address in `http.listen`. Keep that address private, because `/status` shows the node's configuration.",
    renderRouteTable(STATUS_ROUTES, "committee/lib/http-server.ts"),
    "## Public routes",
    "These routes are served on the address in `page.listen`, together with [the web app](../page.md). They return JSON that any website may read. `ID` is a `marketId` from `/api/state`.",
    renderRouteTable(PUBLIC_ROUTES, "committee/page/state.ts", ...SHARED_ROUTE_FILES),
    `A node that is not a member of the committee serves only ${new Intl.ListFormat("en-GB").format(seatless)}, and its state has the field \`seatless\`.`,
    'An error has the body `{ "error": "a sentence" }`. The status is 400 for a bad filter or draft, 404 for an unknown path, 413 for a draft that is too large, 429 for a full queue, and 503 while the node has no data yet.',
  ]);
}
