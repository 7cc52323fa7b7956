import { defineCommand, UsageError } from "../../../committee/lib/command-line/command.ts";
import type { Command } from "../../../committee/lib/command-line/command.ts";
import { ADDRESS, FILE, text, whole } from "../../../committee/lib/command-line/values.ts";
import type { ValueKind } from "../../../committee/lib/command-line/values.ts";
import { KEY, URL_OF_ENDPOINT } from "../../command-line/values.ts";

// Nothing here needs a package: the help works before any is installed.

/** What a command's options come to. */
export type InputOf<C> = C extends Command<infer Input> ? Input : never;

const ADDRESSES: ValueKind<readonly string[]> = {
  name: "ADDRESSES",
  expected: "addresses with commas between them",
  parse: (words) => {
    const all = words.split(",").map((word) => ADDRESS.parse(word.trim()));
    return all.every((one) => one !== undefined) ? all : undefined;
  },
};

const KEY_OR_SIGNER: ValueKind<string> = {
  ...KEY,
  expected: `${KEY.expected}, or signer://ADDRESS`,
  parse: (words) =>
    words.startsWith("signer://") ? ADDRESS.parse(words.replace("signer://", "")) && words : KEY.parse(words),
};

const SIGNER_URL: ValueKind<string> = {
  ...text("URL", "an http:// or https:// URL", /^https?:\/\/\S+$/),
  isSecret: true,
};

const parameters = {
  about: "reviewed parameters, such as deployments/parameters/ethereum.json",
  value: text("FILE", "a file of parameters"),
  required: true,
} as const;
const rpc = {
  about: "endpoint of the chain",
  value: URL_OF_ENDPOINT,
  default: "http://127.0.0.1:8545",
} as const;
const network = {
  about: "a network of hardhat.config.ts in the place of --rpc, such as sepolia; in a clone only",
  value: text("NAME", "the name of a network"),
} as const;
const passwordFile = { about: "password of the keystore", value: FILE } as const;
const requests = {
  about:
    "the requests after which the search of the deployment's events ends (default: a short search is finished)",
  value: whole(0, Infinity),
} as const;

function refuseTwoEndpoints<Values extends { readonly rpc: string; readonly network: string | undefined }>(
  values: Values,
): Values {
  if (values.network !== undefined && values.rpc !== rpc.default)
    throw new UsageError("--network and --rpc both name the endpoint: leave one away");

  return values;
}

export const deployCommand = defineCommand({
  call: "npx breakwater deploy",
  about: `Deploys Breakwater on Aave v3, Compound v2 or v3, Venus or a Morpho vault from reviewed parameters, with a governor or a canceller
if they have one. A file without a committee deploys a deleverager alone, and one with a canceller but no market only the risk gate.
Shows every transaction first, and sends them only with --send. Run it again after an interruption: it goes on where the chain
stands. What takes rights that the deployer lacks is written as a proposal. deployments/README.md is the manual.`,
  options: {
    parameters,
    rpc,
    network,
    key: {
      about:
        "who deploys and pays: keystore://FILE, file://FILE or signer://ADDRESS (default: the first account of --network)",
      value: KEY_OR_SIGNER,
    },
    "password-file": passwordFile,
    signer: { about: "the remote signer that holds the key of signer://ADDRESS", value: SIGNER_URL },
    from: { about: "plans for this deployer without its key", value: ADDRESS },
    send: { about: "carries the plan out" },
    requests,
  },
  example: "--parameters deployments/parameters/ethereum.json --rpc https://… --key keystore://deployer.json",
  read(values) {
    const isRemote = values.key?.startsWith("signer://") === true;
    if (isRemote && values.signer === undefined)
      throw new UsageError("--key names a remote key: add --signer with the signer's URL");
    if (!isRemote && values.signer !== undefined)
      throw new UsageError("--signer needs --key signer://ADDRESS");

    return refuseTwoEndpoints(values);
  },
});

