// `review --watch`: a node without a seat, configured from the command line.
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { io } from "../../committee/lib/command-line/io.ts";
import { lackOf, receiverOf } from "../../committee/alerts/receivers.ts";
import { LOCAL_CHAINS } from "../../committee/chain/progress.ts";
import { parseConfig } from "../../committee/config.ts";
import { NO_FILE } from "../../committee/config/seatless.ts";
import type { SeatlessConfig } from "../../committee/config/seatless.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { HttpError } from "../../committee/lib/http-server.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import type { Logger } from "../../committee/lib/logger.ts";
import { hideKeysOf, redact } from "../../committee/lib/secrets.ts";
import { openChainParts } from "../../committee/node/chain-parts.ts";
import { startSeatlessNode } from "../../committee/node/seatless.ts";
import type { Dao } from "../../committee/proposals/chain/dao.ts";
import type { Chain } from "../command-line/chain.ts";
import { keepTalking, say } from "../command-line/terminal.ts";
import { printable } from "../../committee/lib/words.ts";
import { WATCH_PORT } from "./commands.ts";
import type { ReviewOptions } from "./commands.ts";
import { ReviewError, openReviewer } from "./reviewer.ts";
import { bookReaderOf } from "./sources.ts";

/** Alerts go to standard output as they are posted, and whatever goes wrong to standard error. */
const terminalLog: Logger = {
  ...silentLogger,
  info: ({ link }, text) => {
    if (typeof link === "string") io.stdout.write(`${redact(text)}\n${link}\n\n`);
  },
  warn: sayProblem,
  error: sayProblem,
};

function sayProblem({ reason }: Readonly<Record<string, unknown>>, text: string): void {
  say(printable(redact(typeof reason === "string" ? `${text} ${reason}` : text)));
}

/** A development chain makes a block only for a transaction, so a pause there is no halt. This is the longest setting. */
const LOCAL_STALL_MS = 86_400_000;

function configure(dao: Dao, options: ReviewOptions): SeatlessConfig {
  const { rpc, webhook, cache, port = WATCH_PORT } = options;
  const { chainId, config: governor, at } = dao;

  // Without a webhook, every start lists all that is under way.
  const store =
    webhook === undefined ? NO_FILE : resolve(join(cache, `watch-${chainId}-${governor.governor}.sqlite`));
  if (store !== NO_FILE) mkdirSync(cache, { recursive: true });

  const json = {
    name: "breakwater",
    chain: { chainId, rpcUrls: [rpc], multicall: at.multicall },
    http: { listen: "127.0.0.1:0" },
    page: { listen: `127.0.0.1:${port}` },
    store,
    timing: { rpcTimeoutMs: 60_000, ...(LOCAL_CHAINS.has(chainId ?? 0) && { stallMs: LOCAL_STALL_MS }) },
    ...(webhook !== undefined && { alerts: { webhook } }),
    proposals: { governors: [governor], appUrl: options["app-url"], sourcify: options.sourcify },
  };
  return parseConfig(json, "review --watch");
}

function checkWebhook(webhook: string): void {
  if (!URL.canParse(webhook) || new URL(webhook).username !== "")
    throw new ReviewError("--webhook must be an http:// or https:// URL without a user name: correct it.");

  hideKeysOf(webhook);
  const lack = lackOf(receiverOf(webhook));
  if (lack !== null) throw new ReviewError(`--webhook ${lack}.`);
}

function explainPortInUse(error: unknown): never {
  if (!(error instanceof HttpError)) throw error;
  throw new ReviewError(error.message.replace('"page.listen"', "--port"), error);
}

/** Watches until the process is told to stop. Rejects with a sentence if the governor cannot be read at the start. */
export async function watch(chain: Chain, governor: Hex, options: ReviewOptions): Promise<void> {
  const { webhook, json } = options;
  if (webhook !== undefined) checkWebhook(webhook);

  const { read, log: events } = await keepTalking(() => openReviewer(chain, lowerHex(governor), options));
  const dao = await keepTalking(read);
  const config = configure(dao, options);

  const node = await startSeatlessNode(config, {
    ...(await openChainParts(config)),
    ...(!json && { log: terminalLog }),
    ...(events !== null && {
      proposalSources: { readBook: bookReaderOf(chain, options), events, fromBlockSetting: "--from-block" },
    }),
  }).catch(explainPortInUse);

  const receiver =
    webhook === undefined ? "only shown here, because there is no --webhook" : "posted to the webhook";
  say(`Watching ${printable(dao.config.name)} until you press Ctrl-C. Alerts are ${receiver}.`);
  say(`The web app is at http://${node.pageAddress ?? ""}/`);

  await io.waitForStop();
  await node.close();
}
