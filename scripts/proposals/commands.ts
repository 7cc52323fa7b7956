import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { WEBHOOK } from "../../committee/commands/options.ts";
import {
  ADDRESS,
  APP_URL_PATTERN,
  FILE,
  FOLDER,
  oneOf,
  text,
  whole,
} from "../../committee/lib/command-line/values.ts";
import type { ValueKind } from "../../committee/lib/command-line/values.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { KEY, URL_OF_ENDPOINT } from "../command-line/values.ts";

const TOKEN: ValueKind<{ readonly address: Hex; readonly feed: Hex }> = {
  name: "TOKEN=FEED",
  expected: "the addresses of a token and of its feed in USD, with = between them",
  parse: (words) => {
    const [address, feed, ...more] = words.split("=").map((word) => ADDRESS.parse(word));
    return address && feed && more.length === 0 ? { address, feed } : undefined;
  },
};

/** How both commands read a DAO. */
const reading = {
  governor: { value: ADDRESS, about: "an OpenZeppelin Governor or a Governor Bravo" },
  canceller: {
    value: ADDRESS,
    about: "the RiskCanceller that gates it (default the one that a proposal has activated)",
  },
  treasury: {
    value: ADDRESS,
    repeats: true,
    about: "holds the DAO's money; repeatable (default the timelock)",
  },
  token: { value: TOKEN, repeats: true, about: "values this token of the treasury; repeatable" },
  vault: {
    value: ADDRESS,
    repeats: true,
    about: "an ERC-4626 vault that belongs to the treasury; repeatable",
  },
  configurator: { value: ADDRESS, about: "of a Compound v3 market that is not Compound's own" },
  loans: { about: "search a long chain for the borrowers of a pool whose terms change" },
  sourcify: {
    value: { ...text("URL", "the URL of a Sourcify server", /^https?:\/\/\S+$/), isSecret: true },
    about: "names unknown functions by published ABIs, such as https://sourcify.dev/server",
  },
  "from-block": { value: whole(0, Infinity), about: "where the search for proposals begins (default found)" },
  requests: {
    value: whole(0, Infinity),
    about: "the requests after which the search for proposals ends (default: it is finished if it can be)",
  },
  multicall: { value: ADDRESS, about: "Multicall3, if it is not at its usual address" },
  cache: {
    value: FOLDER,
    default: ".breakwater/assess",
    about: "keeps borrowers, a governor's events and published ABIs",
  },
  json: { about: "one JSON object on standard output instead of text" },
} as const;

/** Links in alerts must outlast a restart, so a watch does not take any free port. */
export const WATCH_PORT = 7_320;

export const reviewCommand = defineCommand({
  call: "npx breakwater review",
  about: `Says what a proposal changes and how risky it is, by the rules that a committee applies. It needs no committee, no
deployment and no key. Without an ID it reviews every proposal that is under way. A FILE is a new proposal: calls.json, a file or a page of
transactions from Safe, or an export from Tally. With --watch it keeps running, and alerts about every proposal. docs/governance.md explains the verdict.`,
  words: "[ID | FILE]",
  options: {
    rpc: {
      value: URL_OF_ENDPOINT,
      about: "endpoint of the chain; without it a FILE is judged by its calls alone",
    },
    pool: {
      value: ADDRESS,
      repeats: true,
      about: "a lending pool of the DAO, whose terms, prices and loans are compared; repeatable",
    },
    ...reading,
    executor: {
      value: ADDRESS,
      about: "makes a FILE's calls (default the governor's timelock, or the file's)",
    },
    markdown: { about: "Markdown on standard output, for a forum" },
    page: { about: "serve the web app on this machine, until Ctrl-C" },
    port: {
      value: whole(0, 65_535),
      about: `of the web app (default any that is free; ${WATCH_PORT} with --watch)`,
    },
    "fail-from": {
      value: oneOf("CLASS", ["Low", "Elevated", "Strict"]),
      about: "exit with 3 if a proposal has this class or a worse one",
    },
    watch: { about: "alert about every proposal and serve the web app, until Ctrl-C" },
    webhook: { value: WEBHOOK, about: "where --watch posts its alerts: Slack, Discord, Telegram and others" },
    "app-url": {
      value: text("URL", "the http:// or https:// URL of the web app, without ? and #", APP_URL_PATTERN),
      about: "where the readers of alerts reach the web app (default this machine)",
    },
  },
  example: "--rpc https://… --governor 0xc0Da02939E1441F497fd74F78cE7Decb17B66529 289",
  read: (values, [word, ...more]) => {
    const { rpc, governor, json, markdown, page, port, executor, watch } = values;
    const id = /^(\d{1,78}|0x[0-9a-f]{1,64})$/i.test(word ?? "") ? BigInt(word ?? 0) : undefined;
    const file = id === undefined ? word : undefined;
    if (more.length > 0) throw new UsageError("Name one proposal or one file");
    if (file === undefined && (rpc === undefined || governor === undefined))
      throw new UsageError("Name --rpc and --governor, or a proposal file");
    if (rpc === undefined && governor !== undefined) throw new UsageError("--governor needs --rpc");
    if ([json, markdown, page].filter(Boolean).length > 1)
      throw new UsageError("Choose one of --json, --markdown and --page");
    if (port !== undefined && !page && !watch)
      throw new UsageError("--port goes with --page or --watch only");
    if (!watch && (values.webhook ?? values["app-url"]) !== undefined)
      throw new UsageError("--webhook and --app-url go with --watch only");
    if (watch && (word !== undefined || markdown))
      throw new UsageError(
        "--watch follows all proposals of the governor: name no ID, no file and no --markdown",
      );
    if ((watch || page) && values["fail-from"] !== undefined)
      throw new UsageError("--fail-from does not go with --watch or --page, which never end by themselves");
    if (values.canceller !== undefined && governor === undefined)
      throw new UsageError("--canceller needs --governor");
    if (executor !== undefined && file === undefined)
      throw new UsageError("--executor goes with a proposal file only");
    return { ...values, id, file };
  },
});