export const draftCommand = defineCommand({
  call: "npx breakwater draft",
  about: `Drafts the parameters of a risk gate for a DAO that keeps its governor, with no hooks in a pool. Each MEMBER is the
member.json of a node. Sends nothing, and refuses a governor on which the gate would not work. Shows which of the DAO's recent
proposals the gate would have stopped. docs/existing-dao.md is the tutorial.`,
  options: {
    governor: { about: "the DAO's governor", value: ADDRESS, required: true },
    rpc,
    pool: { about: "a lending pool that the DAO governs; repeatable", value: ADDRESS, repeats: true },
    out: { about: "a new file, whose name the deployment takes", value: FILE, default: "gate.json" },
    "skip-past": { about: "does not read the DAO's recent proposals, which take most of the requests" },
  },
  words: "MEMBER...",
  example: "--governor 0x7099… --rpc https://… members/*.json",
  read: (values, memberFiles) => ({ ...values, memberFiles }),
});

export const membersCommand = defineCommand({
  call: "npx breakwater members",
  about: `Writes the committee into a file of parameters. Each MEMBER is the member.json of a node, so name those of all who are to
have a seat. Whoever stays keeps the place, and a newcomer takes that of one who leaves. Sends nothing.`,
  options: { parameters },
  words: "MEMBER...",
  example: "--parameters deployments/parameters/ethereum.json members/*.json",
  read: (values, memberFiles) => {
    if (memberFiles.length === 0) throw new UsageError("No member.json is named");

    return { ...values, memberFiles };
  },
});

export const checkCommand = defineCommand({
  call: "npx breakwater check",
  about: `Compares a live deployment with its reviewed parameters and this source: code, roles, delays, models, committee, markets
and policies, a line each. Ends with exit code 1 where anything differs, or is not known.`,
  options: {
    parameters,
    rpc,
    network,
    from: { about: "who deployed, where deployments/ has no record of it", value: ADDRESS },
    watch: { about: "goes on, and shows what changes" },
    "allow-unprotected": { about: "only notes a vault's money that no freeze reaches" },
    requests,
  },
  example: "--parameters deployments/parameters/ethereum.json --rpc https://…",
  read: (values) => refuseTwoEndpoints(values),
});

export const marketCommand = defineCommand({
  call: "npx breakwater market",
  about: `Puts an Aave v3.6 market with test tokens and price feeds on a local chain or on Sepolia, and gives it to its owner, as
if a DAO had it. Each MEMBER is the member.json of a node, whose gas account gets money on a local chain. Writes
deployments/parameters/NAME.json, which npx breakwater deploy takes.`,
  options: {
    rpc,
    network,
    key: {
      about: "who pays: keystore://FILE or file://FILE (default: the first account of --network)",
      value: KEY,
    },
    "password-file": passwordFile,
    owner: { about: "whose the market is", value: ADDRESS, required: true },
    signers: { about: "report keys of members who run no node", value: ADDRESSES },
    name: { about: "of the file", value: text("NAME", "a name"), default: "trial" },
  },
  words: "MEMBER...",
  example: "--key file://deployer.key --owner 0x7099… keys*/member.json",
  read: (values, memberFiles) => ({ ...refuseTwoEndpoints(values), memberFiles }),
});

/** SYMBOL=PERCENT. */
function moveOf(words: string): readonly [symbol: string, percent: number] {
  const [, symbol = "", percent = ""] = /^(\w+)=([+-]?\d+(?:\.\d+)?)%?$/.exec(words) ?? [];
  if (symbol !== "" && Number(percent) > -100) return [symbol, Number(percent)];
  throw new UsageError(`"${words}" is no move of a price such as WETH=-8, in percent and above -100`);
}

export const hoursCommand = defineCommand({
  call: "npx breakwater hours",
  about: `Lets hours pass on the test pool of npx breakwater market, and shows each price, score and LTV. SYMBOL=PERCENT moves a
price by that much an hour; the others have calm hours.`,
  options: {
    parameters,
    rpc,
    key: { about: "who made the test pool: keystore://FILE or file://FILE", value: KEY, required: true },
    "password-file": passwordFile,
    hours: { about: "how many", value: whole(1, 1_000), default: "1" },
  },
  words: "[SYMBOL=PERCENT...]",
  example: "--parameters deployments/parameters/trial.json --key file://deployer.key --hours 3 WETH=-15",
  /** `moves` are percent an hour, by symbol. */
  read: (values, words) => ({ ...values, moves: Object.fromEntries(words.map(moveOf)) }),
});
