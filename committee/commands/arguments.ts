import { defineCommand, helpOf, readArguments, UsageError } from "../lib/command-line/command.ts";
import { ADDRESS, DAY, FILE, MARKET, oneOf, text, whole } from "../lib/command-line/values.ts";
import type { ValueKind } from "../lib/command-line/values.ts";
import { isHex, lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { doctor } from "./doctor-arguments.ts";
import { CONFIG, KEY_FILE, NODE, PARENT, SOCKET, URLS, WEBHOOK } from "./options.ts";
import { status } from "./status-arguments.ts";
import { config, keys } from "./config/arguments.ts";

const REASON = text("TEXT", "a sentence that says why", /\S/);

const MARKET_OR_SYMBOL = text(
  "SYMBOL",
  "a market's id, 0x and 64 hexadecimal digits, or its asset's symbol",
  /^(0x[0-9a-fA-F]{64}|(?!0x[0-9a-fA-F]*$)\S.{0,31})$/,
);

const ORDER_TERMS = {
  market: { value: MARKET_OR_SYMBOL, about: "the asset to stop, or the id of its market" },
  rung: {
    value: oneOf("RUNG", ["borrow-off", "ltv-zero", "freeze", "pause"]),
    about: "borrow-off, ltv-zero, freeze or pause",
  },
} as const;

const YES = { about: "sign without asking" } as const;

const PAGE = text("URL", "an http:// or https:// URL", /^https?:\/\/\S+$/);

/** Ten digits are seconds from 2001 to 2286: milliseconds have more, and numbers of blocks have fewer. */
const SECONDS = /^\d{10}$/;
/** What a member signs must not hang on where its machine stands: a time names its zone. */
const ISO_TIME = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/** Unix seconds. */
const TIME: ValueKind<bigint> = {
  name: "TIME",
  expected: "a time with its zone such as 2026-01-31T12:30:00Z, or unix seconds",
  parse: (words) => {
    if (SECONDS.test(words)) return BigInt(words);
    const ms = DAY.parse(ISO_TIME.exec(words)?.[1] ?? "") === undefined ? NaN : Date.parse(words);
    return Number.isNaN(ms) ? undefined : BigInt(Math.floor(ms / 1_000));
  },
};

const run = defineCommand({
  call: NODE,
  about: `Runs a node until SIGINT or SIGTERM: a member of a committee, or a node without a seat. Other commands, each with its own --help:

  ${NODE} keeper         repays protected loans; needs no node.json
  ${NODE} keys           makes the keys of a new node
  ${NODE} config         writes node.json for a deployment
  ${NODE} doctor         checks keys, model, chain, roster and peers, or your own ONNX file, then ends
  ${NODE} status         shows the whole committee
  ${NODE} verify         computes the scores of a report, or the evidence of an order, again
  ${NODE} explain        says why a market has its score
  ${NODE} propose-pause  proposes an emergency order to the other operators
  ${NODE} approve-pause  approves such an order, or lists those that wait
  ${NODE} sign-pause     signs an emergency order into a file
  ${NODE} send-pause     submits the order that a quorum has signed

Exit codes: 0 a clean end; 1 an unexpected error, or a score that differs from what was signed; 2 the command line is wrong, the
node may not run as it is configured, or the order is refused.`,
  options: { ...CONFIG, ...PARENT },
  example: "--config node.json",
  read: ({ config, "exit-when-stdin-closes": exitWhenStdinCloses }) => ({ config, exitWhenStdinCloses }),
});

const keeper = defineCommand({
  call: `${NODE} keeper`,
  about: `Repays the loans that a deleverager protects, and earns their fees, until SIGINT or SIGTERM. It needs no seat in a committee and
no capital: only a key with gas money, which "${NODE} keys --keeper --out keys" makes.`,
  options: {
    rpc: { value: URLS, required: true, about: "endpoints of the chain, the preferred one first" },
    "send-rpc": { value: URLS, about: "the only endpoints that get transactions, such as a private mempool" },
    deleverager: { value: ADDRESS, required: true, about: "the Deleverager contract" },
    key: {
      value: KEY_FILE,
      required: true,
      about: "a keystore, or a file with a private key in hexadecimal digits",
    },
    "password-file": { value: FILE, about: "opens the keystore (default password.txt beside it)" },
    router: { value: ADDRESS, about: "Uniswap v3's router, where it is not the chain's usual one" },
    status: {
      value: SOCKET,
      about: "serves /livez, /readyz, /status and /metrics (default a free port of 127.0.0.1)",
    },
    page: { value: SOCKET, about: 'serves the web app with "My loan" to borrowers' },
    webhook: { value: WEBHOOK, about: "where the keeper posts why it cannot repay" },
    store: { value: FILE, about: "remembers what was sent across restarts (default no file)" },
    "poll-ms": {
      value: whole(10, 60_000),
      default: "1000",
      about: "how often the newest block is asked for",
    },
    "stall-ms": {
      value: whole(1_000, 86_400_000),
      about: "the check head fails after so long without a new block (default 60000)",
    },
    "dry-run": { about: "look and simulate, and send nothing" },
    ...PARENT,
  },
  example: "--rpc wss://rpc.example --deleverager 0x... --key keys/keeper.json",
  read: ({
    "password-file": passwordFile,
    "send-rpc": sendUrls,
    "poll-ms": pollMs,
    "stall-ms": stallMs,
    "dry-run": dryRun,
    "exit-when-stdin-closes": exitWhenStdinCloses,
    ...named
  }) => ({ ...named, passwordFile, sendUrls, pollMs, stallMs, dryRun, exitWhenStdinCloses }),
});

const proposePause = defineCommand({
  call: `${NODE} propose-pause`,
  about: `Signs a new emergency order with the report key, once you have read it and typed "yes", and hands it to your running node.
The other members' nodes then alert their operators, who approve it with approve-pause.`,
  options: {
    ...CONFIG,
    market: { ...ORDER_TERMS.market, required: true },
    rung: { ...ORDER_TERMS.rung, required: true },
    reason: { value: REASON, required: true, about: "why, in one line; the other operators read it" },
    yes: YES,
  },
  example: '--config node.json --market LINK --rung freeze --reason "The feed is manipulated."',
  read: (values) => values,
});

const approvePause = defineCommand({
  call: `${NODE} approve-pause`,
  about: `Signs the emergency order that another operator has proposed, once you have read it and typed "yes", and hands the signature to
your running node. The quorum's last signature sends the order. Without ID, it lists the orders that wait.`,
  options: { ...CONFIG, yes: YES },
  words: "[ID]",
  example: "--config node.json 0x5f0c1d2e3a4b6c7d",
  read: ({ config, yes }, [id, ...others]) => {
    if (id === undefined && yes) throw new UsageError("--yes needs the id of an order");
    if (id !== undefined && (!isHex(id, 8) || others.length > 0))
      throw new UsageError("Name one order by the id in its alert, 0x and 16 hexadecimal digits");
    return { config, yes, id: id && lowerHex(id) };
  },
});

const signPause = defineCommand({
  call: `${NODE} sign-pause`,
  about: `Signs an emergency order with the report key, once you have read it and typed "yes". An order is new, of --market, --rung
and --reason, or with --order the one that another member has signed.`,
  options: {
    ...CONFIG,
    ...ORDER_TERMS,
    reason: { value: REASON, about: "why; its hash is signed, the text goes with the file" },
    until: { value: TIME, about: "last moment of use (default as long as the policy allows)" },
    order: { value: FILE, about: "a signed order of another member, instead of the four above" },
    out: { value: FILE, about: "where the signed order is written, a new file (default standard output)" },
    yes: YES,
  },
  example: '--config node.json --market LINK --rung freeze --reason "The feed is manipulated."',
  read: ({ config, out, yes, order, ...terms }) => {
    const given = { config, out, yes };
    const { market, rung, reason, until = null } = terms;
    if (order === undefined) {
      if (market === undefined) throw new UsageError("--market is missing");
      if (rung === undefined) throw new UsageError("--rung is missing");
      if (reason === undefined) throw new UsageError("--reason is missing");
      return { ...given, request: { market, rung, reason, validUntil: until } };
    }
    if (Object.values(terms).every((value) => value === undefined)) return { ...given, request: { order } };
    throw new UsageError("--order holds the whole order: leave --market, --rung, --reason and --until away");
  },
});

const sendPause = defineCommand({
  call: `${NODE} send-pause`,
  about: "Submits an emergency order that a quorum has signed. Each file holds what one member signed.",
  options: { ...CONFIG, "dry-run": { about: "check and simulate, and send nothing" } },
  words: "SIGNED...",
  example: "--config node.json order-0.json order-3.json order-4.json",
  read: ({ config, "dry-run": dryRun }, files) => {
    if (files.length === 0) throw new UsageError("No file with a signed order is named");
    return { config, files, dryRun };
  },
});

const JSON_SWITCH = { about: "the same as JSON" } as const;

const verify = defineCommand({
  call: `${NODE} verify`,
  about: `Computes scores again. REPORT is a transaction's hash or the number of a round: the signatures, the quorum, the median and the
flags must be those that the contract stored. With --page, the model of that node's member also runs on what it read, and must
give what it signed. Without REPORT, the newest scores of the web app are checked by the node's word alone. Needs no key. Ends
with 1 where something differs; a line that begins with "skip" says what could not be checked.
With --order, the blocks that a tripwire's order cites are read again, and its rule must trip on them. For a rule on
another chain, add an endpoint of that chain to --rpc.`,
  options: {
    rpc: { value: URLS, about: "an endpoint of the chain; old reports need one that keeps old states" },
    oracle: { value: ADDRESS, about: "the RiskOracle or ProposalOracle that took the report" },
    page: { value: PAGE, about: "the web app of a member's node" },
    market: { value: MARKET, about: "this market alone" },
    order: {
      value: text("ORDER", "a transaction's hash or a file"),
      about: "a tripwire's order instead: the transaction that froze a market, or a signed order's file",
    },
    json: JSON_SWITCH,
  },
  words: "[REPORT]",
  example: "0x... --rpc https://rpc.example --oracle 0x... --page http://127.0.0.1:7301",
  read: ({ rpc, oracle, page, market, order, json }, words) => ({
    scores: order === undefined ? scoresOf(words, rpc, oracle, page) : orderOf(order, words, rpc),
    market: market && lowerHex(market),
    json,
  }),
});

function orderOf(order: string, words: readonly string[], rpc?: readonly string[]) {
  if (words.length > 0) throw new UsageError("Name a report or an order, not both");
  if (rpc === undefined) throw new UsageError("--rpc is missing");
  return { order, rpc };
}

/** Where the scores are that are computed again: in a report of an oracle, or on a page. */
function scoresOf(
  [word, ...others]: readonly string[],
  rpc?: readonly string[],
  oracle?: Hex,
  page?: string,
) {
  if (others.length > 0) throw new UsageError("Name one report at a time");
  if (word === undefined) {
    if (rpc !== undefined || oracle !== undefined)
      throw new UsageError("A transaction's hash or a round's number is missing");
    if (page === undefined) throw new UsageError("Name a report, or a node with --page");
    return { page };
  }
  const isRound = /^\d{1,15}$/.test(word);
  if (!isRound && !isHex(word, 32))
    throw new UsageError(
      "A report is a transaction's hash, 0x and 64 hexadecimal digits, or a round's number",
    );
  return { report: isRound ? BigInt(word) : lowerHex(word), page, ...oracleAt(rpc, oracle) };
}

function oracleAt(rpc?: readonly string[], oracle?: Hex) {
  if (rpc === undefined) throw new UsageError("--rpc is missing");
  if (oracle === undefined) throw new UsageError("--oracle is missing");
  return { rpc, oracle: lowerHex(oracle) };
}

const explain = defineCommand({
  call: `${NODE} explain`,
  about: `Says in words why a market or a proposal has its score, by what a member's node signed: what each member said, and what moved the
score. Checks that the node signed this explanation, and ends with 1 where it did not. With --rpc and --oracle the report is
read from the chain, else from the node.`,
  options: {
    page: { value: PAGE, required: true, about: "the web app of a member's node" },
    round: {
      value: whole(1, Number.MAX_SAFE_INTEGER),
      about: "an earlier round than the newest; needs --rpc",
    },
    rpc: { value: URLS, about: "an endpoint of the chain" },
    oracle: { value: ADDRESS, about: "the RiskOracle, or the ProposalOracle for a proposal" },
    json: JSON_SWITCH,
  },
  words: "MARKET",
  example: "0x... --page http://127.0.0.1:7301",
  read: ({ page, round, rpc, oracle, json }, [market, ...others]) => {
    if (!isHex(market, 32) || others.length > 0)
      throw new UsageError("Name one market by its id, 0x and 64 hexadecimal digits");
    const isAlone = round === undefined && rpc === undefined && oracle === undefined;
    const chain = isAlone ? null : oracleAt(rpc, oracle);
    return { market: lowerHex(market), page, round, chain, json };
  },
});

const COMMANDS = {
  run,
  keeper,
  keys,
  config,
  doctor,
  status,
  verify,
  explain,
  "propose-pause": proposePause,
  "approve-pause": approvePause,
  "sign-pause": signPause,
  "send-pause": sendPause,
} as const;

type Name = keyof typeof COMMANDS;
/** What one of the commands is given. */
export type InputOf<N extends Name> = ReturnType<(typeof COMMANDS)[N]["read"]>;
export type Arguments = { readonly [N in Name]: InputOf<N> & { readonly command: N } }[Name];

/** The command's name stands anywhere but in the place of an option's value; the node runs where there is none. */
function split(argv: readonly string[]): { readonly name: Name; readonly args: readonly string[] } {
  const takesValue = (word = ""): boolean =>
    Object.values(COMMANDS).some(({ options }) => options[word.slice(2)]?.value !== undefined);
  const at = argv.findIndex((word, i) => Object.hasOwn(COMMANDS, word) && !takesValue(argv[i - 1]));
  return at < 0 ? { name: "run", args: argv } : { name: argv[at] as Name, args: argv.toSpliced(at, 1) };
}

export const helpFor = (argv: readonly string[]): string => helpOf(COMMANDS[split(argv).name]);

/** The command line; throws UsageError with one sentence. */
export function readCommandLine(argv: readonly string[]): Arguments {
  const { name, args } = split(argv);
  return { command: name, ...readArguments<object>(COMMANDS[name], args) } as Arguments;
}