export const proposeCommand = defineCommand({
  call: "npx breakwater propose",
  about: `Turns a short file into a proposal about a lending pool, rewards or the treasury, and reviews it.
Each line is one change:

  # Raise the LTV of WETH
  WETH's LTV to 81 % if its score is below 30 %
  pay 25,000 USDC to 0x…

A condition blocks the whole proposal, so the command warns if any line reduces risk, such as a lower LTV.
Nothing is sent without --send. docs/governance.md lists what a line can say.`,
  words: "FILE",
  options: {
    rpc: { value: URL_OF_ENDPOINT, default: "http://127.0.0.1:8545", about: "endpoint of the chain" },
    pool: {
      value: ADDRESS,
      about: "the pool, comptroller, market or vault; of Aave also its PoolAddressesProvider",
    },
    guardian: { value: ADDRESS, about: "the PauseGuardian, for a line that accepts a gap" },
    adapter: {
      value: ADDRESS,
      about: "the steward's adapter, which keeps the ratios that no line names (default on Aave found)",
    },
    calls: { value: FILE, about: "adds the calls of this file, in any form that `review` reads" },
    condition: {
      value: ADDRESS,
      about: "the ScoreCondition, for a line with `if` and for ratios that no line names",
    },
    ...reading,
    safe: {
      value: ADDRESS,
      about: "proposes to the governor, or makes the calls itself where none is named",
    },
    out: {
      value: FOLDER,
      about: "write proposal.md, calls.json and, with --safe, the Transaction Builder's file",
    },
    key: { value: KEY, about: "who proposes: keystore://FILE or file://FILE" },
    "password-file": { value: FILE, about: "password of the keystore" },
    send: { about: "propose it to the governor" },
    accept: {
      value: oneOf("CLASS", ["Elevated", "Strict"]),
      about: "send it although the review gives this class, or the endpoint cannot simulate it",
    },
  },
  example: "raise-weth.txt --pool 0x… --governor 0x… --condition 0x… --key keystore://me.json --send",
  read: (values, [file, ...more]) => {
    const { governor, safe, send, key, out } = values;
    if (file === undefined || more.length > 0) throw new UsageError("Name one file with the changes");
    if (governor === undefined && safe === undefined) throw new UsageError("Name --governor, --safe or both");
    if (send && (safe !== undefined || key === undefined))
      throw new UsageError("--send needs --key, and does not go with --safe");
    return { ...values, file, out: out ?? (safe === undefined ? undefined : "proposal") };
  },
});

export type ReviewOptions = ReturnType<typeof reviewCommand.read>;
export type ProposeOptions = ReturnType<typeof proposeCommand.read>;
type Optional = "canceller" | "requests" | "vault" | "configurator";
export type ReadingOptions = Pick<ReviewOptions, Exclude<keyof typeof reading, Optional>> &
  Partial<Pick<ReviewOptions, Optional | "pool" | "executor" | "id" | "file" | "rpc">>;
